import { obstacle, repairs, type SuggestionContext, who, type WorldView } from '../../../../kit/index.ts'
import type { RaftConfig } from '../../protocol/config.ts'
import type { Operation, Outcome } from '../../protocol/operations.ts'
import { majorityOf } from '../../protocol/quorum.ts'
import { commandText } from '../../protocol/store.ts'
import { dueAt, hasLed, holds, homeOf, votersIn } from '../../view-model/reach.ts'
import type { ClientView, EntryView, RaftView, ServerView } from '../../view-model/view-types.ts'
import { READS } from '../labels.ts'
import { joined, named, oneWayText, type Told } from './words.ts'

type Request = SuggestionContext['requests'][number]

/** Where a client's request stands while a leader works. */
export function tellRequest(request: Request, view: RaftView, context: SuggestionContext, leader: ServerView): Told {
  const client = view.clients.find(({ id }) => id === request.client)
  if (client?.text) return tellOpen(client, view, context, leader)
  const wrong = context.answers.findLast(({ operation, promise }) => operation === request.id && promise !== 'kept')
  if (wrong !== undefined && wrong.verdict !== 'unknown' && wrong.verdict !== 'refused')
    return { state: 'calm', text: wrong.text, tells: wrong }
  const outcome = request.outcome as Outcome | undefined
  return outcome?.type === 'ok'
    ? tellAnswer(request, outcome, view, context.world)
    : tellNoAnswer(request, context, leader)
}

function tellOpen(client: ClientView, view: RaftView, context: SuggestionContext, leader: ServerView): Told {
  const { id, serial, reads } = client
  const { world, at } = context
  const [name, what] = [who(id), named(client.text ?? '')]
  const asked = view.servers.find((one) => one.id === client.asking) ?? leader
  const [blocked, apart] = [obstacle(world, id, asked.id), obstacle(world, id, leader.id)]
  if (blocked === null && reads !== null && (client.mode ?? view.settings.readMode) === 'dirty')
    return { state: 'busy', text: `${asked.id} answers ${name} from its own data, without asking anybody.` }
  const entry = leader.recent.findLast(({ awaitedBy }) => awaitedBy === id)
  if (apart !== null) return tellStranded(client, asked.role === 'leader' && blocked === null, world, leader)
  if (entry !== undefined) return tellCopies(`${name}’s ${what}`, entry, view, world, leader)
  if (reads === null && leader.sessions.some((one) => one.client === id && one.serial === serial))
    return { state: 'busy', tone: 'good', text: `${name}’s ${what} is committed. The “ok” is on its way.` }
  const retry = dueAt(world, id, 'retry')
  if (blocked !== null && retry !== undefined) {
    const text = `${blocked}, so ${name} gets no answer and will try another server.`
    return {
      state: 'waiting',
      text,
      waitsUntil: Math.max(at, retry),
      why: 'A client notices a failure only by its timeout.',
    }
  }
  if (reads !== null && leader.confirmedBy !== null)
    return { state: 'busy', text: `Before ${name} gets an answer, ${leader.id} checks that it still leads.` }
  const first = homeOf(world, id)
  const request = reads === null ? `sends ${what} to ${asked.id}` : `asks ${asked.id} for ${reads}`
  const isPassedOn = asked === leader && first !== leader.id && obstacle(world, id, first) === null
  return { state: 'busy', text: `${isPassedOn ? `${first} does not lead, so ` : ''}${name} ${request}.` }
}

function tellCopies(what: string, entry: EntryView, view: RaftView, world: WorldView, leader: ServerView): Told {
  const { id, term } = leader
  const voters = votersIn(view)
  const copies = view.servers.filter((one) => voters.includes(one.id) && holds(one, entry)).length
  const needed = majorityOf(voters.length)
  const isInherited = entry.term < term
  if (isInherited && !(world.config as RaftConfig).mistakes.commitEarlierTerms)
    return {
      state: 'busy',
      text: `${what} is from term ${entry.term}. ${id} commits it only with an entry of term ${term}.`,
      why: `Copies of an entry from an earlier term do not commit it: another leader could still replace it (Figure 8). It is committed once ${needed} servers have stored a later entry of term ${term}.`,
    }
  return {
    state: 'busy',
    text:
      copies === 1 && !isInherited
        ? `${id} logs ${what}${voters.length > 1 ? ', and sends it to its followers' : ''}.`
        : `${copies} of ${voters.length} servers ${copies === 1 ? 'has' : 'have'} ${what}. ${id} waits for their replies.`,
    why: isInherited
      ? `${id} counts the copies of an entry from term ${entry.term}. That is the mistake of Figure 8.`
      : `An entry of the leader’s own term is committed once ${needed} servers have stored it.`,
  }
}

/** Why a client cannot talk to the leader. */
function apartText(world: WorldView, client: string, leader: ServerView): string {
  const home = homeOf(world, client)
  const link = oneWayText(world, home, leader.id) ?? `${home} is cut off from ${leader.id}`
  return `Only ${leader.id} can reach a majority. ${who(client)} is on ${home}’s side, and ${link}.`
}

function tellStranded({ id, text }: ClientView, isAtLeader: boolean, world: WorldView, leader: ServerView): Told {
  const half = oneWayText(world, homeOf(world, id), leader.id)
  const where = half === null ? ` ${isAtLeader ? 'at a leader' : 'on a side'} without a majority` : `: ${half}`
  return {
    state: 'stuck',
    text: `${who(id)}’s ${named(text ?? '')} waits${where}.`,
    why: apartText(world, id, leader),
    suggestions: repairs(world),
  }
}

function tellAnswer(
  { id, client, operation }: Request,
  outcome: Extract<Outcome, { type: 'ok' }>,
  view: RaftView,
  world: WorldView,
): Told {
  const { command, via } = operation as Operation
  const { result, from, served } = outcome
  const [name, what] = [who(client), named(commandText(command))]
  const calm = { state: 'calm', tone: 'good', about: [from] } as const
  if (command.type === 'get' && result.type === 'value') {
    const { key } = command
    const read =
      result.value === null
        ? `${name} read ${key}: it has no value yet.`
        : `${name} read ${named(`${key} = ${result.value}`)}.`
    const isOwn = via === undefined || via === from
    const server = hasLed(view, from, served.term) ? `the leader ${from}` : from
    const source = isOwn ? `${from} answered.` : `The answer came from ${server}, not from ${via}.`
    return { ...calm, text: joined(read, source), why: READS[served.mode][1] }
  }
  if ((world.config as RaftConfig).mistakes.answerBeforeCommit)
    return { ...calm, tone: 'allowed', text: `${from} said “ok” to ${name}’s ${what} without waiting for a majority.` }
  if (result.type === 'swapped' && !result.swapped)
    return { ...calm, tone: 'plain', text: `${name}’s swap changed nothing: the key had another value by then.` }
  const entry = view.servers.find((one) => one.id === from)?.recent.find((one) => `${one.client}#${one.serial}` === id)
  const later = entry !== undefined && entry.term < served.term ? ', and an entry of the leader’s own term' : ''
  const why = `A majority has stored ${what}${later}. Any later leader needs a vote from one of them, so it will have the entry too.`
  return { ...calm, text: `${name}’s ${what} is committed.`, why }
}

function tellNoAnswer({ id, client, operation }: Request, { world }: SuggestionContext, leader: ServerView): Told {
  const { command } = operation as Operation
  const [name, what] = [who(client), named(commandText(command))]
  const apart = obstacle(world, client, leader.id)
  const told = { state: 'calm', tone: 'allowed' } as const
  if (leader.sessions.some((one) => `${one.client}#${one.serial}` === id) && command.type !== 'get')
    return { ...told, text: `${name} got no answer, but ${what} is committed after all.`, why: UNKNOWN }
  const text = `${name}’s ${what} got no answer${apart === null ? ' in time' : `: ${oneWayText(world, homeOf(world, client), leader.id) ?? 'that side has no majority'}`}.`
  const why = command.type === 'get' ? 'No answer is safer than an old value.' : UNKNOWN
  return { ...told, text, why: apart === null ? why : `${apartText(world, client, leader)} ${why}` }
}

const UNKNOWN = 'A client without an answer cannot know whether its write counts. It may be committed later, or erased.'
