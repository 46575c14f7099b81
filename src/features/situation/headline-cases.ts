import type { Headline } from './situation.ts'
import type { SuggestionContext } from './suggestion.ts'

interface Named {
  /** Unique in its table. Tests know the rule by it. */
  id: string
  /**
   * Set if it says more than what is or was: that something can, cannot or will happen, or that all is well. It then
   * needs a test, and is skipped under a fault that the lab does not account for, unless it is `certain` under any fault.
   */
  claim?: true | 'certain'
}

/** One row of a lab's table of headlines. */
export interface HeadlineRule<Facts> extends Named {
  /** Undefined if the rule does not apply. */
  tell(facts: Facts): Headline | undefined
}

type Falsy = false | null | undefined | 0 | ''

/** Makes the rules of one table. A rule applies if `when` returns anything truthy, which `say` then receives. */
export const rulesOver =
  <Facts>() =>
  <Found>({
    when,
    say,
    ...named
  }: Named & {
    when(facts: Facts): Found
    say(facts: Facts, found: Exclude<Found, Falsy>): Headline
  }): HeadlineRule<Facts> => ({
    ...named,
    tell(facts) {
      const found = when(facts)
      return found ? say(facts, found as Exclude<Found, Falsy>) : undefined
    },
  })

/** The headline of the first rule that applies. If none does, a lab says `whatHappened`. */
export function chooseHeadline<Facts>(
  rules: readonly HeadlineRule<Facts>[],
  facts: Facts,
  context: SuggestionContext,
): Headline | undefined {
  for (const rule of rules) {
    if (rule.claim === true && context.unaccounted.length > 0) continue
    const headline = rule.tell(facts)
    if (headline !== undefined)
      return { isCertain: rule.claim === 'certain', ...headline, id: rule.id, isFact: rule.claim === undefined }
  }
  return undefined
}
