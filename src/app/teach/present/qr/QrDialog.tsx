import { Fragment, useState } from 'react'
import { encode } from 'uqr'
import { Button, IconButton } from '../../../../ui/controls/buttons.tsx'
import { actions } from '../../../core/actions.ts'
import { recall, remember } from '../../../core/preferences.ts'
import { useStore } from '../../../core/store.ts'
import { useModal } from '../../../frame/controls/use-modal.ts'
import { usePacked } from '../../../frame/controls/use-packed.ts'
import { useWindowEvent } from '../../../frame/controls/use-window-event.ts'
import { hostedAddress, isPrivateAddress } from '../../../share/slides/hosted-address.ts'
import { STEP_KEYS } from '../../../frame/caption/step-keys.ts'
import { AddressForm } from './AddressForm.tsx'
import type { Result } from '../../../../base/result.ts'
import '../../../frame/controls/whole-window.css'
import './qr.css'

/** The capacity of a code of 125 × 125 modules. A camera that sees it 400 px high gets 3 px for each. */
const MOST_CHARACTERS = 1_465
/** The capacity of 45 × 45 modules. Nobody would type a longer link. */
const MOST_PRINTED = 154
/** The white margin that readers need, in modules. */
const QUIET_ZONE = 4

export interface QrProps {
  /** Makes the link to what is on screen, from its `?` or `#` on. Null if that keeps changing. It must be stable. */
  link(): Promise<Result<string> | null>
  /** Explains how to host the page. */
  onHelp(): void
}

/** Fills the screen with a QR code of this moment, from which the audience can go on. */
export function QrDialog({ link: makeLink, onHelp }: QrProps) {
  const dialog = useModal()
  const link = usePacked(makeLink)
  const [address, setAddress] = useState(() => hostedAddress(location, recall('hosted')))
  const [isAsking, setAsking] = useState(address === '')
  useWindowEvent('keydown', closeOnKey, { capture: true })
  const keep = (hosted: string): void => {
    remember('hosted', hosted)
    setAddress(hosted)
    setAsking(false)
    dialog.current?.querySelector('button')?.focus()
  }
  const explainHosting = (): void => {
    close()
    onHelp()
  }
  return (
    <dialog ref={dialog} className="whole-window qr" aria-label="QR code" onCancel={close}>
      <IconButton icon="close" size={24} className="quiet" label="Close" title="Close (Esc)" onClick={close} />
      {isAsking ? (
        <AddressForm address={address} onDone={keep} onHelp={explainHosting} />
      ) : link === null ? null : link === 'failed' ? (
        <NoCode why="The run changed while it was packed. Close this and try again." />
      ) : link.ok ? (
        <Invitation address={address} link={link.value} onChange={() => setAsking(true)} />
      ) : (
        <NoCode why={link.error} />
      )}
    </dialog>
  )
}

function Invitation({ address, link, onChange }: { address: string; link: string; onChange(): void }) {
  const text = address + link
  if (text.length > MOST_CHARACTERS) return <NoCode why={tooLong(text.length)} />
  return (
    <>
      <Code text={text} />
      <div className="qr-words">
        <h2>Scan to go on from here</h2>
        <a href={text} target="_blank" rel="noreferrer">
          {text.length > MOST_PRINTED ? new URL(address).host : <Printed text={text} />}
        </a>
        {isPrivateAddress(address) && <p>Only phones on the same network can open this address.</p>}
        <Button onClick={onChange}>Change address</Button>
      </div>
    </>
  )
}

/** An address to type. Its lines break between its parts. */
function Printed({ text }: { text: string }) {
  return [...text.replace('https://', '').matchAll(/[?&]?[^?&/]*\/*/g)].map(({ 0: part, index }) => (
    <Fragment key={index}>
      {part}
      <wbr />
    </Fragment>
  ))
}

const tooLong = (length: number): string =>
  `This run is too long for a code that a hall can scan: its link has ${length} characters, and ${MOST_CHARACTERS} fit. Choose an earlier moment or a shorter run, or send the link from Share.`

function NoCode({ why }: { why: string }) {
  // A chart has its own Share. The page's would share the run behind it.
  const isChart = useStore((s) => s.dialog === 'survey')
  return (
    <div className="qr-words">
      <h2>No QR code for this run</h2>
      <p role="alert">{why}</p>
      <Button onClick={isChart ? close : share}>{isChart ? 'Back to the chart' : 'Share'}</Button>
    </div>
  )
}

/** Black on white in either theme. A screen has no stains, so the least error correction will do. */
function Code({ text }: { text: string }) {
  const { size, data } = encode(text, { ecc: 'L', boostEcc: true, border: QUIET_ZONE })
  const modules = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')))
  return (
    <svg className="qr-code" viewBox={`0 0 ${size} ${size}`} role="img" aria-label="QR code of this moment">
      <rect width={size} height={size} fill="#fff" />
      <path d={modules.join('')} fill="#000" />
    </svg>
  )
}

const close = (): void => actions.setPresenting('on')

function share(): void {
  close()
  actions.openDialog('share')
}

/** The key that showed the code hides it, and so does the clicker. */
function closeOnKey(event: KeyboardEvent): void {
  const { key, target, repeat } = event
  const isToggle = key in STEP_KEYS || key.toLowerCase() === 'q'
  if (repeat || !(key === 'Escape' || (isToggle && !(target instanceof HTMLInputElement)))) return
  event.preventDefault()
  event.stopImmediatePropagation()
  close()
}
