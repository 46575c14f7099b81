import type { Trial } from '../../../engine/messages.ts'

const MOST_LISTED = 4
/** A lighter difference, such as a wait, is listed only if a place is left. */
const WEIGHTY = 25

/** Without a crash there is no time to detect it, which is neither a result nor the same outcome. */
const isComparable = ({ group, verdict: { outcomes } }: Trial): boolean =>
  group !== 'fault' || outcomes[0].length === outcomes[1].length

/** A difference that is neither better nor worse has no weight. */
const weightOf = ({ verdict: { told } }: Trial): number => (told[0]?.gain ? told[0].weight : 0)

/** Sorts trials for the menu. Rows are only ever added, so that none moves under the pointer. */
export function sortTrials(trials: readonly Trial[], isDone: boolean) {
  const differing = trials.filter(({ verdict }) => verdict.told.length > 0)
  const weighty = differing.filter((one) => weightOf(one) >= WEIGHTY)
  const firsts = (all: Trial[]) => all.filter(({ group }, i) => all.findIndex((one) => one.group === group) === i)
  const rest = differing.toSorted((a, b) => weightOf(b) - weightOf(a))
  const ranked = [...new Set([...firsts(weighty), ...(isDone ? [...firsts(rest), ...rest] : [])])]
  return {
    listed: ranked.slice(0, MOST_LISTED),
    further: isDone ? ranked.slice(MOST_LISTED) : [],
    same: isDone ? trials.filter((one) => !differing.includes(one) && isComparable(one)) : [],
  }
}
