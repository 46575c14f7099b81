import type { Micros } from '../../base/units.ts'
import type { JudgedAnswer } from '../../check/answers/judged-answer.ts'
import type { ProcessId } from '../../kernel/types.ts'
import type { Subject } from '../cause/subject.ts'
import type { Phase } from './phase.ts'
import type { Cause, SuggestionContext, Suggestions } from './suggestion.ts'

/** Tells where the run stands, from its present state. */
export type Situate<V> = (view: V, context: SuggestionContext) => Headline

export interface Situation {
  /** The id of the case that gave the headline, in a lab with a table of cases. */
  id?: string | undefined
  /**
   * The first that holds. `broken`: a promise is broken. `stuck`: nothing changes until the user acts. `waiting`: a
   * timer has to expire first. `busy`: something is under way. `calm`: the last result.
   */
  state: 'broken' | 'stuck' | 'waiting' | 'busy' | 'calm'
  /** The headline: whole sentences, of about 90 characters at most. */
  text: string
  /** Defaults to `bad` if broken, `allowed` if stuck, and otherwise `plain`. */
  tone?: 'plain' | 'good' | 'bad' | 'allowed' | undefined
  /** The processes that the headline is about. */
  about?: readonly ProcessId[] | undefined
  /** What *Why?* explains: the request, event or state that the headline speaks of. Null if there is nothing to add. */
  subject: Subject | null
  /** The answer to *Why?* if the lab draws nothing for the subject. A line break begins a paragraph. */
  why?: string | undefined
  /** When the awaited timer expires. The page shows the time that is left. */
  waitsUntil?: Micros | undefined
  /** The wrong answer that the headline tells. One of another kind takes the headline's place, in the checker's words. */
  tells?: JudgedAnswer | undefined
  /** Up to six phases of the user's last action. They stay until the next action. Defaults to `causes`, as done phases. */
  phases?: readonly Phase[] | undefined
  /** It repeats or runs in the background, like failing elections. The speed *Auto* neither slows it nor hurries it. */
  isRoutine?: boolean | undefined
  /** Up to three causes, oldest first. Defaults to `chainOf(context)`. */
  causes?: readonly Cause[] | undefined
  /** The headline is true under any fault, like a result or “no majority”. It stays under one that is `unaccounted`. */
  isCertain?: boolean | undefined
  /** It says only what is or was. It stays under an `unaccounted` fault, and several faults are named after it. */
  isFact?: boolean | undefined
  /** The result so far, as a sentence: what clients have got, or what is chosen. It leads a headline that gives way to a fault. */
  served?: string | undefined
  /** What *Why?* explains of `served`. */
  servedSubject?: Subject | null
  /** Set in a stuck system that nothing can help. The page then suggests starting again. */
  isHopeless?: boolean | undefined
  /** Best first. The first that can be done is offered, and the others stand in a menu. If stuck, it is the way out. */
  suggestions: Suggestions
}

/** A situation as a lab tells it. It need not have suggestions of its own. */
export type Headline = Omit<Situation, 'suggestions'> & Partial<Pick<Situation, 'suggestions'>>

/** Whether the run goes on by itself towards a result. */
export const isUnderWay = ({ state }: Pick<Headline, 'state'>): boolean => state === 'busy' || state === 'waiting'

const TONES = { broken: 'bad', stuck: 'allowed', waiting: 'plain', busy: 'plain', calm: 'plain' } as const

export const toneOf = ({ tone, state }: Headline): NonNullable<Situation['tone']> => tone ?? TONES[state]
