import type { Box } from '../../../../ui/stage/geometry.ts'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { Dial, ExchangeView, Readings } from '../../view-model/view-types.ts'
import { isOff, millis, spanText, timeOfDay } from '../figures/times.ts'
import { FRIEND, SERVER, tripsOf } from './trips.ts'

interface SumProps {
  box: Box
  narrow: boolean
  size: number
  name: string
  readings: Readings | ExchangeView
  dial: Dial
}

/** The server's answer plus its age is the time now. This is NTP's offset formula, rearranged. */
export const Sum = memoByValue(function Sum({ box, narrow, size, name, readings, dial }: SumProps) {
  const [, , said = 0, arrived = 0] = readings.shown
  const guess = 'sample' in readings ? arrived + readings.sample.offset : null
  const isFooled = guess !== null && isOff(tripsOf(readings).error, dial)
  const rows = [
    { words: 'The answer says', value: timeOfDay(said, dial), color: SERVER },
    guess === null
      ? { words: 'Its way back', value: '+ ?', color: 'var(--ink)' }
      : {
          words: guess === said ? 'Its way back' : `Half the wait: ${spanText(2 * (guess - said), dial)} ÷ 2`,
          value: `+ ${spanText(guess - said, dial)}`,
          color: 'var(--ink)',
        },
    guess === null
      ? { words: 'The time now', value: '?', color: FRIEND }
      : { words: `So ${name} thinks it is`, value: timeOfDay(guess, dial), color: isFooled ? 'var(--warn)' : FRIEND },
  ]
  const [pad, row] = [narrow ? 14 : 28, (box.height - (narrow ? 8 : 20)) / 3]
  return (
    <g className="clocks-result" transform={`translate(${box.x} ${box.y})`}>
      <Card x={0} y={0} width={box.width} height={box.height} rx={narrow ? 14 : 20} />
      <path d={`M${pad} ${box.height / 2 + row / 2}H${box.width - pad}`} stroke="var(--ink)" strokeWidth={2} />
      {rows.map(({ words, value, color }, i) => (
        <g key={words} transform={`translate(0 ${box.height / 2 + (i - 1) * row + (i === 2 && !narrow ? 4 : 0)})`}>
          <text x={pad} dy="0.34em" style={{ fontSize: narrow ? size : 23, fontWeight: i === 2 ? 650 : 450 }}>
            {words}
          </text>
          <text
            className="clocks-figure end"
            x={box.width - pad}
            dy="0.36em"
            style={{ fontSize: narrow ? size + 2 : dial.isSlow ? 30 : 24, fill: color }}
          >
            {value}
          </text>
        </g>
      ))}
    </g>
  )
})

/** The four readings under their textbook names, and the offset that follows. */
export const readingsText = ({ shown, sample }: ExchangeView): string =>
  `t0…t3: ${shown.map(millis).join(', ')} ms. Offset: ${sample.offset >= 500 ? '+' : ''}${millis(sample.offset)} ms`
