import {
  capitalize,
  cutOffServers,
  type Headline,
  headlines,
  listOf,
  obstacle,
  type ProcessId,
  repairs,
  type Subject,
  subjects,
  type SuggestionContext,
  who,
} from '../../../../kit/index.ts'
import type { Outcome } from '../../protocol/operations.ts'
import type { PaxosView } from '../../view-model/view-types.ts'

/* Who can reach a quorum, which decides every wait in Paxos. */

export interface Now extends SuggestionContext {
  view: PaxosView
}

/** The states of affairs that *Why?* can explain. */
export type ClaimId =
  | 'chosen'
  | 'ballot'
  | 'two values'
  | 'spread'
  | 'duel'
  | 'unaware'
  | 'no quorum'
  | 'leads'
  | 'no leader'
  | 'old leader'
  | 'gap'
  | 'two owners'
  | 'owner'

/** `key` is the value, ballot, slot or key that it concerns. */
export const claim = (id: ClaimId, about: readonly ProcessId[] = [], key?: string): Subject =>
  subjects.headline(id, { about, key })

/** The request that the steps follow: one that waits, or else the last that was answered since the user acted. */
export const followedRequest = ({ requests, actedAt }: Now) =>
  requests
    .filter(({ answeredAt = actedAt }) => answeredAt >= actedAt)
    .toSorted((a, b) => (a.answeredAt ?? Number.MAX_VALUE) - (b.answeredAt ?? Number.MAX_VALUE))
    .at(-1)

const acceptorsOf = ({ view }: Now): ProcessId[] => view.servers.flatMap(({ id, isAcceptor }) => (isAcceptor ? id : []))

/** The acceptors that can answer a server, itself included. */
export const reachOf = (now: Now, id: ProcessId): ProcessId[] =>
  acceptorsOf(now).filter((other) => obstacle(now.world, id, other) === null)

/** The answers that a new round needs for both phases. */
export const quorumOf = ({ view }: Now): number => Math.max(view.acceptQuorum, view.prepareQuorum)

export const isQuorate = (now: Now, id: ProcessId, needed = quorumOf(now)): boolean => reachOf(now, id).length >= needed

/** Whether a message that can arrive is under way to or from a server, or waits for a disk. */
export function isTalking({ world }: Now, id: ProcessId): boolean {
  const arrives = (from: ProcessId, to: ProcessId) => to === id || (from === id && obstacle(world, from, to) === null)
  return (
    world.flights.some(({ from, to }) => arrives(from, to)) ||
    world.processes.some((one) => one.unsynced > 0 && obstacle(world, id, one.id) === null)
  )
}

/** `n2 is down, and n3 is cut off from n1`. */
export function absentFor(now: Now, id: ProcessId): string {
  const absent = now.view.servers.filter((one) => obstacle(now.world, id, one.id) !== null)
  const apart = cutOffServers(now.world).includes(id) ? `out of ${id}’s reach` : `cut off from ${id}`
  const reasonOf = ({ status }: (typeof absent)[number]) => (status === 'up' ? apart : status)
  return [...new Set(absent.map(reasonOf))]
    .map((reason) => {
      const ids = absent.flatMap((one) => (reasonOf(one) === reason ? one.id : []))
      return `${listOf(ids, { max: 3 })} ${ids.length > 1 ? 'are' : 'is'} ${reason}`
    })
    .join(', and ')
}

/** `n1 reaches only 1 of 3 servers, and needs 2`. */
export const shortfall = (now: Now, id: ProcessId, needed = quorumOf(now)): string =>
  `${id} reaches only ${reachOf(now, id).length} of ${acceptorsOf(now).length} servers, and needs ${needed}`

export const OVERLAP =
  'Any two quorums share a server, which is how a later ballot hears of earlier votes. Fewer servers could choose a second value.'

/** Null if some server reaches a quorum. `harm` says what cannot happen, and `rest` what becomes of the votes so far. */
export function noQuorum(
  now: Now,
  harm: string,
  rest: string,
  /** Null leaves the waiting client out. */
  nameOf: ((client: ProcessId) => string) | null = who,
): Headline | null {
  const { view, world, request } = now
  const running = view.servers.filter(({ status }) => status === 'up').map(({ id }) => id)
  if (running.some((id) => isQuorate(now, id))) return null
  const [best] = running.toSorted((a, b) => reachOf(now, b).length - reachOf(now, a).length)
  const short = best === undefined ? 'no server is running' : shortfall(now, best)
  const absent = best === undefined ? short : absentFor(now, best)
  const isUnknown = (request?.outcome as Outcome | undefined)?.type === 'unknown'
  const fate = request?.verdict === 'waiting' ? 'waits, but' : isUnknown && 'got no answer, and'
  const lead = request && fate && nameOf ? `${nameOf(request.client)} ${fate} ${harm}` : capitalize(harm)
  // A request that ended before the last fault has another cause.
  const isHarmed = fate && nameOf && (request?.answeredAt ?? Infinity) > now.actedAt
  const stopped = acceptorsOf(now).filter((id) => !running.includes(id))
  const near = stopped.filter(
    (id) => !world.cuts.some(({ from, to }) => [from, to].includes(id) && [from, to].includes(best ?? '')),
  )
  return headlines.stuck(
    `${lead}: ${lead.length + absent.length > 100 ? short : absent}.`,
    isHarmed ? subjects.request(request) : best === undefined ? null : claim('no quorum', [best]),
    {
      isCertain: true,
      why: `A ballot needs a quorum, but ${short}.\n${rest}`,
      suggestions: repairs(world, acceptorsOf(now).length - stopped.length < quorumOf(now) ? near : []),
    },
  )
}

/** A client that cannot reach the server that it has asked. */
export function stranded(now: Now, nameOf: (client: ProcessId) => string = who): Headline | null {
  for (const { id, request } of now.view.clients) {
    const fault = request?.outcome === null ? obstacle(now.world, id, request.server) : null
    if (request === null || fault === null) continue
    const why = `The client asks only ${request.server}. When it gives up, it does not know whether its request took effect.`
    const more = { why, suggestions: repairs(now.world, [request.server]) }
    const told = headlines.waitingFor(
      now,
      [id, 'timeout'],
      `${nameOf(id)}’s request waits: ${fault}.`,
      subjects.process(id),
      more,
    )
    if (told !== null) return told
  }
  return null
}
