import type { Gate, Monitor } from '../check/monitor.ts'
import type { WitnessTest } from '../features/run/search-model.ts'
import { type Event, EVENT_TYPES, eventCode, eventSet } from '../kernel/event.ts'
import type { Observer } from '../kernel/execution.ts'
import type { LabTypes, World } from '../kernel/types.ts'

/**
 * Runs monitors and witnesses over one move at a time. Unlike `Watch`, it copies only the memories that an event
 * reaches. The memories are those of the monitors, then that of their gate.
 */
export class Checks implements Observer<LabTypes> {
  readonly wants: number
  readonly causes = false
  readonly ids = false
  readonly monitors: readonly Monitor<LabTypes>[]
  memories: readonly unknown[] = []
  /** The monitors that have reported a violation during this move, as bits. */
  broken = 0
  /** The witnesses that have happened during this move, as bits. */
  witnessed = 0
  /** The memories that are copies, as bits. */
  copied = 0
  readonly #gate: Gate<LabTypes> | null
  readonly #witnesses: readonly WitnessTest[]
  /** The indices of the monitors and witnesses for each type of event. */
  readonly #listeners: readonly Listeners[]

  constructor(monitors: readonly Monitor<LabTypes>[], witnesses: readonly WitnessTest[]) {
    this.monitors = monitors
    this.#witnesses = witnesses
    this.#gate = monitors.find(({ gate }) => gate !== undefined)?.gate ?? null
    this.wants = eventSet([...monitors, ...witnesses].flatMap(({ on }) => on))
    this.#listeners = EVENT_TYPES.map((type) => ({
      monitors: [...monitors.keys()].filter((i) => monitors[i]?.on.includes(type)),
      witnesses: [...witnesses.keys()].filter((i) => witnesses[i]?.on.includes(type)),
      isGated: monitors.some(({ on, gate }) => on.includes(type) && gate?.on.includes(type) === true),
    }))
  }

  /** Begins a move. These memories are not changed. */
  load(memories: readonly unknown[]): void {
    this.memories = memories
    this.broken = this.witnessed = this.copied = 0
  }

  /** The part of a memory that belongs in a state's key. */
  keyOf(index: number): unknown {
    const memory = this.memories[index]
    const monitor = this.monitors[index]
    return monitor?.key === undefined ? memory : monitor.key(memory)
  }

  observe(event: Event<LabTypes>, world: World<LabTypes>): void {
    const { monitors, witnesses, isGated } = this.#listeners[eventCode(event.type)] as Listeners
    const gate = this.#gate
    const isShut = isGated && gate !== null && !gate.opens(this.#own(this.monitors.length, gate), event, world)
    for (const i of monitors) {
      const monitor = this.monitors[i] as Monitor<LabTypes>
      if (isShut && monitor.gate !== undefined) continue
      if (monitor.watch(this.#own(i, monitor), event, world) === null) continue
      this.broken |= 1 << i
      gate?.forget(this.#own(this.monitors.length, gate), event)
    }
    for (const i of witnesses)
      if (this.#witnesses[i]?.happens(event, world, this.#shown) === true) this.witnessed |= 1 << i
  }

  readonly #shown = (name: string): unknown => {
    const i = this.monitors.findIndex((one) => one.name === name)
    return this.monitors[i]?.shows?.(this.memories[i])
  }

  #own(index: number, owner: { copy(memory: unknown): unknown }): unknown {
    if (this.copied === 0) this.memories = this.memories.slice()
    const memories = this.memories as unknown[]
    if ((this.copied & (1 << index)) === 0) memories[index] = owner.copy(memories[index])
    this.copied |= 1 << index
    return memories[index]
  }
}

interface Listeners {
  readonly monitors: readonly number[]
  readonly witnesses: readonly number[]
  readonly isGated: boolean
}
