import { distinct } from '../../../base/collections/lists.ts'
import { groupBy } from '../../../base/collections/maps.ts'
import { formatDuration, MS, SECOND } from '../../../base/units.ts'
import type { CauseRegion, Holding, StateRow, Verdict } from '../../../features/cause/diagram.ts'
import type { ArrowLook, CauseSketch, LaneLook, MarkLook } from '../../../features/cause/sketch.ts'
import type { Trip } from '../../../features/cause/trip.ts'
import { causeOf } from '../../../features/narration/explain.ts'
import { names, verb } from '../../../features/narration/list-of.ts'
import type { LabTypes, MessageId, ProcessId, World } from '../../../kernel/types.ts'
import type { AnyEvent } from '../../messages.ts'
import type { Timeline } from '../../timeline/timeline.ts'
import { faultsText } from '../faults-text.ts'
import type { Recording } from './recording.ts'

type AnyTrip = Trip<LabTypes>
type Trips = Parameters<CauseSketch<LabTypes>['arrow']>[0]

export interface DraftArrow extends ArrowLook {
  trip: AnyTrip
  repeats: AnyTrip[]
  label: string
}

export interface DraftMark {
  event: AnyEvent
  on: ProcessId
  label: string
  verdict?: Verdict | null | undefined
  tell?: string | undefined
  shows?: readonly StateRow[] | undefined
  mistake?: string | undefined
}

interface Stretch {
  from: AnyEvent
  to: AnyEvent
  label: string
}

/** What a lab has chosen to draw, before it is folded. */
export class Draft implements CauseSketch<LabTypes> {
  question: string | null = null
  /** In the order of their first mention. */
  readonly processes = new Set<ProcessId>()
  readonly persons: ProcessId[] = []
  readonly looks = new Map<ProcessId, LaneLook>()
  readonly arrows: DraftArrow[] = []
  readonly marks: DraftMark[] = []
  /** Steps that have no place in a diagram. */
  readonly sentences: { event: AnyEvent; tell: string }[] = []
  readonly waits: (Stretch & { process: ProcessId })[] = []
  readonly regions: (Stretch & Pick<CauseRegion, 'kind' | 'verdict'> & { processes: readonly ProcessId[] })[] = []
  holding: (world: World<LabTypes>, process: ProcessId) => Holding | null = () => null
  hue: number | null = null
  isToScale = false
  /** The lanes of a twin's diagram, in their order. */
  model: readonly ProcessId[] = []
  /** The commands that already have a step. */
  readonly #faults = new Set<AnyEvent>()
  readonly #timeline: Timeline
  readonly #recording: Recording

  constructor(timeline: Timeline, recording: Recording) {
    this.#timeline = timeline
    this.#recording = recording
  }

  ask(question: string): void {
    this.question = question
  }

  arrow(trips: Trips, label: string, look: ArrowLook = {}): void {
    const added: DraftArrow[] = []
    for (const trip of listed(trips)) {
      if (trip.from === trip.to || this.#has(trip, label)) continue
      this.show(trip.from, trip.to)
      const same = added.find(({ trip: one }) => one.from === trip.from && one.to === trip.to && one.fate === trip.fate)
      if (same === undefined) added.push({ trip, repeats: [], label, ...look })
      else same.repeats.push(trip)
    }
    this.arrows.push(...added)
  }

  /** The network's duplicate of a message needs a label of its own. */
  #has({ sent, end }: AnyTrip, label: string): boolean {
    return this.arrows.some((one) => one.trip.sent === sent && (one.trip.end === end || one.label === label))
  }

  mark(event: AnyEvent | null | undefined, label: string, look: MarkLook = {}): void {
    const on = event && (look.on || ('process' in event && event.process))
    if (!on) return
    const mistake = look.mistake || undefined
    const { verdict = mistake ? 'broken' : null } = look
    const shows = look.shows ? look.shows.filter(({ cells }) => cells.length > 0) : undefined
    this.show(on)
    this.marks.push({ event, on, label, verdict, tell: look.tell || undefined, shows, mistake })
  }

  fault(causes: Parameters<CauseSketch<LabTypes>['fault']>[0], look: MarkLook = {}): boolean {
    const found = [causes].flat().flatMap((cause) => {
      const effect = cause && 'fate' in cause ? cause.end : cause
      const event = this.#commandBehind(effect)
      return effect && event ? { effect, event } : []
    })
    const fresh = found.filter(({ event }) => !this.#faults.has(event))
    const [earliest] = fresh.toSorted((a, b) => a.event.seq - b.event.seq)
    if (earliest === undefined) return found.length > 0
    for (const one of fresh) this.#faults.add(one.event)
    const { effect, event } = earliest
    const places = fresh.map((one) => one.event.index)
    const { lab, world } = this.#timeline
    const deed = faultsText(lab, this.#timeline.run(), places, world)
    const [first] = this.processes
    const { command } = event
    const victim = command.type === 'join' ? command.process.id : 'process' in command ? command.process : undefined
    const on = look.on || victim || ('process' in effect ? effect.process : first)
    if (on !== undefined) this.mark(event, '', { ...look, on, tell: [deed, look.tell].filter(Boolean).join(' ') })
    return on !== undefined
  }

  /** A loss or a timeout names the crash or cut behind it, and that names its command. */
  #commandBehind(event: AnyEvent | null | undefined): (AnyEvent & { type: 'commanded' }) | null {
    if (!event || event.type === 'commanded') return event ?? null
    const behind = this.#commandBehind(this.#recording.event(causeOf(event, 'command') ?? causeOf(event, 'omission')))
    if (event.type !== 'cut' || behind?.command.type !== 'join') return behind
    // A newcomer only takes on a cut that was there.
    return this.#recording.lastEvent('commanded', { command: { type: 'cut' }, before: event }) ?? null
  }

  say(text: string, event?: AnyEvent | null): void {
    this.sentences.push({ event: event ?? this.#recording.end, tell: text })
  }

  answer(question: string, sentences: readonly (string | false | null | undefined)[], event?: AnyEvent | null): void {
    this.ask(question)
    for (const text of sentences) if (text) this.say(text, event)
  }

  faultBetween(a: ProcessId, b: ProcessId, world = this.#recording.world): boolean {
    if (!world.has(a) || !world.has(b)) return false
    const stopped = [b, a].find((id) => world.stopOf(id) !== 0)
    const seq = stopped === undefined ? world.cutOf(a, b) || world.cutOf(b, a) : world.stopOf(stopped)
    return this.fault(this.#recording.event(seq), { on: stopped ?? b })
  }

  wait(process: ProcessId, from: AnyEvent, to: AnyEvent, label = `waits ${this.between(from, to)}`): void {
    this.show(process)
    this.waits.push({ process, from, to, label })
  }

  shade(processes: readonly ProcessId[], from: AnyEvent, to: AnyEvent, label: string, verdict?: Verdict | null): void {
    this.show(...processes)
    this.regions.push({ kind: 'shade', processes, from, to, label, verdict: verdict ?? null })
  }

  outline(processes: readonly ProcessId[], from: AnyEvent, to: AnyEvent, label: string): void {
    this.show(...processes)
    this.regions.push({ kind: 'outline', processes, from, to, label, verdict: null })
  }

  show(...processes: ProcessId[]): void {
    for (const id of processes) this.processes.add(id)
  }

  people(...processes: ProcessId[]): void {
    this.persons.push(...processes)
  }

  cast(process: ProcessId, look: LaneLook): void {
    this.looks.set(process, { ...this.looks.get(process), ...look })
  }

  bars(holding: Draft['holding']): void {
    this.holding = holding
  }

  colour(hue: number): void {
    this.hue = hue
  }

  toScale(): void {
    this.isToScale = true
  }

  obstacle(trips: Trips): string {
    const all = listed(trips)
    const down = endsOf(
      all.filter(({ fate }) => fate === 'down'),
      'to',
    )
    const cut = cutText(all.filter(({ fate }) => fate === 'cut'))
    const lost = all.filter(({ fate }) => fate === 'loss' || fate === 'dropped').length
    return [
      down.length > 0 && `${verb(down, 'is', 'are')} down`,
      cut,
      lost > 0 && `the network loses ${lost > 1 ? `${lost} messages` : 'a message'}`,
    ]
      .filter(Boolean)
      .join(' and ')
  }

  between(from: AnyEvent, to: AnyEvent): string {
    const time = to.at - from.at
    const unit = time >= SECOND ? 100 * MS : time >= MS ? MS : 1
    return formatDuration(Math.round(time / unit) * unit)
  }

  /** Takes the bars, colours and people of another draft. */
  takeLook({ holding, hue, persons, looks }: Draft): void {
    this.holding = holding
    this.hue = hue
    this.people(...persons)
    for (const [process, look] of looks) this.cast(process, look)
  }

  imitate(lanes: readonly ProcessId[]): void {
    this.model = lanes
    this.show(...lanes)
  }

  /** Every event that has a place in the diagram. */
  get events(): AnyEvent[] {
    return [
      ...this.arrows.flatMap(({ trip }) => [trip.sent, trip.end ?? trip.sent]),
      ...this.marks.map(({ event }) => event),
      ...[...this.waits, ...this.regions].flatMap(({ from, to }) => [from, to]),
    ]
  }
}

export const messageIdOf = ({ sent }: AnyTrip): MessageId => (sent.type === 'sent' ? sent.id : '')

const listed = (trips: Trips): AnyTrip[] => [trips].flat().filter((trip) => trip != null)

const endsOf = (trips: readonly AnyTrip[], end: 'from' | 'to'): ProcessId[] => distinct(trips.map((trip) => trip[end]))

/** Names the links of these messages. Senders with the same receivers are named together. */
function cutText(trips: readonly AnyTrip[]): string {
  const sentBy = (sender: ProcessId) => trips.filter(({ from }) => from === sender)
  const senders = groupBy(endsOf(trips, 'from'), (sender) => names(endsOf(sentBy(sender), 'to')))
  const links = [...senders].map(([receivers, ids]) => `from ${names(ids)} to ${receivers}`).join(' and ')
  const isOne = endsOf(trips, 'from').length === 1 && endsOf(trips, 'to').length === 1
  return links && (isOne ? `the link ${links} is cut` : `the links ${links} are cut`)
}
