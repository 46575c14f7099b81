import type { Micros } from '../../base/units.ts'
import type { RunResult } from '../../features/outcome/result.ts'
import type { TimedCommand } from '../../kernel/run.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { Timeline } from '../timeline/timeline.ts'

export type Timed = TimedCommand<LabTypes>

/** What is particular to moving an action or an arrival. */
export interface MovedEvent {
  /** Its time in the run as it was chosen. */
  readonly at: Micros
  /** The run's commands with the event at another time. All other commands stay the same objects. */
  commandsAt(to: Micros): Timed[]
  /**
   * Looks at a run with those commands that has been played past the event. Returns null if the event cannot happen
   * there, and otherwise the event's own results.
   */
  inspect(played: Timeline, to: Micros, outcome: readonly RunResult[]): readonly RunResult[] | null
}

/** Inserts commands ahead of everything else in their instant. They are then the user's, even if a script gave them. */
export function withCommandsAt(commands: readonly Timed[], added: readonly Timed[], at: Micros): Timed[] {
  const place = commands.findIndex((one) => one.at >= at)
  const timed = added.map(({ command, joined }) => ({ at, within: 0, command, ...(joined && { joined }) }))
  return commands.toSpliced(place < 0 ? commands.length : place, 0, ...timed)
}
