import { formatInstant } from '../../../base/units.ts'
import { LINEARIZABILITY } from '../../../check/linearizability/linearizable.ts'
import { NUMBERS } from '../../../ui/numbers.ts'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'

/** The engine's own verdict, used when the page has dropped the run's earliest operations. */
export function RunVerdict({ shown }: { shown: number }) {
  const broken = useStore(({ violations, frame }) =>
    violations.find(({ monitor, at }) => monitor === LINEARIZABILITY && at <= (frame?.moment.at ?? 0)),
  )
  const watched = useStore(({ frame }) => frame?.watched.find(({ monitor }) => monitor === LINEARIZABILITY))
  const verdict = broken ? 'illegal' : watched && watched.undecided === null ? 'ok' : 'unknown'
  return (
    <div className="verdict" data-verdict={verdict}>
      <p className="verdict-line">
        <strong role="status">{TITLES[verdict]}</strong>
        <span className="dim">
          {watched ? 'The engine checked every answer as the run went. ' : 'This run is too long to be judged here. '}
          Shown are the last {NUMBERS.format(shown)} operations.
        </span>
      </p>
      {broken && (
        <p className="verdict-proof">
          <button type="button" className="verdict-who" onClick={() => actions.seek(broken.at)}>
            {formatInstant(broken.at)}
          </button>{' '}
          {broken.text}
        </p>
      )}
    </div>
  )
}

const TITLES = { ok: 'Linearizable', illegal: 'Not linearizable', unknown: 'Undecided' }
