import { type Event, plural, say, type Sentence, who, type World } from '../../../kit/index.ts'
import { FACT } from './facts.ts'
import { memberName, processOf } from './member-name.ts'
import type { Note } from '../protocol/notes.ts'
import type { Outcome } from '../protocol/producer/state.ts'
import type { Action, Kafka } from '../types.ts'
import { spellBrokers } from '../view-model/names.ts'
import { operationText } from './labels.ts'

/** The lab's narration. Crashes and cuts are narrated by shared code. */
export function story(event: Event<Kafka>, world: World<Kafka>): Sentence | null {
  switch (event.type) {
    case 'noted': {
      const line = tellJoin(event.note, world) ?? tellNote(event.process, event.note)
      return line && { ...line, details: event.note }
    }
    case 'invoked':
      if (event.what.type !== 'send') return null
      return {
        ...say(`${who(event.process)} writes ${operationText(event.what)}`, [event.process]),
        details: { type: 'sent' },
      }
    case 'completed':
      return tellOutcome(event.process, event.outcome, recordOf(world, event))
    default:
      return null
  }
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

/** Puts a sentence into the chain below the headline. */
const link = (brief: string, sentence: Sentence, isTurn = true): Sentence => ({ ...sentence, brief, isTurn })

const listed = (ids: readonly string[]): string => (ids.length === 0 ? 'nobody' : ids.map((id) => who(id)).join(', '))

function tellNote(id: string, note: Note): Sentence | null {
  switch (note.type) {
    case 'recovered':
      return note.lost === 0
        ? say(`${who(id)} is back with its whole log`, [id])
        : say(`${who(id)} is back without ${plural(note.lost, 'record')} that it had not flushed`, [id], 'bad')
    case 'elected':
      return link(
        `${note.leader === null ? 'nobody' : who(note.leader)} was elected${note.how === 'unclean' ? ' uncleanly' : ''}`,
        tellElection(note),
      )
    case 'isr':
      return link(
        `in sync: ${spellBrokers(note.isr)}`,
        say(
          `In sync for ${who(note.partition)}: ${listed(note.isr)}${note.elr.length === 0 ? '' : `; eligible to lead: ${listed(note.elr)}`}`,
          note.isr,
        ),
        false,
      )
    case 'cut':
      return link(
        `${who(id)} truncated its log`,
        say(
          `${who(id)} truncates ${who(note.partition)} at offset ${note.to} and drops “${note.records[0]?.value}”${note.records.length > 1 ? ` and ${note.records.length - 1} more` : ''}`,
          [id],
          'bad',
        ),
      )
    case 'elrCleared':
      return say(
        `min.insync.replicas has changed, so ${listed(note.elr)} may no longer lead ${who(note.partition)}`,
        note.elr,
      )
    case 'fenced':
      if (note.why === 'shutdown')
        return say(`The controller grants ${who(note.broker)} its shutdown and fences it`, [note.broker])
      return link(
        `${who(note.broker)} was fenced`,
        say(
          `The controller gets no heartbeat from ${who(note.broker)} and fences it: it may not lead or count as in sync`,
          [note.broker],
        ),
      )
    case 'unfenced':
      return say(`The controller hears ${who(note.broker)} again`, [note.broker])
    case 'repeated':
      return say(`${who(id)} already has this batch of ${who(note.producer)}, and answers with its offset`, [
        id,
        note.producer,
      ])
    case 'retries':
      return say(`${who(id)} retries its write to ${who(note.partition)}: ${WHY[note.why] ?? note.why}`, [id])
    default:
      return tellGroup(id, note) ?? tellTransaction(id, note)
  }
}

function tellGroup(id: string, note: Note): Sentence | null {
  switch (note.type) {
    case 'rebalances':
      if (note.members.length === 0) return say('The group has no members left', [id])
      return say(
        `The group rebalances; its members are ${listed(note.members.map(memberName))}`,
        note.members.map(processOf),
      )
    case 'expelled': {
      const why = note.why === 'rebalance' ? 'did not give up its partitions in time' : 'has been silent for too long'
      const name = memberName(note.member)
      const line = link(`${name} was expelled`, say(`${name} ${why} and is out of the group`, [processOf(note.member)]))
      return processOf(note.member) === note.member ? { ...line, fact: FACT.expelled } : line
    }
    case 'pollTimedOut':
      return say(
        `${who(id)} has not polled within max.poll.interval.ms and leaves the group, with ${plural(note.unprocessed, 'record')} still to process`,
        [id],
        'bad',
      )
    case 'owns': {
      const text = `${who(id)} reads ${note.partitions.length === 0 ? 'nothing' : listed(note.partitions)}`
      return link(text, say(text, [id]), false)
    }
    case 'saved':
      return say(
        `${who(note.member)} saves its position: ${note.positions.map(({ partition, offset }) => `${who(partition)} at ${offset}`).join(', ')}`,
        [note.member],
      )
    case 'saveFailed':
      return say(`${who(id)} cannot save its position: ${WHY[note.why] ?? note.why}`, [id], 'bad')
    case 'truncated':
      return say(
        `${who(id)} notices that ${who(note.partition)} was truncated, and goes back from offset ${note.from} to ${note.to}`,
        [id],
        'bad',
      )
    default:
      return null
  }
}

function tellTransaction(id: string, note: Note): Sentence | null {
  switch (note.type) {
    case 'begins':
      return say(`${who(id)} begins a transaction`, [id], 'good')
    case 'ends':
      return say(`${who(id)} asks to ${note.marker} its transaction`, [id])
    case 'ended':
      return note.marker === null
        ? say(`${who(id)} does not know whether its transaction committed`, [id], 'bad')
        : say(`${who(id)}’s transaction is ${note.marker === 'commit' ? 'committed' : 'aborted'}`, [id], 'good')
    case 'producerFenced':
      return say(`${who(id)} is fenced (ProducerFencedException). It cannot write again until it restarts`, [id], 'bad')
    case 'initialized':
      return say(`${who(note.client)} gets producer epoch ${note.epoch} for ${note.id}`, [id, note.client])
    case 'decided':
      return link(
        note.cause === 'timeout' ? 'the transaction timed out' : `the coordinator logged “${note.marker}”`,
        say(`Coordinator ${who(id)} logs “${note.marker}” for ${note.id}${CAUSE[note.cause]}`, [id]),
      )
    case 'marked':
      return say(`${who(id)} appends the ${note.marker} marker of ${note.id} to ${who(note.partition)}`, [id])
    case 'stale':
      return say(
        `${who(id)} refuses ${note.request} from ${who(note.client)}: it has producer epoch ${note.epoch}, the current one is ${note.current}`,
        [id, note.client],
      )
    default:
      return null
  }
}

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
  return say(
    `${who(leader)} leads ${who(partition)} in epoch ${epoch}${HOW[how]}`,
    [leader],
    how === 'unclean' ? 'bad' : 'plain',
  )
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
export function actionText(action: Action, process: string): string {
  switch (action.type) {
    case 'hand':
      return `moved the leadership of ${who(action.partition)} to ${who(action.to)}`
    case 'elect':
      return `started ${action.election === 'unclean' ? 'an unclean' : 'a preferred'} election for ${action.partition === 'all' ? 'all partitions' : who(action.partition)}`
    case 'addPartition':
      return 'added a partition'
    case 'stop':
      return `shut ${who(process)} down cleanly`
    case 'subscribe':
      return `let ${who(process)} join the group`
    case 'unsubscribe':
      return `let ${who(process)} leave the group`
    case 'save':
      return `let ${who(process)} save its positions`
    case 'poll':
      return `let ${who(process)} poll`
  }
}
