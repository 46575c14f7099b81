import type { ProcessId } from '../../../../kernel/types.ts'
import type { Flying } from '../../../../lab/narration/world-view.ts'
import { hueInk } from '../../../../ui/hue.ts'
import { clamp, type Point } from '../../../../ui/stage/geometry.ts'
import type { Standing } from '../../../../ui/stage/layout.ts'
import type { Look } from '../../../../ui/stage/scene/message-marks.ts'
import { bent, curved, type Plan, type Room, type Route, type Spot } from '../../../../ui/stage/scene/plan.ts'
import { isName } from '../../narration/labels.ts'

/** The replicas stand behind a counter, each with its log. Below the counter is a row for each phase. */
export interface Office extends Room {
  ids: readonly ProcessId[]
  /** Where the first column begins, and the width of each. */
  left: number
  step: number
  /** Without room for books on the counter, a fourth row shows one line of each log. */
  hasBooks: boolean
  /** The height of a replica's figure above the counter, and that of a client's. */
  size: number
  clientSize: number
  counterY: number
  counterHeight: number
  rows: readonly { top: number; height: number }[]
}

export interface ReplicasPlan extends Plan {
  office: Office
}

/** On a phone, a row's heading takes this much of its height. */
export const HEADING = 20

export function planReplicas(room: Room, processes: readonly Standing[]): ReplicasPlan {
  const { width, height, narrow } = room
  const ids = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const left = narrow ? 6 : clamp(width * 0.2, 200, 290)
  const step = (width - left - (narrow ? 6 : 32)) / ids.length
  const hasBooks = step >= 160
  const pitch = narrow ? clamp(height * 0.115, 52, 66) : clamp(height * (hasBooks ? 0.145 : 0.1), 42, 92)
  const heights = hasBooks
    ? [Math.max(42, pitch * 0.74), pitch * 1.1, Math.max(42, pitch * 0.84)]
    : [pitch, pitch, pitch, pitch]
  const topOf = (row: number) =>
    height - (height > 560 ? 18 : 6) - heights.slice(row).reduce((sum, one) => sum + one, 0)
  const rows = heights.map((tall, row) => ({ top: topOf(row), height: tall }))
  const counterHeight = narrow || height < 480 ? 36 : 54
  const counterY = topOf(0) - counterHeight - 8
  const size = Math.min(140, counterY * (narrow ? 0.34 : 0.45), step * (hasBooks ? 0.52 : 1.3))
  const clientSize = narrow ? counterY * 0.3 : Math.min(185, counterY * 0.62, left * 0.66)
  const office = { ...room, ids, left, step, hasBooks, size, clientSize, counterY, counterHeight, rows }
  const clients = ['c1', 'c2'].map((id, i): [ProcessId, Spot] => {
    const x = narrow ? 28 + i * (width - 56) : left * (0.73 - 0.39 * i)
    const ground = narrow ? clientSize + 6 : counterY + counterHeight
    return [id, { x, y: ground - clientSize / 2, width: clientSize / 2, height: clientSize }]
  })
  const replicas = ids.map((id): [ProcessId, Spot] => [
    id,
    { x: figureX(office, id), y: counterY - size / 2, width: size * 0.66, height: size },
  ])
  return { office, spots: new Map([...replicas, ...clients]), area: { x: 0, y: 0, width, height: counterY } }
}

export const columnX = ({ left, step, ids }: Office, id: ProcessId): number => left + (ids.indexOf(id) + 0.5) * step

export const figureX = (office: Office, id: ProcessId): number =>
  columnX(office, id) - (office.hasBooks ? office.step * 0.26 : 0)

/** The middle of a replica's place in a row. */
export function cellAt(office: Office, id: ProcessId, row: number): Point {
  const { top = 0, height = 0 } = office.rows[row] ?? {}
  return { x: columnX(office, id), y: top + (height + (office.narrow ? HEADING : 0)) / 2 }
}

/** A pre-prepare swings below the first row, from the primary's place to a backup's. */
export function proposalRoute(office: Office, from: ProcessId, to: ProcessId): Route {
  const [a, b] = [cellAt(office, from, 0), cellAt(office, to, 0)]
  const { top = 0, height = 0 } = office.rows[1] ?? {}
  const far = Math.abs(b.x - a.x) / (office.step * (office.ids.length - 1))
  const start = a.x + Math.sign(b.x - a.x) * office.step * 0.2 * (0.66 - far)
  return (t) => ({
    x: start + ((b.x - start) * (1 - Math.cos(Math.PI * t))) / 2,
    y: top - 8 + height * (0.25 + 1.05 * far) * Math.sin(Math.PI * t),
  })
}

/** The row in which a message lands. */
export const ROW_OF: Readonly<Record<string, number>> = { PrePrepare: 0, Prepare: 1, Commit: 2 }

/** A request without its key: `$5` for `price = $5`. */
export const valueOf = (request: string): string => request.replace(/^.* = /, '').replace(/^read .*/, 'read')

/** A vote goes from the sender's place in one row to the receiver's in the next. Other messages fly between the figures. */
export function lookOf({ type, from, to, label, payload, hue }: Flying, plan: Plan, number: number): Look {
  const { office, spots } = plan as ReplicasPlan
  const [row, ink] = [ROW_OF[type], hueInk(hue)]
  // Messages about other numbers are dots.
  const text = row === undefined || Number(/\d+/.exec(label)?.[0]) === number ? (payload ?? undefined) : undefined
  const [a = { x: 0, y: 0 }, b = a] = [spots.get(from), spots.get(to)]
  if (row === 0) return { text: text && nameOr(text), ink, route: proposalRoute(office, from, to) }
  if (row !== undefined) {
    const route = curved({ x: columnX(office, from), y: office.rows[row]?.top ?? 0 }, cellAt(office, to, row), 'y')
    return { text: text && (row === 1 ? valueOf(text) : 'ready'), ink, route }
  }
  const route = bent(a, b, a.x < b.x ? 0.16 : -0.16)
  if (type === 'Request') return { text: text && nameOr(text), ink, route }
  return { text: WORDS[type] ?? text, hollow: true, color: 'var(--dim)', route }
}

const nameOr = (request: string): string => (isName(request) ? valueOf(request) : request)

const WORDS: Readonly<Record<string, string>> = { Fetch: 'what did I miss?', CatchUp: 'a copy' }
