import { memoByValue, type Size, useShows } from '../../../../ui/index.ts'
import type { Dial, ExchangeView, Readings } from '../../view-model/view-types.ts'
import { millis, spanText, timeOfDay } from '../../view-model/times.ts'
import { FRIEND, SERVER } from './trips.ts'
import type { Look } from './look.ts'
import { Words } from '../figures/Labels.tsx'

interface SumProps extends Size {
  look: Look

  readings: Readings | ExchangeView | undefined
  dial: Dial
}

/** The server's answer plus its age is the time now. This is NTP's offset formula, rearranged. */
export const Sum = memoByValue(function Sum({ width, height, look, readings, dial }: SumProps) {
  const [asked = 0, , said, arrived = 0] = readings?.shown ?? []
  const guess = readings !== undefined && 'sample' in readings ? arrived + readings.sample.offset : null
  const isKnown = said !== undefined && guess !== null
  const brief = (time: number) => timeOfDay(time, dial).slice(dial.isSlow ? 0 : 5)
  const age = isKnown ? spanText(guess - said, dial) : '?'
  const now = isKnown ? `${look.sum.now}± ${age}` : 'the time now'
  const time = [
    { at: 0.2, words: 'the reply', value: said === undefined ? '?' : brief(said), color: SERVER },
    { at: 0.385, value: '+' },
    { at: 0.5, words: isKnown && guess !== said ? 'half the wait' : 'its age', value: age, color: '#f7b8dd' },
    { at: 0.615, value: '=' },
    { at: 0.8, words: now, value: isKnown ? brief(guess) : '?', color: FRIEND },
  ]
  const span = (guess ?? asked) - asked
  const duration = [
    { at: 0.19, words: 'end', value: brief(guess ?? asked), color: FRIEND },
    { at: 0.365, value: '−' },
    { at: 0.54, words: 'start', value: brief(asked), color: FRIEND },
    { at: 0.72, value: '=' },
    { at: 0.85, words: 'duration', value: `${span < 0 ? '−' : ''}${spanText(span, dial)}`, color: 'var(--bad)' },
  ]
  const terms = useShows('duration', false) ? duration : time
  const size = Math.min((dial.isSlow ? 34 : 27) * look.sum.zoom, width * 0.063)
  return (
    <g className="clocks-result">
      {terms.map(({ at, words, value, color }) => (
        <g key={at} transform={`translate(${width * at} 0)`}>
          <Words text={value} y={height * 0.49 - size / 3} weight={700} className="tabular" size={size} color={color} />
          <Words text={words ?? ''} y={height * 0.76 - 6} isDim />
        </g>
      ))}
    </g>
  )
})

/** The four readings under their textbook names, and the offset that follows. */
export const readingsText = ({ shown, sample }: ExchangeView): string =>
  `t0…t3: ${shown.map(millis).join(', ')} ms. Offset: ${sample.offset >= 500 ? '+' : ''}${millis(sample.offset)} ms`
