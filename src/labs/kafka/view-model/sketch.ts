import { type Shape, SKETCH, type Sketch } from '../../../lab/definition/sketch.ts'
import { epochHue } from './hues.ts'
import type { KafkaView, ReplicaView } from './view-types.ts'

const CELLS = 6
const [LEFT, WIDTH] = [44, 24]

/** The copies of the first partition; with a group or transactions, the leader's log of each partition. */
export const sketch: Sketch<KafkaView> = ({ partitions, groups, transactions }) => {
  const rows =
    groups.length === 0 && transactions === null
      ? (partitions[0]?.replicas ?? [])
      : partitions.flatMap(({ replicas, leader }) => replicas.filter(({ broker }) => broker === leader)).slice(0, 4)
  const apart = Math.min(34, (SKETCH.height - 12) / rows.length)
  return rows.flatMap((replica, i) =>
    row(replica, SKETCH.height / 2 + (i - (rows.length - 1) / 2) * apart, apart * 0.3),
  )
}

function row({ cells, role, status, leaderEpoch, highWatermark }: ReplicaView, y: number, half: number): Shape[] {
  const shown = cells.slice(-CELLS)
  const mark = LEFT + Math.max(0, highWatermark - (shown[0]?.offset ?? 0)) * WIDTH - 1.5
  const boxes = Array.from({ length: CELLS }, (_, i): Shape => {
    const box = [LEFT + i * WIDTH, y - half, WIDTH - 3, 2 * half] as const
    const cell = shown[i]
    if (cell === undefined) return { box }
    const isReadable = cell.offset < highWatermark && (cell.transaction ?? 'committed') === 'committed'
    return { box, hue: epochHue(cell.epoch), look: isReadable ? 'filled' : 'dashed' }
  })
  const look = status === 'down' ? 'down' : role === 'leader' ? 'filled' : null
  return [
    { dot: [22, y, half], hue: epochHue(leaderEpoch), ...(look !== null && { look }) },
    ...boxes,
    { line: [mark, y - half - 3, mark, y + half + 3] },
  ]
}
