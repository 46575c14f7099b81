import { type Box, boxAround } from '../geometry.ts'
import { middleOf } from '../scene/layout.ts'
import { Label, type LabelProps } from '../text/Label.tsx'
import { textWidth } from '../text/measure.ts'

interface PlateProps extends Partial<Pick<LabelProps, 'text' | 'size' | 'least' | 'lines' | 'weight' | 'color'>> {
  /** Its place. Otherwise `x` and `y` are its middle, and a missing `width` or `height` fits one line of the text. */
  box?: Box
  x?: number
  y?: number
  width?: number
  height?: number
  rx?: number
  /** Any CSS colours. `color` is that of the text. */
  fill?: string | undefined
  stroke?: string | undefined
  strokeWidth?: number
  dashed?: boolean | undefined
}

/** A rounded rectangle, with a text in its middle. */
export function Plate(props: PlateProps) {
  const { x = 0, y = 0, rx = 8, fill = 'var(--panel)', stroke, strokeWidth = 2, dashed } = props
  const { text = '', size = 15, weight = 640, least = 0, lines = 1, color } = props
  const width = props.width ?? textWidth((typeof text === 'string' ? text : text[0]) ?? '', size, weight) + 1.2 * size
  const box = props.box ?? boxAround({ x, y }, width / 2, (props.height ?? 1.6 * size) / 2)
  return (
    <>
      <rect {...box} {...{ rx, fill, stroke, strokeWidth }} strokeDasharray={dashed ? '5 5' : undefined} />
      <Label {...middleOf(box)} {...{ text, size, least, lines, weight, color }} width={box.width - 4} />
    </>
  )
}
