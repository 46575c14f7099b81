import { fitText, type Wordings } from './fit.ts'
import { Label, type LabelProps, placeOf, useLeastSize } from './Label.tsx'
import { textWidth } from './measure.ts'

export interface TagProps extends Pick<LabelProps, 'box' | 'x' | 'y' | 'anchor' | 'size' | 'className' | 'data'> {
  text: Wordings
  /** Any CSS colour: the fill, or the outline and the text of a hollow tag. */
  color: string
  /** The text's colour, where the usual one has too little contrast. */
  ink?: string | undefined
  hollow?: boolean | undefined
  /** Hollow with a dashed outline, for what is not final. */
  dashed?: boolean | undefined
  /** The widest that the tag may be. Its text shrinks, takes a shorter wording, or is cut off. */
  width?: number | undefined
}

const PADDING = 8

/** The width of a tag that has room. Its height is `size + 10`. */
export const tagWidth = (text: string, size = 14): number => Math.max(size + 10, textWidth(text, size) + 2 * PADDING)

/** One line of text on a rounded plate that fits it. */
export function Tag(props: TagProps) {
  const { anchor = 'middle', color, dashed, hollow = dashed } = props
  const { x, y, width: most } = placeOf(props)
  const fit = { width: most - PADDING, size: props.size ?? 14, least: useLeastSize() }
  const { lines, size } = fitText(props.text, fit)
  const text = lines.join(' ')
  const width = Math.max(0, Math.min(most, tagWidth(text, size)))
  const height = size + 10
  const middle = x + { start: width / 2, middle: 0, end: -width / 2 }[anchor]
  const plate = { x: -width / 2, y: -height / 2, width, height, rx: height / 2 }
  const paint = { fill: hollow ? 'var(--panel)' : color, stroke: color }
  return (
    <g className={props.className} {...props.data} transform={`translate(${middle} ${y})`} pointerEvents="none">
      <rect {...plate} strokeWidth={1.5} strokeDasharray={dashed ? '4 3' : undefined} style={paint} />
      <Label {...{ text, size }} weight={640} color={props.ink ?? (hollow ? color : 'var(--on-strong)')} />
    </g>
  )
}
