import type { Micros } from '../../base/units.ts'
import type { Inputs } from '../controls/control.ts'
import { amountWords } from '../outcome/amounts.ts'
import type { Observation } from './model.ts'

type Two<T> = readonly [T, T]

/** A result that differs between a run and its twin. */
export interface Contrast {
  sides: Two<Observation>
  /** 1 if the twin's is better, −1 if it is worse. */
  gain: number
  weight: number
}

/** The outcomes of two runs, and what to tell and show of them. */
export interface TwinVerdict {
  outcomes: Two<readonly Observation[]>
  /** The weightiest difference, and perhaps its price or one that the same picture shows. Empty if none is found. */
  told: readonly Contrast[]
  /** The action that led to it, and the instant that shows it. */
  from: Micros
  at: Micros
  /** The instant that each stage shows for `at`. It is earlier if a later action or request would hide that side's result. */
  stills: Two<Micros>
  inputs: Inputs
  window: NonNullable<Observation['window']>
  /** Sentences about actions that are not the same in the twin. */
  caveats: readonly string[]
}

/** The same two runs under other seeds. Only seeds count in which the actions hit the same roles. */
export interface Luck {
  runs: readonly { seed: number; sides: Two<Observation | undefined> }[]
  tried: number
}

export function contrastOf(a: Observation | undefined, b: Observation | undefined): Contrast | undefined {
  if (a === undefined || b === undefined) return undefined
  const common = { sides: [a, b] as const, weight: Math.max(a.weight, b.weight) }
  if (a.state !== b.state || a.which !== b.which) return { ...common, gain: Math.sign((a.harm ?? 0) - (b.harm ?? 0)) }
  if (a.amount === undefined || b.amount === undefined) return undefined
  const saved = a.amount.value - b.amount.value
  return Math.abs(saved) < Math.max(a.amount.margin, b.amount.margin)
    ? undefined
    : { ...common, gain: Math.sign(saved) }
}

export const isOfAmounts = ({ sides: [a, b] }: Contrast): boolean => a.state === b.state

export function shownAt({ sides }: Contrast): Micros {
  const instants = sides.flatMap(({ at }) => at ?? [])
  return sides.every(({ isRace }) => isRace) && instants.length > 0 ? Math.min(...instants) : Math.max(0, ...instants)
}

/** The instant of one stage, while the clock of both is at `at`. */
export const stageInstant = (verdict: TwinVerdict | null, side: 0 | 1, at: Micros): Micros =>
  at === verdict?.at ? verdict.stills[side] : at

/** The clauses of one side. The second does not name the request of the first again. */
export const saysOf = (results: readonly Observation[]): string[] =>
  results.map(({ says }, i) => {
    const named = results[i - 1]?.request
    return named && says.startsWith(named) && results[i - 1]?.says.startsWith(named)
      ? `it${says.slice(named.length)}`
      : says
  })

/** What happens in the twin: `n1 stays leader, and Ada waits 100 ms, not 275 ms`. */
export function clauseOf({ told }: Pick<TwinVerdict, 'told'>): string {
  const words = saysOf(told.map(({ sides }) => sides[1]))
  const clauses = told.map((one, i) => {
    const { amount } = one.sides[0]
    const says = words[i]
    return amount && isOfAmounts(one)
      ? `${says}, not ${amountWords(['ms', '%'].includes(amount.unit) ? amount : { ...amount, unit: '' })}`
      : says
  })
  return clauses.join(isTradeOff(told) ? ', but ' : ', and ') || 'no answer or rule comes out differently'
}

export const isTradeOff = ([first, second]: readonly Contrast[]): boolean =>
  (first?.gain ?? 0) * (second?.gain ?? 0) < 0

/** How many other seeds differ in the same way. */
export const agreeing = (main: Contrast, { runs }: Luck): number =>
  runs.filter(({ sides }) => contrastOf(...sides)?.gain === main.gain).length

/** Names the change and what differs. `name` is the twin's: `With pre-vote`, or that of a branch. */
export function sentenceOf(name: string, verdict: TwinVerdict, luck: Luck | null): string {
  const [main] = verdict.told
  const isChance = main && luck && (luck.runs.length === 0 || agreeing(main, luck) < luck.runs.length)
  const change = /^With(out)? /.test(name) ? name : `In “${name}”`
  const start = isChance && change === name ? `In this run, w${name.slice(1)}` : change
  return `${start}, ${clauseOf(verdict)}.`
}
