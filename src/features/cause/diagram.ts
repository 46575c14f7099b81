import { who } from '../../base/names.ts'
import type { Micros } from '../../base/units.ts'
import type { MessageId, ProcessId } from '../../kernel/types.ts'

/** The small space-time diagram with which *Why?* shows a cause. Plain data, without positions. */
export interface CauseDiagram {
  /** It begins with “Why”. */
  question: string
  lanes: readonly CauseLane[]
  arrows: readonly CauseArrow[]
  bars: readonly CauseBar[]
  marks: readonly CauseMark[]
  regions: readonly CauseRegion[]
  walls: readonly CauseWall[]
  /** The numbered sentences, in the order of time. */
  steps: readonly CauseStep[]
  /** The faults of the network and of disks that shape it: `Packet loss is 30 %.`. */
  conditions: readonly string[]
  /** A duration is the argument, so time should be drawn to scale. */
  isToScale: boolean
  /** What the diagram leaves out, in sentences. */
  footnote: string
}

/** One numbered sentence of an explanation. */
export interface CauseStep {
  text: string
  when: Instant
  /** The name of the planted mistake that acts in this step. */
  mistake?: string
}

export const MOST_LANES = 5
export const MOST_ARROWS = 12
export const MOST_STEPS = 4

/** A step of the simulation. `seq` is its first event, and orders steps of the same time. */
export interface Instant {
  seq: number
  at: Micros
}

/** From `from` to `to`. Null means that it reaches beyond that edge of the diagram. */
export interface Interval {
  from: Instant | null
  to: Instant | null
}

/** Green, amber and red. */
export type Verdict = 'fine' | 'allowed' | 'broken'

export interface CauseLane {
  /** Servers that do the same share a lane. It has the times of the first. */
  ids: readonly ProcessId[]
  name: string
  /** A lasting fault such as `slow clock`, or else its site. */
  note: string
  isPerson: boolean
  hue: number | null
  /** As at the end of the diagram. */
  isCrowned: boolean
  isDown: boolean
}

/** `from` and `to` are lanes. */
export interface CauseArrow {
  /** The message whose times it has. */
  id: MessageId
  from: number
  to: number
  sent: Instant
  /** The arrival or the loss. For a message in flight, the end of the diagram. */
  ended: Instant
  /** `cut`: it ends at a wall, and may also stand for messages to other lanes behind it. */
  fate: 'arrived' | 'flying' | 'lost' | 'cut'
  label: string
  hue: number | null
  verdict: Verdict | null
  /** The `sent` events that it stands for. It is drawn with the times of the first. */
  messages: readonly number[]
}

/** What a process is or holds. */
export interface Holding {
  label: string
  /** Without one, it is grey. */
  hue?: number | null
  /** Defaults to `holds`. `lacks` is drawn hollow. */
  kind?: 'holds' | 'leads' | 'lacks'
}

export interface CauseBar extends Interval {
  lane: number
  label: string
  hue: number | null
  kind: NonNullable<Holding['kind']> | 'stopped' | 'waits'
}

export interface CauseMark {
  lane: number
  when: Instant
  label: string
  verdict: Verdict | null
  /** The number of its sentence, from 1. */
  step: number | null
  /** The state that decided, drawn as a card beside the mark. */
  shows: readonly StateRow[]
}

/** One of the things that a rule compared, such as a server's log. Cells in the same column lie below each other. */
export interface StateRow {
  name: string
  cells: readonly StateCell[]
}

export interface StateCell {
  /** A few characters: `t2`, `x = 1`, `12:00:03`. */
  text: string
  hue?: number | null | undefined
  /** `decides` has a ring, `lacks` is hollow, and `struck` is crossed out. */
  look?: 'decides' | 'lacks' | 'struck' | undefined
}

/** A row with a single value. */
export const valueRow = (
  name: string,
  value: string | number,
  look?: StateCell['look'],
  hue?: StateCell['hue'],
): StateRow => ({ name, cells: [{ text: `${value}`, look, hue }] })

/** The limits of a mark's card. Show only the end of a longer list, after a cell with `…`. */
export const MOST_ROWS = 4
export const MOST_CELLS = 5

/** A row with a cell for each server. A long one keeps those that have a look, and counts the rest. */
export function serverRow(
  name: string,
  servers: readonly ProcessId[],
  look?: StateCell['look'] | ((id: ProcessId) => StateCell['look'] | false),
): StateRow {
  const cells = servers.map((id) => ({
    text: who(id),
    look: typeof look === 'function' ? look(id) || undefined : look,
  }))
  if (cells.length <= MOST_CELLS) return { name, cells }
  const kept = cells.toSorted((a, b) => Number(!a.look) - Number(!b.look)).slice(0, MOST_CELLS - 1)
  return { name, cells: [...kept, { text: `+${cells.length - kept.length}` }] }
}

/** A shaded time, such as that with two leaders, or an outline around a quorum. */
export interface CauseRegion {
  kind: 'shade' | 'outline'
  lanes: readonly number[]
  from: Instant
  to: Instant
  label: string
  verdict: Verdict | null
}

/** A cut between all lanes up to `after` and all later ones. */
export interface CauseWall extends Interval {
  after: number
}
