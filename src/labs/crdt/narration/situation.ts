import {
  actionPhase,
  castName,
  failedPhase,
  type Headline,
  headlines,
  listOf,
  must,
  obstacle,
  phase,
  type Phase,
  phasesInOrder,
  repairs,
  type Situate,
  subjects,
  type SuggestionContext,
  timerOf,
  who,
  type WorldView,
} from '../../../kit/index.ts'
import { sendsState } from '../protocol/config.ts'
import { covers, hasSeen } from '../protocol/ids.ts'
import { RULES, sampleUpdate } from '../view-model/controls.ts'
import type { CrdtView, DeviceView } from '../view-model/view-types.ts'
import { FACT } from './facts.ts'
import { merged } from './merged.ts'
import { mergeRule, OVERSOLD } from './rules.ts'
import { idText, NOUNS, quote, shortText } from './words.ts'

const ALONE = 'A laptop saves each update by itself. It needs the others only to merge.'
const HOW = {
  text: 'Type on any laptop.',
  counter: 'Click a button on any laptop.',
  set: 'Add or remove an item on any laptop.',
  map: 'Change a field on any laptop.',
}

/** Go offline, update both sides, merge, and then try the same with a wrong rule. */
export const situate: Situate<CrdtView> = (view, context) => {
  const { devices, data, mistakes } = view
  const { world, done, inputs } = context
  const told = tell(view, context)
  const idle = devices.filter(({ unsent }) => !unsent?.count)
  const updates = (idle.length > 0 ? idle : devices).slice(0, 2).map((device) => sampleUpdate(view, device))
  const [right, wrong] = RULES[data].rules.map(([value]) => value)
  const mends = [...repairs(world, told.about), { control: 'online' }]
  const isApart = mends.length > 1 || devices.some(({ offline }) => offline)
  const hasMerged = done.some((command) => command.type === 'act' && command.action.type === 'online')
  const isRight = !Object.values(mistakes).includes(true)
  const suggestions = [
    told.state === 'broken' && { control: `rule=${right}`, label: 'Replay with the right rule' },
    ...(told.state === 'stuck' ? mends : []),
    !isApart &&
      hasMerged &&
      isRight &&
      data !== 'map' && { control: `rule=${wrong}`, label: 'Replay with a wrong rule' },
    !isApart && { control: 'offline' },
    ...updates,
    ...mends,
    inputs['ids'] !== 'on' && { control: 'ids', more: true as const },
  ]
  return {
    ...told,
    served: standingOf(view),
    servedSubject: subjects.process(gapsIn(view)[0]?.to.id),
    phases: stepsOf(view, context),
    suggestions,
  }
}

/** The last action, and the merge that brings each laptop up to date. */
function stepsOf(view: CrdtView, context: SuggestionContext): Phase[] | undefined {
  const { world, events, actedAt, request } = context
  const action = actionPhase(context) ?? (request && phase('action', request.cause.text, request.cause))
  const merges = view.devices
    .flatMap(({ id, isBehind }) => {
      const merge = events.findLast(({ fact, about, at }) => fact === FACT.merged && about[0] === id && at >= actedAt)
      return isBehind || merge ? phase(`merge ${id}`, `${castName(id)} merges`, !isBehind && merge) : []
    })
    .toSorted((a, b) => (a.seq ?? 0) - (b.seq ?? 0))
  if (action === undefined || merges.length === 0 || world.workload !== null) return undefined
  const gaps = gapsIn(view)
  const isApart = gaps.length > 0 && gaps.every(({ from, to }) => apart(from, to, world) !== null)
  const end = gaps.length === 0 && merges.at(-1)
  return phasesInOrder([
    action,
    isApart && phase('apart', 'wait for a connection'),
    ...merges,
    view.agreement === 'diverged' ? failedPhase('same', 'they differ', end) : phase('same', 'all agree', end),
  ])
}

/** The pairs in which one laptop lacks an update of the other. */
export const gapsIn = ({ devices }: CrdtView) =>
  devices.flatMap((from) => devices.flatMap((to) => (covers(to.seen, from.seen) ? [] : { from, to })))

/** `Ben lacks an update`. */
export function lackText(gaps: readonly { to: DeviceView }[]): string {
  const behind = [...new Set(gaps.map(({ to }) => castName(to.id)))].toSorted()
  return `${listOf(behind, { max: 3 })} ${behind.length === 1 ? 'lacks an update' : 'lack updates'}`
}

function standingOf(view: CrdtView): string {
  const gaps = gapsIn(view)
  return gaps.length > 0 ? `${lackText(gaps)}.` : 'All laptops have the same updates.'
}

/** Why these two cannot merge now, or null. */
export function apart(a: DeviceView, b: DeviceView, world: WorldView): string | null {
  const cause = obstacle(world, a.id, b.id)
  if (a.status !== 'up' || b.status !== 'up') return cause
  const offline = [a, b].find((one) => one.offline)
  return offline ? `${castName(offline.id)} is offline` : cause && 'the network is cut'
}

function tell(view: CrdtView, context: SuggestionContext): Headline {
  const { world } = context
  const { devices, data, agreement, lost } = view
  const why = mergeRule(view)
  const subject = subjects.headline('merge')
  const loss =
    lost && data === 'counter' && view.mistakes.oneNumber ? ': a merge of two numbers has lost an update' : ''
  if (view.wrong !== null) return headlines.broken(`${view.wrong}${loss}.`, subject, { why })
  if (agreement === 'diverged')
    return headlines.broken(`All laptops have the same edits, but not the same ${NOUNS[data]}.`, subject, { why })
  if (view.isOversold) return headlines.warning('More tickets were sold than there are.', subject, { why: OVERSOLD })
  const stopped = devices.find(({ status }) => status !== 'up')
  if (devices.every(({ status }) => status !== 'up')) return headlines.allStopped(ALONE, 'laptop')
  const isStopped = `${who(stopped?.id ?? '')} is ${stopped?.status}`
  if (lost !== null && lost.at >= context.actedAt)
    return {
      state: stopped ? 'stuck' : 'calm',
      isCertain: true,
      tone: 'allowed',
      text: `${castName(lost.device)}’s update (${shortText(lost.update, 32)}) is lost: no laptop has it any more.`,
      subject: null,
      why: `${ALONE} Until a merge, that laptop has the only copy.`,
    }
  const gaps = gapsIn(view)
  if (gaps.length > 0) return unmerged(view, gaps, world)
  const offline = devices.filter((device) => device.offline).map(({ id }) => castName(id))
  const isOffline = offline.length > 0 && `${listOf(offline)} ${offline.length === 1 ? 'is' : 'are'} offline`
  const fault = stopped ? isStopped : isOffline || (world.cuts.length > 0 && 'The network is cut')
  if (fault) return headlines.calm(`${fault}, but editing goes on${stopped ? ' without it.' : `. ${HOW[data]}`}`, ALONE)
  const text = `All laptops have the same ${NOUNS[data]}, with nobody in charge. ${HOW[data]}`
  return merged(view, context) ?? headlines.calm(text, subject, { why })
}

function unmerged(view: CrdtView, gaps: readonly Record<'from' | 'to', DeviceView>[], world: WorldView): Headline {
  const open = gaps.filter(({ from, to }) => apart(from, to, world) === null)
  if (open.length === 0) {
    const { from, to } = must(gaps[0], 'a laptop that is behind')
    const cause = apart(from, to, world)
    const offline = [from, to].find((one) => one.offline && one.status === 'up')
    const areUp = from.status === 'up' && to.status === 'up'
    const rest = offline && !areUp ? `, and ${castName(offline.id)} is offline.` : '. Editing goes on.'
    const [clash] = view.devices.flatMap((a) => view.devices.flatMap((b) => clashOf(a, b)))
    // Working offline is the purpose. Only a fault, or updates on both sides, call for a way out.
    const isOneSided = offline && areUp && gaps.every((gap) => covers(gap.from.seen, gap.to.seen))
    return {
      state: isOneSided ? 'calm' : 'stuck',
      tone: 'plain',
      about: [to.id, from.id],
      text: clash ? `${clash} They cannot merge while ${cause}.` : `${lackText(gaps)}: ${cause}${rest}`,
      subject: subjects.headline('apart', { about: [to.id, from.id] }),
      why: `${ALONE} They catch up once they can talk.\n${mergeRule(view)}`,
    }
  }
  const why = sendsState(view)
    ? 'An update stays on its laptop until that sends its whole state to a random peer, which it does at fixed intervals.'
    : 'A laptop sends each operation once. At fixed intervals it also asks a random peer for all that it has missed.'
  const isSent = world.flights.some((one) =>
    open.some((gap) => (one.type === 'Sync' ? gap.to : gap.from).id === one.from),
  )
  const due = open.flatMap((gap) => timerOf(world, (sendsState(view) ? gap.from : gap.to).id, 'sync')?.dueAt ?? [])
  const text = 'Not all laptops have every update yet. They merge at their next contact.'
  return isSent || world.processes.some(({ unsynced }) => unsynced > 0)
    ? headlines.busy(text, why)
    : headlines.waiting(text, why, { waitsUntil: Math.min(...due) })
}

/** Concurrent updates that a merge will have to settle. */
function clashOf(a: DeviceView, b: DeviceView): string[] {
  const removed = new Set(a.items.filter(({ isPresent }) => !isPresent).map(({ item }) => item))
  const adds = b.items
    .flatMap(({ tags }) => tags)
    .filter((tag) => removed.has(tag.item) && !tag.removed && !hasSeen(a.seen, tag.id))
    .map(({ id, item }) => `The removal of ${quote(item, 14)} has not seen tag ${idText(id)}.`)
  const isNew = (from: DeviceView, to: DeviceView, key: string) =>
    from.fields.some((field) => field.key === key && field.writes.some(({ id }) => !hasSeen(to.seen, id)))
  const keys = a.fields.filter(({ key }) => isNew(a, b, key) && isNew(b, a, key))
  return [...adds, ...keys.map(({ key }) => `Two writes to ${quote(key, 14)} are concurrent.`)]
}
