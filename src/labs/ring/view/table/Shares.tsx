import { percent } from '../../../../kit/index.ts'
import { Label, memoByValue } from '../../../../ui/index.ts'
import { type Columns, middleOfColumn } from './grid.ts'
import type { Column } from './table-model.ts'

interface SharesProps {
  grid: Columns
  columns: readonly Column[]
  y: number
  height: number
  fair: number
  /** With copies, a server stores more than its own arcs. */
  hasCopies: boolean
}

/** Each server's share of the ring. Tall bars have a line at the fair share. Former shares are outlined. */
export const Shares = memoByValue(function Shares({ grid, columns, y, height, fair, hasCopies }: SharesProps) {
  const full = Math.max(
    ...columns.flatMap(({ share, formerShare = 0 }) => [share, formerShare]),
    Math.min(1, fair * 1.4),
  )
  const [isTall, isNarrow] = [height >= 60, grid.pitch < 42]
  const width = Math.min(grid.pitch - 8, 64)
  const line = isTall ? y + height - 9 : y + height / 2 - 2
  /** A bar stands on its number if there is room, and else lies below it. */
  const bar = (i: number, share: number) => {
    const [x, rise] = [middleOfColumn(grid, i) - width / 2, ((height - 28) * share) / full]
    return isTall
      ? { x, y: line - 11 - rise, width, height: rise }
      : { x, y: line + 9, width: (width * share) / full, height: height > 30 ? 7 : 4 }
  }
  const aside = { x: grid.left, size: 14, anchor: 'start', color: 'var(--dim)' } as const
  const whose = hasCopies ? 'as 1st owner' : 'of the ring'
  const level = bar(0, fair).y
  return (
    <g className="ring-shares">
      <Label
        text={isNarrow ? `% ${whose}` : [`share ${whose}`, whose]}
        width={grid.start - grid.left}
        {...aside}
        y={line}
      />
      {columns.map(({ id, color, share, formerShare }, i) => (
        <g key={id} data-share={id}>
          <rect {...bar(i, share)} rx={3} style={{ fill: color }} />
          {formerShare !== undefined && formerShare !== share && (
            <rect {...bar(i, formerShare)} rx={3} className="ring-ghost" />
          )}
          <Label
            text={isNarrow ? `${Math.round(share * 100)}` : percent(share)}
            x={middleOfColumn(grid, i)}
            y={line}
            size={14}
            weight={600}
          />
        </g>
      ))}
      {isTall && <path d={`M${grid.start} ${level}H${grid.right}`} />}
      {height > 160 && columns[0]?.formerShare !== undefined && <Label text="dashed: before" {...aside} y={y + 12} />}
      {isTall && (
        <Label
          text={`fair: ${percent(fair)}`}
          x={grid.start - 6}
          y={Math.min(level, line - 17)}
          size={14}
          anchor="end"
        />
      )}
    </g>
  )
})
