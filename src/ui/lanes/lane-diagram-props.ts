import type { Ref } from 'react'
import type { Interval, TimeScale } from '../../base/space-time/time-scale.ts'
import type { Micros } from '../../base/units.ts'
import type { ProcessId } from '../../kernel/types.ts'
import type { Hop } from '../../features/narration/explain.ts'
import type { LaneMessage, Lanes, Overview } from '../../features/narration/lanes.ts'
import type { Hidden } from './geometry/columns.ts'
import type { LaneEvent } from './geometry/events.ts'
import type { Rows } from './geometry/rows.ts'
import type { DiagramHandle } from './use-moving-parts.ts'

export interface LaneDiagramProps {
  ref: Ref<DiagramHandle>
  lanes: Lanes | null
  /** The binned overview, if shown. With `dense` it replaces the message lines. */
  overview: Overview | null
  dense: boolean
  hidden: Hidden
  /** Messages in flight at the displayed instant, with their expected ends. */
  flying: readonly LaneMessage[]
  rows: Rows
  scale: TimeScale
  width: number
  /** Text scale factor. */
  size: number
  /** Available height for the rows. */
  room: number
  selected: ProcessId | null
  /** The causal chain of the current “Why?” question. */
  past: readonly Hop[]
  /** Important events, to be named above the lanes. */
  events: readonly LaneEvent[]
  /** A note about the visible interval, or null. */
  noteOf(window: Interval): string | null
  onSeek(at: Micros): void
  onSelect(id: ProcessId): void
  onHold(held: boolean): void
  onPan(by: Micros): void
  /** Scales the visible duration by `factor`, keeping `at` in place. */
  onZoom(factor: number, at: Micros): void
  bodyRef: Ref<HTMLDivElement>
  plotRef: Ref<HTMLDivElement>
}
