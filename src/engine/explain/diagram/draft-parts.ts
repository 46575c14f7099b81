import type { CauseRegion, Holding } from '../../../features/cause/diagram.ts'
import type { ArrowLook, LaneLook, MarkLook, Trip } from '../../../features/cause/sketch.ts'
import type { Subject } from '../../../features/cause/subject.ts'
import type { LabTypes, ProcessId, World } from '../../../kernel/types.ts'
import type { AnyEvent } from '../../messages.ts'

export interface DraftArrow extends ArrowLook {
  trip: Trip<LabTypes>
  repeats: Trip<LabTypes>[]
  label: string
}

export interface DraftMark extends MarkLook {
  event: AnyEvent
  on: ProcessId
  label: string
  /** The question that goes further back from here. */
  subject?: Subject
}

interface Stretch {
  from: AnyEvent
  to: AnyEvent
  label: string
}

export interface DraftWait extends Stretch {
  process: ProcessId
}

export interface DraftRegion extends Stretch, Pick<CauseRegion, 'kind' | 'verdict'> {
  processes: readonly ProcessId[]
}

/** The parts of a diagram as processes and events, before they are folded into lanes. */
export interface DraftParts {
  readonly question: string | null
  /** In the order of their first mention. */
  readonly processes: ReadonlySet<ProcessId>
  readonly persons: readonly ProcessId[]
  readonly looks: ReadonlyMap<ProcessId, LaneLook>
  readonly arrows: readonly DraftArrow[]
  readonly marks: readonly DraftMark[]
  /** Steps that have no place in a diagram. */
  readonly sentences: readonly { event: AnyEvent; tell: string }[]
  readonly waits: readonly DraftWait[]
  readonly regions: readonly DraftRegion[]
  readonly holding: (world: World<LabTypes>, process: ProcessId) => Holding | null
  readonly hue: number | null
  readonly isToScale: boolean
  /** The lanes of a twin's diagram, in their order. */
  readonly model: readonly ProcessId[]
}

/** Every event that has a place in the diagram. */
export const eventsOf = ({ arrows, marks, waits, regions }: DraftParts): AnyEvent[] => [
  ...arrows.flatMap(({ trip }) => [trip.sent, trip.end ?? trip.sent]),
  ...marks.map(({ event }) => event),
  ...[...waits, ...regions].flatMap(({ from, to }) => [from, to]),
]
