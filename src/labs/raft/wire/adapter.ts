import { type Entry, makeEntry } from '../protocol/log/entry.ts'
import type { AppendEntries, Message } from '../protocol/messages.ts'
import type { Header } from '../protocol/recovery/cluster.ts'

export { schema } from './schema.ts'

/** An entry's size and digest never travel: the receiver computes them. */
type SentEntry = Omit<Entry, 'bytes' | 'digest'>

export type SentMessage =
  | Exclude<Message, AppendEntries>
  | { [Key in keyof AppendEntries]: Key extends 'entries' ? readonly SentEntry[] : AppendEntries[Key] }

export function toWire(headed: Message & Header): SentMessage {
  const {
    cluster: _cluster,
    isWiped: _isWiped,
    identity: _identity,
    notYetRun: _notYetRun,
    isLearner: _isLearner,
    ...message
  } = headed
  if (message.type !== 'AppendEntries' || !Array.isArray(message.entries)) return message
  const entries = message.entries.map(({ bytes: _bytes, digest: _digest, ...sent }: Entry) => sent)
  return { ...message, entries }
}

export function fromWire(sent: SentMessage): Message {
  if (sent.type !== 'AppendEntries') return sent
  // A command that is missing, or of a newer version, is decoded as null. It has no size or digest.
  const entries = sent.entries.map((one) =>
    (one.command as unknown) === null
      ? (one as Entry)
      : makeEntry(one.index, one.term, one.command, one.client, one.serial),
  )
  return { ...sent, entries }
}
