import { withNames, who } from '../../base/names.ts'
import type { Micros } from '../../base/units.ts'
import { originalOf } from '../../kernel/due.ts'
import { type Event, HANDLED } from '../../kernel/event.ts'
import type { FlightView, LabTypes, MessageId, ProcessId, World } from '../../kernel/types.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import {
  carrying,
  type LaneMark,
  type LaneMessage,
  type LanePiece,
  type Lanes,
} from '../../features/narration/lanes.ts'
import { namerOf } from '../../features/narration/namer.ts'
import { Effects } from '../worker/effects.ts'
import { faultMark, LaneSpans } from './lane-spans.ts'

/** The most messages in one diagram. More lines would only cover each other. */
const MAX_LANE_MESSAGES = 3_000

type Sent = Pick<FlightView<LabTypes['message']>, 'id' | 'from' | 'to' | 'message' | 'sentAt' | 'arrivesAt'>

/** Collects the contents of the space-time diagram while an interval is replayed. */
export class LaneRecorder {
  readonly #lab: AnyLab
  readonly #from: Micros
  readonly #pieces: LanePiece[] = []
  readonly #current = new Map<ProcessId, LanePiece>()
  readonly #messages = new Map<MessageId, LaneMessage>()
  readonly #marks: LaneMark[] = []
  readonly #spans = new LaneSpans()
  readonly #effects: Effects
  #truncated = false
  /** The only process to record; null for all. */
  readonly #only: ProcessId | null

  constructor(lab: AnyLab, from: Micros, only: ProcessId | null = null) {
    this.#lab = lab
    this.#from = from
    this.#only = only
    this.#effects = new Effects(lab)
  }

  /** Records the state at the start of the interval: the processes, their faults, and the messages in flight. */
  begin(world: World<LabTypes>): void {
    for (const { id } of world.processes) if (this.#wants(id)) this.#piece(world, id, this.#from)
    this.#spans.begin(world, this.#from, (id) => this.#wants(id))
    for (const flight of world.flights()) if (this.#wants(flight.from) || this.#wants(flight.to)) this.#sent(flight)
  }

  add(event: Event<LabTypes>, world: World<LabTypes>): void {
    this.#effects.add(event, world)
    if (!this.#isAbout(event)) return
    if (event.type === 'sent' || event.type === 'doubled') {
      const { id, process: from, to, message, at } = event
      // A duplicate is a second arrow from the same event.
      const sentAt = this.#messages.get(originalOf(id))?.sentAt ?? at
      this.#sent({ id, from, to, message, sentAt, arrivesAt: sentAt })
    } else if (event.type === 'delivered') this.#ended(event.id, event.at, 'arrived', event.at)
    else if (event.type === 'lost') this.#ended(event.id, event.at, event.why, event.arrivesAt)
    this.#spans.add(event, world)
    this.#mark(event, world)
    if ('process' in event && this.#wants(event.process) && (MOVES.has(event.type) || event.type === 'crashed'))
      this.#piece(world, event.process, event.at)
  }

  /** Returns the finished lanes. Messages still in flight carry their expected arrival time. */
  end(to: Micros, world: World<LabTypes>, violations: readonly LaneMark[]): Lanes {
    for (const { id, arrivesAt } of world.flights()) {
      const message = this.#messages.get(id)
      if (message !== undefined) this.#messages.set(id, { ...message, arrivesAt })
    }
    for (const id of this.#current.keys()) this.#closePiece(id, to)
    const messages = [...this.#messages.values()].map((message) => {
      if (message.fate === 'flying') return { ...message, endedAt: Math.max(to, message.sentAt) }
      const effects = this.#effects.of(message.id)
      return effects.length === 0 ? message : { ...message, effects }
    })
    return {
      from: this.#from,
      to,
      pieces: this.#pieces,
      messages,
      marks: [...this.#marks, ...violations],
      spans: this.#spans.list(this.#from, to),
      truncated: this.#truncated,
    }
  }

  #wants(id: ProcessId): boolean {
    return this.#only === null || this.#only === id
  }

  /** Whether an event concerns the recorded process. Cuts concern every process. */
  #isAbout(event: Event<LabTypes>): boolean {
    if (this.#only === null || !('process' in event) || event.process === this.#only) return true
    return ('to' in event && event.to === this.#only) || ('from' in event && event.from === this.#only)
  }

  #sent({ id, from, to, message, sentAt, arrivesAt }: Sent): void {
    if (this.#messages.size >= MAX_LANE_MESSAGES) {
      this.#truncated = true
      return
    }
    this.#messages.set(id, {
      id,
      from,
      to,
      type: message.type,
      label: this.#lab.label(message),
      hue: this.#lab.hue(message),
      ...carrying(this.#lab.payload?.(message)),
      sentAt,
      endedAt: arrivesAt,
      arrivesAt,
      fate: 'flying',
    })
  }

  #ended(id: MessageId, at: Micros, fate: LaneMessage['fate'], arrivesAt: Micros): void {
    const message = this.#messages.get(id)
    if (message !== undefined) this.#messages.set(id, { ...message, endedAt: at, arrivesAt, fate })
  }

  #mark(event: Event<LabTypes>, world: World<LabTypes>): void {
    const fault = faultMark(event)
    if (fault !== null) this.#marks.push(fault)
    else if (event.type === 'invoked' || event.type === 'completed') {
      const { process, at, type, operation } = event
      const say = () =>
        event.type === 'invoked' ? this.#lab.operationText(event.what) : this.#lab.outcomeText(event.outcome).text
      const text = `${who(process)} ${type === 'invoked' ? 'asks' : 'hears'}: ${say()}`
      this.#marks.push({
        process,
        at,
        type,
        text,
        request: { id: operation, words: withNames(namerOf(this.#lab, world), say) },
      })
    }
  }

  #piece(world: World<LabTypes>, process: ProcessId, at: Micros): void {
    const style = this.#lab.lane(world, process)
    const now = this.#current.get(process)
    if (now !== undefined && now.weight === style.weight && now.hue === style.hue && now.label === style.label) return
    this.#closePiece(process, at)
    this.#current.set(process, { process, from: at, to: at, ...style })
  }

  #closePiece(process: ProcessId, at: Micros): void {
    const now = this.#current.get(process)
    if (now !== undefined) this.#pieces.push({ ...now, to: at })
  }
}

const MOVES = new Set<string>(HANDLED)
