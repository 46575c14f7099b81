import type { Subject } from '../../../features/cause/subject.ts'
import type { AnyClaim, AnyFact, Quorum } from '../../../features/cause/reasons.ts'
import type { LabTypes, ProcessId } from '../../../kernel/types.ts'
import type { AnyEvent } from '../../messages.ts'
import type { DraftArrow, DraftMark, DraftWait } from '../diagram/draft-parts.ts'
import type { AnyTrip, Turn } from './interval.ts'

/** The place of a claim. `turn` is null if the claim is about the moment on screen. */
export interface Spot {
  readonly on: ProcessId
  readonly event: AnyEvent
  /** The last event that counts. */
  readonly seq: number
  readonly turn: Turn | null
}

/** Something that still needs its cause. */
export type Task =
  | { type: 'claim'; claim: AnyClaim; spot: Spot; subject?: Subject | undefined; isTurningPoint?: boolean }
  /** Why a handler ran. */
  | { type: 'trigger'; turn: Turn }
  /** Why a message was sent. */
  | { type: 'sent'; trip: AnyTrip }
  /** Why messages had not arrived by an event. */
  | { type: 'missed'; trips: readonly AnyTrip[]; seq: number; fact?: AnyFact | undefined }
  | { type: 'has' | 'lacks' | 'lost'; fact: AnyFact; on: ProcessId; seq: number; asker: Spot }
  | { type: 'quorum'; quorum: Quorum<LabTypes, object>; asker: Spot }
  | { type: 'timeout'; turn: Turn }

/** Messages that had not arrived by the event `seq`. `what` they carry follows “sends”. */
export interface Missed {
  trips: readonly [AnyTrip, ...AnyTrip[]]
  what: string
  fact: AnyFact | undefined
  seq: number
}

export interface Step extends DraftMark {
  /** In the order in which they get the numbers. */
  kind: 'subject' | 'mistake' | 'fault' | 'cause' | 'detail'
  /** The places in the run of the commands that it tells. Their sentence comes first. */
  commands?: readonly number[]
  /** The messages that it tells of. Those of one sender about one thing share a step. */
  missed?: Missed
  /** Set if something was compared or lost here. It gets a number before other steps that are as near. */
  isTurningPoint?: boolean
  /** Set on a detail that is told even where a decision has the same place. */
  isRemark?: boolean
  /** Set if its sentence goes before another one at the same place. */
  isFirst?: boolean
}

/** Parts of a diagram that are drawn together or not at all. */
export interface Parts {
  arrows?: readonly DraftArrow[]
  steps?: readonly Step[]
  waits?: readonly DraftWait[]
  /** The event with which the story begins. */
  begins?: number
  /** A fact for the bars, and the server that shows its lack. */
  bar?: { fact: AnyFact; lacking?: ProcessId }
}

/** What a rule makes of a task. `cost` is how much further it lies from the question than that task. */
export type Found = { cost: number } & ({ task: Task } | { parts: Parts })

export const follow = (cost: number, task: Task): Found => ({ cost, task })
export const draw = (cost: number, parts: Parts): Found => ({ cost, parts })
