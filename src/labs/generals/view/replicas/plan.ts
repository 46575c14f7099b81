import type { ProcessId } from '../../../../kernel/types.ts'
import type { Flying } from '../../../../lab/narration/world-view.ts'
import { clamp, type Point } from '../../../../ui/stage/geometry.ts'
import type { Standing } from '../../../../ui/stage/layout.ts'
import type { Look } from '../../../../ui/stage/scene/message-marks.ts'
import { bent, type Plan, type Room, type Route, type Spot, straight } from '../../../../ui/stage/scene/plan.ts'

export const PHASES = ['Request', 'Pre-prepare', 'Prepare', 'Commit', 'Reply'] as const

/** The paper's diagram: a lane per process, crossed by the five phases. On a phone the lanes run downwards. */
export interface Lanes extends Room {
  ids: readonly ProcessId[]
  /** The position of the first lane, and the distance between two. */
  first: number
  pitch: number
  /** Along a lane: the process's mark, the start of each phase and the end of the last, and the log. */
  head: number
  bounds: readonly number[]
  log: number
  r: number
}

export interface ReplicasPlan extends Plan {
  lanes: Lanes
}

export function planReplicas(room: Room, processes: readonly Standing[]): ReplicasPlan {
  const { width, height, narrow } = room
  const ids = ['c1', ...processes.filter(({ beside }) => beside === null).map(({ id }) => id), 'c2']
  const [from, to] = narrow ? [4, width - 4] : [height < 500 ? 34 : 72, height - 10]
  const pitch = (to - from) / ids.length
  const r = clamp(pitch * 0.36, 12, 36)
  const head = narrow ? r + 26 : width >= 1000 ? 150 : 100
  const log = narrow ? height - (height < 500 ? 62 : 88) : width - clamp(width * 0.2, 150, 290)
  const [start, end] = [head + r + 8, log - (narrow ? 24 : 30)]
  const bounds = [0, 0.14, 0.34, 0.57, 0.8, 1].map((share) => start + share * (end - start))
  const lanes = { ...room, ids, first: from + pitch / 2, pitch, head, bounds, log, r }
  const spots = new Map(ids.map((id): [ProcessId, Spot] => [id, { ...pointOn(lanes, id, head), r }]))
  return { lanes, spots }
}

export function pointOn({ ids, first, pitch, narrow }: Lanes, id: ProcessId, along: number): Point {
  const across = first + ids.indexOf(id) * pitch
  return narrow ? { x: across, y: along } : { x: along, y: across }
}

/** The way across one phase, from one lane to another. */
export const crossing = (lanes: Lanes, phase: number, from: ProcessId, to: ProcessId): Route =>
  straight(pointOn(lanes, from, lanes.bounds[phase] ?? 0), pointOn(lanes, to, lanes.bounds[phase + 1] ?? 0))

const PHASE_OF: Readonly<Record<string, number>> = {
  Request: 0,
  Read: 0,
  PrePrepare: 1,
  Prepare: 2,
  Commit: 3,
  Reply: 4,
}

/** Votes are dots in the colour of their request. View changes and recovery fly between the replicas' marks. */
export function lookOf({ type, from, to, payload }: Flying, plan: Plan): Look {
  const { lanes } = plan as ReplicasPlan
  const phase = PHASE_OF[type]
  const text =
    type === 'Prepare' || type === 'Commit' || (type === 'Reply' && lanes.narrow) ? undefined : (payload ?? undefined)
  if (phase !== undefined)
    return {
      text,
      route: crossing(lanes, phase, from, to),
      ...(type === 'Reply' && { hollow: true, color: 'var(--dim)' }),
    }
  const [a, b] = [pointOn(lanes, from, lanes.head + lanes.r), pointOn(lanes, to, lanes.head + lanes.r)]
  const isForward = lanes.ids.indexOf(from) < lanes.ids.indexOf(to)
  return { text, hollow: true, color: 'var(--ink)', route: bent(a, b, isForward === lanes.narrow ? -0.3 : 0.3) }
}
