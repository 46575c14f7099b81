import { getOrInsert, type Micros, type ProcessId, SECOND, type World } from '../../../../kit/index.ts'
import type { MissedProbe, Probe, ServerState } from '../../protocol/state.ts'
import type { Gossip } from '../../types.ts'
import { type Doubts, holdsBeliefs, phaseOf } from '../beliefs.ts'
import { ACCUSING, inquiryOf, type Lead, OVER, WAITING } from './inquiry.ts'
import type { Inquiry } from '../view-types.ts'

/** Picks the one server whose fate the stage follows: the latest fault, else an open doubt, else the latest outcome. */
export function chooseInquiry(world: World<Gossip>, doubts: ReadonlyMap<ProcessId, Doubts>): Inquiry | null {
  const leads = leadsOf(world, doubts)
  const first = (some: Lead[], ...keys: ((lead: Lead) => number)[]) => {
    const order = (a: Lead, b: Lead) => keys.reduce((found, key) => found || key(a) - key(b), 0)
    const [lead] = some.toSorted(order)
    return lead === undefined ? null : inquiryOf(world, lead)
  }
  const faulty = leads.filter(({ fault }) => fault > 0)
  const faulted = first(
    faulty,
    ({ fault }) => -fault,
    ({ cuts }) => -cuts,
    // A single cut link is followed from one end only.
    ({ cuts, target }) => (cuts === 1 && world.cuts().length <= 2 ? -world.ids('server').indexOf(target) : 0),
    rankOf,
    timeOf,
  )
  if (faulted !== null && (isOpen(faulted) || faulted.truth === 'cut off')) return faulted
  const sound = leads.filter(({ fault }) => fault === 0)
  const open = sound.filter((lead) => lead.doubters > 0 || rankOf(lead) < OVER)
  if (open.length > 0) return first(open, rankOf, ({ probers }) => -probers, timeOf)
  // After a healed cut, the server that most others missed is the one that was cut off.
  const latest = Math.min(...sound.map(timeOf))
  const recent = sound.filter((lead) => timeOf(lead) < latest + (hasFailed(lead) ? EPISODE : 1))
  const closed = first(
    recent,
    (lead) => Number(!hasFailed(lead)),
    ({ probers }) => -probers,
    timeOf,
  )
  return closed !== null && (faulted === null || endOf(closed) > endOf(faulted)) ? closed : faulted
}

/** The detection of a server that the user has picked, if it has a fault or a doubter. */
export function pickInquiry(
  world: World<Gossip>,
  doubts: ReadonlyMap<ProcessId, Doubts>,
  id: ProcessId,
): Inquiry | null {
  const lead = leadsOf(world, doubts).find(({ target }) => target === id)
  return lead === undefined ? null : inquiryOf(world, lead)
}

export const isOpen = ({ step, news, truth }: Inquiry): boolean =>
  step !== 'reached' && (!['dead', 'cleared'].includes(step) || (news.at.length < news.of && truth !== 'cut off'))

/** When the last thing happened in it. */
export const endOf = ({ news, pingedAt }: Inquiry): Micros => Math.max(news.at.at(-1) ?? 0, pingedAt ?? 0)

/** Probes this close to each other probably have the same cause. */
const EPISODE = 15 * SECOND

const rankOf = ({ best }: Lead): number => best?.rank ?? OVER + 1

const hasFailed = ({ best }: Lead): boolean => best !== null && 'via' in best.probe && best.probe.via === null

/** The earliest of open probes comes first, and the latest of those that are over. */
const orderOf = (probe: Probe, rank: number): number => (rank === OVER ? -probe.startedAt : probe.startedAt)

const timeOf = ({ best }: Lead): number => (best === null ? 0 : orderOf(best.probe, best.rank))

function leadsOf(world: World<Gossip>, doubts: ReadonlyMap<ProcessId, Doubts>): Lead[] {
  const leads = new Map<ProcessId, Lead>()
  const of = (target: ProcessId): Lead =>
    getOrInsert(leads, target, () => ({ target, fault: 0, cuts: 0, doubters: 0, probers: 0, best: null }))
  for (const [id, { suspects, dead }] of doubts) if (suspects + dead > 0) of(id).doubters = suspects + dead
  for (const { from, to } of world.cuts()) {
    const lead = of(to)
    lead.cuts++
    lead.fault = Math.max(lead.fault, world.cutOf(from, to))
  }
  for (const id of world.ids('server')) {
    if (world.status(id) !== 'up') of(id).fault = Math.max(of(id).fault, world.stopOf(id))
    const state = world.state(id)
    if (!holdsBeliefs(state)) continue
    for (const probe of state.missed) {
      of(probe.target).probers++
      offer(of(probe.target), id, probe, missedRank(world, id, state, probe))
    }
    const { probe } = state
    if (probe !== null && isRoutineDetour(world, id, state, probe)) continue
    if (probe !== null && world.status(id) !== 'paused' && (probe.stage === 'indirect' || isSilent(world, id, probe)))
      offer(of(probe.target), id, probe, WAITING)
  }
  return [...leads.values()].filter(
    (lead) =>
      lead.fault + lead.doubters + Number(lead.best !== null) > 0 &&
      !['left', 'leaving'].includes(phaseOf(world, lead.target)),
  )
}

/** Whether helpers got round this cut link last time. The stage then stays on that result. */
const isRoutineDetour = (world: World<Gossip>, id: ProcessId, { missed }: ServerState, { target }: Probe): boolean =>
  world.isCut(id, target) &&
  world.status(target) === 'up' &&
  world.cuts().length <= 2 &&
  world.config.indirectChecks > 0 &&
  missed.some((one) => one.target === target && one.via !== null)

/** Whether the probe cannot be answered. */
const isSilent = (world: World<Gossip>, id: ProcessId, { target }: Probe): boolean =>
  world.status(target) !== 'up' || world.isCut(id, target) || world.isCut(target, id)

/** Null for a probe that is over, if the target has a new fault which it says nothing about. */
function missedRank(world: World<Gossip>, id: ProcessId, state: ServerState, probe: MissedProbe): number | null {
  const held = state.members.get(probe.target)
  if (probe.via !== null) return held?.standing === 'alive' && world.status(probe.target) === 'up' ? OVER : null
  if (held === undefined || (held.standing !== 'alive' && held.incarnation <= probe.incarnation)) return ACCUSING
  const isOld = world.status(probe.target) !== 'up' || world.now - held.since > EPISODE / 2
  return held.standing !== 'alive' || (isOld && isSilent(world, id, probe)) ? null : OVER
}

function offer(lead: Lead, witness: ProcessId, probe: Probe | MissedProbe, rank: number | null): void {
  if (rank === null) return
  const { best } = lead
  const order = best === null ? -1 : rank - best.rank || againstEqual(probe, best.probe, rank)
  if (order < 0) lead.best = { witness, probe, rank }
}

/** Of two refuted accusations of the same incarnation, the first is the one that the stage has followed. */
function againstEqual(a: Probe | MissedProbe, b: Probe | MissedProbe, rank: number): number {
  const [isFirstFailed, isSecondFailed] = [a, b].map((probe) => 'via' in probe && probe.via === null)
  if (rank === OVER && a.incarnation === b.incarnation && (isFirstFailed || isSecondFailed))
    return Number(isSecondFailed) - Number(isFirstFailed) || a.startedAt - b.startedAt
  return orderOf(a, rank) - orderOf(b, rank)
}
