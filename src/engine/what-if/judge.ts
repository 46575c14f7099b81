import { same } from '../../check/plain.ts'
import { formatInstant, type Micros } from '../../base/units.ts'
import { type Contrast, contrastOf, type Luck, shownAt, type TwinVerdict } from '../../contract/what-if/verdict.ts'
import type { Pair } from '../../files/comparison/comparison.ts'
import type { CompareJob } from '../compare/compare-job.ts'
import type { Work } from '../pace/work.ts'
import { paired } from '../outcome/answers.ts'
import { type Outcome, outcomeOf } from './replay.ts'
import type { ModelledLab } from './twin.ts'

const resultIn = (results: Outcome['results'], id: string) => results.find((one) => one.id === id)

export function verdictOf({ model }: ModelledLab, [own, twin]: Pair<Outcome>, until: Micros): TwinVerdict {
  const outcomes = paired(own.results, twin.results)
  const [main, ...others] = outcomes[0]
    .flatMap((one) => contrastOf(one, resultIn(outcomes[1], one.id)) ?? [])
    .toSorted((a, b) => b.weight * boost(b) - a.weight * boost(a) || shownAt(b) - shownAt(a))
  const price = main && others.find((one) => one.gain * main.gain < 0 && isOfRequest(one))
  const beside = main && !price ? others.find((one) => isShownWith(main, one)) : undefined
  const decided = Math.max(0, ...[main, beside].flatMap((one) => (one ? shownAt(one) : []))) || until
  const next = Math.min(until, ...own.actedAt.filter((one) => one > decided).map((one) => one - 1))
  const at = main?.sides[0].isRace ? decided : Math.max(decided, Math.min(decided + own.restsIn, next))
  const stillOf = (side: 0 | 1, { actedAt }: Outcome): Micros =>
    main ? Math.min(at, hiddenAt(main, beside, side, actedAt, model !== undefined) - 1) : at
  const first = Math.min(decided, ...(main?.sides.flatMap((one) => one.at ?? []) ?? []))
  return {
    outcomes,
    told: [main, price ?? beside].flatMap((one) => one ?? []),
    from: Math.max(0, ...[...own.actedAt, ...twin.actedAt].filter((one) => one < first)),
    at,
    stills: [stillOf(0, own), stillOf(1, twin)],
    inputs: { ...model?.inputs, ...main?.sides[0].inputs },
    window: main?.sides.toSorted((a, b) => (b.harm ?? 0) - (a.harm ?? 0))[0]?.window ?? {},
    caveats: caveatsOf(own, twin),
  }
}

/**
 * When a later action or request hides one side's answer. The one bubble of a main lab's client gives way even to a
 * request that is made while the compared one is open.
 */
function hiddenAt(
  main: Contrast,
  beside: Contrast | undefined,
  side: 0 | 1,
  actedAt: readonly Micros[],
  hasOneBubble: boolean,
): Micros {
  const { sides } = beside ?? main
  const { request, replacedAt = Infinity, at = Infinity } = sides[side]
  // A write that survives must be shown after the fault that loses it on the other side.
  if (sides.some(({ state }) => state === 'lost') || (request === undefined && !isOfRequest(beside ?? main)))
    return Infinity
  const seen = Math.max(at, main.sides[side].at ?? 0)
  const next = actedAt.find((one) => one > seen) ?? Infinity
  return replacedAt > seen || (hasOneBubble && !beside) ? Math.min(next, replacedAt) : next
}

/** A difference that is neither better nor worse, such as another kind of failure, says little. */
const boost = ({ gain }: Contrast): number => (gain === 0 ? 0.3 : 1)

const isOfRequest = ({ sides }: Contrast): boolean => sides.some(({ subject }) => subject?.type === 'operation')

/** Whether one picture shows a lasting state, and what it means for a request. */
const isShownWith = (main: Contrast, other: Contrast): boolean =>
  main.sides.every(({ lasts }) => lasts) && isOfRequest(other) && shownAt(other) >= shownAt(main)

function caveatsOf(own: Outcome, twin: Outcome): string[] {
  const has = ({ hits }: Outcome, { action, name }: Outcome['hits'][number]) =>
    hits.find((one) => one.action === action && one.name === name)
  const standIns = twin.hits.filter((one) => !has(own, one))
  const roles = own.hits.flatMap((hit) => {
    const place = has(twin, hit) ? -1 : standIns.findIndex(({ action }) => action === hit.action)
    const other = place < 0 ? has(twin, hit) : standIns.splice(place, 1)[0]
    if (other === undefined) return []
    return [
      ...(other.name === hit.name ? [] : [`${other.name} stands in for ${hit.name}.`]),
      ...(other.role === hit.role ? [] : [`${other.name} is ${other.role} when your action hits it, not ${hit.role}.`]),
    ]
  })
  const refused = twin.refusals
    .filter(({ at }) => !own.refusals.some((one) => one.at === at))
    .map(({ at, why }) => `Your action at ${formatInstant(at)} cannot be done: ${why.replace(/\.$/, '')}.`)
  return [...new Set([...refused, ...roles])]
}

const MOST_RUNS = 20
const MOST_SEEDS = 100
/** No further seed is begun after this many steps in all. */
const MOST_STEPS = 2_000_000

/** Plays both runs under other seeds, and looks at one result. */
export function* luckOf(
  lab: ModelledLab,
  { sides, until }: CompareJob,
  outcomes: Pair<Outcome>,
  id: string,
): Work<Luck> {
  const runs: Luck['runs'][number][] = []
  let tried = 0
  let steps = 0
  function* again(i: 0 | 1, seed: number): Work<Outcome | undefined> {
    const { value } = sides[i]
    const outcome = yield* outcomeOf(lab, { ...sides[i], value: { ...value, setup: { ...value.setup, seed } } }, until)
    steps += outcome.steps
    yield outcome.steps
    const isFair = same(outcome.hits, outcomes[i].hits) && outcome.refusals.length <= outcomes[i].refusals.length
    return isFair ? outcome : undefined
  }
  for (let seed = 1; tried < MOST_SEEDS && runs.length < MOST_RUNS && steps < MOST_STEPS; seed++) {
    if (seed === sides[0].value.setup.seed) continue
    tried++
    const own = yield* again(0, seed)
    const twin = own && (yield* again(1, seed))
    const both = own && twin && paired(own.results, twin.results)
    if (both) runs.push({ seed, sides: [resultIn(both[0], id), resultIn(both[1], id)] })
  }
  return { runs, tried }
}
