import { type Event, linesByType, plural, say, type Sentence, turn, type World } from '../../../kit/index.ts'
import { coinsOn } from '../checks/snapshot-monitors.ts'
import type { Broadcast } from '../types.ts'
import { author, coins, quote, shortQuote } from './labels.ts'

export function story(event: Event<Broadcast>, world: World<Broadcast>): Sentence | null {
  if (event.type !== 'noted') return null
  const { process, note } = event
  const sentence = noteSentence(process, note, world)
  return sentence && { ...sentence, fact: note.type, ...('post' in note && { details: note }) }
}

const noteSentence = linesByType<Broadcast>({
  posted: (id, { post }) => `${author(id)} writes ${quote(post)}`,
  arrived: (id, { waits, post }) =>
    waits
      ? turn(`${id} held ${shortQuote(post)} back`, say(`${id} receives ${quote(post)} and holds it back`, [id]))
      : null,
  shown: (id, { post, waited }) => {
    if (post.sender === id && post.place === 0) return null
    return {
      ...say(`${id} delivers ${quote(post)}${waited ? ' from its hold-back queue' : ''}`, [id]),
      brief: `${id} delivered ${shortQuote(post)}`,
    }
  },
  numbered: (id, { post }) => `${id} gives ${quote(post)} the number ${post.place}`,
  resent: (id, { packets, to }) =>
    say(`${id} sends ${plural(packets, 'unacknowledged message')} to ${to} again`, [id, to]),
  paid: (id, { amount, to, balance }) => say(`${id} pays ${coins(amount)} to ${to} and keeps ${balance}`, [id, to]),
  credited: (id, { amount, from, balance }) =>
    say(`${id} receives ${coins(amount)} from ${from} and has ${balance}`, [id, from]),
  recorded: (id, { from, recording }) => {
    const cause = from === null ? 'starts a snapshot' : `gets its first marker, from ${from},`
    const balance = coins(recording.balance)
    return { ...say(`${id} ${cause} and records ${balance}`, [id]), brief: `${id} recorded ${balance}` }
  },
  caught: (id, { amount, from }) => say(`${id} records ${coins(amount)} as under way from ${from}`, [id, from]),
  closed: (id, note) => {
    const { recording, from } = note
    if (!recording.isDone) return say(`${id} gets the marker of ${from} and stops recording that link`, [id, from])
    return `${id} has all its markers, and has recorded ${coins(coinsOn(recording))} on its links`
  },
})
