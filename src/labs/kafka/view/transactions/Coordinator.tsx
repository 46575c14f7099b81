import { m } from 'framer-motion'
import type { WorldView } from '../../../../lab/narration/world-view.ts'
import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { Machine } from '../../../../ui/stage/figures/Machine.tsx'
import { boxAround } from '../../../../ui/stage/geometry.ts'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { curved, middleOf, pathOf, type Route } from '../../../../ui/stage/scene/plan.ts'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { TXNS } from '../../protocol/cluster.ts'
import type { KafkaView, PartitionView } from '../../view-model/view-types.ts'
import { shownCopy } from '../chosen.ts'
import { describe } from '../describe.ts'
import { nameOf } from '../names.ts'
import { cutOff } from '../parts/cut-sides.ts'
import { Fence } from '../parts/Cuts.tsx'
import { fitText } from '../parts/fit-text.ts'
import type { LogPlan } from '../parts/log-plan.ts'

interface CoordinatorProps {
  view: KafkaView
  world: WorldView
  rows: readonly PartitionView[]
  plan: LogPlan
}

const Figure = memoByValue(Machine)

/** The coordinator stands in its row, level with the third slot, where the first marker often lands. */
export function placeIn({ narrow }: LogPlan, { box, slots }: LogPlan['rows'][number]) {
  const { x, y } = middleOf(narrow ? box : (slots[2] ?? box))
  return narrow
    ? { x, y: box.y + 44, size: Math.min(56, box.width - 8) }
    : { x, y, size: Math.min(92, box.height * 0.8) }
}

/** The coordinator with the newest entry of its log, and an arrow to the marker that ends each partition. */
export function Coordinator({ view, world, rows, plan }: CoordinatorProps) {
  const index = rows.findIndex(({ id }) => id === TXNS)
  const [partition, row] = [rows[index], plan.rows[index]]
  if (partition === undefined || row === undefined) return null
  const copy = shownCopy(partition)
  const id = partition.leader ?? copy?.broker ?? ''
  const status = partition.leader === null ? 'down' : (copy?.status ?? 'up')
  const entry = copy?.cells.at(-1)?.value
  const isUnused = entry === undefined && view.transactions?.latest.length === 0
  if (isUnused && status === 'up' && world.cuts.length === 0) return null
  const { x, y, size } = placeIn(plan, row)
  const [phase, outcome] = (entry ?? '').split(' ')
  const said =
    phase === 'Ongoing' ? 'No decision yet.' : outcome ? `Decision saved: ${outcome.toLowerCase()}.` : 'Ready.'
  const text = status === 'up' ? said : status
  const face = outcome === 'Commit' ? 'happy' : 'calm'
  return (
    <>
      {rows.map((one, i) => {
        const last = shownCopy(one)?.cells.at(-1)
        const route = Math.abs(i - index) === 1 && last?.marker && markerRoute(plan, rows, i, last.offset - one.first)
        return route && !plan.narrow && <Arrow key={one.id} route={route} marker={last.marker} />
      })}
      <Server id={id} status={status} label={describe(view, world, id)} spot={{ x, y, width: size, height: size }}>
        <Figure
          size={size}
          color="var(--violet)"
          fontSize={14}
          text={size > 84 ? nameOf(id) : size > 50 ? id : ''}
          face={face}
          status={status}
        />
      </Server>
      {plan.narrow ? (
        ['Coordinator', ...fitText(text, row.box.width, 14, 3).lines].map((line, i) => (
          <text key={line} className={i === 0 ? 'title mid' : 'mid'} x={x} y={y + 52 + i * 19} style={{ fontSize: 14 }}>
            {row.box.width > 84 && line}
          </text>
        ))
      ) : (
        <Bubble
          to={{ x: x - size * 0.58, y }}
          side="left"
          hue={7}
          {...(size > 70 ? { title: 'Coordinator', text, size: 19 } : { text: `Coordinator: ${text}`, size: 14 })}
        />
      )}
      {cutOff(world).includes(id) && <Fence {...boxAround({ x, y }, size * 0.6, size * 0.6)} />}
    </>
  )
}

/** From the coordinator to a slot of a row. */
export function markerRoute(
  plan: LogPlan,
  rows: readonly PartitionView[],
  index: number,
  place: number,
): Route | undefined {
  const [own, row] = [plan.rows[rows.findIndex(({ id }) => id === TXNS)], plan.rows[index]]
  const slot = row?.slots[Math.min(place, row.slots.length - 1)]
  if (own === undefined || slot === undefined) return undefined
  const [from, to] = [placeIn(plan, own), middleOf(slot)]
  if (plan.narrow) return curved(from, to)
  const way = Math.sign(to.y - from.y)
  const start = { x: from.x, y: from.y + from.size * (way < 0 ? -0.76 : 0.6) }
  return curved(start, { x: to.x, y: to.y - way * (slot.height / 2 + 7) }, 'y')
}

function Arrow({ route, marker }: { route: Route; marker: string | null }) {
  const tip = route(1)
  const way = Math.sign(tip.y - route(0).y)
  return (
    <m.path
      className="kafka-arrow"
      data-marker={marker}
      d={`${pathOf(route)}m-9 ${-11 * way}L${tip.x} ${tip.y}l9 ${-11 * way}`}
      initial={{ opacity: 0 }}
      animate={{ opacity: 1 }}
    />
  )
}
