import { Appear, type Box, middleOf, Presence } from '../../../../ui/index.ts'
import { short } from '../../narration/labels.ts'

/** Two shut drawers in the bench's front. */
export function Drawers({ box }: { box: Box }) {
  const width = box.width / 2 - 10
  return [box.x, box.x + box.width - width].map((x) => {
    const middle = middleOf({ ...box, x, width })
    return (
      <g key={x} aria-hidden="true">
        <rect {...{ ...box, x, width }} rx={7} fill="var(--scene-light)" stroke="var(--scene-shade)" strokeWidth={4} />
        <path className="workbench-handle" d={`M${middle.x - 24},${middle.y - 4}v8h48v-8`} />
      </g>
    )
  })
}

/** An id, centred on the origin. `half` is half its height. */
export function Ticket({ id, half, isRepeated }: { id: string; half: number; isRepeated: boolean }) {
  const font = id.length > 3 ? 14 : half
  return (
    <>
      <path
        d={`M-28,${-half}h56q6,0 6,6V-6a6,6 0 0 0 0,12V${half - 6}q0,6 -6,6h-56q-6,0 -6,-6V6a6,6 0 0 0 0,-12V${6 - half}q0,-6 6,-6z`}
        fill={isRepeated ? 'var(--bad)' : 'var(--violet)'}
      />
      <text className="name mid" y={font * 0.35} style={{ fontSize: Math.max(14, font), fill: 'var(--on-strong)' }}>
        {short(id, 7)}
      </text>
    </>
  )
}

/** The latest ids as tickets in an open drawer. One that was given out twice is red. */
export function Tickets({ box, ids }: { box: Box; ids: readonly string[] }) {
  const { y } = middleOf(box)
  const left = box.x + 140
  const half = Math.min(26, box.height / 2 - 8)
  const shown = ids.slice(-Math.max(1, Math.floor((box.width - 140) / 84)))
  return (
    <g role="img" aria-label={`Ids given out: ${shown.join(', ') || 'none'}`}>
      <rect {...box} rx={12} fill="var(--scene-light)" stroke="var(--scene-shade)" strokeWidth={4} />
      <text className="name" x={box.x + 18} y={y + 6} style={{ fontSize: 17 }}>
        Ids given out
      </text>
      <Presence>
        {shown.map((id, i) => (
          // oxlint-disable-next-line react/no-array-index-key -- ids may repeat
          <Appear key={i} x={left + 38 + i * 84} y={y}>
            <Ticket id={id} half={half} isRepeated={ids.indexOf(id) !== ids.lastIndexOf(id)} />
          </Appear>
        ))}
      </Presence>
    </g>
  )
}
