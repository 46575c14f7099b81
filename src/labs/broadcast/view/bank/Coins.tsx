import { range } from 'd3'
import { castOf, type ProcessId } from '../../../../kit/index.ts'
import { headPath, hueColor, Label, Machine, pathOf, type Point, type Route, type Size } from '../../../../ui/index.ts'
import { MARKER_HUE } from '../../narration/labels.ts'

export const RECORDED = hueColor(MARKER_HUE)

const GOLD = { fill: '#f7cb4d', stroke: '#d49a12' }
export const COIN_INK = '#4a3300'

export const Coin = ({ amount, r = 19 }: { amount: number | null; r?: number }) => (
  <g>
    <circle r={r} {...GOLD} strokeWidth={r / 5} />
    {amount !== null && (
      <Label text={`${amount}`} size={(amount < 100 ? 0.95 : 0.7) * r} weight={750} color={COIN_INK} />
    )}
  </g>
)

/** One disc for every 10 coins, in stacks of five that stand on the point. */
function Pile({ x, y, amount, width }: Point & { amount: number; width: number }) {
  const discs = Math.min(20, Math.ceil(amount / 10))
  const stacks = Math.ceil(discs / 5)
  const wide = Math.min(0.36 * width, width / Math.max(1, stacks))
  const thick = 0.075 * width
  const disc = { ...GOLD, strokeWidth: 1.3, width: wide - 2, height: thick, rx: thick / 2 }
  return range(discs).map((i) => (
    <rect key={i} {...disc} x={x + 1 + wide * (Math.floor(i / 5) - stacks / 2)} y={y - thick * ((i % 5) + 1)} />
  ))
}

interface AccountProps extends Size {
  id: ProcessId
  balance: number
}

/** A server beside its coins, centred on the origin. */
export function Account({ id, balance, width, height }: AccountProps) {
  const hasPile = height >= 66
  const robot = { x: -0.24 * width, y: 0.05 * height, size: Math.max(42, 0.74 * height) }
  const x = 0.22 * width
  const [y, size] = hasPile ? [-0.21 * height, 0.32 * height] : [0, 0.44 * height]
  return (
    <>
      <Machine {...robot} text={id} color={hueColor(castOf(id).hue)} />
      <Label text={`${balance}`} x={x} y={y} size={size} width={0.5 * width} weight={750} />
      {hasPile && <Pile x={x} y={0.38 * height} amount={balance} width={0.46 * width} />}
    </>
  )
}

/** Path data for a link with its arrowhead. */
export const arrow = (route: Route): string => pathOf(route) + arrowhead(route)

export const arrowhead = (route: Route): string => headPath(route(0.9), route(1), 11, 6)
