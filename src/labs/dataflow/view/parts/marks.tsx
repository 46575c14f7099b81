import { type Box, Card, middleOf, Plate, type Point, Stroke } from '../../../../ui/index.ts'
import type { Tally } from '../../view-model/view-types.ts'

/** What each of a count's tokens is. A count that is still growing has no missing ones. */
export function tokensOf({ count, truth }: Pick<Tally, 'count' | 'truth'>, isFinal: boolean) {
  return Array.from({ length: Math.max(count, isFinal ? truth : 0) }, (_, i) =>
    i >= count ? 'missing' : i >= truth ? 'extra' : 'counted',
  )
}

interface TokensProps {
  tally: Pick<Tally, 'count' | 'truth'>
  box: Box
  color: string
  most: number
  isFinal: boolean
}

/** A count as tokens in a row. They shrink to fit, and many merge into a bar. `most` sets the scale. */
export function Tokens({ tally, box, color, most, isFinal }: TokensProps) {
  const { count, truth } = tally
  const pitch = Math.min(box.height + 4, box.width / Math.max(1, most))
  const right = Math.min(count, truth)
  const rest = { ...box, x: box.x + pitch * right, width: Math.max(3, pitch * Math.abs(count - truth)) }
  const circleAt = (i: number) => ({ cx: box.x + (i + 0.5) * pitch, cy: middleOf(box).y, r: pitch / 2 - 2 })
  if (pitch < 13)
    return (
      <g style={{ color }}>
        <rect className="df-token" data-is="counted" {...box} width={pitch * right} rx={3} />
        {count > right && <rect className="df-token" data-is="extra" {...rest} />}
        {isFinal && truth > right && <rect className="df-token" data-is="missing" {...rest} />}
      </g>
    )
  return [...tokensOf(tally, isFinal).entries()].map(([i, is]) => (
    <circle key={i} className="df-token" data-is={is} {...circleAt(i)} style={{ color }} />
  ))
}

/** A count in words. A wrong one names the true one. */
export function verdictOf({ count, truth }: Pick<Tally, 'count' | 'truth'>, isFinal: boolean) {
  if (count > truth || (isFinal && count < truth)) return { text: `${count}, not ${truth}`, color: 'var(--warn)' }
  return { text: isFinal ? `${count} ✓` : `${count}`, color: undefined }
}

/** The look of a plate for something that is lost. */
export const LOST = { fill: 'var(--fault-soft)', stroke: 'var(--fault)', dashed: true, color: 'var(--fault)' }

/** The colours of writing on a board, and of writing that stands out. */
export const CHALK = '#f4f7f2'
export const BRIGHT_CHALK = '#ffd970'

/** A word that was lost on its way. */
export function LostWord({ word, at }: { word: string; at: Point }) {
  return (
    <g data-lost-word={word}>
      <Plate {...at} {...LOST} text={`✕ ${word.slice(0, 12)}`} height={30} rx={15} />
    </g>
  )
}

/** A card whose top has a colour, for a title. */
export function HeadedCard({ box, head, rx, color }: { box: Box; head: number; rx: number; color: string }) {
  const { x, y, width } = box
  return (
    <>
      <Card {...box} rx={rx} />
      <path
        d={`M${x} ${y + head}V${y + rx}q0 ${-rx} ${rx} ${-rx}h${width - 2 * rx}q${rx} 0 ${rx} ${rx}V${y + head}z`}
        fill={color}
      />
    </>
  )
}

type WayProps = { d: string; color: string; isThin?: boolean; isCut?: boolean; isDotted?: boolean }

/** The way that data takes. */
export function Way({ d, color, isThin, isCut, isDotted }: WayProps) {
  if (isCut) return <Stroke d={d} color="var(--fault)" dash="3 7" opacity={0.8} />
  return <Stroke {...{ d, color }} width={isThin ? 2 : 7} dash={isDotted && '0 13'} opacity={0.4} />
}

/** Two posts that carry a plank. */
export function Stilts({ x, y, width, ground }: Point & { width: number; ground: number }) {
  const posts = [x + 4, x + width - 10].map((left) => `M${left} ${y}h6V${ground}h-6z`)
  return <path d={posts.join('')} fill="var(--scene-wood)" opacity={0.55} />
}

/** A wooden board. */
export const Plank = ({ x, y, width }: Point & { width: number }) => (
  <rect fill="var(--scene-wood)" {...{ x, y, width }} height={7} rx={3} />
)
