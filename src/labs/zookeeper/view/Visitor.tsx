import { castOf, type JudgedAnswer, who } from '../../../kit/index.ts'
import {
  answerBubble,
  type BubbleProps,
  Label,
  memoByValue,
  type Mood,
  Person,
  Server,
  StatusBadge,
} from '../../../ui/index.ts'
import { shorten } from '../narration/words.ts'
import { counterOf } from '../protocol/data/zxid.ts'
import type { ClientView } from '../view-model/view-types.ts'
import { connectionText } from './describe.ts'

interface VisitorProps {
  client: ClientView
  answer: JudgedAnswer | undefined
  size: number
  /** The width that its name may take. */
  room: number
}

/** A client that reads and writes by hand, with its name below its feet. */
export function Visitor({ client, answer, size, room }: VisitorProps) {
  const { id, status, server, last, asks } = client
  const state = connectionText(client)
  // A client that wants nothing does not mind a missing connection.
  const trouble = state === 'connecting' && asks === null ? null : state
  const label = `${who(id)}, ${state ?? `connected to ${server}`}${last === null ? '' : `, ${last.text}`}`
  return (
    <Figure
      {...{ id, status, label, trouble, size, room }}
      mood={trouble === null ? moodOf(client, answer) : 'worried'}
    />
  )
}

export function moodOf({ isAhead, asks, replaced }: ClientView, answer: JudgedAnswer | undefined): Mood {
  if (isAhead) return 'worried'
  if (replaced !== null && answer?.verdict === 'right') return 'calm'
  return answer === undefined || asks !== null ? 'calm' : answer.promise === 'kept' ? 'happy' : 'worried'
}

type FigureProps = Pick<ClientView, 'id' | 'status'> & {
  label: string
  trouble: string | null
  mood: Mood
  size: number
  room: number
}

const Figure = memoByValue(function Figure({ id, status, label, trouble, mood, size, room }: FigureProps) {
  return (
    <Server {...{ id, label, status }}>
      <Person who={id} y={size / 2} {...{ size, mood }} hue={status === 'down' ? null : castOf(id).hue} />
      <StatusBadge status={status} x={size * 0.2} y={size * -0.42} r={10} />
      <Label
        text={trouble === null ? who(id) : [`${who(id)}: ${trouble}`, who(id)]}
        y={size / 2 + 13}
        size={room > 110 ? 20 : 16}
        width={room}
        weight={700}
      />
    </Server>
  )
})

/** What a client says: what it waits for, or the verdict on its latest answer. */
export function wordsOf(
  { asks, isAhead, server, seen, session, replaced }: ClientView,
  answer: JudgedAnswer | undefined,
  letters = 17,
): Omit<BubbleProps, 'to'> | null {
  if (isAhead)
    return { title: `${server} turns me away`, text: `I have seen write ${counterOf(seen)}`, color: 'var(--warn)' }
  if (asks !== null) return { title: 'Waiting', text: shorten(asks, 30) }
  // A saved znode may have gone with the session.
  if (answer === undefined || (session === 'expired' && answer.verdict === 'right')) return null
  // A read that was right loses its tick when the value is replaced.
  if (answer.verdict === 'right' && replaced !== null)
    return replaced.isServed
      ? { title: shorten(`⚠ Now old: ${replaced.value}`, 22), text: 'It has changed since', color: 'var(--warn)' }
      : { title: shorten(`Earlier: ${replaced.value}`, 22), text: 'It has changed since', color: 'var(--dim)' }
  const { title, text, color } = answerBubble(answer)
  // A path and its value do not fit a title.
  const [head = '', ...rest] = title.length > letters ? title.split(/: | (?=is )/) : [title]
  return {
    title: shorten(head, 22),
    text: rest.length > 0 ? shorten(rest.join(' '), 30) : text && shorten(text, 40),
    color,
  }
}
