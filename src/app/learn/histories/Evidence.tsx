import type { ConsistencyModel, ModelVerdict } from '../../../check/textbook/judge.ts'
import type { Conflict } from '../../../check/textbook/legal-order.ts'
import type { TextbookHistory } from '../../../check/textbook/textbook-history.ts'
import { Arrow } from '../../../ui/stage/figures/Arrow.tsx'
import type { Box } from '../../../ui/stage/geometry.ts'
import { middleOf } from '../../../ui/stage/scene/layout.ts'
import { StatusBadge } from '../../../ui/stage/scene/shapes.tsx'
import { Tag } from '../../../ui/stage/text/Tag.tsx'
import { instantsOf, type Sheet } from './layout.ts'

/** The common order as numbers on the bars, or a conflict as arrows that lead to the impossible answer. */
export function Evidence(props: {
  history: TextbookHistory
  sheet: Sheet
  model: ConsistencyModel
  found: ModelVerdict
}) {
  const { history, sheet, model, found } = props
  const boxOf = (i: number) => sheet.boxOf(history, i)
  if (found.verdict === 'no') return <ConflictMarks conflict={found.conflict} boxOf={boxOf} />
  if (found.verdict !== 'yes' || model === 'causal') return null
  const order = found.orders[0]?.order ?? []
  const instants = model === 'linearizable' ? instantsOf(history, order).map(sheet.x) : []
  return (
    <g aria-hidden="true">
      {order.map((i, k) => {
        const { x, y, height } = boxOf(i)
        return (
          <Tag
            key={i}
            text={`${k + 1}`}
            size={height > 40 ? 19 : 14}
            color="var(--ink)"
            ink="var(--panel)"
            x={instants[k] ?? x + 4}
            y={y + height + 5}
          />
        )
      })}
    </g>
  )
}

function blamed(conflict: Conflict): readonly number[] {
  if ('read' in conflict) return [conflict.read]
  return conflict.type === 'cycle' ? [] : conflict.type === 'sources' ? conflict.reads : conflict.stuck
}

function ConflictMarks({ conflict, boxOf }: { conflict: Conflict; boxOf(i: number): Box }) {
  return (
    <g aria-hidden="true" pointerEvents="none">
      {'chain' in conflict &&
        conflict.chain.map(({ from, to }) => (
          <Arrow key={`${from} ${to}`} {...wayBetween(boxOf(from), boxOf(to))} color="var(--ink)" width={2.5} />
        ))}
      {blamed(conflict).map((i) => (
        <g key={i}>
          <rect {...boxOf(i)} rx={8} fill="none" stroke="var(--bad)" strokeWidth={4} />
          <StatusBadge status="down" x={boxOf(i).x + boxOf(i).width} y={boxOf(i).y} r={11} />
        </g>
      ))}
    </g>
  )
}

/** Arrows keep off the labels: within a lane they run below the bars, and between lanes from edge to edge. */
function wayBetween(a: Box, b: Box) {
  const from = middleOf(a)
  const to = middleOf(b)
  const edge = a.height / 2 + 2
  if (a.y === b.y) return { from: { x: from.x, y: from.y + edge + 7 }, to: { x: to.x - 12, y: to.y + edge + 7 } }
  const down = Math.sign(b.y - a.y) * edge
  const inside = ({ x, width }: Box, wanted: number) => Math.min(x + width - 3, Math.max(x + 3, wanted))
  const end = inside(b, a.x)
  return { from: { x: inside(a, end), y: from.y + down }, to: { x: end, y: to.y - down } }
}
