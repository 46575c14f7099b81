import { MS, SECOND } from '../../../../kit/index.ts'
import type { Placed } from './Lanes.tsx'
import { Label, spacedOut, Stroke } from '../../../../ui/index.ts'

/** With less room above the first lane, the scale would touch that lane's timestamps. */
const MIN_HEADROOM = 90
const WORDS = { y: 17, size: 14, color: 'var(--dim)' }

/** Events are spaced by cause, not by duration, so the scale has a tick with the true time of each decision. */
export function TimeScale({ placed: { sheet, events, along }, from }: { placed: Placed; from: number }) {
  const { frame, length } = sheet
  if (sheet.at(0, 0).y - frame.y < MIN_HEADROOM) return null
  // The latest decisions come first, so that theirs are the ticks that stay where there is no room for all.
  const decisions = events
    .filter((event) => event.kind === 'decided' && along(event) >= from && along(event) < length - 130)
    .map((event) => ({ x: along(event), time: event.trueAt }))
  const ticks = spacedOut(decisions.toReversed(), ({ x }) => x, 48)
  return (
    <g transform={`translate(${frame.x} ${frame.y})`}>
      {ticks.map(({ x, time }) => (
        <g key={x}>
          <Stroke d={`M${x} 0v7`} color="var(--line-strong)" />
          <Label
            {...WORDS}
            x={x}
            text={time < SECOND ? `${Math.round(time / MS)} ms` : `${(time / SECOND).toFixed(2)} s`}
          />
        </g>
      ))}
      <Label {...WORDS} text="true time →" x={length - 16} anchor="end" />
    </g>
  )
}
