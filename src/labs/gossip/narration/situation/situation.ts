import {
  chooseHeadline,
  type Headline,
  SECOND,
  type Situate,
  type SuggestionContext,
  verb,
  whatHappened,
} from '../../../../kit/index.ts'
import type { GossipView } from '../../view-model/view-types.ts'
import { CLUSTER_CASES, IDLE } from './cluster-cases.ts'
import { factsOf, withRemark } from './facts.ts'
import { HEARTBEAT_CASES } from './heartbeat-cases.ts'
import { ALL_KNOW, REQUEST_CASES, SPREADING_CASES, STUCK_CASES } from './news-cases.ts'
import { NEWCOMER_CASES } from './newcomer-cases.ts'
import { PROBE_CASES } from './probe-cases.ts'
import { NO_SERVER, RECOVERY_CASES } from './recovery-cases.ts'
import { suggest } from './suggestions.ts'

/** The first case that applies gives the headline. */
export const CASES = [
  NO_SERVER,
  ...HEARTBEAT_CASES,
  ...NEWCOMER_CASES,
  ...REQUEST_CASES,
  ...RECOVERY_CASES,
  ...SPREADING_CASES,
  ...PROBE_CASES,
  ...STUCK_CASES,
  ...CLUSTER_CASES,
  ALL_KNOW,
  IDLE,
]

/** A join that overlaps with the next action is told together with it. */
function joinsText({ servers }: GossipView, { events, actedAt, done }: SuggestionContext, told: string) {
  const { length } = events.filter(({ command, at }) => command === 'join' && at > actedAt - 2 * SECOND)
  const joined = done.flatMap((one) => (one.type === 'join' ? one.process.id : []))
  const added = joined.toReversed().slice(0, length)
  const ids = servers.flatMap(({ id }) => (added.includes(id) && !told.split(/\W/).includes(id) ? id : []))
  const too = done.at(-1)?.type === 'join' ? ' too' : ''
  return ids.length > 0 && `${verb(ids, 'is', 'are', { max: 3 })} new${too}.`
}

const LONG_QUIET = 30 * SECOND

/** *Why?* searches a bounded stretch of the run. After a long quiet, that must lie around the last event that was told. */
function anchored({ subject, state }: Headline, { matrix }: GossipView, { events, at }: SuggestionContext) {
  const last = events.at(-1)
  const isSettled = state !== 'busy' && matrix !== null && last !== undefined && at - last.at > LONG_QUIET
  return isSettled && subject?.type === 'headline' ? { ...subject, seq: last.seq } : (subject ?? null)
}

export const situate: Situate<GossipView> = (view, context) => {
  const facts = factsOf(view, context)
  const headline = chooseHeadline(CASES, facts, context) ?? whatHappened(context)
  // Heartbeat detectors keep the chain of causes.
  const phases = view.heartbeats === null ? (headline.phases ?? []) : undefined
  const text = withRemark(headline.text, joinsText(view, context, headline.text))
  const subject = anchored(headline, view, context)
  return { ...headline, text, subject, phases, suggestions: suggest(view, context, headline.state === 'stuck') }
}
