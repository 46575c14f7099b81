import { hueColor, hueInk, Label, Stroke } from '../../../../ui/index.ts'
import type { ValueView } from '../../view-model/view-types.ts'

export const Pole = ({ top, foot, thickness }: { top: number; foot: number; thickness: number }) => (
  <>
    <ellipse cy={foot + 1} rx={thickness * 2.5} ry={thickness * 0.6} fill="var(--scene-shade)" />
    <Stroke d={`M0 ${foot}V${top}`} color="var(--scene-wood-shade)" width={thickness} />
    <circle cy={top} r={thickness * 1.1} fill="#f0b429" />
  </>
)

interface ClothProps {
  /** Without a value it is blank, with a question mark. */
  value: ValueView | null
  width: number
  height?: number
  fontSize: number
  /** Crosses the value out. */
  isVoid?: boolean
}

/** A waving cloth that hangs to the right of the origin. */
export function Cloth({ value, width, height = width * 0.62, fontSize, isVoid }: ClothProps) {
  const quarter = width / 4
  const half = width / 2
  const wave = height / 7
  const { text = '?', hue = null } = value ?? {}
  const own = isVoid ? [`color-mix(in srgb, ${hueColor(hue)} 50%, #fffef9)`, '#171b24'] : [hueColor(hue), hueInk(hue)]
  const [fill, color] = value === null ? ['var(--marble)', 'var(--dim)'] : own
  const fold = `M${half} 0q${quarter} ${wave} ${half} 0v${height}q${-quarter} ${wave} ${-half} 0z`
  const cloth = `M0 0q${quarter} ${-wave} ${half} 0t${half} 0v${height}q${-quarter} ${wave} ${-half} 0t${-half} 0z`
  const words = { text: width < 100 ? [text, ''] : text, size: fontSize, weight: 700, color }
  return (
    <>
      <path className="paxos-tinted" d={cloth} style={{ fill }} />
      <path d={fold} fill="var(--scene-shade)" opacity={value === null ? 0.5 : 1} />
      <Label {...words} className={isVoid ? 'paxos-void' : undefined} x={half} y={height / 2} width={width - 4} />
    </>
  )
}
