import type { Headline } from './situation.ts'
import type { SuggestionContext } from './suggestion.ts'

/** One row of a lab's table of headlines. */
export interface HeadlineCase<Facts> {
  /** Unique in its table. Tests know the case by it. */
  id: string
  /**
   * Set if it says more than what is or was: that something can, cannot or will happen, or that all is well. It then
   * needs a test, and is skipped under a fault that the lab does not account for, unless it is `certain` under any fault.
   */
  claim?: true | 'certain' | undefined
  /** Undefined if the case does not apply. */
  tell(facts: Facts): Headline | undefined
}

type Falsy = false | null | undefined | 0 | ''

interface Wording<Facts, Found> extends Pick<HeadlineCase<Facts>, 'claim'> {
  when: (facts: Facts) => Found
  say: (facts: Facts, found: Exclude<Found, Falsy>) => Headline
}

/** Makes the cases of one table. A case applies if `when` returns anything truthy, which `say` then receives. */
export const casesOver =
  <Facts>() =>
  <Found>(id: string, { claim, when, say }: Wording<Facts, Found>): HeadlineCase<Facts> => ({
    id,
    claim,
    tell(facts) {
      const found = when(facts)
      return found ? say(facts, found as Exclude<Found, Falsy>) : undefined
    },
  })

/** The headline of the first case that applies. If none does, a lab says `whatHappened`. */
export function chooseHeadline<Facts>(
  cases: readonly HeadlineCase<Facts>[],
  facts: Facts,
  context: SuggestionContext,
): Headline | undefined {
  for (const one of cases) {
    if (one.claim === true && context.unaccounted.length > 0) continue
    const headline = one.tell(facts)
    if (headline !== undefined)
      return { isCertain: one.claim === 'certain', ...headline, id: one.id, isFact: one.claim === undefined }
  }
  return undefined
}
