import { type Checkpoint, Simulation } from '../../../kernel/simulation.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import type { Timeline } from '../../timeline/timeline.ts'

const SPACING = 100

/** Replays a run to any step. Sketches look at many states close together, so it keeps checkpoints on its way. */
export class Replayer {
  readonly #timeline: Timeline
  readonly #saved = new Map<number, Checkpoint<LabTypes>>()

  constructor(timeline: Timeline) {
    this.#timeline = timeline
  }

  /** An independent simulation after this many steps. */
  to(steps: number): Simulation<LabTypes> {
    const sim = this.#nearest(steps)
    while (sim.steps < steps && sim.step())
      if (sim.steps % SPACING === 0 || sim.steps === steps) this.#saved.set(sim.steps, sim.checkpoint())
    return sim
  }

  #nearest(steps: number): Simulation<LabTypes> {
    const kept = this.#timeline.replayFromStep(steps)
    for (let step = steps; step > kept.steps; step--) {
      const saved = this.#saved.get(step)
      if (saved !== undefined) return Simulation.from<LabTypes>(this.#timeline.lab, saved, kept.commands)
    }
    return kept
  }
}
