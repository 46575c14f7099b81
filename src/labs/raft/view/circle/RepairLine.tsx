import { type Box, Label, memoByValue } from '../../../../ui/index.ts'
import { type Columns, isInView, xOf } from '../rows/columns.ts'
import { cellWidth, frameOf } from '../rows/Entries.tsx'
import type { Remark } from '../rows/remarks.ts'

/** The line below a log that is being repaired. Erased entries lie below the places that they had. */
export const RepairLine = memoByValue(function RepairLine(props: { remark: Remark; box: Box; columns: Columns }) {
  const { remark, box, columns } = props
  const { lost = [], short, lines, color } = remark
  const y = box.y + box.height / 2
  const width = cellWidth(columns)
  const look = { color, size: 14, weight: 660 }
  if (lost[0] === undefined || !lost.every(({ index }) => isInView(columns, index)))
    return <Label {...look} text={[short, lines[0] ?? '']} x={box.x + 4} y={y} width={box.width - 4} anchor="start" />
  return (
    <g className="raft-deleted">
      <Label {...look} text="erased" x={xOf(columns, lost[0].index - 0.5)} y={y} anchor="end" />
      {lost.map(({ index, words }) => (
        <g key={index} data-deleted={index} transform={`translate(${xOf(columns, index)} ${y})`}>
          <rect {...frameOf(width, box.height)} rx={5} />
          <Label {...look} text={[...words, words[0]?.split(' ').at(-1) ?? '']} width={width - 2} />
        </g>
      ))}
    </g>
  )
})
