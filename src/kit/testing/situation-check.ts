import type { Micros } from '../../base/units.ts'
import type { ProcessMenu } from '../../features/controls/menu.ts'
import type { Situation } from '../../features/situation/situation.ts'
import type { SuggestionContext } from '../../features/situation/suggestion.ts'
import type { LabTypes, ProcessId, World } from '../../kernel/types.ts'

/** A lab's `checks/situation.testing.ts` exports this as `check`, for `src/tests/labs/free-play/situations.long.test.ts`. */
export interface SituationCheck<T extends LabTypes = LabTypes> {
  /** The longest that anything may be under way or waiting while the user does nothing: several timeouts. */
  patience(topic: string): Micros
  /** The roles that the page offers no faults for. */
  spares?(topic: string): readonly string[]
  /** The lab's items in the menu of a process, as its view has them. Random moves choose from them too. */
  menu?(...shown: Parameters<ProcessMenu<T['view']>>): ReturnType<ProcessMenu<T['view']>>
  /** The types of move that free play never makes at random, each with its reason. */
  exempt?: Readonly<Record<string, string>>
  /** The types of move that rightly break the protocol, each with its reason. After one, only the wording is checked. */
  breaking?: Readonly<Record<string, string>>
  /** What in the true state contradicts the situation, or null. Judge independently of the code that words it. */
  contradiction(situation: Situation, world: World<T>, context: SuggestionContext): string | null
}

type AnyWorld = Pick<World<LabTypes>, 'status' | 'isCut' | 'cuts' | 'processes'>

/** Both run, and neither direction is cut. */
export const canTalk = (world: AnyWorld, a: ProcessId, b: ProcessId): boolean =>
  world.status(a) === 'up' && world.status(b) === 'up' && !world.isCut(a, b) && !world.isCut(b, a)

/** Nothing is cut, and every process runs. */
export const isWhole = (world: AnyWorld): boolean =>
  world.cuts().length === 0 && world.processes.every(({ id }) => world.status(id) === 'up')

/** The first claim of a text that does not hold. `claim` is global, and matches a name and `down`, `paused` or `cut off`. */
export function untrueFault(
  text: string,
  world: AnyWorld,
  claim: RegExp,
  idOf = (name: string) => name,
): string | null {
  for (const [words, name = '', fault] of text.matchAll(claim)) {
    const id = idOf(name)
    const isTrue = fault === 'cut off' ? world.cuts().some(({ from }) => from === id) : world.status(id) === fault
    if (!isTrue) return `it is not true that ${words}`
  }
  return null
}
