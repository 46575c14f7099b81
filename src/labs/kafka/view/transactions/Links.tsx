import {
  type Box,
  memoByValue,
  middleOf,
  pathOf,
  type Point,
  reversed,
  type Route,
  straight,
  Stroke,
} from '../../../../ui/index.ts'
import { TXNS } from '../../protocol/cluster.ts'
import type { ConsumerView, PartitionView, ProducerView } from '../../view-model/view-types.ts'
import { shownCopy } from '../../view-model/chosen.ts'
import type { Shown } from '../parts/Clients.tsx'
import { isCut } from '../parts/cut-sides.ts'
import { Lane } from '../parts/Lane.tsx'
import { laneRoute, type RackPlace, type RackLayout } from '../parts/rack-layout.ts'
import { newestColour } from '../../view-model/boots.ts'
import { around, heldOn, shelve } from './shelves.ts'
import { markerColor } from './Boot.tsx'
import { STEEL } from './Cage.tsx'

/** From a client to a rack. */
export const routeOf = (layout: RackLayout, client: string, { box }: RackPlace) =>
  laneRoute(layout, client, middleOf(box).x + box.width * (client.startsWith('w') ? -0.2 : 0.2))

/** From the coordinator to the side of a shelf. */
export function markerRoute({ keeper: { x, y, size } }: RackPlace, { box }: RackPlace, shelf: Box): Route {
  const way = Math.sign(box.x - x)
  const end = { x: middleOf(box).x - way * (box.width / 2 + 8), y: middleOf(shelf).y }
  const isLevel = end.y > y - size / 2
  return straight({ x: x + way * size * (isLevel ? 0.8 : 0.58), y: isLevel ? end.y : y - size * 0.3 }, end)
}

/** The way that the newest records took. The coordinator holds each cage on a chain, and sends its marker. */
export function Links({ view, world, logs, layout }: Shown & { logs: readonly PartitionView[] }) {
  const desk = logs.findIndex(({ id }) => id === TXNS)
  const colour = newestColour(view)
  const decision = (logs[desk] && shownCopy(logs[desk])?.cells.at(-1)?.value.toLowerCase()) ?? ''
  const isRoomy = !layout.narrow && layout.parties.size <= 3
  return layout.racks.map((rack, i) => {
    const log = logs[i] as PartitionView
    const shelved = i === desk ? [] : shelve(view, log, rack, Math.sign(desk - i))
    const from = layout.isRoomy && Math.abs(i - desk) === 1 ? layout.racks[desk] : undefined
    const last = shelved.at(-1)
    const cage = around(heldOn(shelved))
    const newest = shelved.findLast(({ cell }) => cell.marker === null && cell.value.startsWith(colour))?.cell
    const hasRead = ({ recent }: ConsumerView) =>
      recent.some(({ partition, offset }) => partition === log.id && offset === newest?.offset)
    // Both ways share one lane, so the producer's gives way to the consumer's.
    const isUsed = (client: ProducerView | ConsumerView) =>
      'recent' in client
        ? hasRead(client)
        : newest?.producer.endsWith(client.id) &&
          newest.transaction !== 'committed' &&
          client.status === 'up' &&
          !view.consumers.some(hasRead)
    return (
      <g key={log.id}>
        {from && newest && last?.cell.marker && decision.endsWith(last.cell.marker) && (
          <Lane color={markerColor(last.cell.marker)} route={markerRoute(from, rack, last.shelf)} />
        )}
        {from && cage && <Chain from={from.keeper} to={cage} />}
        {[...view.producers, ...view.consumers].map((client) => {
          const route = routeOf(layout, client.id, rack)
          const cut = isCut(world, client.id, log.leader)
          if (route === undefined || cut || !isRoomy || !isUsed(client)) return null
          return <Lane key={client.id} route={'recent' in client ? reversed(route) : route} />
        })}
      </g>
    )
  })
}

/** It sags between the coordinator's desk and a cage's padlock. */
const Chain = memoByValue(function Chain({ from, to }: { from: Point & { size: number }; to: Box }) {
  const way = Math.sign(to.x - from.x)
  const start = { x: from.x + way * from.size * 0.68, y: from.y + from.size * 0.1 }
  const line = straight(start, { x: middleOf(to).x - (way * to.width) / 2, y: middleOf(to).y + from.size * 0.04 })
  const d = pathOf((share) => ({ x: line(share).x, y: line(share).y + from.size * 0.3 * share * (1 - share) }))
  const link = from.size / 14
  const dash = `${link * 0.7} ${link * 1.5}`
  return (
    <g aria-hidden="true">
      <Stroke d={d} color={STEEL} width={link * 0.4} />
      <Stroke {...{ d, dash }} color={STEEL} width={link * 1.1} />
      <Stroke {...{ d, dash }} color="var(--scene-wall-cool)" width={link * 0.4} />
    </g>
  )
})
