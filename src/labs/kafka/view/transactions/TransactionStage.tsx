import type { Flying } from '../../../../kit/index.ts'
import {
  answerBubble,
  type Box,
  type LabProps,
  type Look,
  reversed,
  Scene,
  useAnswers,
  useIsFreePlay,
  useLayout,
} from '../../../../ui/index.ts'
import { TXNS } from '../../protocol/cluster.ts'
import type { KafkaConfig } from '../../protocol/config.ts'
import type { KafkaView, PartitionView } from '../../view-model/view-types.ts'
import { Chips, hasServerFault } from '../parts/Chips.tsx'
import { isCut } from '../parts/cut-sides.ts'
import { FitWindow } from '../parts/FitWindow.tsx'
import { recordsLook } from '../parts/look.ts'
import { TABS_HEIGHT } from '../parts/rack-layout.ts'
import { Rack } from '../parts/Rack.tsx'
import { Signs, SIGNS_HEIGHT, type SignText } from '../parts/Signs.tsx'
import { Tabs } from '../parts/Tabs.tsx'
import { Warehouse } from '../parts/Warehouse.tsx'
import { bootIcon, markerColor } from './Boot.tsx'
import { isBoot, PAINTS } from '../../view-model/boots.ts'
import { Coordinator } from './Coordinator.tsx'
import { Hosts, Walls } from './Hosts.tsx'
import { Links, markerRoute, routeOf } from './Links.tsx'
import { PartitionRack } from './PartitionRack.tsx'
import { isPaired, shelve } from './shelves.ts'
import { Shoppers } from './Shoppers.tsx'
import { transactionLayout } from './transaction-layout.ts'
import { ClientSides, type Shown } from '../parts/Clients.tsx'
import './transactions.css'

const MOST_RACKS = 6

/** More than a rack holds, so that the clients' shelves know which boots have been sent. */
const CELLS = 16

/** The leader's log of each partition, and between them the coordinator. */
export function TransactionStage(props: LabProps<KafkaView>) {
  const { view, world, setWindow } = props
  const logs = logsOf(view)
  const count = logs.length
  const desk = logs.findIndex(({ id }) => id === TXNS)
  const hasTabs = view.groups.length > 0 || count < view.partitions.length
  const top = SIGNS_HEIGHT + (hasTabs ? TABS_HEIGHT : 0)
  const signs = useSigns(world.config as KafkaConfig)
  const hasChips = useIsFreePlay() || hasServerFault(world)
  const layout = useLayout(transactionLayout, { count, desk, tabs: top, isPaired: isPaired(view), hasChips })
  return (
    <Scene
      {...props}
      label="Partitions and transactions"
      className="kafka"
      layout={layout}
      least={(narrow) => (narrow ? { width: 340, height: 420 } : { width: 860, height: 300 })}
      message={(flight, laid) => lookOf({ view, world, layout: laid }, logs, flight)}
      under={(laid) => (
        <>
          <Warehouse {...laid} />
          {laid.racks.map((rack, i) => i !== desk && <Rack key={rack.box.x} {...rack} />)}
          <Links view={view} world={world} logs={logs} layout={laid} />
        </>
      )}
    >
      {(laid) => (
        <>
          <FitWindow cells={CELLS} view={view} setWindow={setWindow} />
          <Signs signs={signs} width={laid.width} />
          {hasTabs && <Tabs {...props} mode="transactions" x={laid.area.x} width={laid.area.width} />}
          {laid.racks.map((rack, i) => {
            const log = logs[i] as PartitionView
            return i === desk ? (
              <Coordinator key={log.id} view={view} world={world} layout={laid} log={log} place={rack} />
            ) : (
              <PartitionRack key={log.id} {...props} partition={log} rack={rack} way={Math.sign(desk - i)} />
            )
          })}
          <Chips view={view} world={world} />
          <Hosts view={view} world={world} logs={logs} layout={laid} />
          <Walls view={view} world={world} logs={logs} layout={laid} />
          <Shoppers view={view} world={world} layout={laid} />
          <ClientSides world={world} layout={laid} />
        </>
      )}
    </Scene>
  )
}

/** The isolation level, and the latest wrong answer. */
function useSigns({ isolation }: KafkaConfig): SignText[] {
  const wrong = useAnswers().findLast(({ verdict }) => verdict === 'wrong' || verdict === 'lost')
  const level = { text: [`isolation.level=${isolation}`, isolation] }
  if (wrong === undefined) return [level]
  const { title } = answerBubble(wrong)
  return [level, { text: [`${title}: ${wrong.note}`, title], tone: wrong.promise === 'broken' ? 'broken' : 'allowed' }]
}

/** With too many partitions, the empty ones give way. The coordinator's log is in the middle. */
function logsOf({ partitions }: KafkaView): readonly PartitionView[] {
  const data = partitions.filter(({ id }) => id !== TXNS)
  const kept = data.toSorted((a, b) => Math.sign(b.end) - Math.sign(a.end)).slice(0, MOST_RACKS - 1)
  const shown = data.filter((one) => kept.includes(one))
  return shown.toSpliced(Math.ceil(shown.length / 2), 0, ...partitions.filter(({ id }) => id === TXNS))
}

function lookOf({ view, world, layout }: Shown, logs: readonly PartitionView[], flight: Flying): Look | null {
  const traffic = view.traffic.find(({ id }) => id === flight.id)
  const rackOf = (partition: string | null) => layout.racks[logs.findIndex(({ id }) => id === partition)]
  const desk = rackOf(TXNS)
  const rack = traffic && rackOf(traffic.type === 'end' ? TXNS : traffic.partition)
  if (traffic === undefined || rack === undefined || desk === undefined) return null
  const [value = '', client] = [traffic.values[0], [flight.from, flight.to].find((id) => layout.parties.has(id))]
  if (traffic.type === 'marker') {
    const shelved = shelve(view, logs[layout.racks.indexOf(rack)] as PartitionView, rack, 1)
    const shelf = isPaired(view) ? shelved.at(-1)?.shelf : rack.slots[shelved.length]
    return { ...requestLook(value), route: markerRoute(desk, rack, shelf ?? (rack.slots.at(-1) as Box)) }
  }
  const way = client === undefined ? undefined : routeOf(layout, client, rack)
  if (way === undefined) return null
  // No arrow reaches a rack beyond a cut.
  const reach = isCut(world, client ?? null, logs[layout.racks.indexOf(rack)]?.leader ?? null) ? 0.3 : 1
  const part = (share: number) => way(share * reach)
  const route = client === flight.from ? part : reversed(part)
  if (traffic.type === 'records' && isBoot(value))
    return { icon: bootIcon(value), color: PAINTS[value.split(' ')[0] ?? ''], route }
  // The boots on the racks show that they have arrived.
  if (traffic.type === 'ack' && isPaired(view)) return null
  return { ...(traffic.type === 'end' ? requestLook(value) : recordsLook(traffic)), route }
}

const requestLook = (text: string): Look => ({ text, color: markerColor(text) })
