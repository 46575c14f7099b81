import type { Instant } from '../../../features/cause/diagram.ts'
import type { Simulation } from '../../../kernel/simulation.ts'
import type { LabTypes, World } from '../../../kernel/types.ts'
import type { AnyEvent } from '../../messages.ts'

/** What the assembly of a diagram needs to know of the run. */
export interface Replayed {
  /** Whether a cause lies before the stretch that was searched. */
  readonly isCauseOlder: boolean
  event(seq: number | null | undefined): AnyEvent | null
  /** The step of the simulation that an event belongs to. */
  instantOf(event: AnyEvent): Instant
  stepOf(seq: number): number
  isSameStep(a: AnyEvent | null | undefined, b: AnyEvent | null | undefined): boolean
  worldAfter(event: AnyEvent): World<LabTypes>
  /** An independent simulation after this many steps. */
  replayTo(steps: number): Simulation<LabTypes>
}
