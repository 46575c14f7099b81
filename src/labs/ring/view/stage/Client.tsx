import { type ProcessId, who } from '../../../../kit/index.ts'
import { type Box, Label, Person, type Point, Tag, useWhy } from '../../../../ui/index.ts'
import type { Words } from './client-words.ts'

/** Where a client stands, and the room for its words. */
export interface Stand extends Point {
  size: number
  speech: Box
}

export function Client({ id, stand, words }: { id: ProcessId; stand: Stand; words: Words | null }) {
  const { x, y, size, speech } = stand
  const facing = speech.x > x ? 'right' : 'front'
  const width = Math.max(52, size * 0.6 + 24)
  return (
    <g data-client={id} className="ring-client">
      <Person who={who(id)} {...{ x, y, size }} facing={facing} mood={words?.mood ?? 'calm'} />
      <Label text={who(id)} {...{ x, width }} y={y + 12} size={size > 90 ? 18 : 15} weight={700} />
      {words !== null && speech.height >= 24 && (
        <BoxedBubble box={speech} from={{ x, y: y - size * 0.75 }} words={words} />
      )}
    </g>
  )
}

/** A bubble that keeps to its box. */
export function BoxedBubble(props: { box: Box; from: Point; words: Words }) {
  const { box, from, words } = props
  const { title: titles, color, unseen, took, subject } = words
  const why = useWhy()
  const text = box.height < 44 || words.text.length === 0 ? undefined : words.text
  const { x, y, width, height } = box
  const isTall = height >= 72
  const tail =
    from.x < x
      ? `M${x + 1} ${y + Math.min(14, height / 2 - 9)}l-11 9 11 9`
      : from.x > x + width
        ? `M${x + width - 1} ${y + Math.min(14, height / 2 - 9)}l11 9 -11 9`
        : `M${from.x - 8} ${from.y < y ? y + 1 : y + height - 1}l8 ${from.y < y ? -9 : 9} 8 ${from.y < y ? 9 : -9}`
  const line = { x: x + width / 2, width: width - 12 }
  return (
    <g className="ring-speech" {...why(subject)}>
      <g fill="var(--panel)" stroke={color} strokeWidth={2} strokeLinejoin="round">
        <rect {...box} rx={height < 30 ? 7 : 14} />
        <path d={tail} />
      </g>
      <Label
        {...line}
        text={took && !text ? [...titles.map((one) => `${one} ${took}`), ...titles] : titles}
        lines={!text && height >= 44 ? 2 : 1}
        y={y + (text ? (isTall ? 19 : height * 0.33) : height / 2)}
        size={height < 50 ? 15 : isTall ? 20 : 18}
        weight={700}
        color={color}
      />
      {unseen && (
        <Tag
          text={unseen.text[width > 180 ? 0 : 1] ?? ''}
          x={line.x}
          y={y + height + (isTall ? -22 : 14)}
          size={width > 220 ? 17 : 14}
          color={unseen.color}
        />
      )}
      {text && !(unseen && isTall) && (
        <Label {...line} text={text} y={y + (isTall ? 17 + height / 2 : height * 0.72)} lines={isTall ? 2 : 1} />
      )}
    </g>
  )
}
