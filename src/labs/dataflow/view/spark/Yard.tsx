import {
  type Box,
  Cloud,
  curved,
  inset,
  middleOf,
  Outdoors,
  pathOf,
  type Room,
  Stroke,
  Tag,
  Tree,
  useShows,
} from '../../../../ui/index.ts'
import type { FlowView } from '../../view-model/view-types.ts'
import { firstTasks, isRedone, partitionsOf, workerColor } from './partitions.ts'
import { cellsOf, followsShuffle, type SparkLayout } from './layout.ts'

type Drawn = { view: FlowView; layout: SparkLayout }

/** A narrower column has no room for a long arrow beside its words. */
export const TRAIL_ROOM = 120

/** Each first task with its column, from the block down to the last row before a shuffle. */
function columnsOf({ view, layout: { rows } }: Drawn) {
  const first = rows[0]?.box as Box
  const last = rows.findLast(({ step }) => step !== 'result' && !followsShuffle(step))?.box as Box
  const tasks = firstTasks(view)
  return cellsOf({ ...first, height: last.y + last.height - first.y }, tasks.length).flatMap((box, part) => {
    const task = tasks[part]
    return task === undefined ? [] : [{ task, box, rowHeight: first.height }]
  })
}

/** The scenery, the board with the program, and a banner behind each column. */
export function Yard({ view, layout, room }: Drawn & { room: Room }) {
  const ground = layout.notes - 14
  const { width, narrow } = room
  return (
    <>
      <Outdoors {...room} horizon={ground} hills={ground * 0.55} ground="sand" />
      {!narrow && (
        <>
          <Cloud x={width * 0.52} y={ground * 0.56} size={ground / 190} />
          <Tree x={28} y={ground} size={ground / 112} shape="slim" />
          <Tree x={width * 0.825} y={ground} size={ground / 170} />
        </>
      )}
      <rect y={ground - 1} width={width} height={4} fill="var(--scene-leaf-shade)" />
      {layout.program && <rect className="df-board" {...layout.program} rx={8} />}
      {!narrow &&
        columnsOf({ view, layout }).map(({ task: { part, worker, state }, box }) => {
          const edge = Math.min(5, box.width * 0.03)
          const banner = { ...inset(box, -edge), y: ground + 3, height: box.y + box.height + 2 - ground }
          const tint = `color-mix(in srgb, ${workerColor(worker)} 9%, var(--panel))`
          return <rect key={part} {...banner} rx={8} fill={state === 'lost' ? 'var(--fault-soft)' : tint} />
        })}
    </>
  )
}

/** An arrow from a worker to each column that it redoes away from its own place. */
export function Handovers({ view, layout }: Drawn) {
  return columnsOf({ view, layout }).map(({ task, box }) => {
    const spot = layout.spots.get(task.worker ?? '')
    if (spot === undefined || !('r' in spot) || !isRedone(view, task)) return null
    const x = box.x + box.width * 0.25
    const y = layout.notes - 15
    if (box.width < 70 || Math.abs(middleOf(box).x - spot.x) < box.width * 0.75) return null
    const way = Math.sign(x - spot.x)
    const start = spot.x + way * spot.r
    const sky = 9 + 2 * (task.part % 3)
    const bend = way * Math.min(70, Math.abs(x - start) / 2)
    const d = `M${start} ${spot.y}Q${start + bend / 3} ${sky} ${start + bend} ${sky}H${x - bend}Q${x} ${sky} ${x} ${y}m-9 -11l9 11l8 -12`
    return <Stroke key={task.part} d={d} color={workerColor(task.worker)} width={5} />
  })
}

/** The way back from a lost column to its block. */
export function Trails({ view, layout }: Drawn) {
  return columnsOf({ view, layout }).map(({ task, box, rowHeight }) => {
    if (task.state !== 'lost' || box.width <= TRAIL_ROOM) return null
    const x = box.x + 17
    const top = box.y + rowHeight - 3
    const foot = box.y + box.height
    const hasName = layout.rows.some(({ step }) => followsShuffle(step))
    return (
      <g key={task.part}>
        <Stroke d={`M${x} ${hasName ? foot + 8 : foot - 8}V${top}m-9 11l9 -11l9 11`} color="var(--fault)" width={5} />
        {hasName && <Tag text="lineage" x={box.x} y={foot + 17} anchor="start" size={15} color="var(--fault)" />}
      </g>
    )
  })
}

const LIT = { rx: 10, fill: 'var(--gold-soft)', stroke: 'var(--gold)', strokeWidth: 4 }

/** Lights up one narrow or one wide dependency. */
export function Dependency({ view, layout }: Drawn) {
  const isNarrow = useShows('narrow', false)
  const isWide = useShows('wide', false)
  const columns = columnsOf({ view, layout }).map(({ box }) => box)
  const below = layout.rows.find(({ step }) => followsShuffle(step))
  const targets = below && cellsOf(below.box, partitionsOf(view, below.step).length)
  const source = columns[1]
  const last = columns.at(-1)
  if (isNarrow) return last && <rect {...inset(last, -5)} {...LIT} />
  if (!isWide || targets === undefined || source === undefined) return null
  const start = { x: middleOf(source).x, y: source.y + source.height }
  const ways = targets.map((box) => pathOf(curved(start, { x: middleOf(box).x, y: box.y }, 'y')))
  return <Stroke d={ways.join('')} color={LIT.stroke} width={5} />
}
