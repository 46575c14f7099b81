import type { Trial } from '../../../engine/messages.ts'

const MOST_LISTED = 4
/** A lighter difference, such as a wait, is listed only if a place is left. */
const WEIGHTY = 25

/** Without a crash there is no time to detect it, which is neither a result nor the same outcome. */
const isComparable = ({ group, verdict: { outcomes } }: Trial): boolean =>
  group !== 'fault' || outcomes[0].length === outcomes[1].length

/** Sorts trials for the menu. Rows are only ever added, so that none moves under the pointer. */
export function sortTrials(trials: readonly Trial[], isDone: boolean) {
  const differing = trials.filter(({ verdict }) => verdict.told.length > 0)
  const weighty = differing.filter(
    ({
      verdict: {
        told: [main],
      },
    }) => main && main.gain !== 0 && main.weight >= WEIGHTY,
  )
  const firsts = (all: Trial[]) => all.filter(({ group }, i) => all.findIndex((one) => one.group === group) === i)
  const ranked = [...new Set([...firsts(weighty), ...(isDone ? [...firsts(differing), ...differing] : [])])]
  return {
    listed: ranked.slice(0, MOST_LISTED),
    further: isDone ? ranked.slice(MOST_LISTED) : [],
    same: isDone ? trials.filter((one) => !differing.includes(one) && isComparable(one)) : [],
  }
}
