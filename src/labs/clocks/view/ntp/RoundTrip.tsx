import { type Micros, MS, SECOND } from '../../../../base/units.ts'
import { hueSoft } from '../../../../ui/hue.ts'
import { isOff, spanText } from '../figures/times.ts'
import type { ExchangeProps } from './Exchange.tsx'
import { FRIEND, SERVER, tripsOf } from './trips.ts'

/** The round trip as bars on one scale: the friend's wait, and then how it guesses the two ways beside how they were. */
export function RoundTrip({ box, narrow, name, readings, at, dial }: ExchangeProps) {
  const [start = 0, , , end] = readings.trueAt
  const { there, back, error } = tripsOf(readings)
  const whole = end === undefined ? at - start : there + back
  const [label, room, height] = narrow ? [108, box.width - 116, 24] : [150, Math.min(box.width - 24, 560) - 150, 42]
  const unit = room / Math.max(whole, dial.isSlow ? 10 * SECOND : end === undefined ? 100 * MS : 1)
  const left = box.x + (box.width - label - whole * unit) / 2 + label
  const bar = (from: Micros, length: Micros, fill: string, ink: string) => (
    <g transform={`translate(${from * unit} 0)`}>
      <rect width={Math.max(0, length * unit - 3)} height={height} rx={narrow ? 6 : 10} style={{ fill }} />
      {length * unit > (dial.isSlow ? 36 : 58) && (
        <text
          className="clocks-label clocks-strong mid"
          x={(length * unit) / 2}
          y={height / 2}
          dy="0.36em"
          style={{ fill: ink }}
        >
          {end !== undefined && from > 0 && length * unit > 76 && dial.isSlow && '← '}
          {spanText(length, dial)}
          {end !== undefined && from === 0 && length * unit > 76 && dial.isSlow && ' →'}
        </text>
      )}
    </g>
  )
  const half = whole / 2
  const guess = isOff(error, dial) ? ['var(--gold-soft)', 'var(--warn)'] : [hueSoft(3), SERVER]
  const rows =
    end === undefined
      ? [{ words: `${name} waits`, bars: bar(0, whole, hueSoft(1), FRIEND) }]
      : [
          {
            words: 'The real trips',
            bars: (
              <>
                {bar(0, there, FRIEND, 'var(--on-strong)')}
                {bar(there, back, SERVER, 'var(--on-strong)')}
              </>
            ),
          },
          {
            words: `${name}’s guess`,
            bars: (
              <>
                {bar(0, half, hueSoft(1), FRIEND)}
                {bar(half, half, guess[0] as string, guess[1] as string)}
              </>
            ),
          },
        ]
  const top = box.y + (narrow ? 92 : 232) + (rows.length === 1 ? height * 0.6 : 0)
  return rows.map(({ words, bars }, i) => (
    <g key={words} transform={`translate(${left.toFixed(1)} ${top + i * height * 1.22})`}>
      <text className="clocks-label end" x={-12} y={height / 2} dy="0.34em">
        {words}
      </text>
      {bars}
    </g>
  ))
}
