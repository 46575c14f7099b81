import { setImmediate } from 'node:timers/promises'
import { getHeapStatistics } from 'node:v8'
import { must } from '../../base/assert.ts'
import { failAt, ok, type Result } from '../../base/result.ts'
import { serverCount } from '../../features/definition/setup.ts'
import type { Bounds } from '../../features/run/search-model.ts'
import { scenarioOfRun, timeText } from '../../files/scenario/scenario-export.ts'
import type { ScenarioFile } from '../../files/scenario/scenario-schema.ts'
import { beginSearch, type Search } from '../../search/search.ts'
import { beginStages } from '../../search/stages.ts'
import { STUCK } from '../../search/start.ts'
import { GOAL_WAIT } from '../../search/trace.ts'
import type { SearchProgress, SearchResult, StopReason } from '../../search/types.ts'
import { count, verdictText } from '../../search/words.ts'
import { isSandboxNearlyFull } from '../program/labs.ts'
import type { Start } from './start.ts'
import { namesField } from '../../features/narration/namer.ts'

/** Bounds that are left out are those of the lab. A program without bounds, `goal`, `from` or `stuck` is searched in stages. */
export interface SearchLimits extends Partial<Bounds> {
  /** A condition to reach. Violations then do not end the search. */
  goal?: string
  /** A condition to reach first. The search goes on from there, with its bounds renewed. */
  from?: string
  /** Also reports a state in which a request is open and nothing can happen. */
  stuck?: boolean
  maxStates?: number
  timeMs?: number
  /** Ends the search as `unfinished`. */
  signal?: AbortSignal
  /** Called a few times a second. */
  onProgress?(progress: SearchProgress): void
}

export interface SearchReport extends SearchResult {
  lab: string
  goal: string | null
  /** The processes' own names, by id. Absent if there is none. */
  names?: Readonly<Record<string, string>>
  /** The verdict in words. */
  headline: string
  details: readonly string[]
  /** What the search left out. */
  more: readonly string[]
  /** The run that was found, with a caption for each step; null if there is none, or if no scenario can hold it. */
  scenario: ScenarioFile | null
}

export const BOUND_NAMES = ['crashes', 'drops', 'duplicates', 'timeouts', 'requests'] as const

/** Searches to a verdict, in slices between which Node's event loop runs. Fails for a start that cannot be searched. */
export async function runSearch(start: Start, limits: SearchLimits): Promise<Result<SearchReport>> {
  return await (limits.from === undefined ? searchOnce(start, limits) : searchOn(start, limits, limits.from))
}

async function searchOnce(start: Start, limits: SearchLimits): Promise<Result<SearchReport>> {
  const { goal = null, stuck = false, maxStates } = limits
  // A request that a crashed server has forgotten is stuck in most right programs.
  const bounds = { ...start.bounds, ...(stuck && { crashes: 0, requests: Math.max(1, start.bounds.requests) }) }
  for (const name of BOUND_NAMES) bounds[name] = limits[name] ?? bounds[name]
  const room = { maxBytes: heapLimit(), ...(maxStates !== undefined && { maxStates }) }
  const isPlain = goal === null && !stuck && BOUND_NAMES.every((name) => limits[name] === undefined)
  const begun =
    isPlain && start.given !== undefined
      ? await beginStages(start.lab, start.given, room)
      : await beginSearch(start.lab, start.run, start.from, { bounds, goal, stuck, ...room })
  if (!begun.ok) return begun
  const result = await finish(begun.value, limits)
  const words = verdictText(result, { namesFlags: true })
  words.more.push(...sizesText(start, result))
  return ok({
    lab: start.lab.id,
    goal,
    ...namesField(start.run),
    ...words,
    ...result,
    scenario: await scenarioOf(start, result, goal, words),
  })
}

/** Finds a shortest way to the condition, and searches from its end. */
async function searchOn(start: Start, limits: SearchLimits, condition: string): Promise<Result<SearchReport>> {
  const endsAt = performance.now() + (limits.timeMs ?? Infinity)
  const way = await searchOnce(start, { ...limits, goal: condition, stuck: false })
  if (!way.ok) return way.about?.field === 'goal' ? failAt('from', way.about.problem) : way
  const { verdict, details, unknownFields } = way.value
  if (unknownFields && verdict.type === 'reached')
    return failAt('from', `no state had the field “${unknownFields.join('” or “')}”; check its spelling`)
  if (verdict.type === 'unreachable')
    return failAt('from', `no state within these bounds has “${condition}”. ${details.join(' ')}`)
  if (verdict.type !== 'reached')
    return ok({ ...way.value, goal: limits.goal ?? null, details: [`“${condition}” was not reached.`, ...details] })
  const { commands, steps } = verdict.trace
  const there = { lab: start.lab, bounds: start.bounds, run: { ...start.run, commands }, from: null }
  const onward = await searchOnce(there, { ...limits, timeMs: endsAt - performance.now() })
  const said = `The search began after one way to “${condition}”, of ${count(steps.length, 'step')}.`
  return onward.ok ? ok({ ...onward.value, details: [...onward.value.details, said] }) : onward
}

function sizesText({ tested = [], run }: Start, { verdict, stages }: SearchResult): string[] {
  const searched = stages?.filter(({ outcome }) => outcome !== 'waiting').map(({ servers }) => servers) ?? [
    serverCount(run.setup.processes),
  ]
  const others = tested.filter((servers) => !searched.includes(servers))
  if ('trace' in verdict || others.length === 0) return []
  return [`Not searched: clusters of ${others.join(' or ')}, which the exercise’s tests use. --servers sets the size.`]
}

const SLICE_MS = 50

async function finish(
  search: Pick<Search, 'advance' | 'stop' | 'progress'>,
  { timeMs = Infinity, signal, onProgress }: SearchLimits,
): Promise<SearchResult> {
  const endsAt = performance.now() + timeMs
  const whyStop = (): StopReason | null =>
    signal?.aborted === true ? 'cancelled' : performance.now() >= endsAt ? 'time' : isMemoryLow() ? 'memory' : null
  for (let reason = whyStop(); ; reason = whyStop()) {
    if (reason !== null) return search.stop(reason)
    for (const until = performance.now() + SLICE_MS; performance.now() < until;) {
      const result = search.advance(10)
      if (result !== null) return result
    }
    onProgress?.(search.progress())
    await setImmediate()
  }
}

/** V8 counts its young generation in the limit, and needs room to collect. */
const heapLimit = (): number => 0.8 * (getHeapStatistics().heap_size_limit - 50e6)

/** The machine, or its container, keeps this much for others. */
const SPARE_BYTES = 200e6

function isMemoryLow(): boolean {
  // macOS counts its file cache as used.
  const isMachineFull = process.platform !== 'darwin' && process.availableMemory() < SPARE_BYTES
  return getHeapStatistics().used_heap_size > heapLimit() || isMachineFull || isSandboxNearlyFull()
}

async function scenarioOf(
  { lab, run }: Start,
  { verdict }: SearchResult,
  goal: string | null,
  { headline, details }: ReturnType<typeof verdictText>,
): Promise<ScenarioFile | null> {
  if (!('trace' in verdict)) return null
  const { setup, commands, steps, start } = verdict.trace
  const until = (steps.at(-1)?.moment ?? start).at + (verdict.type === 'reached' ? GOAL_WAIT : 1)
  const broken = verdict.type === 'broken' && verdict.monitor !== STUCK ? [verdict.monitor] : []
  const file = await scenarioOfRun(
    lab,
    { ...run, setup, commands },
    { title: headline, about: details.join(' '), until, broken },
  )
  if (!file.ok) return null
  const script = steps.map(({ moment, caption }, i) => ({
    at: timeText(moment.at),
    title: `Step ${i + 1}: ${caption}`,
  }))
  return {
    ...file.value,
    fixedSeed: true,
    script,
    ...(verdict.type === 'reached' && { expect: [must(goal, 'the goal')] }),
  }
}
