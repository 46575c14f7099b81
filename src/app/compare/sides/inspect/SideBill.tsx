import { Icon } from '../../../../ui/icons.tsx'
import { LEVEL_WORDS } from '../../../inspect/client/level-words.ts'
import { shortly } from '../shortly.ts'
import { recordsAt, type SideShown } from '../sides-state.ts'
import { useKept } from '../use-kept.ts'

/** One side's availability, median latency and consistency so far. */
export function SideBill({ side }: { side: SideShown }) {
  const { lab, operations, frame } = side
  const at = frame?.moment.at ?? 0
  const { ladder } = useKept(side, at)
  // Pending requests may yet be answered.
  const settled = recordsAt(operations, at).filter((one) => one.return !== null)
  if (settled.length === 0) return <p className="sides-bill dim">No answer yet.</p>
  const times = settled.flatMap(({ call, return: end, outcome }) =>
    end !== null && lab.engine.outcomeText(outcome).verdict === 'ok' ? [end - call] : [],
  )
  const typical = times.toSorted((a, b) => a - b)[Math.floor(times.length / 2)]
  const verdict = ladder?.rungs.find(({ level }) => level === 'linearizable')?.verdict ?? 'open'
  const broken = verdict === 'broken'
  return (
    <p className="sides-bill row">
      <span data-bad={times.length < settled.length || undefined}>
        {times.length < settled.length ? 'not always available' : 'available'}:{' '}
        <b>
          {times.length} of {settled.length}
        </b>{' '}
        answered
      </span>
      {typical !== undefined && <span>typically in {shortly(typical)}</span>}
      {verdict !== 'open' && (
        <span data-bad={broken || undefined} title={LEVEL_WORDS.linearizable.says}>
          <Icon name={broken ? 'close' : 'check'} size={12} /> {broken ? 'not consistent' : 'consistent (linearizable)'}
        </span>
      )}
    </p>
  )
}
