import {
  byType,
  type Event,
  linesByType,
  listOf,
  plural,
  type ProcessId,
  say,
  type Sentence,
  shorten,
  who,
  type World,
} from '../../../kit/index.ts'
import type { Action, ClientNote, Outcome } from '../protocol/client/state.ts'
import { requestOf } from '../protocol/console/commands.ts'
import { sequenceOf } from '../protocol/data/paths.ts'
import { zxidText } from '../protocol/data/zxid.ts'
import type { QuitReason, ServerNote } from '../protocol/server/state.ts'
import type { StoreNote } from '../protocol/store-state.ts'
import type { Note, Zoo } from '../types.ts'
import { clientState, holdersOf, newerThan } from '../view-model/states.ts'
import { FACT } from './facts.ts'
import { requestWords } from './request-words.ts'
import { changeText, EVENT_TEXTS, operationText, resultText, shortPath } from './words.ts'

export function story(event: Event<Zoo>, world: World<Zoo>): Sentence | null {
  if (event.type === 'completed') return outcomeSentence(event.process, event.outcome, world)
  if (event.type === 'invoked') return say(`${who(event.process)} sends: ${operationText(event.what)}`, [event.process])
  if (event.type !== 'noted') return null
  const { process: id, note } = event
  const sentence =
    note.type === 'stored'
      ? storeSentence(note)
      : world.ids('server').includes(id)
        ? serverSentence(id, note as ServerNote, world)
        : clientSentence(id, note as ClientNote, world)
  const brief = turnOf(note, id)
  const gain = note.type === 'acquired' && { details: { type: note.purpose === 'lock' ? 'lock' : 'lead' } }
  return sentence && { ...sentence, fact: note.type, ...(brief && { brief, isTurn: true }), ...gain }
}

/** A change of role, a loss or a refusal, in a few words. */
const turnOf = byType<Note, string | false, [id: ProcessId]>({
  looking: ({ reason, leader }, id) =>
    reason === 'noQuorum' || reason === 'counter' ? `${id} stepped down` : `${id} gave up on ${leader}`,
  leading: ({ epoch }, id) => `${id} won epoch ${epoch}`,
  truncated: ({ dropped }, id) => `${id} dropped ${plural(dropped, 'entry', 'entries')}`,
  sessionExpired: ({ client }) => `${who(client)}’s session expired`,
  acquired: ({ purpose }, id) => `${who(id)} got the ${purpose === 'lock' ? 'lock' : 'lead'}`,
  stored: ({ by, verdict }) => `${who(by)}’s late write was ${verdict === 'refused' ? 'refused' : 'accepted'}`,
  default: false,
})

export function actionText(action: Action, id: ProcessId): string {
  if (action.type === 'moveTo') return `moved ${who(id)} to ${action.server}`
  if (action.type === 'unlock') return `asked ${who(id)} to release the lock`
  const verbs = { lock: 'lock', elect: 'stand in', register: 'register as', discover: 'watch', readConfig: 'follow' }
  return `asked ${who(id)} to ${verbs[action.type]} ${action.path}`
}

const QUIT_TEXTS: Readonly<Record<Exclude<QuitReason, 'started'>, (id: ProcessId, leader: ProcessId) => string>> = {
  closed: (id, leader) => `${id} starts an election: ${leader} closed the connection`,
  silence: (id, leader) => `${id} starts an election: its leader ${leader} has fallen silent`,
  noQuorum: (id) => `${id} stops leading: it has no quorum of followers`,
  oldEpoch: (id, leader) => `${id} starts an election: ${leader} offered an old epoch`,
  counter: (id) => `${id} stops leading: the zxid counter has run out`,
}

const serverSentence = linesByType<Zoo, ServerNote>({
  looking: (id, { reason, leader }) =>
    reason === 'started' ? null : say(QUIT_TEXTS[reason](id, leader), [id], reason === 'noQuorum' ? 'bad' : 'plain'),
  elected: (id, { voters }) => say(`${id} wins the election with the votes of ${listOf(voters)}`, voters),
  leading: (id, { epoch, followers }) =>
    say(`${id} leads epoch ${epoch}: a quorum has its history`, [id, ...followers], 'good'),
  following: (id, { leader, by }) => {
    const how = { DIFF: 'is up to date', TRUNC: 'cut its log back', SNAP: 'got a whole snapshot' }
    return {
      ...say(`${id} follows ${leader} and ${how[by]}`, [id, leader]),
      brief: by === 'SNAP' ? `${id} took ${leader}’s snapshot` : `${id} joined ${leader}`,
      details: { type: by },
    }
  },
  truncated: (id, { dropped, to }) =>
    say(`${id} drops ${plural(dropped, 'uncommitted transaction')} after ${zxidText(to)}`, [id], 'bad'),
  turnedAway: (id, { learner }) =>
    say(`${id} turns ${learner} away: its history is newer than the leader’s`, [id, learner]),
  committed: (id, { txn, acks }) =>
    `${id} commits “${changeText(txn, who)}”: ${listOf(acks)} ${acks.length === 1 ? 'has' : 'have'} it on disk`,
  sessionExpired: (id, { paths, client }) => {
    const gone = paths.length === 0 ? '' : `, so ${listOf(paths.map(shortPath), { max: 2 })} will be deleted`
    return say(`${who(client)}’s session has expired${gone}`, [id, client], 'bad')
  },
  reaped: (id, { mode, path }) =>
    say(`${id} deletes ${mode === 'ttl' ? 'the old TTL znode' : 'the empty container'} ${path}`, [id], 'good'),
  refusedClient: (id, { client, seen, own }) =>
    say(
      `${id} refuses ${who(client)}, which has seen ${zxidText(seen)}; ${id} is only at ${zxidText(own)}`,
      [id, client],
      'good',
    ),
  packetTooLarge: (id, { client, bytes }) =>
    say(`${id} disconnects ${who(client)}: ${bytes} bytes are more than the limit of 1 MB`, [id, client], 'bad'),
})

const clientSentence = linesByType<Zoo, ClientNote>({
  connected: (id, { isNew, server }) =>
    say(
      isNew ? `${who(id)} opens a session at ${server}` : `${who(id)} reconnects to ${server} and keeps the session`,
      [id, server],
    ),
  disconnected: (id, { server, silent }) =>
    say(`${who(id)} is disconnected from ${server}${silent ? ', which has fallen silent' : ''}`, [id, server]),
  expired: (id, { told, held }) =>
    `${who(id)} ${told ? 'learns' : 'concludes'} that the session has expired${held === null ? '' : ', and queues again'}`,
  notified: (id, { path, change, wakes }) =>
    say(`${who(id)}’s watch on ${shortPath(path)} fires: ${EVENT_TEXTS[change]}`, [id], wakes ? 'plain' : 'good'),
  queued: (id, { behind }) => `${who(id)} waits behind number ${sequenceOf(behind)}`,
  acquired: (id, { path, purpose, node }, world) => {
    const other = holdersOf(world, path).find((holder) => holder !== id)
    const what = purpose === 'lock' ? 'holds the lock' : 'is the leader'
    if (other !== undefined) return say(`${who(id)} ${what}, but ${who(other)} believes so too`, [id, other], 'bad')
    return {
      ...say(`${who(id)} ${what}: number ${sequenceOf(node)} is the lowest`, [id], 'good'),
      keys: [node],
    }
  },
  released: (id, { path }) => `${who(id)} releases ${path}`,
  suspended: (id) => `${who(id)} stops working: without a connection, the lock may be lost`,
  registered: (id, { path }) => `${who(id)} has registered as ${path}`,
  discovered: (id, { names, path }) =>
    say(`${who(id)} finds ${listOf(names, { empty: 'no services', max: 5 })} in ${path}`, [id], 'good'),
  configured: (id, { values }) =>
    say(`${who(id)} uses the configuration ${values.join(', ')}`, [id], new Set(values).size > 1 ? 'bad' : 'good'),
  answered: null,
})

function storeSentence({ by, verdict, number, newest }: StoreNote): Sentence | null {
  if (verdict === 'accepted') return null
  return verdict === 'refused'
    ? say(
        `The file refuses ${who(by)}’s write: token ${number} is older than ${who(newest.by)}’s token ${newest.number}`,
        [by],
        'good',
      )
    : say(`Two writers: ${who(by)} overwrites the work of the later holder, ${who(newest.by)}`, [by, newest.by], 'bad')
}

/** The newer version that a client's latest read has missed, or null. */
export function missedBy(world: World<Zoo>, id: ProcessId) {
  const last = clientState(world, id)?.last ?? null
  const request = last && requestOf(last.operation)
  if (last === null || request?.type !== 'getData' || last.outcome.type === 'unknown' || last.outcome.zxid === 0)
    return null
  const newer = newerThan(world, request.path, last.outcome.zxid)
  return newer && { ...newer, path: request.path, from: last.server, zxid: last.outcome.zxid }
}

function outcomeSentence(id: ProcessId, outcome: Outcome, world: World<Zoo>): Sentence | null {
  const last = clientState(world, id)?.last ?? null
  if (last === null) return null
  const asked = operationText(last.operation)
  const answer = resultText(outcome)
  const missed = missedBy(world, id)
  if (missed !== null) {
    const newer = shorten(missed.node.data ?? 'it', 20)
    const text = `${who(id)} reads old data from ${missed.from}: ${missed.path} is ${outcome.type === 'ok' ? answer : 'missing'} there, but ${missed.server} has ${newer}`
    return say(text, [id, missed.from], 'bad')
  }
  if (last.operation.type === 'console' && asked === 'help' && outcome.type === 'ok')
    return say(`${who(id)}’s console lists its commands`, [id])
  if (outcome.type === 'failed' && outcome.error === 'BadArguments' && outcome.text)
    return say(`${who(id)} cannot run “${asked}”: ${shorten(outcome.text.split('\n').at(-1) ?? '', 90)}`, [id])
  if (outcome.type === 'unknown')
    return say(`${who(id)} cannot know whether “${asked}” happened: the connection broke`, [id], 'bad')
  const { request, success } = requestWords(last.operation, outcome)
  if (outcome.type === 'failed') {
    const line = say(`${who(id)}’s ${request} fails: ${answer}`, [id], world.workload === null ? 'bad' : 'plain')
    if (outcome.error !== 'ConnectionLoss') return line
    return { ...line, text: `${line.text} to ${last.server}`, about: [id, last.server], fact: FACT.unconnected }
  }
  return say(
    answer === 'ok'
      ? `${who(id)}’s ${request} ${success}`
      : `${who(id)} gets ${answer} for “${asked}” from ${last.server}`,
    [id, last.server],
    world.workload === null ? 'good' : 'plain',
  )
}
