import type { ProcessId } from '../../../kit/index.ts'
import {
  Cross,
  type Face,
  headPath,
  Label,
  Machine,
  memoByValue,
  Move,
  pathOf,
  Plate,
  type Point,
  type Route,
  Server,
  Stroke,
  textWidth,
} from '../../../ui/index.ts'
import { idOf } from '../protocol/ids.ts'
import type { ElectionView, ServerView } from '../view-model/view-types.ts'
import { chip, type ChipLook, colorOf, colorOfId } from './paint.ts'

export interface TagLook {
  /** Wordings, the longest first. */
  text: readonly string[]
  color: string
  filled?: boolean
}

/** A server's state in a word or two. It is left out if no wording fits. */
export const Tag = memoByValue(function Tag(props: TagLook & Point & { width: number; size?: number; ink?: string }) {
  const { x, y, width, color, filled, ink, size = width > 130 ? 17 : 14 } = props
  const text = props.text.find((wording) => textWidth(wording, size, 640) + 10 <= width)
  if (text === undefined) return null
  const plate = { x, y, width: Math.min(width, textWidth(text, size) + size * 1.3), height: size * 1.7 }
  const paint = chip(filled ? 'filled' : 'hollow', color)
  return <Plate {...paint} {...plate} {...{ text, size }} color={ink ?? paint.color} />
})

/** Whom a server follows, or its part in the election. */
export function roleTag({ id, status, leader, election }: ServerView): TagLook | null {
  if (status !== 'up')
    return {
      text: [status, status === 'down' ? 'off' : 'zz'],
      color: status === 'down' ? 'var(--fault)' : 'var(--dim)',
    }
  if (leader === id) return { text: ['leader', 'leads'], color: colorOf(id), filled: true }
  if (leader !== null) return { text: [`follows ${leader}`, `→ ${leader}`, `→${idOf(leader)}`], color: colorOf(leader) }
  if (election === 'asking') return { text: ['waits for ok', 'no ok yet', 'asks'], color: 'var(--dim)' }
  if (election === 'outranked') return { text: ['got an ok', 'got ok', 'ok'], color: 'var(--dim)' }
  return null
}

export const DISC = 24

interface DiscProps extends Point {
  id: number
  owner?: number
  text?: string | undefined
  look: ChipLook | 'struck'
  scale?: number
}

/** An id in its colour. */
export function Disc({ x, y, id, owner = id, text = String(id), look, scale = 1 }: DiscProps) {
  const width = DISC + (id > 99 ? 8 : -2)
  const paint = chip(look === 'struck' ? 'hollow' : look, colorOfId(owner))
  return (
    <g transform={`translate(${x} ${y}) scale(${scale})`}>
      <Plate {...paint} width={width} height={width} rx={width / 2} />
      <Label text={text} size={14} weight={look === 'missing' ? 400 : 640} color={paint.color} />
      {look === 'struck' && <Cross x={11.5} y={-10.5} r={4.5} color="var(--ink)" />}
    </g>
  )
}

interface TrailProps {
  route: Route
  color: string
  width?: number
  isDashed?: boolean
  /** The share of the way at which the message was lost. */
  lostAt?: number | undefined
}

/** The path that a message has taken: an arrow, or a line that ends in a cross. */
export function Trail({ route, color, width = 2.5, isDashed, lostAt }: TrailProps) {
  const tip = route(lostAt ?? 1)
  return (
    <>
      <Stroke
        d={pathOf(route, 0, lostAt ?? 1, 48)}
        {...{ color, width }}
        dash={isDashed ? `${width} ${2.2 * width}` : undefined}
      />
      {lostAt === undefined ? (
        <Stroke d={headPath(route(0.95), tip, 8, 4.5)} {...{ color, width }} />
      ) : (
        <Cross {...tip} r={7} width={4} />
      )}
    </>
  )
}

/** Says that several servers lead. Red is a violation, and amber is outside the algorithm's promise. */
export function Alarm({ x, y, view, size = 17 }: Point & { view: ElectionView; size?: number }) {
  const [sign, color] = view.blame === 'mistake' ? ['✕', 'var(--bad)'] : ['⚠\uFE0E', 'var(--warn)']
  const { length } = view.holders
  return length > 1 && <Tag {...{ x, y, size, color }} width={300} text={[`${sign} ${length} leaders`]} filled />
}

interface RobotProps extends Point {
  id: ProcessId
  label: string
  size: number
  face: Face
  /** It leads, or is inside. */
  holds: boolean
  crowned?: boolean
  /** The text on its body. By default, its name. */
  text?: string
}

/** A server in the colour of its id. It walks to a new place. */
export const Robot = memoByValue(function Robot(props: RobotProps) {
  const { id, label, x, y, size, face, holds, crowned = false, text = id } = props
  return (
    <Move x={x} y={y}>
      <Server {...{ id, label }} spot={{ x: 0, y: 0, width: size, height: size }} data={{ 'data-holds': holds }}>
        <Machine {...{ size, face, text, crowned }} color={colorOf(id)} filled={holds} />
      </Server>
    </Move>
  )
})
