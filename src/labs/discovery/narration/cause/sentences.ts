// Answers for which no diagram fits.
import {
  causeOf,
  type Event,
  formatDuration,
  type Inquiry,
  type Noted,
  plural,
  type ProcessId,
  SECOND,
  stateOfKind,
  who,
  type World,
} from '../../../../kit/index.ts'
import { RESULT_TEXT } from '../../protocol/callers/caller.ts'
import { fallOf } from '../../protocol/config.ts'
import { isRemote } from '../../protocol/hosts/dhcp.ts'
import { fooRows } from '../../protocol/registry/catalog.ts'
import { processAt } from '../../protocol/rules.ts'
import type { Discovery } from '../../types.ts'
import { catalogOf, isStale, leaderOf, listOf } from '../../view-model/states.ts'

/** Each failure takes a replay and a step. */
const MOST_FAILURES = 3

/** Why each of these calls of one caller failed, after the faults behind them. */
export function sayFailures({ trace, sketch }: Inquiry<Discovery>, all: readonly Noted<Discovery, 'failed'>[]): void {
  const failures = all.slice(-MOST_FAILURES)
  const reasons = failures.map((failure) => {
    const { process: caller, note } = failure
    const { address, result } = note
    const then = trace.worldAfter(failure)
    if (address === null) return { text: `A call fails: ${RESULT_TEXT[result]}.`, causes: [] }
    const id = processAt(address)
    const timer = trace.event(causeOf(trace.trigger(failure), 'timer'))
    const trips = trace.trips(['Request', 'Reply'], { message: { origin: caller } })
    const call = trips.find(({ sent, to }) => to === id && trace.isSameStep(sent, timer))
    const lost = trips.find((trip) => trip.message.id === call?.message.id && sketch.obstacle(trip) !== '')
    const cause = isStale(then, address)
      ? `${who(id)} no longer runs at the listed address`
      : sketch.obstacle(lost) || (result === 'timeout' && 'no answer comes in time')
    const text = `A call to ${who(id)} ${cause ? `fails, because ${cause}` : `fails: ${RESULT_TEXT[result]}`}.`
    return { text, causes: [lost, then.has(id) ? trace.event(then.stopOf(id)) : null] }
  })
  const last = failures.at(-1)
  if (last === undefined) return
  sketch.fault(reasons.flatMap(({ causes }) => causes))
  for (const [i, { text }] of reasons.entries()) sketch.say(text, failures[i])
  sketch.ask(`Why do ${who(last.process)}’s calls fail?`)
}

export function sayHost({ trace, sketch }: Inquiry<Discovery>, id: ProcessId): void {
  const stage = stateOfKind(trace.world, id, 'host')?.stage
  const name = who(id)
  if (stage === 'misled')
    sketch.answer(`Why does ${name} have wrong settings?`, [
      'It took the first offer, and nothing proves who sent an offer.',
    ])
  if (stage === 'asking' && isRemote(id))
    sketch.answer(`Why does ${name} get no address?`, [
      'Routers do not forward a broadcast. Its zone needs a server of its own, or a relay.',
    ])
  if (stage === 'refused')
    sketch.answer(`Why is ${name} refused?`, [
      'The token was made for three servers, and three had enrolled before it.',
    ])
  if (stage === 'waiting')
    sketch.answer(`Why does ${name} wait?`, ['It cannot start until it knows all three members.'])
}

function howItLearns(world: World<Discovery>, id: ProcessId): string {
  const { lookup, dnsTtl, fileEvery } = world.config
  const left = Math.ceil(Math.max(0, (stateOfKind(world, id, 'caller')?.refreshAt ?? 0) - world.now) / SECOND)
  if (lookup === 'hardcoded') return `The addresses are in ${who(id)}’s code, and only a new release changes them.`
  if (lookup === 'configured')
    return `${who(id)}’s file is rewritten every ${formatDuration(fileEvery)}, next in ${left} s.`
  if (lookup === 'dns')
    return `${who(id)} keeps each DNS answer for the TTL of ${formatDuration(dnsTtl)}, and asks again in ${left} s.`
  if (lookup === 'watch' && listOf(world, id)?.query === null)
    return `${who(id)} has reached the rate limit, and waits before starting the next blocking query.`
  if (lookup === 'watch' && listOf(world, id)?.silent === true)
    return 'The registry does not answer, so the last list is kept.'
  if (lookup === 'watch')
    return `${who(id)}’s blocking query returns as soon as the catalogue changes, but the catalogue must hear of the failure first.`
  return world.ids('client').includes(id)
    ? 'A caller gets the load balancers’ addresses at the start, and nothing updates them.'
    : `${who(id)} checks each instance every 2 s, and drops it after ${plural(fallOf(world.config), 'failure')}.`
}

export function sayDropped(
  { trace, sketch }: Inquiry<Discovery>,
  event: Event<Discovery> & { process: ProcessId },
  dropped: readonly string[],
): void {
  const world = trace.worldAfter(event)
  const address = dropped.find((one) => isStale(world, one))
  if (address === undefined) return
  const name = who(event.process)
  const copy = `${name} held a copy of the address. Every request sent there after the instance had gone failed.`
  sketch.answer(`Why does ${name} drop ${address} only now?`, [copy, howItLearns(world, event.process)], event)
}

/** A stale address on a list, or a list that gets no news. */
export function sayList({ trace: { world }, sketch }: Inquiry<Discovery>, id: ProcessId): void {
  const own = listOf(world, id)
  const { lookup, registration, checkInterval, selfPreservation, mistakes } = world.config
  const address = own?.list.find((one) => isStale(world, one.address))?.address
  if (!own || world.status(id) !== 'up') return
  if (address === undefined) {
    if (lookup === 'hardcoded' || (leaderOf(world) !== null && !own.silent)) return
    return mistakes.forgetOnSilence
      ? sketch.answer(`Why does ${who(id)} depend on the registry?`, [
          'With this mistake, a caller forgets its addresses when the registry is silent.',
        ])
      : sketch.answer(`Why does ${who(id)} go on without the registry?`, [
          'Requests do not pass through the registry, and each caller keeps its last list.',
          'Only changes are missed: a new instance stays unknown, and a dead one is still called.',
        ])
  }
  const now = stateOfKind(world, processAt(address), 'instance')
  const moved = now?.running === true && now.address !== address ? ` Its replacement is at ${now.address}.` : ''
  const catalog = lookup === 'hardcoded' || lookup === 'balancer' ? null : catalogOf(world)
  const isListed = catalog && fooRows(catalog).some((row) => row.address === address && row.status === 'passing')
  const until =
    registration === 'agent'
      ? `a health check fails. One runs every ${formatDuration(checkInterval)}`
      : `its lease expires${registration === 'eureka' && selfPreservation ? ', and for as long as self-preservation stops evictions' : ''}`
  sketch.answer(`Why does ${who(id)} still call ${address}?`, [
    `${address} is a stale address: what ran there is gone.${moved}`,
    catalog && (isListed ? `The catalogue calls it passing until ${until}.` : 'The catalogue already knows.'),
    howItLearns(world, id),
  ])
}
