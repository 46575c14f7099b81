import {
  between,
  blocked,
  type Event,
  type Explainer,
  names,
  onPage,
  type Origin,
  type ProcessId,
  type Reason,
  type Subject,
  verb,
  who,
  type WhyNot,
  type World,
  siteOf,
} from '../../../kit/index.ts'
import { countOf, heardBy } from '../protocol/quorum.ts'
import { asSaved } from '../view-model/request-view.ts'
import type { ClientState, Request } from '../protocol/state.ts'
import type { Ring } from '../types.ts'
import { draw } from './cause/draw.ts'
import { copyOn, keyOfLast, serverState } from '../view-model/cluster.ts'
import { missedBy } from './stand-ins.ts'
import { whyWrong } from './why-wrong.ts'
import { inSite } from './level-words.ts'

/** *Why?* for the ring: explains how a key reached a server, and what a request is waiting for. */
export const explainer: Explainer<Ring> = { draw, item, rule, whyNot, wrongAnswer: whyWrong }

function item(world: World<Ring>, id: ProcessId, key: string): Origin<Ring> | null {
  if (!world.has(id) || copyOn(world, id, key) === null) return null
  return { question: `How did ${key} come to ${who(id)}?`, turn: (event) => bringsKey(event, key) }
}

function bringsKey(event: Event<Ring>, key: string): boolean {
  if (event.type === 'noted') return event.note.type === 'wrote' && event.note.key === key
  if (event.type !== 'delivered') return false
  const { message } = event
  if (message.type === 'WriteReplica') return message.key === key
  if (message.type === 'HandOff' || message.type === 'Exchange') return message.items.some((it) => it.key === key)
  return false
}

/** Explains a read that missed a possibly acknowledged write because stand-ins stored it. */
function rule(event: Event<Ring>, world: World<Ring>): WhyNot | null {
  if (event.type !== 'completed' || event.outcome.type !== 'read') return null
  const key = keyOfLast(world, event.process, event.operation)
  const missed = key === null ? null : missedBy(world, key, event.outcome.versions)
  if (missed === null) return null
  const { version, keepers, owners } = missed
  const { from } = event.outcome
  return {
    question: `Why did ${who(event.process)} not read ${version.value ?? 'that it was deleted'}?`,
    reasons: [
      { text: `${verb(keepers, 'keeps', 'keep')} it for ${names(owners)} and will hand it over.`, about: keepers },
      { text: `The answers came from ${names(from)}, and none of them had it yet.`, about: from },
      {
        text: 'R + W > N speaks of owners. A write that a stand-in acknowledged may have reached fewer (Dynamo §4.6).',
      },
    ],
  }
}

function whyNot(world: World<Ring>, subject: Subject): readonly WhyNot[] {
  if (subject.type === 'operation') {
    const client = subject.id.slice(0, subject.id.lastIndexOf('#'))
    return world.has(client) ? ofClient(world, client, subject.id) : []
  }
  if (subject.type !== 'process' || !world.has(subject.process)) return []
  if (world.ids('client').includes(subject.process)) return ofClient(world, subject.process)
  const open = [...(serverState(world, subject.process)?.open.values() ?? [])].filter(({ replied }) => !replied)
  return open.map((request) => ({
    question: `Why has ${who(subject.process)} not answered ${who(request.client)} about ${request.key}?`,
    reasons: ofRequest(world, subject.process, request),
  }))
}

function ofClient(world: World<Ring>, client: ProcessId, id?: string): WhyNot[] {
  const state = world.state(client) as ClientState | null
  return [...(state?.open ?? [])]
    .filter(([operation]) => id === undefined || operation === id)
    .map(([operation, { server }]) => ({
      question: `Why does ${who(client)} wait for ${onPage('an answer', operation)}?`,
      reasons: ofWait(world, client, server, operation),
    }))
}

function ofWait(world: World<Ring>, client: ProcessId, server: ProcessId, operation: string): Reason[] {
  const first: Reason = { text: `It has asked ${who(server)}, and has no answer.`, about: [client, server] }
  const obstacle = between(world, client, server)
  if (obstacle !== null) return [first, obstacle]
  // The request may have been forwarded to an owner.
  for (const id of world.ids('server')) {
    const request = [...(serverState(world, id)?.open.values() ?? [])].find((it) => it.operation === operation)
    if (request !== undefined) return [first, ...ofRequest(world, id, asSaved(world, id, request))]
  }
  const forwarded = [...(serverState(world, server)?.forwarded.values() ?? [])]
  const owner = forwarded.find(({ message }) => message.operation === operation)?.tried.at(-1)
  if (owner !== undefined) {
    const text = `${who(server)} has passed it on to ${who(owner)}, and waits for ${who(owner)} to accept it.`
    return [first, { text, about: [server, owner] }, ...blocked(world, server, [owner]).reasons]
  }
  return [first, { text: 'No server works on it: the request or the answer is on its way.', about: [client, server] }]
}

/** Lists which replicas have answered the coordinator, and what blocks the others. */
function ofRequest(world: World<Ring>, id: ProcessId, request: Request): Reason[] {
  if (request.type === 'get' && request.repair !== null && !request.replied) {
    const { sentTo, holders } = request.repair
    const old = sentTo.filter((server) => !holders.includes(server))
    const text = `${who(id)} has enough answers, but they differ. It waits until the newest value is on ${names(old)}.`
    return [{ text, about: [id, ...old] }, ...blocked(world, id, old).reasons]
  }
  const answered = heardBy(request)
  const { need, quotas } = countOf(request, { rules: world.rules, config: world.configOf(id) }, (server) =>
    siteOf(world, server),
  )
  const where = quotas.flatMap((quota) => (quota.site === undefined ? [] : `, ${quota.need}${inSite(world, quota)}`))
  const silent = request.asked.map(({ server }) => server).filter((it) => !answered.includes(it))
  const what = request.type === 'get' ? 'answers' : 'acknowledgements'
  const got = answered.length === 0 ? 'nobody has sent one' : `${verb(answered, 'has', 'have')} sent theirs`
  const { reasons, free } = blocked(world, id, silent)
  const slow: Reason[] = free.length === 0 ? [] : [{ text: `${names(free)}: it is on its way.`, about: free }]
  return [
    {
      text: `${who(id)} needs ${need} ${what} of ${request.owners.length} owners (${names(request.owners)})${where.join('')}; ${got}.`,
      about: [id],
    },
    ...reasons,
    ...slow,
  ]
}
