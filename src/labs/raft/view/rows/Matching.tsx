import { Arrow, Tag } from '../../../../ui/index.ts'
import { holds } from '../../view-model/reach.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { type Columns, isInView, xOf } from './columns.ts'
import type { RowsLayout } from './layout.ts'

/** Compares the first two logs. An arrow leads from each equal pair to the pair before it, which must be equal too. */
export function Matching({ view, layout, columns }: { view: RaftView; layout: RowsLayout; columns: Columns }) {
  const [upper, lower] = view.servers
  const [a, b] = [upper, lower].map((server) => server && layout.rows.get(server.id)?.cells)
  if (!upper || !lower || !a || !b) return null
  const y = (a.y + a.height + b.y) / 2
  const size = Math.min(22, b.y - a.y - a.height - 14, columns.step * 0.3)
  const pairs = upper.recent.flatMap((entry) => {
    const { index } = entry
    const other = lower.recent.find((one) => one.index === index)
    return other && isInView(columns, index) ? { x: xOf(columns, index), isEqual: holds(lower, entry) } : []
  })
  const lastEqual = pairs.findLastIndex(({ isEqual }) => isEqual)
  // Logs may differ after their last equal pair.
  const colorOf = (i: number) => (pairs[i]?.isEqual ? 'var(--ok)' : i < lastEqual ? 'var(--bad)' : 'var(--grey)')
  return pairs.map(({ x, isEqual }, i) => {
    const before = pairs[i - 1]
    return (
      <g key={x}>
        {isEqual && before && <Arrow from={{ x, y }} to={{ x: before.x, y }} gap={size * 0.9} color={colorOf(i - 1)} />}
        <Tag text={isEqual ? '=' : '≠'} color={colorOf(i)} {...{ x, y, size }} />
      </g>
    )
  })
}
