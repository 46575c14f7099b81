import { hueColor, hueInk, Label } from '../../../../ui/index.ts'
import type { ValueView } from '../../view-model/view-types.ts'

export const Pole = ({ top, foot, thickness }: { top: number; foot: number; thickness: number }) => (
  <>
    <ellipse cy={foot + 1} rx={thickness * 2.5} ry={thickness * 0.6} fill="var(--scene-shade)" />
    <path className="paxos-line" d={`M0 ${foot}V${top}`} stroke="var(--scene-wood-shade)" strokeWidth={thickness} />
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
  return (
    <>
      <path
        className="paxos-tinted"
        d={`M0 0q${quarter} ${-wave} ${half} 0t${half} 0v${height}q${-quarter} ${wave} ${-half} 0t${-half} 0z`}
        style={{
          fill:
            value === null
              ? 'var(--marble)'
              : isVoid
                ? `color-mix(in srgb, ${hueColor(hue)} 50%, #fffef9)`
                : hueColor(hue),
        }}
      />
      <path
        d={`M${half} 0q${quarter} ${wave} ${half} 0v${height}q${-quarter} ${wave} ${-half} 0z`}
        fill="var(--scene-shade)"
        opacity={value === null ? 0.5 : 1}
      />
      <Label
        text={[text, ...(width < 100 ? [''] : [])]}
        className={isVoid ? 'paxos-void' : undefined}
        x={half}
        y={height / 2}
        width={width - 4}
        size={fontSize}
        weight={700}
        color={value === null ? 'var(--dim)' : isVoid ? '#171b24' : hueInk(hue)}
      />
    </>
  )
}
