import {
  byType,
  type Event,
  type LaneStyle,
  linesByType,
  listOf,
  plural,
  type ProcessId,
  say,
  SECOND,
  type Sentence,
  stateOfKind,
  who,
  type World,
} from '../../../kit/index.ts'
import type { Operation, Outcome, Question } from '../protocol/state.ts'
import { RESULT_TEXT, serverFor } from '../protocol/callers/caller.ts'
import type { Message } from '../protocol/messages.ts'
import type { Change } from '../protocol/registry/catalog.ts'
import { numberOf, versionAt } from '../protocol/rules.ts'
import type { Action, Discovery, Note } from '../types.ts'
import { hueOf } from '../view-model/hue.ts'
import { isStale } from '../view-model/states.ts'
import { FACT } from './facts.ts'

export function story(event: Event<Discovery>, world: World<Discovery>): Sentence | null {
  if (event.type === 'invoked') return say(questionText(event.process, event.what, world), [event.process])
  if (event.type === 'completed')
    return { ...say(answerText(event.process, event.outcome), [event.process]), fact: FACT.answered }
  if (event.type !== 'noted') return null
  const { note, process: id } = event
  if (note.type === 'list') {
    const brief =
      note.dropped.length > 0
        ? `dropped ${listOf(note.dropped, { max: 2 })}`
        : `learned ${listOf(note.added, { max: 2 })}`
    return { ...listStory(note, id, world), brief: `${who(id)} ${brief}`, isTurn: true }
  }
  if (note.type === 'host') return say(note.text, [id], note.good ? 'good' : 'bad')
  if (note.type === 'plan')
    return note.to === 0
      ? say('The clean-up deletes the zone’s plan: no address is left.', [id], 'bad')
      : say(`The zone now serves plan ${note.to}.`, [id])
  const line = tellNote(id, note, world)
  const isUsed = world.config.lookup !== 'hardcoded' && world.config.lookup !== 'balancer'
  const brief = (isUsed || note.type === 'ejected') && briefOf(note, id)
  if (line === null) return null
  return {
    ...line,
    ...(brief && { brief }),
    ...(isUsed && note.type === 'elected' && { fact: FACT.elected }),
    isRoutine: note.type === 'failed' || note.type === 'fullSync',
  }
}

function briefOf(note: Note, id: ProcessId): string | false {
  if (note.type === 'health') return `f${numberOf(id)}’s check ${note.status === 'critical' ? 'failed' : 'passed'}`
  if (note.type === 'machineLost') return `the registry gave up f${numberOf(note.machine)}’s machine`
  if (note.type === 'elected') return `${id} won the election`
  return note.type === 'ejected' && `${who(id)} ejected ${note.address}`
}

/** Requests and checks never stop, so only the news of a change is told. */
export function arrival(message: Message, from: ProcessId, to: ProcessId, world: World<Discovery>): string | null {
  const report = message.type === 'Write' && world.config.lookup !== 'hardcoded' && reportOf(message.changes[0])
  return report ? `${who(to)} receives “${report}” from ${who(from)}` : null
}

const QUESTIONS: Record<Question, string> = {
  where: 'where foo is',
  health: 'whether foo is healthy',
  config: 'for foo’s configuration',
  leader: 'who leads foo',
}

function questionText(id: ProcessId, what: Operation, world: World<Discovery>): string {
  if (what.type === 'ask') return `${who(id)} sends foo a request.`
  const self = stateOfKind(world, id, 'caller')
  const asks = `${who(id)} asks ${self === null ? 'the registry' : serverFor(self, what)}`
  if (what.type !== 'write') return `${asks} ${QUESTIONS[what.type]}.`
  const isSnapshot = what.changes.every(({ type }) => type === 'save' || type === 'restore')
  return isSnapshot ? `${asks} to ${operationText(what)} a snapshot.` : `${asks} to write ${operationText(what)}.`
}

function answerText(id: ProcessId, { text, verdict }: Outcome): string {
  if (text === RESULT_TEXT.timeout) return `${who(id)} gets no answer.`
  if (verdict === 'open') return `${who(id)} gets no answer, so the outcome of the write is unknown.`
  return `${who(id)} gets the answer: ${text}.`
}

function listStory(
  { added, dropped, answered }: Extract<Note, { type: 'list' }>,
  id: ProcessId,
  world: World<Discovery>,
): Sentence {
  if (!answered) return say(`${who(id)} hears nothing from the registry, and forgets every address.`, [id], 'bad')
  const gone = dropped.filter((address) => isStale(world, address))
  if (gone.length > 0 && added.length === 0)
    return say(`${who(id)} drops the stale address ${listOf(gone)}, and stops calling it.`, [id], 'good')
  const parts = [
    ...(dropped.length > 0 ? [`drops ${listOf(dropped)}`] : []),
    ...(added.length > 0 ? [`learns the address ${listOf(added)}`] : []),
  ]
  const isGood = gone.length > 0 || added.some((address) => versionAt(address) !== 'v1')
  return say(`${who(id)} ${parts.join(' and ')}.`, [id], isGood ? 'good' : 'plain')
}

const tellNote = linesByType<Discovery>({
  elected: (id, { term }) => {
    // Every run begins with the first election, also where no registry is drawn.
    return term > 1 ? `${who(id)} now leads the registry.` : null
  },
  listed: (_, { row }) => `The catalogue lists ${row.id} at ${row.address}, as ${row.status}.`,
  removed: (_, { row }) => `The catalogue removes ${row.address}.`,
  status: (_, { row, status }) => `The catalogue marks ${row.address} as ${status}.`,
  machineLost: (_, { machine }) => `Machine ${machine} has been silent, so the leader marks it as lost.`,
  restored: (_, { from, to }) => `A snapshot is restored, and foo’s index goes from ${from} to ${to}.`,
  revoking: (_, { lease }) => `The lease of ${lease} is revoked.`,
  preserving: (_, { renewals, threshold }) =>
    `Self-preservation: only ${renewals} renewals in a minute, and eviction needs more than ${threshold}.`,
  health: (id, { status }) => `The agent on ${who(id)} now calls its instance ${status}.`,
  fullSync: (id) => `The agent on ${who(id)} starts a full sync.`,
  installed: (id, { length }) =>
    `${who(id)} was too far behind, and installs the leader’s snapshot of ${plural(length, 'entry', 'entries')}.`,
  limited: (id, { wait }) =>
    `${who(id)} has reached the rate limit, and watches again in ${(wait / SECOND).toFixed(1)} s.`,
  keys: (id, { reread, events }) =>
    reread
      ? `${who(id)} has missed compacted events, and reads all keys again.`
      : `${who(id)} learns that ${listOf(events.map(({ key, value }) => `${key} is ${value ?? 'deleted'}`))}.`,
  stopped: (id, { address }) => `${who(id)} at ${address} dies.`,
  started: (id, { address }) => `A new ${who(id)} starts at ${address}.`,
  failed: (id, { address, result }) =>
    `${who(id)}’s request${address === null ? '' : ` to ${address}`} fails: ${RESULT_TEXT[result]}.`,
  ejected: (id, { address }) => `${who(id)} ejects ${address} after five errors in a row.`,
  default: null,
})

export function actionText(action: Action, id: ProcessId): string {
  if (action.type === 'behave') return `made ${who(id)} ${action.as}`
  if (action.type === 'stop') return `crashed ${who(id)}’s process`
  const did = {
    replace: 'replaced',
    drain: 'deregistered',
    reuse: 'gave another service the address of',
    reload: 'reloaded',
    publish: 'started the publisher',
  }
  return `${did[action.type]} ${who(id)}`
}

export function operationText(what: Operation): string {
  if (what.type === 'ask' && what.each === true) return 'call foo'
  if (what.type !== 'write') return `${what.type} foo`
  return what.changes
    .map((change) => (change.type === 'put' ? `${change.key} = ${change.value}` : change.type))
    .join(', ')
}

export const payload = byType<Message, string | null>({
  Request: 'request',
  Reply: ({ result }) => (result === 'ok' ? null : RESULT_TEXT[result]),
  Query: ({ index }) => (index === 0 ? 'foo?' : null),
  Answer: 'new list',
  CheckReply: ({ status }) => (status === 'critical' ? 'check failed' : null),
  Write: ({ changes }) => reportOf(changes[0]),
  ApplyPlan: ({ plan }) => `plan ${plan}`,
  Members: ({ members }) => members.join(' '),
  Discover: 'discover',
  Offer: 'offer',
  Accept: 'request',
  Ack: 'ack',
  Enrol: 'token',
  Full: 'full',
  CleanUp: 'clean up',
  default: null,
})

function reportOf(change: Change | undefined): string | null {
  if (change?.type === 'put') return `${change.key.replace(/^foo\//, '')} = ${change.value}`.slice(0, 24)
  if (change?.type !== 'sync') return null
  const { row } = change
  return row === null
    ? 'gone'
    : `${row.id} ${{ passing: 'healthy', warning: 'warns', critical: 'unhealthy' }[row.status]}`
}

/** A message about an instance names its address, by which the stage finds its house. */
export function label(message: Message): string {
  const change = message.type === 'Write' ? message.changes[0] : undefined
  if (change?.type === 'sync' && change.row !== null) return `Write ${change.row.address}`
  return 'address' in message && 'id' in message ? `${message.type} ${message.address}` : message.type
}

export function lane(world: World<Discovery>, id: ProcessId): LaneStyle {
  const instance = stateOfKind(world, id, 'instance')
  if (instance !== null)
    return {
      weight: instance.running ? 'bold' : 'dashed',
      hue: hueOf(instance.address),
      label: instance.running ? 'running' : 'dead',
    }
  const role = stateOfKind(world, id, 'server')?.role ?? 'running'
  return { weight: role === 'leader' ? 'bold' : 'thin', hue: null, label: role }
}
