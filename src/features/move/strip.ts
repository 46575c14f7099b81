import type { Worded } from '../../base/names.ts'
import type { Micros } from '../../base/units.ts'
import type { TimedCommand } from '../../kernel/run.ts'
import type { LabTypes, ProcessId } from '../../kernel/types.ts'
import type { CauseDiagram, Instant } from '../cause/diagram.ts'
import type { Subject } from '../cause/subject.ts'
import type { Lanes } from '../narration/lanes.ts'
import type { Sentence } from '../narration/sentence.ts'
import type { Movable } from './handle.ts'

/** What would come of each position of a handle, for this seed and these other actions. Plain data. */
export interface Strip {
  /** The words with which every stretch begins, such as `Ada’s write is`. They may be empty. */
  lead: string
  /** In the order of time. Neighbours differ in their words. */
  stretches: readonly StripStretch[]
  /** Every position was played up to this instant. */
  end: Micros
  /** False while more positions are being played. */
  isWhole: boolean
}

export interface StripStretch {
  /** The positions that were played, in the order of time. */
  positions: readonly Micros[]
  /** They follow the strip's `lead`. */
  words: string
  /** `plain` is neither good nor bad news. */
  tone: 'plain' | 'fine' | 'allowed' | 'broken'
}

/** The choice of a handle in a diagram that shows the time from `from` to `to`. */
export interface MoveChoice {
  movable: Movable
  from: Micros
  to: Micros
  /** The positions to play first. The engine adds more where neighbours differ. */
  positions: readonly Micros[]
  /** Set if the diagram is that of *Why?*. With `isMoved`, it already shows a moved run, and keeps its look. */
  drawn?: { subject: Subject; lanes: readonly ProcessId[]; isMoved: boolean } | undefined
}

/** What the page asks about the chosen handle. None of these changes the run. */
export type MoveQuestion =
  /** Asks for the strip as far as it is known. With a `choice`, it starts again for that handle. */
  { wants: 'strip'; choice?: MoveChoice } | { wants: 'picture' | 'commands'; at: Micros }

/** The drawn stretch of time in a moved run: for *Why?* as its diagram, and for *Timeline* as its lanes. */
export type MovedPicture = { diagram: CauseDiagram } | { lanes: Lanes; lines: readonly (Sentence & Worded & Instant)[] }

export interface MovedCommands {
  commands: readonly TimedCommand<LabTypes>[]
  /** The instants of the later edits that were taken back, because their message is gone or carries something else. */
  takenBack: readonly Micros[]
}

export type MoveAnswer = { strip: Strip } | { picture: MovedPicture } | { moved: MovedCommands }

export const positionsOf = ({ stretches }: Strip): Micros[] => stretches.flatMap(({ positions }) => positions)

export const stretchAt = ({ stretches }: Strip, at: Micros): StripStretch | undefined =>
  stretches.find(({ positions }) => positions.includes(at))

/** A stretch's words as a whole clause. */
export const clauseOf = ({ lead }: Strip, { words }: StripStretch): string => `${lead} ${words}`.trim()
