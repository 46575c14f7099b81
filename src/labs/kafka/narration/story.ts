import {
  byType,
  type Event,
  linesByType,
  plural,
  say,
  type Sentence,
  turn,
  who,
  type World,
} from '../../../kit/index.ts'
import { FACT } from './facts.ts'
import { memberName, processOf } from './member-name.ts'
import type { Note } from '../protocol/notes.ts'
import type { Outcome } from '../protocol/producer/state.ts'
import type { Action, Kafka } from '../types.ts'
import { spellBrokers } from '../view-model/names.ts'
import { operationText } from './labels.ts'

/** The lab's narration. Crashes and cuts are narrated by shared code. */
export function story(event: Event<Kafka>, world: World<Kafka>): Sentence | null {
  if (event.type === 'noted') {
    const line = tellJoin(event.note, world) ?? tellNote(event.process, event.note, world)
    return line && { ...line, details: event.note }
  }
  if (event.type === 'completed') return tellOutcome(event.process, event.outcome, recordOf(world, event))
  if (event.type !== 'invoked' || event.what.type !== 'send') return null
  const line = say(`${who(event.process)} writes ${operationText(event.what)}`, [event.process])
  return { ...line, details: { type: 'sent' } }
}

/** The record of a finished request, in quotes. */
function recordOf(world: World<Kafka>, { process, operation }: Extract<Event<Kafka>, { type: 'completed' }>): string {
  const state = world.state(process)
  const lines = state?.kind === 'producer' ? state.finished.map(({ line }) => line) : []
  const value = lines.find((line) => line.operation === operation)?.value
  return value === undefined ? 'its record' : `“${value}”`
}

/** A rebalance whose newest member has not been admitted yet. */
function tellJoin(note: Note, world: World<Kafka>): Sentence | null {
  if (note.type !== 'rebalances') return null
  const id = processOf(note.members.at(-1) ?? '')
  const state = world.has(id) ? world.state(id) : null
  const isNew = state?.kind === 'consumer' && state.member?.state === 'joining' && state.member.startedAt !== null
  return isNew ? say(`${who(id)} joins; the group rebalances`, note.members.map(processOf)) : null
}

const listed = (ids: readonly string[]): string => (ids.length === 0 ? 'nobody' : ids.map((id) => who(id)).join(', '))

const tellNote = linesByType<Kafka>({
  recovered: (id, { lost }) =>
    lost === 0
      ? `${who(id)} is back with its whole log`
      : say(`${who(id)} is back without ${plural(lost, 'record')} that it had not flushed`, [id], 'bad'),
  elected: (_, note) =>
    turn(
      `${note.leader === null ? 'nobody' : who(note.leader)} was elected${note.how === 'unclean' ? ' uncleanly' : ''}`,
      tellElection(note),
    ),
  isr: (_, { partition, isr, elr }) => ({
    ...say(
      `In sync for ${who(partition)}: ${listed(isr)}${elr.length === 0 ? '' : `; eligible to lead: ${listed(elr)}`}`,
      isr,
    ),
    brief: `in sync: ${spellBrokers(isr)}`,
  }),
  cut: (id, { partition, to, records }) =>
    turn(
      `${who(id)} truncated its log`,
      say(
        `${who(id)} truncates ${who(partition)} at offset ${to} and drops “${records[0]?.value}”${records.length > 1 ? ` and ${records.length - 1} more` : ''}`,
        [id],
        'bad',
      ),
    ),
  elrCleared: (_, { elr, partition }) =>
    say(`min.insync.replicas has changed, so ${listed(elr)} may no longer lead ${who(partition)}`, elr),
  fenced: (_, { why, broker }) => {
    if (why === 'shutdown') return say(`The controller grants ${who(broker)} its shutdown and fences it`, [broker])
    return turn(
      `${who(broker)} was fenced`,
      say(`The controller gets no heartbeat from ${who(broker)} and fences it: it may not lead or count as in sync`, [
        broker,
      ]),
    )
  },
  unfenced: (_, { broker }) => say(`The controller hears ${who(broker)} again`, [broker]),
  repeated: (id, { producer }) =>
    say(`${who(id)} already has this batch of ${who(producer)}, and answers with its offset`, [id, producer]),
  retries: (id, { partition, why }) => `${who(id)} retries its write to ${who(partition)}: ${WHY[why] ?? why}`,
  rebalances: (_, { members }) => {
    if (members.length === 0) return 'The group has no members left'
    return say(`The group rebalances; its members are ${listed(members.map(memberName))}`, members.map(processOf))
  },
  expelled: (_, note) => {
    const why = note.why === 'rebalance' ? 'did not give up its partitions in time' : 'has been silent for too long'
    const name = memberName(note.member)
    const line = turn(`${name} was expelled`, say(`${name} ${why} and is out of the group`, [processOf(note.member)]))
    return processOf(note.member) === note.member ? { ...line, fact: FACT.expelled } : line
  },
  pollTimedOut: (id, { unprocessed }) =>
    say(
      `${who(id)} has not polled within max.poll.interval.ms and leaves the group, with ${plural(unprocessed, 'record')} still to process`,
      [id],
      'bad',
    ),
  owns: (id, { partitions }) => {
    const text = `${who(id)} reads ${partitions.length === 0 ? 'nothing' : listed(partitions)}`
    return { ...say(text, [id]), brief: text }
  },
  saved: (_, { member, positions }) =>
    say(
      `${who(member)} saves its position: ${positions.map(({ partition, offset }) => `${who(partition)} at ${offset}`).join(', ')}`,
      [member],
    ),
  saveFailed: (id, { why }) => say(`${who(id)} cannot save its position: ${WHY[why] ?? why}`, [id], 'bad'),
  truncated: (id, { partition, from, to }) =>
    say(
      `${who(id)} notices that ${who(partition)} was truncated, and goes back from offset ${from} to ${to}`,
      [id],
      'bad',
    ),
  begins: (id) => say(`${who(id)} begins a transaction`, [id], 'good'),
  ends: (id, { marker }) => `${who(id)} asks to ${marker} its transaction`,
  ended: (id, { marker }) =>
    marker === null
      ? say(`${who(id)} does not know whether its transaction committed`, [id], 'bad')
      : say(`${who(id)}’s transaction is ${marker === 'commit' ? 'committed' : 'aborted'}`, [id], 'good'),
  producerFenced: (id) =>
    say(`${who(id)} is fenced (ProducerFencedException). It cannot write again until it restarts`, [id], 'bad'),
  initialized: (id, note) =>
    say(`${who(note.client)} gets producer epoch ${note.epoch} for ${note.id}`, [id, note.client]),
  decided: (id, note) =>
    turn(
      note.cause === 'timeout' ? 'the transaction timed out' : `the coordinator logged “${note.marker}”`,
      say(`Coordinator ${who(id)} logs “${note.marker}” for ${note.id}${CAUSE[note.cause]}`, [id]),
    ),
  marked: (id, note) => `${who(id)} appends the ${note.marker} marker of ${note.id} to ${who(note.partition)}`,
  stale: (id, { request, client, epoch, current }) =>
    say(
      `${who(id)} refuses ${request} from ${who(client)}: it has producer epoch ${epoch}, the current one is ${current}`,
      [id, client],
    ),
  default: null,
})

const CAUSE = { asked: '', timeout: ': the transaction timed out', replaced: ': a new instance has taken over the id' }

const WHY: Readonly<Record<string, string>> = {
  NOT_ENOUGH_REPLICAS: 'too few replicas are in sync (NOT_ENOUGH_REPLICAS)',
  NOT_LEADER: 'it had asked a broker that does not lead',
  PRODUCER_FENCED: 'its producer epoch is out of date (PRODUCER_FENCED)',
  INVALID_PRODUCER_EPOCH: 'its producer epoch is out of date (INVALID_PRODUCER_EPOCH)',
  OUT_OF_ORDER_SEQUENCE: 'an earlier batch is missing',
  UNKNOWN_MEMBER: 'it is no longer in the group (CommitFailedException)',
  ILLEGAL_GENERATION: 'the group has rebalanced since its last poll (CommitFailedException)',
  COORDINATOR_NOT_AVAILABLE: 'too few replicas of offsets are in sync (COORDINATOR_NOT_AVAILABLE)',
  'nobody leads': 'it knows of no leader',
  disconnected: 'the broker has closed the connection',
  'never sent': 'the record was not sent within delivery.timeout.ms',
}

function tellElection({ partition, leader, epoch, how }: Extract<Note, { type: 'elected' }>): Sentence {
  if (leader === null) return say(`Nobody can lead ${who(partition)}: no complete copy is available`, [], 'bad')
  const text = `${who(leader)} leads ${who(partition)} in epoch ${epoch}${HOW[how]}`
  return say(text, [leader], how === 'unclean' ? 'bad' : 'plain')
}

const HOW: Readonly<Record<Extract<Note, { type: 'elected' }>['how'], string>> = {
  isr: '',
  hand: ' (planned election)',
  preferred: ': it is the preferred replica, and in sync',
  new: ' (a new partition)',
  elr: ': it was eligible, so it has every committed record',
  last: ': it led last, and nobody else has a complete copy',
  unclean: ', though records may be missing from its log (unclean election)',
  nobody: '',
}

function tellOutcome(id: string, outcome: Outcome, record: string): Sentence | null {
  switch (outcome.type) {
    case 'done':
      return null
    case 'ok':
      return outcome.offset === null
        ? say(`${who(id)} has sent ${record} and expects no acknowledgement (acks=0)`, [id])
        : say(`${who(id)} gets an acknowledgement for ${record}: ${who(outcome.partition)}, offset ${outcome.offset}`, [
            id,
          ])
    case 'failed':
      return say(`${who(id)}’s request failed: ${WHY[outcome.why] ?? outcome.why}`, [id], 'bad')
    case 'unknown':
      return say(`${who(id)} gives up and does not know the outcome: ${WHY[outcome.why] ?? outcome.why}`, [id], 'bad')
  }
}

/** A user's action, to follow “You”. */
export const actionText = byType<Action, string, [process: string]>({
  hand: ({ partition, to }) => `moved the leadership of ${who(partition)} to ${who(to)}`,
  elect: ({ election, partition }) =>
    `started ${election === 'unclean' ? 'an unclean' : 'a preferred'} election for ${partition === 'all' ? 'all partitions' : who(partition)}`,
  addPartition: 'added a partition',
  stop: (_, process) => `shut ${who(process)} down cleanly`,
  subscribe: (_, process) => `let ${who(process)} join the group`,
  unsubscribe: (_, process) => `let ${who(process)} leave the group`,
  save: (_, process) => `let ${who(process)} save its positions`,
  poll: (_, process) => `let ${who(process)} poll`,
})
