import {
  type Headline,
  headlines,
  listOf,
  obstacle,
  type ProcessId,
  repairs,
  subjects,
  who,
} from '../../../../kit/index.ts'
import type { PaxosConfig } from '../../protocol/config.ts'
import { type Operation, type Outcome, TIMED_OUT } from '../../protocol/operations.ts'
import { type Claim, claimsOf, onePerPerson, ownerOf, ownersOf, tagOf } from '../../view-model/claims.ts'
import { invoke } from '../../view-model/controls.ts'
import type { RoundView } from '../../view-model/view-types.ts'
import { claimantOf, operationText } from '../labels.ts'
import {
  absentFor,
  claim,
  followedRequest,
  isQuorate,
  isTalking,
  noQuorum,
  type Now,
  quorumOf,
  shortfall,
  stranded,
} from './reach.ts'

/** A request as a link of the chain. */
export function askedText(client: ProcessId, what: Operation): string {
  const name = claimantOf(what)
  return name !== null && 'key' in what
    ? `${name} claimed “${what.key}”`
    : `${who(client)} asked: ${operationText(what)}`
}

const ALONE = 'Fewer servers cannot even read a key, because the others may have given it away without them.'

export function withKeys(now: Now): Headline {
  const { view } = now
  const claims = claimsOf(view)
  const nameOf = (client: ProcessId) => claims.find(({ id }) => id === client)?.name ?? who(client)
  const key = claims.find((one) => ownersOf(view, one.key).length > 1)?.key
  const isPlain = (now.world.config as PaxosConfig).mistakes.plainWrite
  if (key !== undefined && isPlain)
    return headlines.broken(
      `${listOf(ownersOf(view, key))} were each told that “${key}” is theirs.`,
      claim('two owners', [], key),
      { why: 'Without Paxos, nothing checks that a name is free, and the later write replaces the earlier one.' },
    )
  const followed = claims.find(({ id, outcome }) => outcome === null && id === followedRequest(now)?.client)
  const isFollowed = (client: ProcessId) => followed === undefined || client === followed.id
  const rounds = view.servers
    .filter(({ status }) => status === 'up')
    .flatMap(({ id, rounds: own }) =>
      own.filter(({ client }) => isFollowed(client)).map((round) => inRound(now, id, round, nameOf(round.client))),
    )
  const open = claims.find(({ id, outcome }) => outcome === null && isFollowed(id))
  return (
    stranded(now, nameOf) ??
    rounds.find(({ state }) => state === 'waiting') ??
    rounds[0] ??
    withoutQuorum(now, claims, nameOf) ??
    (open ? unanswered(now, open) : atRest(now, claims, isPlain))
  )
}

/** Names those who got no answer, and the server that each has asked. */
function withoutQuorum(now: Now, claims: readonly Claim[], nameOf: (client: ProcessId) => string): Headline | null {
  const { servers, requests } = now.view
  const unsure = onePerPerson(claims, requests).filter(({ outcome }) => outcome?.type === 'unknown')
  const asked = unsure.slice(-3).map(({ name, column }) => {
    const { id = '', status } = servers[column] ?? {}
    return `${name} asked ${id}, which ${status === 'up' ? 'has no quorum' : `is ${status}`}.`
  })
  const doubt =
    asked.length > 0 ? `${asked.join(' ')} A later ballot may still finish a request that got a vote.\n` : ''
  const all = listOf(unsure.map(({ name }) => name))
  const namesOf = (client: ProcessId) =>
    all.length < 14 && unsure.some(({ id }) => id === client) ? all : nameOf(client)
  return noQuorum(now, 'no key can be read or written', doubt + ALONE, namesOf)
}

function underWay({ view }: Now, key: string): Headline {
  const names = new Set(claimsOf(view).flatMap((one) => (one.key === key && one.outcome === null ? one.name : [])))
  const text = `The servers work on “${key}”${names.size > 0 ? ` for ${listOf([...names], { max: 3 })}` : ''}.`
  return headlines.busy(text)
}

function inRound(now: Now, id: ProcessId, round: RoundView, name: string): Headline {
  const { client, key, count, needed, isWaiting } = round
  const timers = now.world.processes.find((one) => one.id === id)?.timers ?? []
  const told = underWay(now, key)
  const waits = (kind: string, text: string, why: string): Headline => {
    const timer = timers.find((one) => one.timer.startsWith(`${kind} ${client}#`))?.timer ?? ''
    return headlines.waitingFor(now, [id, timer], text, subjects.process(client), { why }) ?? told
  }
  const givesUp = 'A coordinator asks only once. At its timeout it answers “unknown”.'
  if (!isQuorate(now, id)) {
    const text = `${name}’s request waits: ${shortfall(now, id)}.`
    return { ...waits('cas', text, `${absentFor(now, id)}. ${ALONE} ${givesUp}`), suggestions: repairs(now.world) }
  }
  const why =
    'Another coordinator has a higher ballot. If both retried at once, they could overtake each other for ever.'
  if (isWaiting) return waits('pause', `${id} was overtaken, and waits before it tries again for ${name}.`, why)
  const lost = `${name}’s request waits: ${id} has ${count} of ${needed} answers, and no more are coming.`
  return isTalking(now, id) ? told : waits('cas', lost, givesUp)
}

/** A request at which no coordinator works. */
function unanswered(now: Now, { id, name, key, column }: Claim): Headline {
  const server = now.view.servers[column]?.id ?? ''
  const why =
    'The request or its answer was lost. Asking again is not safe: a repeated claim could find its own effect, and be told “taken”.'
  const text = `${name} waits in vain: no answer will come from ${server}.`
  const lost = !isTalking(now, id) && headlines.waitingFor(now, [id, 'timeout'], text, subjects.process(id), { why })
  return lost || underWay(now, key)
}

function atRest(now: Now, claims: readonly Claim[], isPlain: boolean): Headline {
  const { view, last, world } = now
  const newest = view.requests.at(-1)
  const latest = claims.find(({ id }) => id === newest?.client)
  const unknown = view.requests.findLast(({ outcome, to }) => outcome.type === 'unknown' && to >= (newest?.from ?? 0))
  const unsure = claims.find(({ id }) => id === unknown?.client)
  const away = view.servers.filter(({ status }) => status !== 'up').map(({ id }) => id)
  const isFaulty = away.length > 0 || world.cuts.length > 0
  if (isPlain && last?.type !== 'invoke')
    return headlines.calm('Paxos is off, so a claim is a plain write that checks nothing.')
  if (unsure?.outcome?.type === 'unknown') return inDoubt(now, unsure, unsure.outcome.why)
  if (latest?.outcome && (!isFaulty || last?.type === 'invoke')) return answered(latest, latest.outcome)
  if (!isFaulty) return headlines.calm('There is no leader: each key runs its own Paxos.')
  const where =
    world.cuts.length > 0
      ? 'The network is split. Only the side with a quorum'
      : `Without ${listOf(away, { max: 3 })}, a quorum still`
  const why = `Any ${quorumOf(now)} of the ${view.servers.length} servers are a quorum, and there is no leader to replace.`
  return headlines.calm(`${where} can read and write.`, why)
}

/** A request that has ended without a result. */
function inDoubt(now: Now, { id, name, key, column }: Claim, reason: string): Headline {
  const { view, world } = now
  const server = view.servers[column]?.id ?? ''
  const silent = reason.startsWith(TIMED_OUT.client)
    ? `${server} did not answer in time`
    : `${server}’s ballot was interrupted`
  const cause = reason.startsWith(TIMED_OUT.coordinator)
    ? `${server} found no quorum in time`
    : (obstacle(world, id, server) ?? silent)
  const { state, kind, says } = tagOf(view, key)
  const isTaken = state === 'taken' && kind === 'username'
  const via = view.servers.find((one) => isQuorate(now, one.id))?.id ?? null
  const read = invoke(view, via, { type: 'serialRead', key })
  const text = `${name} does not know the outcome: ${cause}.${isTaken ? ` “${key}” is ${says}.` : ''}`
  return headlines.warning(text, subjects.process(id), {
    why: `${name} asked only ${server}. If any server voted for the request, a later ballot may finish it, so it has neither failed nor succeeded for sure. A read of “${key}” settles that.`,
    suggestions: [read && { label: `Read “${key}”`, commands: [read] }],
  })
}

function answered({ id, name, key, what }: Claim, outcome: Outcome): Headline {
  const good = (text: string): Headline => headlines.good(text, subjects.process(id))
  const holder = 'value' in outcome && outcome.value !== null ? ownerOf(outcome.value) : null
  const holds = holder === null ? 'is empty' : holder.isPerson ? `belongs to ${holder.text}` : `holds ${holder.text}`
  if (outcome.type === 'applied' && claimantOf(what) !== null)
    return good(`“${key}” was free, so it now belongs to ${name}.`)
  if (outcome.type === 'notApplied') return good(`${name} is refused: “${key}” ${holds}.`)
  if (outcome.type === 'read') return good(`${name} reads that “${key}” ${holds}.`)
  if (outcome.type === 'applied' || outcome.type === 'written') return good(`${name}’s write to “${key}” is saved.`)
  return headlines.warning(`${name}’s request for “${key}” failed, and changed nothing.`)
}
