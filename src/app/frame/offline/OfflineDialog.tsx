import { useEffect } from 'react'
import { actions } from '../../core/actions.ts'
import { Modal } from '../controls/Modal.tsx'
import { followCopy, startCopy, useWholeCopy } from './whole-copy.ts'

const SAYS: Record<OfflineCopy['state'], string> = {
  partial:
    'This browser keeps only the parts that you have used. Download the rest to use every lab and lesson offline.',
  copying: 'Downloading. You can close this dialog and go on working.',
  stopped: 'The download stopped before it was complete. Check the connection, then continue.',
  'no room': 'The download stopped, because this browser’s storage is full. Free some space, then continue.',
  whole:
    'Every lab and lesson works offline in this browser. The copy updates itself when you visit online. A browser may delete it when space is short, and Safari after a week without a visit.',
}

const NO_COPY = isSecureContext
  ? 'The offline copy is not available. Check the connection, and load the page again outside a private window.'
  : 'Browsers keep an offline copy only of a site whose address starts with https.'

const megabytes = (bytes: number): string => `${Math.round(bytes / 1e6)}\u00a0MB`

/** Offers the whole offline copy, with its size and progress. */
export function OfflineDialog() {
  const copy = useWholeCopy((s) => s.copy)
  useEffect(() => void followCopy(), [])
  return (
    <Modal title="Offline copy">
      <p role="status">{copy === undefined ? 'Checking…' : copy === null ? NO_COPY : SAYS[copy.state]}</p>
      {copy && <Progress {...copy} />}
    </Modal>
  )
}

function Progress({ state, kept, files, bytes }: OfflineCopy) {
  const canStart = state !== 'copying' && state !== 'whole'
  const press = () => (canStart ? void startCopy() : actions.openDialog(null))
  return (
    <>
      <p className="dim">
        The whole copy is a download of about {megabytes(bytes.compressed)}, and takes {megabytes(bytes.stored)} of
        storage.
      </p>
      <progress aria-label="Files kept" value={kept} max={files} style={{ width: '100%' }} />
      <footer>
        <span className="dim">
          {kept.toLocaleString('en')} of {files.toLocaleString('en')} files
        </span>
        <button type="button" className={canStart ? 'button primary' : 'button'} onClick={press}>
          {canStart ? (state === 'partial' ? 'Download all' : 'Continue') : 'OK'}
        </button>
      </footer>
    </>
  )
}
