import { useContext } from 'react'
import type { Box } from '../geometry.ts'
import { SceneContext } from '../scene/scene-context.ts'
import { fitText, LEAST_SIZE, type Wordings } from './fit.ts'

export interface LabelProps {
  text: Wordings
  /** Gives `x`, `y` and `width`: the text stands in the middle of the box, or at the edge that `anchor` names. */
  box?: Box
  x?: number
  /** The middle of all lines, or with `from` that of the first or the last one. */
  y?: number
  from?: 'first' | 'last'
  anchor?: 'start' | 'middle' | 'end'
  /** The size if there is room. It never falls below the smallest legible one. */
  size?: number
  /** With a width, the text shrinks to `least`, wraps to `lines`, takes a shorter wording, or is cut off. */
  width?: number | undefined
  least?: number
  lines?: number
  weight?: number
  /** Any CSS colour. */
  color?: string | undefined
  className?: string | undefined
  data?: Readonly<Record<`data-${string}`, string | number | boolean | undefined>>
}

/** The distance between lines, and from the middle of a line to its baseline, in ems. */
const LEADING = 1.25
const DROP = 0.35

/** The smallest legible size on this stage. */
export const useLeastSize = (): number => LEAST_SIZE - Number(useContext(SceneContext)?.room.narrow === true)

/** The place and the width of a text. Its own come before those of its box. */
export function placeOf({ box, anchor = 'middle', ...own }: Pick<LabelProps, 'box' | 'anchor' | 'x' | 'y' | 'width'>) {
  const share = { start: 0, middle: 0.5, end: 1 }[anchor]
  return {
    x: own.x ?? (box ? box.x + box.width * share : 0),
    y: own.y ?? (box ? box.y + box.height / 2 : 0),
    width: own.width ?? box?.width ?? Infinity,
  }
}

/** Text on a stage. */
export function Label(props: LabelProps) {
  const { text, from, anchor = 'middle', size: wanted = 15, weight = 400, color } = props
  const { x, y, width } = placeOf(props)
  const least = Math.max(props.least ?? 0, useLeastSize())
  const { lines, size } = fitText(text, { width, size: wanted, least, lines: props.lines, font: weight })
  const above = from === 'first' ? 0 : (lines.length - 1) / (from === 'last' ? 1 : 2)
  const style = { fontSize: size, fontWeight: weight, textAnchor: anchor, fill: color }
  const baseline = (line: number) => y + size * (DROP + LEADING * (line - above))
  return [...lines.entries()].map(
    ([i, line]) =>
      line !== '' && (
        <text key={i} className={props.className} {...props.data} x={x} y={baseline(i)} style={style}>
          {line}
        </text>
      ),
  )
}
