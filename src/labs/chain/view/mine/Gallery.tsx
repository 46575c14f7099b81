import { percent } from '../../../../kit/index.ts'
import { Label } from '../../../../ui/index.ts'
import { powerOf } from '../../view-model/running-share.ts'
import type { ChainView } from '../../view-model/view-types.ts'
import { Coin, Cube, Link } from '../marks.tsx'
import { forkHeight } from './branches.ts'
import type { MineLayout } from './layout.ts'

/** A low tunnel for the miners that extend neither branch, linked to the last block that they share with one. */
export function Gallery({ view, layout }: { view: ChainView; layout: MineLayout }) {
  const { strays, nodes, config } = view
  const { gallery, xOf, step, lanes, middle, blockHeight } = layout
  if (strays === null || gallery === null) return null
  const { ids, blocks, fork, lane, height } = strays
  const { y, end, sign } = gallery
  const parentY = fork > forkHeight(view) ? (lanes[lane]?.y ?? middle) : middle
  const left = xOf(fork) + step / 2
  const power = percent(powerOf(nodes.filter(({ id }) => ids.includes(id))))
  const name = blocks.length === 0 ? [`Still on block ${height}`, `On #${height}`] : 'Side branch'
  const at = { x: sign.x, width: sign.width, anchor: 'start', size: 15 } as const
  return (
    <g data-gallery={height}>
      <rect className="chain-tunnel" x={left} y={y - sign.height / 2} width={end - left} height={sign.height} rx={14} />
      <Link d={`M${xOf(fork)} ${parentY - blockHeight / 2}V${y}H${xOf(height) + step / 2 + 6}`} />
      {blocks.map((block) => (
        <g key={block.id} transform={`translate(${xOf(block.height)} ${y + 3})`}>
          <Cube width={step * block.span * 0.8} height={sign.height - 24} color="var(--grey)" />
          {block.payment !== null && config.topic !== 'work' ? (
            <Coin r={12} amount={block.payment.amount} />
          ) : (
            step >= 44 && <Label text={`#${block.height}`} size={14} weight={640} />
          )}
        </g>
      ))}
      <Label {...at} text={name} y={y - 10} weight={700} />
      <Label {...at} text={[`${power} of the power`, `${power} power`]} y={y + 10} />
    </g>
  )
}
