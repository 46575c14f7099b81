import { castOf, shorten, who } from '../../../kit/index.ts'
import { Label, memoByValue, type Mood, Person, Server, StatusBadge, type Wording } from '../../../ui/index.ts'
import { counterOf } from '../protocol/data/zxid.ts'
import type { ClientView } from '../view-model/view-types.ts'
import { connectionText } from './describe.ts'

interface VisitorProps {
  client: ClientView
  mood: Mood
  size: number
  /** The width that its name may take. */
  room: number
}

/** A client that reads and writes by hand, with its name below its feet. */
export function Visitor({ client, mood, size, room }: VisitorProps) {
  const { id, status, server, last, asks } = client
  const state = connectionText(client)
  // A client that wants nothing does not mind a missing connection.
  const trouble = state === 'connecting' && asks === null ? null : state
  const label = `${who(id)}, ${state ?? `connected to ${server}`}${last === null ? '' : `, ${last.text}`}`
  return <Figure {...{ id, status, label, trouble, size, room }} mood={trouble === null ? mood : 'worried'} />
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
    <Server {...{ id, label }}>
      <Person who={id} y={size / 2} {...{ size, mood }} hue={status === 'down' ? null : castOf(id).hue} />
      <StatusBadge x={size * 0.2} y={size * -0.42} r={10} />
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

/** A title of more than `letters` gives its path and value to the second line. */
export const wordingOf = (letters = 17): Wording<ClientView> => ({
  request({ asks, isAhead, server, seen }) {
    if (!isAhead) return asks === null ? null : { title: ['Waiting'], text: [shorten(asks, 30)] }
    const text = [`I have seen write ${counterOf(seen)}`]
    return { title: [`${server} turns me away`], text, color: 'var(--warn)', mood: 'worried' }
  },
  answer({ verdict }, { session, replaced }, { title: [title = ''], text }) {
    // A saved znode may have gone with the session.
    if (verdict === 'right' && session === 'expired') return null
    // A read that was right loses its tick when the value is replaced.
    if (verdict === 'right' && replaced !== null) {
      const [lead, color] = replaced.isServed ? ['⚠ Now old', 'var(--warn)'] : ['Earlier', 'var(--dim)']
      return { title: [shorten(`${lead}: ${replaced.value}`, 22)], text: ['It has changed since'], color, mood: 'calm' }
    }
    const [head = '', ...rest] = title.length > letters ? title.split(/: | (?=is )/) : [title]
    return {
      title: [shorten(head, 22)],
      text: rest.length > 0 ? [shorten(rest.join(' '), 30)] : text.map((one) => shorten(one, 40)),
    }
  },
})
