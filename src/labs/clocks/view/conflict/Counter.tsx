import { hueColor } from '../../../../ui/hue.ts'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { EventView, FriendView } from '../../view-model/view-types.ts'
import { partsOf } from '../figures/House.tsx'
import { hueOf } from '../words.ts'

function stepText({ kind, values, lost }: EventView): string {
  const day = values[0]?.slice(0, 9) ?? 'nothing'
  if (kind === 'decided') return `${lost.length > 0 ? 'loses' : 'proposes'} ${day}`
  return `${kind === 'told' ? 'sends' : 'reads'} ${day}`
}

/** A friend's Lamport clock, in the place of the wall clock: its latest steps with their numbers. */
export function Counter({ friend: { id, events }, narrow }: { friend: FriendView; narrow: boolean }) {
  const { eaves, half } = partsOf(narrow)
  const color = hueColor(hueOf(id))
  if (narrow)
    return (
      <>
        <circle cy={-38} r={32} fill={color} />
        <text className="clocks-figure mid on" y={-29} style={{ fontSize: 26 }}>
          {events.at(-1)?.lamport ?? 0}
        </text>
        <text className="clocks-label mid" y={20}>
          steps counted
        </text>
      </>
    )
  return (
    <g transform={`translate(${22 - half} ${eaves + 8})`}>
      <Card x={0} y={0} width={2 * half - 44} height={236} rx={16} />
      <text className="clocks-label clocks-strong mid" x={half - 22} y={32}>
        Step counter
      </text>
      {events.slice(-4).map((event, i) => {
        const isPlan = event.kind === 'decided' && event.lost.length === 0
        return (
          <g key={event.number} transform={`translate(38 ${70 + i * 45})`}>
            <circle r={19} fill={isPlan ? color : 'var(--grey-soft)'} />
            <text
              className="clocks-figure mid"
              dy="0.36em"
              style={{ fontSize: 20, fill: isPlan ? 'var(--on-strong)' : 'var(--dim)' }}
            >
              {event.lamport}
            </text>
            <text className={isPlan ? 'clocks-label clocks-strong' : 'clocks-label'} x={32} dy="0.34em">
              {stepText(event)}
            </text>
          </g>
        )
      })}
    </g>
  )
}
