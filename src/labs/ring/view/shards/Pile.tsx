import { type Box, Cross, memoByValue, middleOf, steps } from '../../../../ui/index.ts'

/** All piles have the same grid, so that their heights compare. `box` is the place of the first block. */
export interface Grid {
  box: Box
  across: number
}

type PileProps = Grid & { served: number; writes: number; failed: number; color: string }

/** A block for each request: solid writes, then outlined reads, and on top a cross for each that failed. */
export const Pile = memoByValue(function Pile({ box, across, served, writes, failed, color }: PileProps) {
  const gap = Math.min(4, box.width / 4, box.height / 4)
  const width = box.width - gap
  const height = box.height - gap
  const arm = Math.min(width, height) / 4
  return steps(0, served + failed, 1).map((i) => {
    const x = box.x + (i % across) * box.width + gap / 2
    const y = box.y - Math.floor(i / across) * box.height + gap / 2
    const block = { x, y, width, height, rx: gap, strokeWidth: gap / 3 }
    const fill = `color-mix(in srgb, ${color} ${i < writes ? 80 : 25}%, var(--panel))`
    if (i < served) return <rect key={i} {...block} style={{ stroke: color, fill }} />
    return (
      <g key={i} style={{ stroke: 'var(--fault)', fill: 'var(--panel)' }}>
        <rect {...block} />
        <Cross {...middleOf(block)} r={arm} width={arm / 2} />
      </g>
    )
  })
})
