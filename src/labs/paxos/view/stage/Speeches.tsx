import {
  Appear,
  type Box,
  Bubble,
  bubbleBox,
  type BubbleProps,
  fitLine,
  memoByValue,
  overlaps,
  Presence,
} from '../../../../ui/index.ts'
import { columnX, type Frame } from './frame.ts'

/** A server's state in its own words. */
export interface Speech {
  title: string
  text?: string | undefined
  hue?: number | null | undefined
  /** The highest ranks get the bubbles. */
  rank?: number
}

const MOST = 2

/** Bubbles above the servers with most to say. Where they would touch, the lesser loses its second line, or is left out. `left` and `right` are margins. */
export const Speeches = memoByValue(function Speeches(props: {
  frame: Frame
  all: readonly (Speech | null)[]
  left: number
  right: number
}) {
  const { frame, all, left, right } = props
  const size = frame.isTight ? 14 : frame.step >= 270 ? 18 : 16
  const y = frame.speechY
  const taken: Box[] = []
  const bubbles = all
    .flatMap((speech, column) => (speech === null ? [] : { ...speech, column, x: columnX(frame, column) }))
    .toSorted((a, b) => (b.rank ?? 0) - (a.rank ?? 0))
    .slice(0, MOST)
    .flatMap(({ title, text, hue, column, x }) => {
      const within = { x: left - x, y: -y, width: frame.width - left - right, height: y }
      const base = { to: { x: 0, y: 0 }, title: fitLine(title, 300, size * 1.17), size, within, hue }
      const boxOf = (bubble: BubbleProps) => {
        const box = bubbleBox(bubble)
        return { ...box, x: box.x + x - 3, width: box.width + 6 }
      }
      const bubble = [text && fitLine(text, 340, size), undefined]
        .flatMap((line) => [0, -size, size, -2 * size, 2 * size].map((shift) => ({ ...base, text: line, shift })))
        .find((one) => !taken.some((box) => overlaps(box, boxOf(one))))
      if (bubble === undefined) return []
      taken.push(boxOf(bubble))
      return { column, x, bubble }
    })
  return (
    <g className="paxos-speeches">
      <Presence>
        {bubbles.map(({ column, x, bubble }) => (
          <Appear key={column} x={x} y={y}>
            <Bubble {...bubble} />
          </Appear>
        ))}
      </Presence>
    </g>
  )
})
