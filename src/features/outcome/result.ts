import type { Micros } from '../../base/units.ts'
import type { OperationRecord } from '../../check/history.ts'
import type { TimedCommand } from '../../kernel/run.ts'
import type { LabTypes, World } from '../../kernel/types.ts'
import type { Inputs } from '../controls/control.ts'
import type { Subject } from '../cause/subject.ts'
import { asSentence, withFullStop } from '../situation/sentences.ts'
import type { Headline, Situation } from '../situation/situation.ts'
import type { SuggestionContext, ToldEvent } from '../situation/suggestion.ts'

/** What came of a run up to one moment: its results, worst first. Every summary of a run reads this list. */
export type RunOutcome = readonly RunResult[]

/**
 * Green, amber and red: all is well, the settings or the faults allow this harm, or a promise is broken. Grey is
 * neither good nor bad news: the topic does not look for it, or cannot tell yet.
 */
export type Grade = 'fine' | 'allowed' | 'broken' | 'not checked'

/** A broken property, lost writes, a wrong or a failed answer, something that cannot go on, or a result of the lab's own. */
export type ResultKind = 'rule' | 'loss' | 'wrong' | 'failed' | 'stuck' | 'lab'

/** One part of an outcome. Two runs are compared by the results that have the same id. */
export interface RunResult {
  id: string
  /** What it is about, for the list of what was compared: `who holds the lock`. */
  topic: string
  /** A clause that can be read alone: `n2 and n4 both act as leader`. An amount comes first or last. */
  says: string
  /** It was so earlier, and may be over. `says` is then in the past tense: `5 servers were wrongly declared dead`. */
  isPast?: boolean
  /** Set if `says` is one or more whole sentences. */
  isSentence?: true
  /** The same for any seed, if `says` has a name or number that chance decides: `two servers act as leader`. */
  generally?: string
  /** For a result that only some runs have: the clause for a run without it. */
  otherwise?: string
  /** Defaults to `lab`. */
  kind?: ResultKind
  /** Defaults to `fine`. Something that is still under way is fine. */
  grade?: Grade
  /** It is fine, but less welcome than its other states, like a change of leader. */
  isSetback?: boolean
  /** Another result tells the same bad news, so lists leave this one out. */
  isRepeat?: boolean
  /** Orders the results of one grade. A wrong answer has 100, a failed request 60, a stuck system 50, and a wait 20. */
  weight: number
  /** Two runs differ if their states do, or else if their amounts differ clearly. */
  state?: string
  /** Tells results of the same state apart: the names of the broken properties. */
  which?: string
  amount?: Amount
  /** How a count grew until the result was reached. `x` has the unit of `amount`. *What if…* draws both runs' in one chart. */
  curve?: { title: string; points: readonly { x: number; y: number }[] }
  /** An amount that is too uncertain to tell. It only lets other seeds confirm a difference. */
  estimate?: Amount
  /** For the result of a request: who asks what. It pairs the requests of two runs that ask at different instants. */
  request?: string
  /** What *Why?* explains. Null if there is nothing to add. */
  subject: Subject | null
  /** When the stage shows it. For a lab's result, the default is now. Something that does not happen has `undefined`. */
  at?: Micros | undefined
  /** When its client makes the next request. */
  replacedAt?: Micros
  /** The stage shows it at all later instants too. */
  lasts?: boolean
  /** Set if both runs reach the same state. The stages then differ at the moment when the faster run reaches it. */
  isRace?: boolean
  /** The inputs, such as the followed key, and the scroll position that make this result visible on the stage. */
  inputs?: Inputs
  window?: Readonly<Record<string, number>>
}

/** Less is better. */
export interface Amount {
  value: number
  unit: string
  /** What is measured: `Time until a new leader`. */
  title: string
  /** The least difference that counts. */
  margin: number
}

/** A run up to one moment, with the facts that its headline has. */
export interface Played<T extends LabTypes> {
  world: World<T>
  view: T['view']
  context: SuggestionContext
  situation: Situation
  /** The lab's own headline. In `situation`, it gives way to a fault that the lab does not account for. */
  ownHeadline: Headline
  /** The commands of the user or a script, without those that prepare an experiment. */
  actions: readonly TimedCommand<T>[]
  /** The instant of the first action, or else the one at which the page opens the lab. Earlier events only set it up. */
  since: Micros
  /** A long run keeps its first and its latest event lines, and the failures between them. */
  lines: readonly ToldEvent[]
  /** A long run keeps the latest requests. */
  operations: readonly OperationRecord[]
}

/** The few results that a lab's stage is about. */
export type LabResults<T extends LabTypes> = (run: Played<T>) => readonly (RunResult | false | null | undefined)[]

/** The fields that a result has both here and in the report that programs get. */
type Graded = Pick<RunResult, 'grade' | 'isRepeat'>

export const gradeOf = ({ grade = 'fine' }: Graded): Grade => grade

export const isBad = ({ grade }: Graded): boolean => grade === 'allowed' || grade === 'broken'

/** The amount of a bad result, if it counts harm. A time or a share does not, because any wait changes it. */
export function harmCount(result: RunResult): number | undefined {
  const { value, unit } = result.amount ?? {}
  return isBad(result) && unit !== 'ms' && unit !== '%' && Number.isInteger(value) ? value : undefined
}

/** How bad it is. A wrong answer or a loss is worse than a refusal, even if the settings allow both. */
export function severityOf(result: RunResult): number {
  if (result.grade === 'broken') return 4
  if (result.grade === 'allowed') return result.kind === 'wrong' || result.kind === 'loss' ? 3 : 2
  return result.isSetback ? 1 : 0
}

export const worstFirst = (results: readonly RunResult[]): RunOutcome =>
  results.toSorted((a, b) => severityOf(b) - severityOf(a) || b.weight - a.weight)

/** The amber and red results, worst first. */
export const badNews = <T extends Graded>(outcome: readonly T[]): T[] =>
  outcome.filter((one) => isBad(one) && !one.isRepeat)

/** A result as a sentence. The page, the exports and the command line all use it. */
export const resultText = ({ says, isSentence }: Pick<RunResult, 'says' | 'isSentence'>): string =>
  isSentence ? withFullStop(says) : asSentence(says)
