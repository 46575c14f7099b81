import { seconds } from '../../../base/units.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import type { Moment } from '../../../features/run/moment.ts'
import { Simulation } from '../../../kernel/simulation.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import type { PlayedRun } from './bad-requests.ts'

/*
 * Earlier releases recorded requests without checking them, and such a run must keep its fingerprint. A request that was
 * edited in looks the same, but may make the lab throw. Only a replay tells them apart.
 */

/** A request may wait in its client, or throw only in a server. */
const AFTER_LAST_COMMAND = seconds(10)
const MOST_STEPS = 2_000_000

/** Whether the lab gets past the command at `index` and through the rest of the run, and can show it, without throwing. */
export function survives(lab: AnyLab, run: PlayedRun, index: number): boolean {
  const until = (run.commands.at(-1)?.at ?? 0) + AFTER_LAST_COMMAND
  try {
    const simulation = new Simulation<LabTypes>(lab, run)
    while (simulation.steps < MOST_STEPS && simulation.step(until));
    lab.observe(simulation, {})
    return simulation.commandsDone > index
  } catch {
    return false
  }
}

/** How many commands the fingerprint proves to be recorded: those before its moment, or none if the run misses it. */
export function provenCommands(lab: AnyLab, run: PlayedRun, moment: Moment, fingerprint: string): number {
  const simulation = new Simulation<LabTypes>(lab, run)
  while (simulation.steps < Math.min(moment.steps, MOST_STEPS) && simulation.step(moment.at));
  return simulation.fingerprint() === fingerprint ? simulation.commandsDone : 0
}
