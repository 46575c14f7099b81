import type { Micros } from '../../../base/units.ts'
import type { EventLine } from '../../../engine/messages.ts'
import type { PageState } from '../../core/state.ts'

/** What happened in one branch. */
export type Happened = Pick<PageState, 'stories' | 'violations'>

/** A result of a run, in one sentence. */
export interface Outcome {
  at: Micros
  text: string
  tone: EventLine['tone']
  /** 2 for a violation, 1 for a success or a loss, 0 for any other event. */
  weight: number
}

/** The results between two instants, weightiest first and then in time order. Commands are causes and do not count. */
export function outcomesOf({ stories, violations }: Happened, from: Micros, to = Infinity): Outcome[] {
  const all = [
    ...violations.map(
      ({ at, monitor }): Outcome => ({ at, text: `A property is broken (${monitor})`, tone: 'bad', weight: 2 }),
    ),
    ...stories
      .filter(({ tone, kind }) => tone !== 'user' && kind === undefined)
      .map(({ at, text, tone }): Outcome => ({ at, text: shortened(text), tone, weight: tone === 'plain' ? 0 : 1 })),
  ]
  return all.filter(({ at }) => at >= from && at <= to).toSorted((a, b) => b.weight - a.weight)
}

/** Of a long text, the first sentence without the details in brackets at its end. */
const shortened = (text: string): string =>
  text.length > 45 ? text.replace(/\. .*/, '').replace(/ \([^()]*\)$/, '') : text

/**
 * For each of two branches, a result that the other one lacks: a violation, else the first two results of one kind,
 * such as two election wins, else the last one. Routine events count only if the first branch has nothing else. If
 * nothing differs, both get the same result.
 */
export function contrast(one: readonly Outcome[], other: readonly Outcome[]): [Outcome | null, Outcome | null] {
  const least = Math.min(1, one[0]?.weight ?? 0)
  const own = onlyIn(one, other, least)
  const others = onlyIn(other, one, least)
  const kinds = new Set(others.map(kindOf))
  const paired = own.find((outcome) => outcome.weight === own[0]?.weight && kinds.has(kindOf(outcome)))
  const partner = paired && others.find((outcome) => kindOf(outcome) === kindOf(paired))
  if (paired !== undefined && partner !== undefined && partner.weight === others[0]?.weight) return [paired, partner]
  const a = lastOf(own)
  const b = lastOf(others)
  return [a ?? lastOf(one), b ?? (a === null ? lastOf(one) : null)]
}

function onlyIn(own: readonly Outcome[], others: readonly Outcome[], least: number): Outcome[] {
  const known = new Set(others.map(({ text }) => text))
  return own.filter(({ text, weight }) => weight >= least && !known.has(text))
}

/** The tone and the first two words without numbers: `n3 wins term 2` and `n1 wins term 3` are of one kind. Each broken property is its own. */
const kindOf = ({ text, tone, weight }: Outcome): string =>
  weight === 2 ? text : `${tone} ${text.split(' ', 2).join(' ').replaceAll(/\d/g, '')}`

/** The last of the weightiest. */
const lastOf = (outcomes: readonly Outcome[]): Outcome | null =>
  outcomes.findLast(({ weight }) => weight === outcomes[0]?.weight) ?? null

const MOST_TOLD = 3

/** A branch's violations and last results, one of each kind, in time order. Of routine events alone, the last. */
export function summaryOf(outcomes: readonly Outcome[]): Outcome[] {
  const weighty = outcomes.filter(({ weight }) => weight > 0)
  if (weighty.length === 0) return outcomes.slice(-1)
  const latest = [...new Map(weighty.map((one) => [kindOf(one), one])).values()]
  return latest
    .toSorted((a, b) => b.weight - a.weight || b.at - a.at)
    .slice(0, MOST_TOLD)
    .toSorted((a, b) => a.at - b.at)
}

export const sentenceOf = ({ text }: Outcome): string => (text.endsWith('.') ? text : `${text}.`)
