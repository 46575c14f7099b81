import { splitWordings, type Worded } from '../base/names.ts'
import { assert } from '../base/assert.ts'
import { Log } from '../base/log.ts'
import { EVENT_TYPES, eventCode, eventSet, type Event, type EventType } from '../kernel/event.ts'
import type { Observer } from '../kernel/simulation.ts'
import type { LabTypes, ProcessId, World } from '../kernel/types.ts'
import type { Micros } from '../base/units.ts'
import type { WrongAnswer } from './answers/judged-answer.ts'

/** A monitor's report of a violation. The text names the servers, entries and terms involved. */
export interface Finding {
  text: string
  nodes: readonly ProcessId[]
  /** The lab's name for what it is about, such as a key, by which *Why?* finds it. */
  item?: string
  /** Set if a line of the user's program is to blame. */
  inProgram?: ProgramFault
}

export interface ProgramFault {
  /** 0 if it is unknown. */
  line: number
  /** The words that the editor shows at that line. */
  note: string
  /** The program reached a limit on size, memory or time. */
  isGrowth: boolean
}

export interface Violation extends Finding, Worded {
  monitor: string
  at: Micros
  seq: number
}

/** How a property has turned out in one run. */
export interface Upshot {
  held: boolean
  text: string
}

/** An invariant checked during a run, named after its property. `M` is its state, and `S` what it `shows`. */
export interface Monitor<T extends LabTypes, M = unknown, S = unknown> {
  readonly name: string
  /** The property in one sentence. */
  readonly says: string
  readonly source: string
  readonly on: readonly EventType[]
  begin(): M
  watch(memory: M, event: Event<T>, world: World<T>): Finding | null
  copy(memory: M): M
  /** Skips the events for which this gate reports no relevant change. */
  readonly gate?: Gate<T>
  /** What it remembers of the past for the stage and for predicates, as a small amount of plain data. */
  shows?(memory: M): S
  /** Why it cannot decide its property, or null. With `isExact`, a check that it has only postponed counts too. */
  undecided?(memory: M, isExact?: boolean): string | null
  /**
   * The part of its memory that decides later findings, as plain data; by default all of it. A search treats runs with
   * equal keys as one, whatever the order of their maps, sets and fields.
   */
  key?(memory: M): unknown
  /** Why the property is not guaranteed in this run, so that breaking it is not a violation. Otherwise null. */
  unpromised?(memory: M): string | null
  /** The page's badge for `unpromised`. The default is “not promised”. */
  readonly unpromisedLabel?: string
  /** How the property has turned out, promised or not, or null. Only the page shows it; it is never a violation. */
  upshot?(memory: M): Upshot | null
  /** The latest answers to clients that it has found wrong, promised or not. The ledger enters each new one. */
  wrongAnswers?(memory: M): readonly WrongAnswer[]
}

/**
 * A change detector that runs once before all its monitors, because most handlers affect no invariant. `G` is its
 * state, as plain data.
 */
export interface Gate<T extends LabTypes, G = unknown> {
  readonly on: readonly EventType[]
  begin(): G
  /** Whether any monitored state may have changed after the previous call. Records the current state. */
  opens(memory: G, event: Event<T>, world: World<T>): boolean
  /** Called after a monitor reports this event, so that the gate opens for the next one. */
  forget(memory: G, event: Event<T>): void
  copy(memory: G): G
}

/** Erases the gate's state type. */
export function gate<T extends LabTypes, G>(definition: Gate<T, G>): Gate<T> {
  return definition
}

/**
 * Erases the monitor's state type, so that different monitors fit in one list. Without `begin`, its memory is null.
 * Without `copy`, it may change only its memory and the maps, sets and logs directly in it.
 */
export function monitor<T extends LabTypes, M = null, S = unknown>(
  definition: Omit<Monitor<T, M, S>, 'begin' | 'copy'> & Partial<Pick<Monitor<T, M, S>, 'begin' | 'copy'>>,
): Showing<T, S> {
  return { begin: () => null, copy: copyMemory, ...definition }
}

function copyMemory(memory: unknown): unknown {
  const collection = copyCollection(memory)
  if (collection !== memory || memory === null) return collection
  const copy: Record<string, unknown> = { ...(memory as object) }
  for (const field in copy) copy[field] = copyCollection(copy[field])
  return copy
}

/** Any other value is shared. */
function copyCollection(value: unknown): unknown {
  if (value instanceof Map) return new Map(value)
  if (value instanceof Set) return new Set(value)
  return value instanceof Log ? value.copy() : value
}

/** A monitor that shows an `S`. */
export type Showing<T extends LabTypes, S> = Monitor<T, unknown, S>

/** What this monitor `shows`. Undefined if it does not watch the run. */
export function shownBy<S>(
  seen: { shown?(monitor: string): unknown } | undefined,
  { name }: { readonly name: string; shows?(memory: never): S },
): S | undefined {
  return seen?.shown?.(name) as S | undefined
}

/** Most violations that one monitor reports in a run: a broken property tends to stay broken. */
const MAX_PER_MONITOR = 20

/** Runs a lab's monitors over one run and holds their state and violations. They share at most one gate. */
export class Watch<T extends LabTypes> implements Observer<T> {
  readonly wants: number
  readonly causes = false
  readonly ids = false
  /** The event types after which a monitor may have new `wrongAnswers`. */
  readonly reportsAnswersOn: number
  readonly monitors: readonly Monitor<T>[]
  readonly violations: Violation[] = []
  #memories: unknown[]
  #gateMemory: unknown
  /** Event counts by type code. */
  readonly #events: number[]
  readonly #plan: Subscriptions<T>

  constructor(monitors: readonly Monitor<T>[], plan: Subscriptions<T> = planOf(monitors)) {
    this.monitors = monitors
    this.wants = plan.wants
    this.reportsAnswersOn = plan.reportsAnswersOn
    this.#memories = monitors.map((m) => m.begin())
    this.#gateMemory = plan.gate?.begin()
    this.#events = plan.listeners.map(() => 0)
    this.#plan = plan
  }

  /** Events that each monitor has seen, or that its gate has seen for it. */
  get watched(): number[] {
    return this.monitors.map(({ on }) => on.reduce((sum, type) => sum + (this.#events[eventCode(type)] as number), 0))
  }

  observe(event: Event<T>, world: World<T>, code = eventCode(event.type)): void {
    this.#events[code] = (this.#events[code] as number) + 1
    const { all, ungated } = this.#plan.listeners[code] as Listeners
    const { gate, watchers } = this.#plan
    const skips = gate !== null && ungated !== all && !gate.opens(this.#gateMemory, event, world)
    const asked = skips ? ungated : all
    for (let n = 0; n < asked.length; n++) {
      const i = asked[n] as number
      const found = (watchers[i] as Monitor<T>['watch'])(this.#memories[i], event, world)
      if (found !== null) this.#report(this.monitors[i] as Monitor<T>, found, event)
    }
  }

  /** What the monitor of this name `shows`. Undefined if it does not watch this run. */
  readonly shown = (name: string): unknown => {
    const i = this.monitors.findIndex((m) => m.name === name)
    return this.monitors[i]?.shows?.(this.#memories[i])
  }

  /** The memories of the monitors and of their gate. They are not copied. */
  get memories(): { monitors: readonly unknown[]; gate: unknown } {
    return { monitors: this.#memories, gate: this.#gateMemory }
  }

  /** An independent copy. */
  copy(): Watch<T> {
    const twin = new Watch(this.monitors, this.#plan)
    twin.#memories = this.monitors.map((m, i) => m.copy(this.#memories[i]))
    twin.#gateMemory = this.#plan.gate?.copy(this.#gateMemory)
    twin.violations.push(...this.violations)
    for (const [code, n] of this.#events.entries()) twin.#events[code] = n
    return twin
  }

  /** Each monitor's `unpromised` reason, or null. */
  unpromised(): (string | null)[] {
    return this.monitors.map((m, i) => m.unpromised?.(this.#memories[i]) ?? null)
  }

  /** Each monitor's `upshot`, or null. */
  upshots(): (Upshot | null)[] {
    return this.monitors.map((m, i) => m.upshot?.(this.#memories[i]) ?? null)
  }

  /** Each monitor's `wrongAnswers`, if it keeps them. */
  wrongAnswers(): (readonly WrongAnswer[] | undefined)[] {
    return this.monitors.map((m, i) => m.wrongAnswers?.(this.#memories[i]))
  }

  /** Each monitor's `undecided` reason, or null. */
  undecided(): (string | null)[] {
    return this.monitors.map((m, i) => m.undecided?.(this.#memories[i]) ?? null)
  }

  #report(m: Monitor<T>, found: Finding, event: Event<T>): void {
    this.#plan.gate?.forget(this.#gateMemory, event)
    if (this.violations.filter((v) => v.monitor === m.name).length >= MAX_PER_MONITOR) return
    this.violations.push({ ...found, ...splitWordings(found.text), monitor: m.name, at: event.at, seq: event.seq })
  }
}

/** Indices of the monitors for an event type: all of them, and those that run when the gate is closed. */
interface Listeners {
  readonly all: readonly number[]
  readonly ungated: readonly number[]
}

interface Subscriptions<T extends LabTypes> {
  readonly gate: Gate<T> | null
  readonly wants: number
  readonly reportsAnswersOn: number
  /** Each monitor's `watch`. Monitors differ in shape, so looking it up for each event is slow. */
  readonly watchers: readonly Monitor<T>['watch'][]
  /** By the number of the event type. */
  readonly listeners: readonly Listeners[]
}

/** Cached per monitor list, because a hunt creates hundreds of watches a second. */
function planOf<T extends LabTypes>(monitors: readonly Monitor<T>[]): Subscriptions<T> {
  const known = plans.get(monitors)
  if (known !== undefined) return known
  const [gate = null, ...others] = new Set(monitors.flatMap((m) => m.gate ?? []))
  assert(others.length === 0, 'the monitors of a lab share one gate')
  const wants = eventSet(monitors.flatMap((m) => m.on))
  const watchers = monitors.map((m) => m.watch.bind(m))
  const reportsAnswersOn = eventSet(monitors.flatMap((m) => (m.wrongAnswers ? m.on : [])))
  const listeners = EVENT_TYPES.map((type) => listenersOf(monitors, type))
  const plan = { gate, wants, reportsAnswersOn, watchers, listeners }
  plans.set(monitors, plan)
  return plan
}

function listenersOf<T extends LabTypes>(monitors: readonly Monitor<T>[], type: EventType): Listeners {
  const all = [...monitors.keys()].filter((i) => monitors[i]?.on.includes(type))
  const ungated = all.filter((i) => monitors[i]?.gate?.on.includes(type) !== true)
  return { all, ungated: ungated.length === all.length ? all : ungated }
}

const plans = new WeakMap<object, Subscriptions<LabTypes>>()
