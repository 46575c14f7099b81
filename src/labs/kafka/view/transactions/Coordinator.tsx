import { m } from 'framer-motion'
import type { WorldView } from '../../../../lab/narration/world-view.ts'
import { unit } from '../../../../ui/stage/geometry.ts'
import { curved, middleOf, pathOf, type Route } from '../../../../ui/stage/scene/plan.ts'
import { TXNS } from '../../protocol/cluster.ts'
import type { KafkaView, PartitionView } from '../../view-model/view-types.ts'
import { shownCopy } from '../chosen.ts'
import { describe } from '../describe.ts'
import { nameOf } from '../names.ts'
import { cutOff } from '../parts/cut-sides.ts'
import { Fence } from '../parts/Cuts.tsx'
import { fitText } from '../parts/fit-text.ts'
import type { LogPlan } from '../parts/log-plan.ts'
import { BrokerCard } from '../replication/Brokers.tsx'

interface CoordinatorProps {
  view: KafkaView
  world: WorldView
  rows: readonly PartitionView[]
  plan: LogPlan
}

/** The coordinator with the newest entry of its log, and an arrow to the marker that ends each partition. */
export function Coordinator({ view, world, rows, plan }: CoordinatorProps) {
  const index = rows.findIndex(({ id }) => id === TXNS)
  const [partition, row] = [rows[index], plan.rows[index]]
  if (partition === undefined || row === undefined) return null
  const { box } = row
  const copy = shownCopy(partition)
  const id = partition.leader ?? copy?.broker ?? ''
  const status = partition.leader === null ? 'down' : (copy?.status ?? 'up')
  const role = partition.leader === null ? 'offline' : `on ${box.width < 90 ? id : nameOf(id)}`
  const card = {
    ...box,
    head: plan.head,
    status,
    hue: null,
    role,
    name: 'Coordinator',
    short: TXNS,
  }
  const entry = copy?.cells.at(-1)?.value ?? 'Empty'
  const note = plan.narrow
    ? { x: box.x + 4, y: box.y + plan.head, width: box.width - 8, height: 96 }
    : {
        x: box.x + card.head,
        y: box.y + box.height * 0.16,
        width: box.width - card.head - 20,
        height: box.height * 0.68,
      }
  const { lines, size } = fitText(wordsOf(entry), note.width - 16, 22, plan.narrow ? 4 : 2)
  const middle = middleOf(note)
  return (
    <>
      <BrokerCard
        server={{ id, status, label: describe(view, world, id) }}
        box={box}
        card={{ ...card, tone: status === 'down' ? 'bad' : 'plain' }}
      />
      <g className="kafka-decision" data-decided={/Commit|Abort/.exec(entry)?.[0]}>
        <title>{`The newest entry of its log: ${entry}`}</title>
        <rect {...note} rx={12} />
        {lines.map((line, i) => (
          <text
            key={line}
            className="mid"
            x={middle.x}
            y={middle.y + size * (0.35 + 1.2 * (i - (lines.length - 1) / 2))}
            style={{ fontSize: size }}
          >
            {line}
          </text>
        ))}
      </g>
      {cutOff(world).includes(id) && <Fence {...box} />}
      {rows.map((one, i) => {
        const last = shownCopy(one)?.cells.at(-1)
        const route = Math.abs(i - index) === 1 && last?.marker && markerRoute(plan, rows, i, last.offset - one.first)
        return route && !plan.narrow && <Arrow key={one.id} route={route} marker={last.marker} />
      })}
    </>
  )
}

/** An entry has Kafka's name for the state: `Ongoing`, `Prepare Commit`. */
function wordsOf(entry: string): string {
  const [phase, outcome] = entry.split(' ')
  if (phase === 'Ongoing') return 'Transaction open: no decision yet'
  if (outcome === undefined) return 'No transaction yet'
  return `Decision saved: ${outcome.toLowerCase()}`
}

/** From the coordinator to a slot of a row. */
export function markerRoute(
  plan: LogPlan,
  rows: readonly PartitionView[],
  index: number,
  place: number,
): Route | undefined {
  const [from, row] = [plan.rows[rows.findIndex(({ id }) => id === TXNS)]?.box, plan.rows[index]]
  const slot = row?.slots[Math.min(place, row.slots.length - 1)]
  if (from === undefined || slot === undefined) return undefined
  const to = middleOf(slot)
  if (plan.narrow) return curved({ x: middleOf(from).x, y: from.y + plan.head + 48 }, to)
  const way = Math.sign(to.y - from.y)
  const start = { x: to.x, y: middleOf(from).y + way * from.height * 0.34 }
  return curved(start, { x: to.x, y: to.y - way * (slot.height / 2 + 5) }, 'y')
}

function Arrow({ route, marker }: { route: Route; marker: string | null }) {
  const tip = route(1)
  const way = unit(route(0), tip).y
  return (
    <m.path
      className="kafka-arrow"
      data-marker={marker}
      d={`${pathOf(route, 0, 1, 1)}m-9 ${-11 * way}L${tip.x} ${tip.y}l9 ${-11 * way}`}
      initial={{ opacity: 0 }}
      animate={{ opacity: 1 }}
    />
  )
}
