import { type Box, memoByValue, steps } from '../../../../ui/index.ts'

/** All piles have the same grid, so that their heights compare. `box` is the place of the first block. */
export interface Grid {
  box: Box
  across: number
}

/** A block for each request. Writes are solid, and lie below the outlined reads. */
export const Pile = memoByValue(function Pile(props: Grid & { total: number; writes: number; color: string }) {
  const { box, across, total, writes, color } = props
  const gap = Math.min(4, box.width / 4, box.height / 4)
  return steps(0, total, 1).map((i) => (
    <rect
      key={i}
      x={box.x + (i % across) * box.width + gap / 2}
      y={box.y - Math.floor(i / across) * box.height + gap / 2}
      width={box.width - gap}
      height={box.height - gap}
      rx={gap}
      strokeWidth={gap / 3}
      style={{ stroke: color, fill: `color-mix(in srgb, ${color} ${i < writes ? 80 : 25}%, var(--panel))` }}
    />
  ))
})
