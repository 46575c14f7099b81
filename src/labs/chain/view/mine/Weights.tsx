import { Card, Label, useShows } from '../../../../ui/index.ts'
import type { ChainView } from '../../view-model/view-types.ts'
import { count } from '../marks.tsx'
import { colorOf } from './branches.ts'
import type { MineLayout } from './layout.ts'

/** A board in the sky for blocks of unequal work: what their heights mean, or the sum for each branch. */
export function Weights({ view, layout }: { view: ChainView; layout: MineLayout }) {
  const hasSums = useShows('verdicts')
  const hasLegend = useShows('legend')
  const width = Math.min(640, layout.width - 16)
  const height = Math.min(68, layout.ground - 6)
  const most = Math.max(1, ...view.branches.map(({ work }) => work))
  const [size, start] = layout.narrow ? [14, 92] : [19, 130]
  if (height < 36 || !(hasSums || hasLegend)) return null
  return (
    <g transform={`translate(${(layout.width - width) / 2} ${(layout.ground - height) / 2})`}>
      <Card x={0} y={0} {...{ width, height }} rx={12} />
      {hasSums && <Label text="Total work" x={12} y={height / 2} anchor="start" size={size} weight={700} />}
      {view.branches.map(({ work, founder }, lane) => {
        const y = height * (0.28 + 0.44 * lane)
        const length = ((width - start - 64) * work) / most
        const x = 16 + (lane * width) / 2
        const tall = lane === 0 ? height - 16 : 3
        return hasSums ? (
          <g key={founder} data-work>
            <rect
              x={start}
              y={y - height * 0.17}
              width={length}
              height={height * 0.34}
              rx={3}
              fill={colorOf(view, lane)}
            />
            <Label
              text={count(Math.round(work))}
              x={start + length + 8}
              y={y}
              anchor="start"
              size={size}
              weight={700}
            />
          </g>
        ) : (
          <g key={founder}>
            <rect x={x} y={height - 8 - tall} width={14} height={tall} fill={colorOf(view, lane)} />
            <Label
              text={
                lane === 0 ? ['a hard block: much work', 'much work'] : ['an easy block: little work', 'little work']
              }
              x={x + 24}
              y={height / 2}
              width={width / 2 - 46}
              anchor="start"
              size={size}
              weight={640}
            />
          </g>
        )
      })}
    </g>
  )
}
