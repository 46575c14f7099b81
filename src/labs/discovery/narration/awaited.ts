// The news of an instance travels from its agent over the registry to a list. This finds the step at which it waits.
import {
  acts,
  blockerOf,
  type Headline,
  headlines,
  idsOf,
  listOf,
  type Micros,
  obstacle,
  type ProcessId,
  repairs,
  SECOND,
  type SuggestionContext,
  type Suggestions,
  timerOf,
  who,
  type WorldView,
} from '../../../kit/index.ts'
import { processAt } from '../protocol/rules.ts'
import { quorate } from '../view-model/reach.ts'
import type { DiscoveryView, InstanceView, ListView } from '../view-model/view-types.ts'
import { timeText } from '../view-model/words.ts'

/** An address that a list has although it fails, or lacks although it works. */
export interface Mismatch {
  holder: ListView
  address: string
  /** Undefined for a load balancer's address. */
  instance: InstanceView | undefined
  works: boolean
}

/** A part of the news's way. */
export type Leg = 'check' | 'report' | 'list'

/** If it is stuck, `text` is the headline's second sentence. Otherwise `reason` is, and `text` is the present phase. */
type Step = Headline & { leg?: Leg; reason?: string }
export type Awaited = Step & { leg: Leg }

const on = (leg: Leg, step: Step): Awaited => ({ leg, ...step })

const { busy } = headlines

const stuck = (text: string, why: string, suggestions: Suggestions): Step => headlines.stuck(text, why, { suggestions })

const waiting = ({ at }: SuggestionContext, due: Micros | null | undefined, text: string, why: string): Step =>
  (due ?? -1) < at ? busy(text, why) : headlines.waiting(text, why, { waitsUntil: due ?? at })

export function awaited(view: DiscoveryView, context: SuggestionContext, mismatch: Mismatch): Awaited {
  const { holder, address, instance } = mismatch
  if (view.lookup === 'hardcoded' || instance === undefined) return on('list', fixedList(view, context, mismatch))
  if (holder.strikes[address] !== undefined) return on('check', ownChecks(view, context, mismatch, instance))
  const step = registryStep(view, context, mismatch)
  return view.lookup === 'balancer' ? { ...step, leg: 'report' } : on('report', step)
}

function registryStep(view: DiscoveryView, context: SuggestionContext, mismatch: Mismatch): Step {
  const { holder, address, works } = mismatch
  const row = view.source.find((one) => one.address === address)
  const isListed = row !== undefined && (view.lookup === 'balancer' || row.status !== 'critical')
  const able = quorate(view, context.world)
  const leader = view.servers.find(({ id, leads }) => leads && able.includes(id))?.id
  // An election holds nothing up until the file is due.
  const source = leader ?? (view.lookup === 'configured' && holder.refreshAt > context.at ? able[0] : undefined)
  const copy = isListed === works ? nextCopy(view, context, mismatch, source) : null
  if (copy !== null) return on('list', copy)
  if (able.length === 0) return noMajority(view, context, holder, isListed === works)
  const unheard = works && !isListed && unheardAgent(context.world, mismatch.instance, leader ? [leader] : able)
  if (unheard) return unheard
  if (leader !== undefined) return on('check', agentStep(view, context, mismatch, leader))
  const timers = able.flatMap((id) => timerOf(context.world, id, 'election')?.dueAt ?? [])
  const why =
    'Only the leader changes the catalogue. The other servers start an election when they have not heard from it for a while.'
  const election = waiting(context, timers.length > 0 ? Math.min(...timers) : null, 'the registry elects a leader', why)
  return isListed === works ? on('list', election) : election
}

function noMajority(
  { servers, copies, lookup }: DiscoveryView,
  { world }: SuggestionContext,
  holder: ListView,
  isRecorded: boolean,
): Step {
  // Without a running copy of the catalogue, the view does not show what the disks have recorded.
  const isSilent = Object.keys(copies).length === 0
  const cause = isSilent && lookup === 'dns' ? 'DNS is down' : 'The registry has no majority'
  const text = `${cause}, so ${isSilent || isRecorded ? `${who(holder.id)} gets no new list` : 'it cannot record that'}.`
  const why = `The registry needs ${(servers.length >> 1) + 1} of its ${servers.length} servers to talk to each other. Requests do not pass through it, so ${who(holder.id)} keeps using the last list.`
  return stuck(text, why, repairs(world, idsOf(servers)))
}

function fixedList(
  { ejection }: DiscoveryView,
  { world }: SuggestionContext,
  { holder, address, instance }: Mismatch,
): Step {
  const rule = 'With ejection, a caller puts one address aside for a while after five errors in a row.'
  const isOnly = holder.list.length > 1 && holder.list.every((one) => !one.ejected)
  if (ejection && isOnly) return busy('five errors in a row will eject it', rule)
  const isOne = holder.list.length > 1 && holder.list.filter(({ stale }) => stale).length <= 1
  const ejects = !ejection && isOne && { control: 'ejection', label: 'Switch ejection on' }
  const others = holder.list.flatMap((one) => (obstacle(world, holder.id, processAt(one.address)) ? [] : one.address))
  if (instance === undefined)
    return stuck(
      others.length === 0
        ? 'No other way leads to foo.'
        : `${holder.list.length === 2 ? 'The other half' : 'Others'} go to ${listOf(others)}.`,
      `Every request passes through a load balancer, so those sent to ${address} fail even if every instance works. ${holder.list.length === 1 ? 'It is a single point of failure. With Balancers set to 2, every second request would still get through.' : 'Their addresses are fixed, so callers keep trying it.'}`,
      [...repairs(world, [address]), { control: 'balancers=2', label: 'Replay with two balancers' }],
    )
  const isGone = holder.list.some((one) => one.address === address && one.stale)
  const why = `${address} is written in ${who(holder.id)}’s code. An instance that starts again gets a new address, so a restart does not help. ${rule}`
  const ways = [cure(instance), ...repairs(world, [instance.id]), ejects]
  if (!isGone) return stuck('Nothing changes the addresses in the code.', why, ways)
  const text = ejection
    ? 'Ejection hides at most one address, and the code never changes.'
    : 'Only a new release corrects the code.'
  return { ...stuck(text, why, [ejects]), isHopeless: !ejects }
}

const cure = ({ id, trouble, running, status }: InstanceView) =>
  running && status === 'up' && trouble !== null && { label: `Replace ${id}`, ...acts(id, { type: 'replace' }) }

/** Whether a health check from the same machine would pass. */
const looksWell = ({ address, running, status, trouble }: InstanceView, asked: string): boolean =>
  address === asked && running && status === 'up' && trouble !== 'unhealthy'

function undetected(instance: InstanceView, world: WorldView): Step {
  const why =
    'A health check only asks whether the instance answers the checker. It sees neither the caller’s network nor the answers to real requests.'
  return stuck(`${instance.id} passes its checks, so it stays listed.`, why, [cure(instance), ...repairs(world)])
}

function ownChecks(
  { fall }: DiscoveryView,
  context: SuggestionContext,
  { holder, address, works }: Mismatch,
  instance: InstanceView,
): Step {
  const { world } = context
  if (!works && looksWell(instance, address) && obstacle(world, holder.id, instance.id) === null)
    return undetected(instance, world)
  if (works && world.network.loss === 1)
    return stuck(
      'Every check is lost.',
      'The load balancer adds an instance only after two checks have passed.',
      repairs(world),
    )
  const text = works ? 'two checks must pass' : `${holder.strikes[address]} of ${fall} failed, next check`
  const why = `The load balancer checks each instance every 2 s. It drops one after ${fall} failures in a row, so that one lost check does no harm. A silent instance fails a check only when the next is due.`
  const ends = [holder.id, instance.id]
  const isDeciding =
    holder.strikes[address] === fall - 1 &&
    obstacle(world, holder.id, instance.id) === null &&
    world.flights.some(
      ({ type, from, to }) => ['Check', 'CheckReply'].includes(type) && ends.includes(from) && ends.includes(to),
    )
  return waiting(context, isDeciding ? undefined : timerOf(world, holder.id, 'check')?.dueAt, text, why)
}

const whySilent = (instance: ProcessId, agent: ProcessId, blocked: string): string =>
  `The registry hears of ${instance} only through the agent ${agent} on its machine, and ${blocked}. After about 7 s of silence, the leader gives up the machine with its instance.`

/** If none of the possible leaders reaches the agent, an election does not help. */
function unheardAgent(
  world: WorldView,
  instance: InstanceView | undefined,
  leaders: readonly ProcessId[],
): Step | null {
  const [leader] = leaders
  const agent = instance?.agent?.id
  if (!instance || !agent || !leader) return null
  const blocked = obstacle(world, leader, agent)
  if (blocked === null || leaders.some((id) => obstacle(world, id, agent) === null)) return null
  const text = `Its agent is ${blockerOf(world, leader, agent)?.state}, so the registry does not list it.`
  return stuck(text, whySilent(instance.id, agent, blocked), repairs(world, [agent]))
}

function agentStep(
  { delays }: DiscoveryView,
  context: SuggestionContext,
  { address, instance, works }: Mismatch,
  leader: ProcessId,
): Step {
  const { world } = context
  const agent = instance?.agent
  if (!instance || !agent) {
    if (instance && !works && looksWell(instance, address)) return undetected(instance, world)
    return busy(
      works ? 'it must register' : 'its lease must end',
      'An instance renews its lease for as long as it runs. Eureka’s self-preservation can keep an expired lease for ever.',
    )
  }
  const blocked = obstacle(world, leader, agent.id)
  if (blocked !== null)
    return waiting(context, agent.lostAt, 'its silent agent must time out', whySilent(instance.id, agent.id, blocked))
  const agentLists = agent.own?.startsWith(`${address},`) === true && agent.check !== 'critical'
  if (agentLists === works) return on('report', reportStep(context, agent.id, leader))
  const isChecked = obstacle(world, agent.id, instance.id) === null
  if (works && !isChecked) {
    const why = 'The registry lists only instances that pass their agent’s check.'
    return { ...stuck('Its agent cannot reach it, so its checks fail.', why, repairs(world)), isCertain: true }
  }
  if (!works && looksWell(instance, address) && isChecked) return undetected(instance, world)
  const why = `The agent on ${instance.id}’s machine checks it every ${timeText(delays.checkInterval)}. ${works ? 'A new instance counts as failed until its first check passes.' : 'If only the process has crashed, the port refuses, and the check fails at once. After a crash or a pause nothing answers, so the check must time out first.'}`
  const text = agent.timesOutIn === null ? `${instance.id}’s next check` : `${instance.id}’s check must time out`
  return waiting(context, timerOf(world, agent.id, 'check')?.dueAt, text, why)
}

function reportStep(context: SuggestionContext, agent: ProcessId, leader: ProcessId): Step {
  const retry = timerOf(context.world, agent, 'retry')
  if (retry === undefined || context.at - retry.setAt < 1.5 * SECOND) {
    const why = `${agent} has seen the change. It counts once ${leader} has copied it to a majority of the registry.`
    return busy('its agent reports', why)
  }
  return busy(
    'its agent must report again',
    'The registry did not confirm the report. The agent then waits 15 to 30 s, and tries another server. A new leader or a full sync can end the wait sooner.',
  )
}

function cached({ delays }: DiscoveryView, context: SuggestionContext, { id, refreshAt }: ListView): Step {
  const why = `${who(id)} keeps each DNS answer for its TTL (time to live) of ${timeText(delays.dnsTtl)}. Nobody can take a cached answer back.`
  const step = waiting(context, refreshAt, 'the cache must expire', why)
  return { ...step, reason: 'The cached DNS answer is out of date.' }
}

/** The registry knows. Null if it needs a leader to say so. */
function nextCopy(
  view: DiscoveryView,
  context: SuggestionContext,
  { holder, address, works }: Mismatch,
  leader: ProcessId | undefined,
): Step | null {
  const { lookup, servers, copies, delays } = view
  const { world } = context
  const name = who(holder.id)
  const reached = servers.flatMap(({ id }) => (obstacle(world, holder.id, id) === null ? id : []))
  // DNS answers without a leader, so a caller stays with a server that is behind.
  const asked = lookup === 'dns' && reached.includes(holder.server) && copies[holder.server] ? [holder.server] : reached
  const knows = (id: ProcessId) =>
    (leader !== undefined && obstacle(world, id, leader) === null) ||
    (lookup === 'dns' && copies[id]?.includes(address) === works)
  if (!asked.some(knows))
    return leader === undefined
      ? null
      : stuck(
          `The registry knows, but ${name} is cut off from its majority.`,
          `${name} keeps the last list until a server with newer data answers.`,
          repairs(world),
        )
  if (lookup === 'configured' && holder.refreshAt > context.at) {
    const why = `${name} reads only the file, which is copied from the registry every ${timeText(delays.fileEvery)}.`
    const step = waiting(context, holder.refreshAt, 'the file’s next rewrite', why)
    return { ...step, suggestions: [{ control: 'rewrite', label: 'Rewrite the file now' }] }
  }
  if (lookup === 'dns' && holder.refreshAt > context.at) return cached(view, context, holder)
  const silence = obstacle(world, holder.id, holder.server)
  const awaitLookup = (text: string, why: string) =>
    waiting(context, timerOf(world, holder.id, 'lookup')?.dueAt, text, why)
  if (holder.limited)
    return awaitLookup(
      `${name} waits for the rate limit`,
      'A watcher limits its blocking queries, so that many changes cannot overload the registry.',
    )
  const meanwhile = 'and uses the old list until then'
  if (silence === null)
    return busy(`${name} gets the new list`, `${name} waits for ${holder.server}’s answer, ${meanwhile}.`)
  const why = `${silence}. ${name} tries the next server after 2 s without an answer, ${meanwhile}.`
  return awaitLookup(`${name} asks the silent ${holder.server}`, why)
}
