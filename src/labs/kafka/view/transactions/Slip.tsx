import { Person } from '../../../../ui/stage/figures/Person.tsx'
import type { Size } from '../../../../ui/use-size.ts'
import { type RecordLook, RecordShape } from '../parts/RecordShape.tsx'
import { amountOf, looksOf, signed } from './amounts.ts'

/** A record. With enough room, a marker is a round seal, and an amount such as `Ann −10` shows its account's holder. */
export function Slip(props: RecordLook & Size) {
  const { word, width, height, state } = props
  const amount = amountOf(word)
  if (height < 76 || width < 76) return <RecordShape {...props} />
  if (state === 'marker')
    return (
      <g className="kafka-seal" data-marker={word}>
        <circle r={Math.min(width, height) / 2} />
        <path d={word === 'commit' ? 'M-12 -12l8 9 16 -18' : 'M-9 -22l18 18m0 -18l-18 18'} />
        <text className="title mid on" y={21}>
          {word}
        </text>
      </g>
    )
  if (amount === null) return <RecordShape {...props} />
  const hasFigure = width >= 136
  const x = hasFigure ? width / 6 : 0
  return (
    <g className="kafka-slip">
      <RecordShape {...props} word="" />
      {hasFigure && <Person x={-width / 4} y={height / 2 - 8} size={height - 16} {...looksOf(amount.name)} />}
      <g className="kafka-record" data-state={state}>
        <text x={x} y={-10} style={{ fontSize: 20 }}>
          {amount.name}
        </text>
        <text x={x} y={24} style={{ fontSize: 32 }}>
          {signed(amount.change)}
        </text>
      </g>
    </g>
  )
}
