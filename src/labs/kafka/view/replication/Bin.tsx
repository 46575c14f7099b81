import { Appear, memoByValue, Presence } from '../../../../ui/index.ts'
import { lostRecords } from '../../view-model/predict-crash.ts'
import { latestOf, wordOf } from '../../view-model/names.ts'
import { isSentAgain } from '../parts/board-lines.ts'
import type { Shown } from '../parts/Clients.tsx'
import { Parcel } from '../parts/Parcel.tsx'

/** The latest lost record that no broker has any more lies in a bin. Before a wall, the clients need its place. */
export function Bin({ view, layout: { isRoomy, area, ground, unit, hasSideLetters } }: Shown) {
  const loss = latestOf(lostRecords(view).filter((one) => one.holders.length === 0 && !isSentAgain(view, one)))
  return (
    <Presence>
      {isRoomy && hasSideLetters && loss !== undefined && (
        <Appear key={loss.line} x={area.x - (unit > 0.85 ? 72 : 54) * unit} y={ground}>
          <Basket unit={unit} word={wordOf(loss.value)} />
        </Appear>
      )}
    </Presence>
  )
}

const Basket = memoByValue(function Basket({ unit, word }: { unit: number; word: string }) {
  return (
    <g aria-hidden="true" pointerEvents="none">
      <g transform={`translate(-3 ${-90 * unit}) rotate(-10)`}>
        <Parcel word={word} state="lost" width={Math.max(52, 70 * unit)} height={52 * unit} />
      </g>
      <g transform={`scale(${unit})`}>
        <ellipse className="kafka-shade" rx={32} ry={5} />
        <path className="kafka-steel" d="M-30-62h60l-6 58q0 4-5 4h-38q-5 0-5-4z" />
        <path
          className="kafka-steel-shade"
          d="M-32-70h64a5 5 0 0 1 0 10h-64a5 5 0 0 1 0-10M-16-50h4l2 40h-4M-2-50h4v40h-4M12-50h4l-2 40h-4"
        />
      </g>
    </g>
  )
})
