import type { Micros } from '../../base/units.ts'
import type { Event } from '../../kernel/event.ts'
import { Simulation } from '../../kernel/simulation.ts'
import type { LabTypes, World } from '../../kernel/types.ts'
import type { TimedCommand } from '../../kernel/run.ts'
import type { Log } from '../../base/log.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import type { Sentence } from '../../features/narration/sentence.ts'
import { causeOf, type Past } from '../../features/narration/explain.ts'
import { commonSentence } from '../../features/narration/common-story.ts'
import { settingsOf } from '../../features/definition/run-settings.ts'
import type { SavedMoment, Checkpoints } from './checkpoints.ts'

/** Maximum events replayed per question: about a second of work. */
const MOST_EVENTS = 400_000

interface Stretch {
  /** The last event number before the starting checkpoint. */
  from: number
  events: readonly Event<LabTypes>[]
  told: readonly (Sentence | null)[]
}

/** A run's past events. Each checkpoint interval is replayed on first access. */
export class RunPast implements Past<LabTypes> {
  readonly #lab: AnyLab
  readonly #checkpoints: Checkpoints
  readonly #commands: Log<TimedCommand<LabTypes>>
  /** The last event that is known. */
  readonly #end: number
  readonly #stretches = new Map<SavedMoment, Stretch>()
  #executed = 0

  constructor(lab: AnyLab, checkpoints: Checkpoints, commands: Log<TimedCommand<LabTypes>>, end: number) {
    this.#lab = lab
    this.#checkpoints = checkpoints
    this.#commands = commands
    this.#end = end
  }

  event(seq: number): Event<LabTypes> | null {
    const stretch = this.#stretchOf(seq)
    return stretch?.events[seq - stretch.from - 1] ?? null
  }

  told(seq: number): Sentence | null {
    const stretch = this.#stretchOf(seq)
    return stretch?.told[seq - stretch.from - 1] ?? null
  }

  before(event: Event<LabTypes>): Event<LabTypes> | null {
    const seq = causeOf(event, 'process')
    return seq === null ? null : this.event(seq)
  }

  /** The state after the event, or null if `seq` is out of range. */
  worldAfter(seq: number): World<LabTypes> | null {
    if (seq < 1 || seq > this.#end) return null
    const sim = this.#simulationAt(this.#checkpoints.beforeSeq(seq))
    while (sim.seq < seq && sim.step());
    return sim
  }

  /** The first matching event at exactly this instant. */
  at(instant: Micros, fits: (event: Event<LabTypes>) => boolean): Event<LabTypes> | null {
    let seq = this.#checkpoints.before(instant).checkpoint.core.seq + 1
    for (let event = this.event(seq); event !== null && event.at <= instant; event = this.event(++seq))
      if (event.at === instant && fits(event)) return event
    return null
  }

  /** The first matching event from `seq` to `end`. */
  first(seq: number, end: number, fits: (event: Event<LabTypes>) => boolean): Event<LabTypes> | null {
    for (let now = this.event(seq); now !== null && now.seq <= end; now = this.event(now.seq + 1))
      if (fits(now)) return now
    return null
  }

  #stretchOf(seq: number): Stretch | null {
    if (seq < 1 || seq > this.#end) return null
    const saved = this.#checkpoints.beforeSeq(seq)
    const known = this.#stretches.get(saved)
    if (known !== undefined) return known
    if (this.#executed > MOST_EVENTS) return null
    const made = this.#execute(saved)
    this.#executed += made.events.length
    this.#stretches.set(saved, made)
    return made
  }

  #execute(saved: SavedMoment): Stretch {
    const { checkpoint } = saved
    const end = Math.min(this.#end, this.#checkpoints.afterSeq(checkpoint.core.seq))
    const events: Event<LabTypes>[] = []
    const told: (Sentence | null)[] = []
    let settings = settingsOf(checkpoint.core)
    const observe = (event: Event<LabTypes>, world: World<LabTypes>): void => {
      events.push(event)
      told.push(commonSentence(this.#lab, event, world, settings) ?? this.#lab.story(event, world))
      if (event.type === 'commanded') settings = settingsOf(world)
    }
    // The run's initial events are emitted by the `Simulation` constructor.
    const isStart = checkpoint.steps === 0
    const run = { setup: checkpoint.setup, commands: this.#commands }
    const observer = { wants: -1, observe }
    const sim = isStart
      ? new Simulation<LabTypes>(this.#lab, run, undefined, observer, 'decisions')
      : this.#simulationAt(saved)
    sim.observer = observer
    while (sim.seq < end && sim.step());
    return { from: isStart ? 0 : checkpoint.core.seq, events, told }
  }

  #simulationAt(saved: SavedMoment): Simulation<LabTypes> {
    return Simulation.from<LabTypes>(this.#lab, saved.checkpoint, this.#commands)
  }
}
