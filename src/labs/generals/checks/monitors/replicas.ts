import {
  capitalize,
  type Event,
  linearizable,
  monitor,
  type Monitor,
  type ProcessId,
  type Upshot,
  who,
  type World,
} from '../../../../kit/index.ts'
import { faultsOf } from '../../protocol/pbft/quorum.ts'
import type { Generals } from '../../types.ts'
import { storedBy } from '../../view-model/server-state.ts'
import type { Inbox, Split } from '../../view-model/view-types.ts'
import { type Execution, splitOf } from '../divergence.ts'
import { guaranteeOf, isLoyal, isTraitor } from '../guarantee.ts'
import { history } from '../history-model.ts'

const CASTRO = 'Castro & Liskov 1999'

/** Whether the guarantee applies, or the mistake `oneLiarTooMany` asks for a verdict anyway. */
const isJudged = (world: World<Generals>): boolean =>
  guaranteeOf(world)?.holds === true || world.config.mistakes.oneLiarTooMany

/** Drops the oldest entries, to bound the memory of a long run. */
function remember<V>(map: Map<string, V>, key: string, value: V): void {
  if (map.size > 4000) for (const old of [...map.keys()].slice(0, 2000)) map.delete(old)
  map.set(key, value)
}

interface Executions {
  first: Map<string, Execution>
  upshot: Upshot | null
  /** The latest two replicas that differed. A checkpoint takes the evidence out of their logs. */
  rivals: readonly ProcessId[] | null
  /** The first difference, which `upshot` tells. */
  split: Split | null
}

export const oneRequestPerNumber = monitor<Generals, Executions, Pick<Executions, 'rivals' | 'split'>>({
  name: 'One Request per Number',
  says: 'No two loyal replicas execute different requests at the same number.',
  source: `${CASTRO}, §4.2`,
  on: ['noted'],
  begin: () => ({ first: new Map(), upshot: null, rivals: null, split: null }),
  upshot: ({ upshot }) => upshot,
  shows: ({ rivals, split }) => ({ rivals, split }),
  watch(memory, event, world) {
    if (event.type !== 'noted' || event.note.type !== 'executed' || !isLoyal(world, event.process)) return null
    const { number, digest } = event.note
    const known = memory.first.get(String(number))
    const isNews = known?.digest !== digest
    const slot = isNews ? storedBy(world, event.process)?.slots.find((one) => one.number === number) : undefined
    if (known === undefined) remember(memory.first, String(number), { digest, by: event.process, slot })
    if (known === undefined || known.digest === digest || isTraitor(world, known.by)) return null
    const text = `number ${number} is “${known.digest}” on ${known.by} and “${digest}” on ${event.process}`
    memory.rivals = [known.by, event.process]
    if (known.by !== event.process)
      memory.split ??= splitOf(world, number, [known, { digest, by: event.process, slot }])
    memory.upshot ??= { held: false, text: capitalize(text) }
    return isJudged(world) ? { text, nodes: [known.by, event.process] } : null
  },
})

export const oneVotePerNumber = monitor<Generals, Map<string, string>>({
  name: 'One Vote per Number',
  says: 'A loyal replica accepts one request for a number in a view, and never another, not even after a restart.',
  source: `${CASTRO}, §4.2`,
  on: ['sent'],
  begin: () => new Map(),
  watch(memory, event, world) {
    if (event.type !== 'sent' || (event.message.type !== 'Prepare' && event.message.type !== 'PrePrepare')) return null
    const { view, number, digest } = event.message
    const key = `${event.process} ${view} ${number}`
    const known = memory.get(key)
    if (known === undefined) remember(memory, key, digest)
    if (known === undefined || known === digest || isTraitor(world, event.process) || !isJudged(world)) return null
    return {
      text: `${event.process} votes for “${digest}” at number ${number} of view ${view}, and had voted for “${known}”`,
      nodes: [event.process],
    }
  },
})

/** Adds a reply to those for the same request. A reply to another request starts afresh. */
function withReply(inbox: Inbox | null, event: Event<Generals>): Inbox | null {
  if (event.type !== 'delivered' || event.message.type !== 'Reply') return inbox
  const { timestamp, result } = event.message
  const known = inbox?.client === event.process && inbox.timestamp === timestamp ? inbox.replies : {}
  return { client: event.process, timestamp, replies: { ...known, [event.from]: result } }
}

export const keptPromises = monitor<Generals, { inbox: Inbox | null }, Inbox | null>({
  name: 'Kept Promises',
  says: 'What a client is told has been executed by a loyal replica, with this result.',
  source: `${CASTRO}, §4.1`,
  on: ['completed', 'delivered'],
  begin: () => ({ inbox: null }),
  shows: ({ inbox }) => inbox,
  watch(memory, event, world) {
    memory.inbox = withReply(memory.inbox, event)
    if (event.type !== 'completed' || event.outcome.type !== 'ok' || !isJudged(world)) return null
    // Such replies precede execution, so only linearizability can judge them.
    if (world.config.tentative || world.config.readOnly) return null
    const client = world.state(event.process)
    if (client?.kind !== 'client') return null
    const timestamp = client.requests - client.open.length
    const { result } = event.outcome
    const isTrue = world.ids('server').some((id) => {
      const last = isTraitor(world, id) ? undefined : storedBy(world, id)?.clients[event.process]
      return (
        last !== undefined && (last.timestamp > timestamp || (last.timestamp === timestamp && last.result === result))
      )
    })
    if (isTrue) return null
    return {
      text: `${who(event.process)} is told “${result}”, and no loyal replica has executed that`,
      nodes: [event.process],
    }
  },
})

interface Service {
  /** The start of each client's oldest open request. */
  since: Map<ProcessId, number>
  /** There was a fault, and no request has been answered since. */
  isDisturbed: boolean
  isReported: boolean
}
const FAULTS = [
  'crashed',
  'paused',
  'stalled',
  'cut',
  'held',
  'lost',
  'adjusted',
  'delayed',
  'acted',
  'changed',
] as const
/** In view-change timeouts. */
const LIMIT = 20

export const requestsAreServed = monitor<Generals, Service>({
  name: 'Requests Are Served',
  says: `With up to f faulty replicas and a network that works, a request is answered within ${LIMIT} view-change timeouts.`,
  source: `${CASTRO}, §4.5.2`,
  on: ['invoked', 'completed', 'expired', ...FAULTS],
  begin: () => ({ since: new Map(), isDisturbed: false, isReported: false }),
  watch(memory, event, world) {
    noteService(memory, event)
    memory.isDisturbed ||= !canServe(world)
    if (memory.isDisturbed || memory.isReported) return null
    const late = [...memory.since].find(([, since]) => event.at - since > LIMIT * world.config.patience)
    if (late === undefined) return null
    memory.isReported = true
    return { text: `${who(late[0])} has waited for an answer since ${late[1] / 1_000_000} s`, nodes: [late[0]] }
  },
})

function noteService(memory: Service, event: Event<Generals>): void {
  if (event.type === 'invoked') {
    if (!memory.since.has(event.process)) memory.since.set(event.process, event.at)
  } else if (event.type === 'completed') {
    memory.since.delete(event.process)
    if (event.outcome.type !== 'ok' || !memory.isDisturbed) return
    memory.isDisturbed = false
    // The service works again, so the other clients' deadlines start now.
    for (const client of memory.since.keys()) memory.since.set(client, event.at)
  } else if (event.type !== 'expired') memory.isDisturbed = true
}

function canServe(world: World<Generals>): boolean {
  const servers = world.ids('server')
  const bad = servers.filter((id) => world.status(id) !== 'up' || !isLoyal(world, id))
  return bad.length <= faultsOf(servers.length) && world.cuts().length === 0
}

/** Linearizability is reported only while the guarantee applies. */
const judged = linearizable<Generals>(history)
export const storeIsLinearizable: Monitor<Generals> = {
  ...judged,
  watch: (memory, event, world) => {
    const found = judged.watch(memory, event, world)
    // With one liar too many, the other monitors give the clearer explanation.
    return isJudged(world) && !world.config.mistakes.oneLiarTooMany ? found : null
  },
}
