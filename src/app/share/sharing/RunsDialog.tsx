import { formatInstant } from '../../../base/units.ts'
import { useTrouble } from '../../../storage/trouble.ts'
import { Button, PrimaryButton } from '../../../ui/controls/buttons.tsx'
import { Modal } from '../../frame/controls/Modal.tsx'
import { saveBackup } from '../../frame/storage/save-backup.ts'
import { forgetRun, inOrder, type KeptRun, storedRuns } from '../../core/keep/kept-runs.ts'
import { openKept } from '../../core/keep/open-kept.ts'
import { willOpen } from '../../core/open/pending.ts'
import '../../play/branches/branches.css'

/** Lists the recent runs saved in this browser. */
export function RunsDialog() {
  const runs = inOrder(storedRuns.use(({ value }) => value))
  const keeps = useTrouble(({ unsaved }) => !unsaved.some(({ key }) => key === 'runs'))
  return (
    <Modal title="Last runs">
      <p className="dim">
        Your runs stay in this browser and go nowhere else. The oldest make room once all of them take 1 MB.
      </p>
      <ul className="branches">
        {runs.map((run) => (
          <Row key={run.id} run={run} onForget={() => forgetRun(run.id)} />
        ))}
      </ul>
      {keeps && runs.length === 0 && <p>There is none yet.</p>}
      {!keeps && (
        <p>
          This browser keeps no runs: its storage is full, or refused to this page. Share saves a run as a link or a
          file.
        </p>
      )}
      <footer>
        <span className="dim">One file holds your runs, programs, answers and progress.</span>
        <Button onClick={saveBackup}>Save a backup</Button>
      </footer>
    </Modal>
  )
}

function Row({ run, onForget }: { run: KeptRun; onForget(): void }) {
  const { id, lab, title, topic, summary, at, savedAt, commands } = run
  const name = `${lab}: ${title}${topic ? `, ${topic}` : ''}`
  const when = new Date(savedAt).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' })
  return (
    <li>
      <strong>{name}</strong>
      <p>
        At {formatInstant(at)}, {commands === 1 ? 'one thing' : `${commands} things`} done. {summary}
      </p>
      <span className="branches-tools">
        <PrimaryButton className="small" aria-label={`Open ${name}, of ${when}`} onClick={() => willOpen(openKept(id))}>
          Open
        </PrimaryButton>
        <Button className="small" aria-label={`Forget ${name}, of ${when}`} onClick={onForget}>
          Forget
        </Button>
      </span>
      <small className="dim">{when}</small>
    </li>
  )
}
