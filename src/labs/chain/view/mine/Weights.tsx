import { Card, Label, useShows } from '../../../../ui/index.ts'
import type { ChainView } from '../../view-model/view-types.ts'
import { count } from '../marks.tsx'
import { colorOf } from './branches.ts'
import type { MineLayout } from './layout.ts'

const HARD = ['a hard block: much work', 'much work']
const EASY = ['an easy block: little work', 'little work']

/** A board in the sky for blocks of unequal work: what their heights mean, or the sum for each branch. */
export function Weights({ view, layout }: { view: ChainView; layout: MineLayout }) {
  const hasSums = useShows('verdicts')
  const hasLegend = useShows('legend')
  const width = Math.min(640, layout.width - 16)
  const height = Math.min(68, layout.ground - 6)
  const most = Math.max(1, ...view.branches.map(({ work }) => work))
  const [size, start] = layout.narrow ? [14, 92] : [19, 130]
  const words = { y: height / 2, anchor: 'start', size, weight: 700 } as const
  if (height < 36 || !(hasSums || hasLegend)) return null
  return (
    <g transform={`translate(${(layout.width - width) / 2} ${(layout.ground - height) / 2})`}>
      <Card x={0} y={0} {...{ width, height }} rx={12} />
      {hasSums && <Label {...words} text="Total work" x={12} />}
      {view.branches.map(({ work, founder }, lane) => {
        const y = height * (0.28 + 0.44 * lane)
        const fill = colorOf(view, lane)
        const length = ((width - start - 64) * work) / most
        const x = 16 + (lane * width) / 2
        const tall = lane === 0 ? height - 16 : 3
        return hasSums ? (
          <g key={founder} data-work>
            <rect x={start} y={y - height * 0.17} width={length} height={height * 0.34} rx={3} fill={fill} />
            <Label {...words} text={count(Math.round(work))} x={start + length + 8} y={y} />
          </g>
        ) : (
          <g key={founder}>
            <rect x={x} y={height - 8 - tall} width={14} height={tall} fill={fill} />
            <Label {...words} text={lane === 0 ? HARD : EASY} x={x + 24} width={width / 2 - 46} weight={640} />
          </g>
        )
      })}
    </g>
  )
}
