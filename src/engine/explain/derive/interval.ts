import { cached } from '../../../base/collections.ts'
import type { Trip } from '../../../features/cause/sketch.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { causeOf } from '../../../features/narration/explain.ts'
import { HANDLED } from '../../../kernel/event.ts'
import { type Checkpoint, type Commands, Simulation } from '../../../kernel/simulation.ts'
import type { LabTypes, ProcessId, Traced, World } from '../../../kernel/types.ts'
import type { AnyEvent } from '../../messages.ts'

export type AnyTrip = Trip<LabTypes>
export type Sent = AnyEvent & { type: 'sent' }

/** One run of a handler, with copies of its process's state before and after the step of the simulation. */
export interface Turn {
  readonly process: ProcessId
  readonly trigger: AnyEvent
  readonly events: AnyEvent[]
  readonly tests: Traced<LabTypes>[]
  readonly config: object
  /** Null at a start. */
  readonly before: object | null
  readonly after: object | null
}

/** The number of a turn's last event. */
export const endOf = ({ events, trigger }: Turn): number => (events.at(-1) ?? trigger).seq

/** The handler may go on to change the lists that it has traced. */
const copyOfValues = (values: object = {}): object =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name, Array.isArray(value) ? [...value] : value]))

/** The part of a run from one checkpoint to the next, executed again. */
export class Interval {
  readonly events: AnyEvent[] = []
  readonly turns: Turn[] = []
  readonly sends: Sent[] = []
  /** The first delivery or loss of each message, by the number of its `sent` event. */
  readonly ends = new Map<number | null, AnyEvent & { type: 'delivered' | 'lost' }>()
  /** For each event: its turn, the number of its step, and the first event of that step. */
  readonly places: { turn: Turn | null; step: number; first: AnyEvent }[] = []
  readonly #lab: AnyLab
  readonly #states: Map<ProcessId, object | null>

  constructor(lab: AnyLab, checkpoint: Checkpoint<LabTypes>, commands: Commands<LabTypes>, end: number) {
    const isStart = checkpoint.steps === 0
    const events: AnyEvent[] = []
    const tests: { seq: number; test: Traced<LabTypes> }[] = []
    const observe = (event: AnyEvent) => void events.push(event)
    // The first checkpoint is taken after the run's initial events.
    const sim = isStart
      ? new Simulation<LabTypes>(lab, { setup: checkpoint.setup, commands }, undefined, { wants: -1, observe })
      : Simulation.from<LabTypes>(lab, checkpoint, commands)
    sim.observer = {
      wants: -1,
      observe,
      trace: (_, rule, fired, values) => void tests.push({ seq: sim.seq, test: [rule, fired, copyOfValues(values)] }),
    }
    this.#lab = lab
    this.#states = new Map(isStart ? [] : checkpoint.machines.map(({ id, state }) => [id, state]))
    do {
      this.#addStep(events.splice(0), sim)
      for (const { seq, test } of tests.splice(0)) this.places[this.indexOf(seq)]?.turn?.tests.push(test)
    } while (sim.seq < end && sim.step())
  }

  indexOf(seq: number): number {
    return seq - (this.events[0]?.seq ?? 0)
  }

  #addStep(events: readonly AnyEvent[], sim: Simulation<LabTypes>): void {
    const turns: Turn[] = []
    for (const event of events) {
      // An instant disk syncs within the handler that wrote to it.
      const isSync = event.type === 'synced' && turns.at(-1)?.process === event.process
      if ('process' in event && HANDLED.includes(event.type) && !isSync) turns.push(this.#turnFrom(event, sim))
      if (event.type === 'crashed') this.#states.set(event.process, null)
      turns.at(-1)?.events.push(event)
      this.events.push(event)
      this.places.push({ turn: turns.at(-1) ?? null, step: sim.steps, first: events[0] ?? event })
      if (event.type === 'sent') this.sends.push(event)
      if (event.type === 'delivered' || event.type === 'lost') cached(this.ends, causeOf(event, 'message'), () => event)
    }
    for (const { process, after } of turns) this.#states.set(process, after)
    this.turns.push(...turns)
  }

  #turnFrom(trigger: AnyEvent & { process: ProcessId }, world: World<LabTypes>): Turn {
    const { process } = trigger
    const state = world.state(process)
    const role = Object.entries(this.#lab.protocol.roles).find(([name]) => world.ids(name).includes(process))?.[1]
    const before = this.#states.get(process) ?? null
    const after = state && role ? role.copy(state) : null
    return { process, trigger, events: [], tests: [], config: world.configOf(process), before, after }
  }
}
