import { chainOf, type Phase } from '../../../../kit/index.ts'
import type { Now } from './words.ts'

/** Phases in their order, with gaps for those that do not apply. */
export type Draft = readonly (Phase | false | undefined)[]

type Moment = Pick<Phase, 'at' | 'seq'>

const MOST = 6
const MOST_CHARACTERS = 86
/** The phases that give way if there are too many, first to last. After them, the oldest do. */
const DISPENSABLE = ['announce', 'ask', 'pass', 'store', 'action', 'answer']

/** A phase that is done once `end` has happened. It is `true` for an end that has no event line. */
export function phase(id: string, text: string, end: Moment | boolean = false): Phase {
  if (typeof end === 'boolean') return { id, text, state: end ? 'done' : 'coming' }
  return { id, text, state: 'done', at: end.at, seq: end.seq }
}

/** The user's last action, unless that is a request. */
export function actionPhase(now: Now): Phase | undefined {
  if (now.last === undefined || now.last.type === 'invoke') return undefined
  const [cause] = chainOf({ ...now, request: undefined, events: now.events.filter(({ tone }) => tone === 'user') })
  return cause && phase('action', cause.text.replaceAll(' and set ', ', '), cause)
}

/** The ended phases, then the present one and those to come, as far as they fit into one line. */
export function arrangedPhases(draft: Draft): Phase[] {
  const all = draft.filter((one) => one !== false && one !== undefined)
  const [next, ...later] = all.filter(({ state }) => state === 'coming')
  let phases = all.filter(({ state }) => state !== 'coming').concat(next ? { ...next, state: 'now' } : [])
  for (const id of DISPENSABLE)
    if (!fits(phases)) phases = phases.filter((one) => one.id !== id || one.state !== 'done')
  while (!fits(phases)) phases = phases.slice(1)
  return [...phases, ...later.filter((_, i) => fits([...phases, ...later.slice(0, i + 1)]))]
}

const fits = (phases: readonly Phase[]): boolean =>
  phases.length < 2 ||
  (phases.length <= MOST && phases.reduce((sum, { text }) => sum + text.length, 0) <= MOST_CHARACTERS)
