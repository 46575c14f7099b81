import {
  actionPhase,
  chooseHeadline,
  type Headline,
  joinSentences,
  type Phase,
  repairs,
  type Situate,
  whatHappened,
  withSiteNews,
} from '../../../../kit/index.ts'
import type { RingConfig } from '../../protocol/config.ts'
import type { Operation } from '../../protocol/operations.ts'
import { followedOf, keyOnStage } from '../../view-model/focus.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { linesOf } from '../facts.ts'
import { arrangedPhases } from './phases.ts'
import { repairPhases } from './repair-phases.ts'
import { requestPhases } from './request-phases.ts'
import { COPY_CASES } from './cases/copies.ts'
import { DISK_WIPED, KEY_LOST, KEYS_LOST, LAST_COPY_REMOVED } from './cases/losses.ts'
import { MEMBERSHIP_CASES } from './cases/membership.ts'
import { NO_SERVER, OUTAGE_CASES } from './cases/outages.ts'
import { ANSWER_CASES, FAILURE_CASES, OPEN_REQUEST_CASES } from './cases/requests.ts'
import { EARLIER_WRITE, REPLAY_CASES, replayCauses, RESTING_CASES } from './cases/settings.ts'
import { LOAD_CASES, SHARD_OUTAGE_CASES } from './cases/shards.ts'
import { isAnswerShown, type StoreFacts, storeFacts } from './store-facts.ts'
import { forRing, forShards } from './suggestions.ts'
import { deedsText, type StoreContext } from './words.ts'
import { LEVELS_SET, SITES_IN_REACH, UNAVAILABLE } from './cases/levels.ts'

/** The first case that applies gives the headline: what the user has begun, and then how the store stands. */
export const STORE_CASES = [
  DISK_WIPED,
  NO_SERVER,
  ...OPEN_REQUEST_CASES,
  ...REPLAY_CASES,
  UNAVAILABLE,
  ...FAILURE_CASES,
  ...ANSWER_CASES,
  LAST_COPY_REMOVED,
  ...MEMBERSHIP_CASES,
  KEY_LOST,
  KEYS_LOST,
  ...SHARD_OUTAGE_CASES,
  EARLIER_WRITE,
  ...COPY_CASES,
  SITES_IN_REACH,
  ...OUTAGE_CASES,
  LEVELS_SET,
  ...RESTING_CASES,
  ...LOAD_CASES,
]

export const situateStore: Situate<RingLabView> = (view, given) => {
  const key = keyOnStage(view, given.world, followedOf(view, given.inputs))
  const now: StoreContext = { ...given, view, key, config: given.world.config as RingConfig }
  const facts = storeFacts(now)
  const chosen = chooseHeadline(STORE_CASES, facts, now)
  const told = chosen ?? withoutCase(facts)
  const causes = replayCauses(facts)
  const ways = chosen?.state === 'calm' || chosen?.state === 'busy' ? [] : repairs(now.world, told.about)
  const tour = facts.shards ? forShards(now) : forRing(now)
  return {
    ...withSiteNews(withChanges(told, now), now),
    ...(causes
      ? { causes }
      : { phases: phasesOf(told.phases, told.id === KEYS_LOST.id ? { ...now, key: null } : now) }),
    suggestions: [...(told.suggestions ?? []), ...ways, ...tour],
  }
}

/** A join or departure that has ended under another headline is told with it, unless that tells two things already. */
function withChanges(told: Headline, { events, actedAt }: StoreContext): Headline {
  const ends =
    told.phases || told.id === 'caught-up' ? [] : linesOf(events, 'joined', 'left').filter(({ at }) => at > actedAt)
  const deeds = deedsText(ends.map(({ about, details }) => ({ server: about[0] ?? '', did: details.type })))
  return { ...told, text: joinSentences(told.text, ends[0] && [`${deeds}.`, '']) }
}

/** In a rush this counts the answers as they come, which is routine like the headlines of the load. */
function withoutCase({ context, faults, isRush }: StoreFacts): Headline {
  const told = whatHappened({ ...sinceLastAction(context), faults })
  return isRush && told.state === 'calm' ? { ...told, isRoutine: true } : told
}

/** An earlier result may be that of a write which the page has prepared, and the present faults did not cause it. */
const sinceLastAction = (now: StoreContext): StoreContext => ({
  ...now,
  events: now.events.filter(({ at }) => at >= now.actedAt),
  request: now.request?.verdict === 'waiting' || isAnswerShown(now) ? now.request : undefined,
})

/** A change of the settings is named even while the headline is about something else. */
function phasesOf(phases: readonly Phase[] | undefined, now: StoreContext): readonly Phase[] {
  const isUntold = now.last?.type === 'configure' && !phases?.some(({ at }) => at === now.actedAt)
  return phases === undefined || isUntold ? arrangedPhases(lastActionPhases(now)) : phases
}

/** The user's last action, the request that it began or interrupted, and the repairs of the key on stage. */
function lastActionPhases(now: StoreContext) {
  const { request, last, key, world, view } = now
  if (last === undefined) return []
  const mending = (what?: Operation) => (key === null || world.workload !== null ? [] : repairPhases(now, key, what))
  const isOpen =
    request?.verdict === 'waiting' && view.clients.some(({ id, open }) => id === request.client && open > 0)
  if (request === undefined || !(isOpen || isAnswerShown(now))) return [actionPhase(now), ...mending()]
  const what = request.operation as Operation
  const isMended = !isOpen && what.type !== 'find' && what.key === key?.key
  const asked = requestPhases(now, request)
  const mended = isMended ? mending(what) : []
  // A narrow caption shows only the last phase. A hint is kept before a request fails, and a level repairs first.
  const end = asked.at(-1)
  const isBefore = ({ id, at = Infinity }: Phase) =>
    end && (end.state === 'failed' || (id === 'readRepair' && view.levels.r !== '')) && at <= (end.at ?? 0)
  const early = mended.filter((one) => one && isBefore(one))
  return [...asked.slice(0, -1), ...early, end, ...mended.filter((one) => !early.includes(one))]
}
