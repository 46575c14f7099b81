import { glossaryOf } from '../../../kit/index.ts'

const NOTES = 'Kleppmann, Distributed Systems, “Broadcast”'
const PAPER = 'Chandy and Lamport 1985'

export const glossary = glossaryOf({
  broadcast: { forms: ['broadcasts'], says: 'Sending one message to every server of a group.', source: NOTES },
  deliver: {
    forms: ['delivers', 'delivered', 'delivery'],
    says: 'To hand a message to the application. A server may receive a message long before it delivers it.',
    source: NOTES,
  },
  'hold-back queue': {
    says: 'The place where a received message waits until the delivery order allows it.',
    source: NOTES,
  },
  'FIFO order': {
    forms: ['FIFO'],
    says: 'First in, first out: the messages of one sender are delivered in the order in which it sent them.',
    source: NOTES,
  },
  'causal order': {
    says: 'A message is delivered only after everything that its sender had sent or delivered before it.',
    source: NOTES,
  },
  'total order': {
    forms: ['atomic broadcast'],
    says: 'All servers deliver the messages in the same order. By itself, it does not say which order.',
    source: NOTES,
  },
  vector: {
    forms: ['vectors'],
    says: 'One count for each server: how many of its messages have been delivered here.',
    source: NOTES,
  },
  concurrent: { says: 'Two messages are concurrent if neither could have caused the other.', source: NOTES },
  sequencer: { says: 'The one server that numbers all messages, and so decides their order.', source: NOTES },
  'reliable broadcast': {
    says: 'If one server that stays up delivers a message, all servers that stay up do, even if the sender crashes.',
    source: NOTES,
  },
  'best-effort broadcast': {
    says: 'Everybody gets the message, provided that its sender stays up. Kleppmann’s notes use the term for a broadcast that repeats nothing.',
    source: 'Cachin, Guerraoui and Rodrigues 2011',
  },
  relay: {
    forms: ['relays', 'relaying'],
    says: 'To forward a message to all other servers when it first arrives. Also called eager reliable broadcast.',
    source: NOTES,
  },
  snapshot: {
    forms: ['snapshots', 'global state'],
    says: 'A record of every server’s state and of the messages on every link, taken while the system runs.',
    source: PAPER,
  },
  marker: {
    forms: ['markers'],
    says: 'A message that a server sends on each link right after recording. It divides the link’s messages into before and after.',
    source: PAPER,
  },
  cut: {
    says: 'One point on each server’s timeline. Everything before these points counts as having happened.',
    source: 'Mattern 1989',
  },
  'consistent cut': {
    forms: ['consistent'],
    says: 'A cut in which every message that has been received has also been sent.',
    source: 'Mattern 1989',
  },
})
