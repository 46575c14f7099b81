import { byType, listOf, plural } from '../../../kit/index.ts'
import { type Message, standingIn, type Update } from '../protocol/messages.ts'
import { valueIn } from '../protocol/stamps.ts'

/** A message in its sender's words, with the first news that rides on it. */
export function says(message: Message): string {
  const [first, ...others] = 'updates' in message ? message.updates : []
  const more = others.length > 0 ? `, and ${plural(others.length, 'more update')}` : ''
  return first === undefined ? purpose(message) : `${purpose(message)} News: ${news(first)}${more}.`
}

const STANDINGS = { alive: 'is alive', suspect: 'is suspected', dead: 'is dead', left: 'has left' }

const news = (update: Update): string =>
  update.type === 'rumour' ? `‘${valueIn(update.rumour)}’` : `${update.node} ${STANDINGS[standingIn(update)]}`

const named = (rumours: readonly string[]): string =>
  rumours.length > 3 ? plural(rumours.length, 'rumour') : listOf(rumours.map((rumour) => `‘${valueIn(rumour)}’`))

const purpose = byType<Message>({
  Ping: 'Are you alive?',
  StreamPing: 'Are you alive?',
  // An ack may be relayed for another server.
  Ack: 'Your ping is answered: alive.',
  StreamAck: 'I am alive.',
  Heartbeat: 'I am alive.',
  IndirectPing: ({ target }) => `${target} has not answered me. Please ping it for me.`,
  Nack: 'I pinged it for you, and have no answer either.',
  Gossip: 'Pass it on.',
  PushPull: ({ reply }) => `Here is my list of members.${reply ? '' : ' Send me yours.'}`,
  Rumours: ({ rumours, ask }) =>
    `${rumours.length > 0 ? `I have heard ${named(rumours)}.` : 'I bring no news.'}${ask ? ' What have you heard?' : ''}`,
  Feedback: ({ known }) => (known.length > 0 ? `I already knew ${named(known)}.` : 'That was new to me.'),
  Counters: ({ rows }) => `Here are my heartbeat counters for ${plural(rows.length, 'server')}.`,
})
