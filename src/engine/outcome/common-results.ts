import { listOf } from '../../features/narration/list-of.ts'
import { who, whoAll } from '../../base/names.ts'
import type { Micros } from '../../base/units.ts'
import type { Violation } from '../../check/monitor.ts'
import type { RunResult } from '../../features/outcome/result.ts'
import { subjectOf } from '../../features/situation/headline.ts'
import { type Situation, toneOf } from '../../features/situation/situation.ts'
import type { LabTypes, World } from '../../kernel/types.ts'
import type { Watched } from '../messages.ts'

/** Joins the first two, and counts the rest. */
const firstTwo = (names: readonly string[]): string =>
  names.length > 2 ? `${names.slice(0, 2).join(', ')} and ${names.length - 2} more` : names.join(' and ')

function brokenRules(monitors: readonly string[]): Pick<RunResult, 'topic' | 'kind' | 'which' | 'says'> {
  const names = [...new Set(monitors)].map((name) => `“${name}”`)
  const says = names.length > 1 ? `the properties ${firstTwo(names)} are broken` : `the property ${names[0]} is broken`
  return { topic: 'which properties are broken', kind: 'rule', which: names.toSorted().join(), says }
}

/** The properties that these settings promise. */
export function properties(violations: readonly Violation[]): RunResult {
  const [first] = violations
  if (first === undefined)
    return {
      id: 'rules',
      topic: 'which properties are broken',
      state: 'kept',
      weight: 0,
      says: 'no property is broken',
      subject: null,
    }
  return {
    id: 'rules',
    ...brokenRules(violations.map(({ monitor }) => monitor)),
    state: 'broken',
    grade: 'broken',
    weight: 90,
    generally: 'a property is broken',
    at: first.at,
    subject: { type: 'event', seq: first.seq },
  }
}

/** Properties that did not hold, in a run that does not promise them. That is no violation. */
export function unpromisedProperties(watched: readonly Watched[], violations: readonly Violation[], now: Micros) {
  const failed = watched
    .filter(({ monitor, upshot }) => upshot?.held === false && !violations.some((one) => one.monitor === monitor))
    .map(({ monitor }) => monitor)
  if (failed.length === 0) return undefined
  const { says, ...rest } = brokenRules(failed)
  return {
    id: 'unpromised rules',
    ...rest,
    says: `${says} (not guaranteed in this run)`,
    otherwise: 'no property is broken',
    generally: 'a property that is not guaranteed is broken',
    state: 'broken',
    grade: 'allowed',
    weight: 85,
    subject: null,
    at: now,
  } satisfies RunResult
}

const MOST_NAMED = 4

export function runningServers(world: World<LabTypes>): RunResult | undefined {
  const servers = world.ids('server')
  if (servers.length === 0 || servers.some((id) => world.status(id) !== 'down')) return undefined
  // In some labs the servers are people or their laptops.
  const isNamed = servers.length > 1 && servers.length <= MOST_NAMED && servers.some((id) => who(id) !== id)
  const names = listOf(whoAll(servers))
  const all = servers.length === 2 ? 'both' : 'all'
  return {
    id: 'servers',
    topic: 'whether all servers are down',
    kind: 'stuck',
    grade: 'allowed',
    state: 'none',
    weight: 65,
    subject: null,
    says: isNamed ? `${names} are ${all} down` : 'all servers are down',
    otherwise: isNamed ? `at least one of ${names} is not down` : 'at least one server survives',
    at: world.now,
  }
}

/**
 * The lab's headline. It is bad news if the headline is amber or red, so no summary can be calmer than the stage.
 * @param mayBeStuck The lab takes the run for stuck, but under faults for which its narration is not trusted.
 * @param others The results that may tell the same in more exact words.
 */
export function headline(
  situation: Situation,
  mayBeStuck: boolean,
  others: readonly RunResult[],
  now: Micros,
): RunResult {
  const { state, text, tells } = situation
  const tone = toneOf(situation)
  // A wrong answer or a broken property has its own result.
  const isWarning = state === 'stuck' || (tells === undefined && (tone === 'bad' || tone === 'allowed'))
  const grade = tone === 'bad' ? 'broken' : 'allowed'
  // Old news does not tell that the system is stuck now, and a failed request does not tell a broken promise.
  const isTold = ({ kind = 'lab', isPast }: RunResult) =>
    state === 'broken' || (tone === 'bad' && state !== 'stuck')
      ? kind !== 'failed' && kind !== 'stuck'
      : (kind === 'stuck' || kind === 'lab') && !(isPast && state === 'stuck')
  // An amber result cannot stand in for a red headline.
  const isRepeat = others.some((one) => (one.grade === 'broken' || one.grade === grade) && isTold(one))
  return {
    id: 'headline',
    topic: 'whether it is stuck',
    says: text,
    isSentence: true,
    state: state === 'stuck' ? 'stuck' : isWarning ? 'harmed' : mayBeStuck ? 'perhaps stuck' : 'going',
    weight: isWarning && !isRepeat ? 48 : 1,
    at: now,
    subject: subjectOf(situation),
    ...(isWarning && {
      kind: state === 'stuck' ? 'stuck' : 'lab',
      grade,
      generally: state === 'stuck' ? 'the system is stuck' : 'a warning remains',
      isRepeat,
    }),
  }
}
