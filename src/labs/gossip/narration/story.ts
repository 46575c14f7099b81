import {
  allOf,
  byType,
  capitalize,
  castName,
  elapsed,
  type Event,
  formatDuration,
  linesByType,
  listOf,
  type Micros,
  plural,
  type ProcessId,
  say,
  SECOND,
  type Sentence,
  type World,
} from '../../../kit/index.ts'
import { beliefOf, isLive, MAX_MATRIX } from '../view-model/beliefs.ts'
import { readText } from '../view-model/read.ts'
import { newestRumour } from '../view-model/spread.ts'
import { stampOf, valueIn } from '../protocol/stamps.ts'
import { type Accusation, FACT } from './facts.ts'
import { unreachableDoubters } from './reachability.ts'
import type { Action, Gossip, Note } from '../types.ts'

/** This lab's stories. Generic events, such as crashes and cuts, are narrated elsewhere. */
export function story(event: Event<Gossip>, world: World<Gossip>): Sentence | null {
  if (event.type !== 'noted') return exchangeSentence(event, world)
  const sentence = noteSentence(event.process, event.note, world)
  return sentence && { ...linkOf(event.note, event.process, world), ...sentence }
}

/** An exchange of member lists leaves no note, so its message is told. */
export const isTold = (event: Event<Gossip>, world: World<Gossip>): boolean => exchangeSentence(event, world) !== null

/** Reports a member list that makes a server believe another alive. Joins have their own lines. Small clusters only. */
function exchangeSentence(event: Event<Gossip>, world: World<Gossip>): Sentence | null {
  if (event.type !== 'delivered' || event.message.type !== 'PushPull' || event.message.join) return null
  const { process: id, from } = event
  const state = world.state(id)
  if (state === null || world.ids('server').length > MAX_MATRIX) return null
  const now = elapsed(world.clock(id), world.now)
  // The list that answers its join comes before its first regular exchange.
  if (event.message.reply && state.startedAt > 0 && now - state.startedAt < world.configOf(id).pushPullInterval)
    return null
  const back = state.touched.filter((node) => {
    const row = state.members.get(node)
    return node !== id && row?.standing === 'alive' && row.since >= now
  })
  if (back.length === 0) return null
  const text = `${id} gets ${from}’s member list in a push/pull, and learns that ${listOf(back, { max: 6 })} ${back[1] ? 'are' : 'is'} alive`
  return { ...say(text, [id, ...back], 'good'), brief: `${id} got ${from}’s member list`, isTurn: true }
}

function accusation(step: Accusation['step'], by: ProcessId, node: ProcessId, world: World<Gossip>) {
  const isDown = !world.has(node) || world.status(node) === 'down'
  const details: Accusation = { type: 'accusation', step, by, node, isDown }
  return { fact: FACT[step], details }
}

function declaration({ node }: { node: ProcessId }, id: ProcessId, world: World<Gossip>): Partial<Sentence> {
  return { brief: `${id} declared ${node} dead`, isTurn: true, ...accusation('declared', id, node, world) }
}

/** A told event as a link of the chain below the headline. */
const linkOf = byType<Note, Partial<Sentence>, [id: ProcessId, world: World<Gossip>]>({
  probeFailed: ({ node }, id) => ({ brief: `${id} got no ack from ${node}` }),
  suspects: ({ node }, id, world) => ({
    brief: `${id} suspected ${node}`,
    ...accusation('suspected', id, node, world),
  }),
  declares: declaration,
  misses: declaration,
  refutes: (_, id) => ({ brief: `${id} refuted`, fact: FACT.refuted }),
  joined: ({ via }, id) => ({ brief: `${id} joined through ${via}`, isTurn: true, fact: FACT.joined }),
  reconnects: ({ to }, id) => ({ brief: `${id} contacted ${to} again`, isTurn: true, fact: FACT.reconnected }),
  gone: (_, id) => ({ brief: `${id} left`, isTurn: true }),
  default: ({ type }) => ({ isRoutine: type === 'forgets' }),
})

export const actionText = byType<Action, string, [process: ProcessId]>({
  tell: ({ rumour }, process) => `told ${process} the rumour “${rumour}”`,
  write: ({ client, value }, process) =>
    `${client ? `let ${castName(client)} write` : 'wrote'} “${value}” at ${process}`,
  read: ({ client }, process) =>
    client ? `let ${castName(client)} read at ${process}` : `asked ${process} for the latest news`,
  leave: (_, process) => `asked ${process} to leave`,
  join: ({ via }, process) => `asked ${process} to join through ${via ?? 'its seeds'}`,
  probeNow: (_, process) => `let ${process} probe at once`,
  sendTable: ({ to }, process) => `let ${process} send its table to ${to}`,
})

const noteSentence = linesByType<Gossip>({
  probeFailed: failedProbeSentence,
  suspects: (id, { by, node }) =>
    by === id ? say(`${id} suspects ${node} and tells the others`, [id, node], 'bad') : null,
  declares: deathSentence,
  misses: (id, { node }, world) => missSentence(id, node, world),
  refutes: refutationSentence,
  believes: agreementSentence,
  joins: (id, { seeds }) => {
    if (seeds.length === 0) return `${id} is the only seed, so it has nobody to ask`
    return `${id} asks ${listOf(seeds, { max: 6 })} to let it join`
  },
  joined: (id, { via, known }) =>
    say(`${id} has joined through ${via} and knows ${plural(known, 'server')}`, [id, via], 'good'),
  reconnects: (id, { to }, world) => reconnectSentence(id, to, world),
  forgets: (_, note, world) => forgottenSentence(note, world),
  leaves: (id) => `${id} tells the others that it leaves`,
  gone: (id) => `${id} has left`,
  hears: spreadSentence,
  answers: (id, _note, world) => answerSentence(id, world),
  confirms: null,
  tells: null,
  losesInterest: null,
})

function missSentence(id: ProcessId, node: ProcessId, world: World<Gossip>): Sentence {
  const wrongly = world.status(node) === 'down' ? '' : `, wrongly: ${node} is ${world.status(node)}`
  const missed = world.config.detector === 'gossip' ? 'no higher counter for' : 'no heartbeat from'
  return say(`${id} gets ${missed} ${node} in time, and believes it dead${wrongly}`, [id, node], 'bad')
}

function answerSentence(id: ProcessId, world: World<Gossip>): Sentence {
  const answer = newestRumour(world, [id])
  const newest = newestRumour(world)
  const client = world.state(id)?.requests.at(-1)?.client ?? null
  const read = { server: id, client, answer, missing: newest === answer ? null : newest }
  const brief = `${id} ${read.answer === null ? 'had no news' : `answered “${valueIn(read.answer)}”`}`
  const details = { type: 'read', ...read }
  return { ...say(readText(read), [id], read.missing === null ? 'good' : 'bad'), brief, details, isTurn: true }
}

type Of<K extends Note['type']> = Extract<Note, { type: K }>

/** Reports only the probe that started the suspicion, not later confirmations. */
function failedProbeSentence(id: ProcessId, note: Of<'probeFailed'>, world: World<Gossip>): Sentence | null {
  const { node, helpers, nacks, score } = note
  if (world.state(id)?.suspicions.get(node)?.from[0] !== id) return null
  const tried = nacks > 0 ? `, ${nacks === 1 ? '1 of whom says that it' : `${nacks} of whom say that they`} tried` : ''
  const asked = helpers === 0 ? '' : `, directly or through ${plural(helpers, 'other')}${tried}`
  const doubt = score === 0 ? '' : `; it doubts itself (health ${score})`
  return say(`${id} has no answer from ${node}${asked}${doubt}`, [id, node], 'bad')
}

function deathSentence(id: ProcessId, { node, confirmations }: Of<'declares'>, world: World<Gossip>): Sentence | null {
  // Report only the first declaration. A separate story follows when all agree.
  const known = world.ids('server').some((other) => other !== id && isLive(world, other) && isDead(world, other, node))
  if (known) return null
  const wrongly = world.status(node) === 'down' ? '' : `, wrongly: ${node} is ${world.status(node)}`
  const heard = confirmations === 0 ? 'nobody confirmed' : `${plural(confirmations, 'other')} confirmed`
  return say(`${id} declares ${node} dead: no refutation in time, ${heard}${wrongly}`, [id, node], 'bad')
}

function refutationSentence(id: ProcessId, note: Of<'refutes'>, world: World<Gossip>): Sentence {
  const { incarnation, accused, by } = note
  const word = by === id ? `what a push/pull says, that it is ${accused}` : `${by}’s word that it is ${accused}`
  const of = accused === 'alive' ? 'what is said of its earlier life' : word
  const unaware = by === id && world.ids('server').length <= MAX_MATRIX ? unreachableDoubters(world, id) : []
  const text = `${id} refutes ${of}: it is alive in incarnation ${incarnation}${unheardBy(unaware, world, id)}`
  return say(text, [id, ...unaware.slice(0, 6)], unaware.length === 0 ? 'good' : 'plain')
}

/** For a push/pull between servers that believe each other dead: the refutation needs another exchange. */
function unheardBy(unaware: readonly ProcessId[], world: World<Gossip>, id: ProcessId): string {
  if (unaware.length === 0) return ''
  const patience = formatDuration(world.configOf(id).gossipToTheDead)
  return `, but its gossip does not go to ${listOf(unaware, { max: 6 })}: the dead are told nothing after ${patience}`
}

/** Reports when the last server adopts a belief. Small clusters only. */
function agreementSentence(id: ProcessId, { node, standing }: Of<'believes'>, world: World<Gossip>): Sentence | null {
  const ids = world.ids('server')
  if (ids.length > MAX_MATRIX || standing === 'suspect') return null
  const live = ids.filter((other) => isLive(world, other))
  const others = live.filter((other) => other !== node)
  if (others.length === 0 || !isFresh(world, node, others, FRESH)) return null
  if (!others.every((other) => beliefOf(world, other, node) === standing)) return null
  // When many servers return together, as after a cut, report them in one story.
  if (
    standing === 'alive' &&
    (learnsMore(world, id, node) || others.some((other) => hasJustReturned(world, other, live)))
  )
    return reunionSentence(id, node, live, world)
  const believers = others.length === 1 ? `The other, ${others[0]}, believes` : `All ${others.length} others believe`
  const text = `${believers} that ${node} ${standing === 'left' ? 'has' : 'is'} ${standing}`
  return say(text, [id, node], standing === 'alive' ? 'good' : 'plain')
}

/** Whether the belief is recent for at least half of the others. Filters out a newcomer learning old facts. */
function isFresh(world: World<Gossip>, node: ProcessId, others: readonly ProcessId[], age: Micros): boolean {
  const newest = Math.max(0, world.now - age)
  const fresh = others.filter((other) => (world.state(other)?.members.get(node)?.since ?? 0) > newest)
  return 2 * fresh.length >= others.length
}

function hasJustReturned(world: World<Gossip>, node: ProcessId, live: readonly ProcessId[]): boolean {
  const others = live.filter((other) => other !== node)
  return isFresh(world, node, others, AT_ONCE)
}

/** Whether the same message also changed this server's beliefs about other members. */
function learnsMore(world: World<Gossip>, id: ProcessId, node: ProcessId): boolean {
  const state = world.state(id)
  const since = state?.members.get(node)?.since
  return state?.touched.some((other) => other !== node && state.members.get(other)?.since === since) ?? false
}

/** Reports a reunion once, at the final update of the last server to learn of it. */
function reunionSentence(
  id: ProcessId,
  node: ProcessId,
  live: readonly ProcessId[],
  world: World<Gossip>,
): Sentence | null {
  const state = world.state(id)
  const since = state?.members.get(node)?.since
  const last = state?.touched.findLast((other) => other !== id && state.members.get(other)?.since === since)
  if (last !== node || !live.every((a) => live.every((b) => a === b || beliefOf(world, a, b) === 'alive'))) return null
  return say(`${capitalize(allOf(live.length))} servers that run believe each other alive`, [id], 'good')
}

/** Omits reconnect attempts that cannot get through. */
function reconnectSentence(id: ProcessId, to: ProcessId, world: World<Gossip>): Sentence | null {
  const unreachable = world.status(to) !== 'up' || world.isCut(id, to) || world.isCut(to, id)
  return unreachable ? null : say(`${id} calls ${to}, which it had lost`, [id, to])
}

/** Reports a member when the last live server forgets it. */
function forgottenSentence({ nodes }: Of<'forgets'>, world: World<Gossip>): Sentence | null {
  const live = world.ids('server').filter((other) => isLive(world, other))
  const gone = nodes.filter((node) => live.every((other) => beliefOf(world, other, node) === 'unknown'))
  return gone.length === 0 ? null : say(`All have forgotten ${listOf(gone, { max: 6 })}`, gone)
}

/** Reports a rumour when it reaches half of the servers, and again when it reaches all. */
function spreadSentence(id: ProcessId, { rumour }: Of<'hears'>, world: World<Gossip>): Sentence | null {
  const live = world.ids('server').filter((other) => isLive(world, other))
  const know = live.filter((other) => world.state(other)?.rumours.has(rumour)).length
  const isAll = know === live.length
  if (!isAll && know !== Math.ceil(live.length / 2)) return null
  // Written news that newer news has replaced still travels, but no server shows it.
  if (stampOf(rumour) !== null && newestRumour(world) !== rumour) return null
  const value = `“${valueIn(rumour)}”`
  const reached = `${isAll ? 'all' : `${know} of`} ${live.length}`
  const sentence = say(`The rumour ${value} has reached ${reached} servers`, [id], isAll ? 'good' : 'plain')
  return { ...sentence, brief: `${value} reached ${isAll ? reached : 'half of the servers'}`, isTurn: isAll }
}

/** A belief younger than this is news. */
const FRESH = 30 * SECOND
/** Servers that return within this time, roughly what gossip takes, count as returning together. */
const AT_ONCE = 2 * SECOND

const isDead = (world: World<Gossip>, holder: ProcessId, node: ProcessId): boolean =>
  beliefOf(world, holder, node) === 'dead'
