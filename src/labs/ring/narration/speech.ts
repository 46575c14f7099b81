import { byType, listOf, plural, who, whoAll } from '../../../kit/index.ts'
import type { Versions } from '../protocol/store/versions.ts'
import type { Ring } from '../types.ts'
import { values } from './labels.ts'

type Message = Ring['message']

const held = ({ siblings }: Versions): string[] => siblings.flatMap(({ value }) => value ?? [])

/** A message in its sender's words. */
export const says = byType<Message>({
  Get: ({ key }) => `What is ${key}?`,
  Put: ({ key, value }) => (value === null ? `Please delete ${key}.` : `Please save ${key} = ${value}.`),
  GetReply: ({ versions }) => `Your read found ${values(held(versions))}.`,
  PutReply: ({ acks }) => `Your write is confirmed${acks.length > 0 ? ` by ${listOf(whoAll(acks))}` : ''}.`,
  Refusal: ({ maybe }) =>
    maybe ? 'I cannot confirm your request. It may still take effect.' : 'Your request has failed.',
  Find: ({ value }) => `Which of your keys have the value ${value}?`,
  Found: ({ keys }) => `I found ${plural(keys.length, 'key')}.`,
  PutAccepted: 'I will coordinate this write.',
  ReadReplica: ({ key }) => `What does your copy of ${key} say?`,
  ReplicaValue: ({ key, versions }) => `For ${key}, I have ${values(held(versions))}.`,
  WriteReplica: ({ key, versions, hintFor, repair, erase }) => {
    if (erase) return `Erase your copy of ${key}.`
    const what = held(versions).length > 0 ? `${key} = ${values(held(versions))}` : `the deletion of ${key}`
    return hintFor === null
      ? `${repair ? 'Repair your copy with' : 'Store'} ${what}.`
      : `Keep ${what} for ${who(hintFor)}.`
  },
  ReplicaStored: ({ hintFor }) => `I confirm the write${hintFor === null ? '' : `, in place of ${who(hintFor)}`}.`,
  HandOff: ({ items }) => `I hand you ${plural(items.length, 'key')}.`,
  HandOffStored: 'I have stored the keys that you handed me.',
  Gossip: 'Here is who I think is in the ring.',
  StreamRequest: 'Send me the keys that I am to hold.',
  CheckCopies: ({ copies }) => `I am checking ${plural(copies.length, 'key')}. Which do you hold?`,
  CopiesChecked: (message) =>
    `I am up to date on ${message.held.length} of those keys, and need your copy of ${message.missing.length}.`,
  Tree: 'Here are hashes from my Merkle tree. Do yours differ?',
  Exchange: ({ items }) => `Where our Merkle trees differ, I have ${plural(items.length, 'key')}.`,
  FindSuccessor: ({ query }) => `Which node owns ${query.id}?`,
  FoundSuccessor: ({ query, successor }) => `Node ${successor} is responsible for ${query.id}.`,
  GetPredecessor: 'Who is your predecessor?',
  Predecessor: ({ predecessor }) =>
    predecessor === null ? 'I know no predecessor.' : `My predecessor is node ${predecessor}.`,
  Notify: 'I may be your predecessor.',
  Ping: 'Are you alive?',
  Ack: 'I got your message.',
})
