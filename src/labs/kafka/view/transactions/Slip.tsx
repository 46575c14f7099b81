import type { Size } from '../../../../ui/use-size.ts'
import { type RecordLook, RecordShape } from '../parts/RecordShape.tsx'

/** A record. If it is large and its value is an amount, such as `Ann −10`, it shows coins. */
export function Slip(props: RecordLook & Size) {
  const { word, width, height, state } = props
  if (width < 196 || height < 70 || !/^\S{1,4} [−+]\d{1,2}$/.test(word)) return <RecordShape {...props} />
  return (
    <>
      <RecordShape {...props} word="" />
      <g className="kafka-record" data-state={state}>
        <text x={30} y={10} style={{ fontSize: 29 }}>
          {word}
        </text>
        <g className="kafka-coins" transform={`translate(${42 - width / 2} 0)`}>
          {[14, 4, -6, -16].map((y, i) => (
            <g key={y} transform={`translate(${i % 2 === 0 ? 0 : 3} ${y})`}>
              <path d="M-22 0v8a22 8 0 0 0 44 0v-8" />
              <ellipse rx={22} ry={8} />
            </g>
          ))}
        </g>
      </g>
    </>
  )
}
