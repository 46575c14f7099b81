import { Appear, type Box, Label, middleOf, Presence, Stroke } from '../../../../ui/index.ts'
import { short } from '../../narration/labels.ts'

/** Two shut drawers in the bench's front. */
export function Drawers({ box }: { box: Box }) {
  const width = box.width / 2 - 10
  return [box.x, box.x + box.width - width].map((x) => {
    const middle = middleOf({ ...box, x, width })
    return (
      <g key={x} aria-hidden="true">
        <rect {...{ ...box, x, width }} rx={7} fill="var(--scene-light)" stroke="var(--scene-shade)" strokeWidth={4} />
        <Stroke d={`M${middle.x - 24},${middle.y - 4}v8h48v-8`} color="#a9773f" width={7} />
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
      <Label text={short(id, 7)} size={font} weight={700} color="var(--on-strong)" />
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
      <Label text="Ids given out" x={box.x + 18} y={y} anchor="start" size={17} weight={700} />
      <Presence>
        {[...shown.entries()].map(([i, id]) => (
          <Appear key={i} x={left + 38 + i * 84} y={y}>
            <Ticket id={id} half={half} isRepeated={ids.indexOf(id) !== ids.lastIndexOf(id)} />
          </Appear>
        ))}
      </Presence>
    </g>
  )
}
