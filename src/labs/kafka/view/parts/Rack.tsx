import { inset, Label, memoByValue, middleOf } from '../../../../ui/index.ts'
import type { RackPlace } from './rack-layout.ts'

/** The back, posts and planks of a rack. */
export const Rack = memoByValue(function Rack({ box, sign, slots }: Omit<RackPlace, 'keeper'>) {
  const [lowest, next] = slots
  if (lowest === undefined || next === undefined) return null
  const post = (lowest.x - box.x) * 0.62
  const plank = (lowest.y - next.y - next.height) * 0.56
  const top = sign.y + sign.height / 2
  const ground = box.y + box.height
  const planks = (drop: number, thick: number) =>
    slots.map(({ y, height }) => `M${box.x} ${y + height + drop}h${box.width}v${thick}h${-box.width}z`).join('')
  return (
    <g aria-hidden="true" pointerEvents="none">
      <ellipse className="kafka-shade" cx={middleOf(box).x} cy={ground} rx={box.width * 0.6} ry={6} />
      <rect className="kafka-back" x={box.x} y={top} width={box.width} height={lowest.y + lowest.height - top} />
      <path className="kafka-shade" d={planks(plank, plank * 1.2)} />
      <path className="kafka-wood" d={planks(0, plank)} />
      {[box.x, box.x + box.width - post].map((x) => (
        <rect key={x} className="kafka-wood-shade" x={x} y={top} width={post} height={ground - top} rx={2} />
      ))}
    </g>
  )
})

export interface SignProps {
  sign: RackPlace['sign']
  name: string
  /** The name on a narrow sign. */
  short: string
  /** The wordings of its role, longest first. */
  roles: readonly string[]
  tone: 'plain' | 'leads' | 'warn' | 'bad'
}

/** The sign on top of a rack. */
export function Sign({ sign, name, short, roles, tone }: SignProps) {
  const { y, width, height } = sign
  const isNarrow = width < 84
  const plate = inset(sign, isNarrow ? 0 : -height * 0.03, 0)
  const title = { y: y + height * 0.31, size: Math.max(15, height * 0.37), weight: 680 }
  return (
    <g className="kafka-sign" data-tone={tone}>
      <rect className="kafka-wood-shade" {...inset(plate, -3)} height={height + 7} rx={9} />
      <rect {...plate} rx={6} />
      <Label text={isNarrow ? short : [name, short]} box={inset(sign, 2)} {...title} />
      <Label text={roles} box={inset(sign, 1)} y={y + height * 0.72} size={Math.max(14, height * 0.3)} />
    </g>
  )
}
