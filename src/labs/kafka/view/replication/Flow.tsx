import { along, middleOf, type Route } from '../../../../ui/index.ts'
import type { ConsumerView, KafkaView, ProducerView } from '../../view-model/view-types.ts'
import { chosenPartition, replicaOn } from '../../view-model/chosen.ts'
import type { Shown } from '../parts/Clients.tsx'
import { isCut } from '../parts/cut-sides.ts'
import { Lane } from '../parts/Lane.tsx'
import type { RackPlace, RackLayout } from '../parts/rack-layout.ts'

/** From sign to sign, along one line above the racks. */
export function copyRoute({ unit, narrow }: RackLayout, { sign: from }: RackPlace, { sign: to }: RackPlace): Route {
  const start = middleOf(from).x
  const end = middleOf(to).x
  const y = from.y - (narrow ? 20 : 44 * unit)
  const top = [start, end].map((x) => ({ x, y }))
  return along([{ x: start, y: from.y - 6 }, ...top, { x: end, y: to.y - 9 }], 18 * unit)
}

/** The way of a record: from each producer to the leader, from there to the followers in sync, and to each consumer. */
export function Flow({ view, world, layout }: Shown) {
  const partition = chosenPartition(view)
  const { id, leader, isr } = partition
  const sourceOf = ({ readings }: ConsumerView) => {
    const from = readings.find((one) => one.partition === id)?.from
    return from === undefined || replicaOn(partition, from)?.status === 'up' ? from : leader
  }
  // A producer that is cut off with a replaced leader goes on writing to it.
  const targetOf = ({ id: producer, beside }: ProducerView) => {
    const near = replicaOn(partition, beside)
    const isMisled = near?.role === 'leader' && near.status === 'up' && !isCut(world, producer, beside)
    return isMisled && isCut(world, producer, leader) ? beside : leader
  }
  const isCrowded = layout.narrow || layout.parties.size > 3
  const ways: Way[] = [
    ...view.producers.flatMap((one) => [
      { from: one.id, to: targetOf(one), text: 'sends' },
      ...receiptWay(view, one, targetOf(one)),
    ]),
    ...isr.filter((one) => one !== leader && layout.isRoomy).map(copyWay),
    ...view.consumers.map((one) => ({ from: sourceOf(one) ?? null, to: one.id, text: 'reads' })),
  ]
  function copyWay(to: string): Way {
    const isDue = (replicaOn(partition, to)?.end ?? 0) < (replicaOn(partition, leader)?.end ?? 0)
    return { from: leader, to, isDue, text: isDue ? (layout.unit < 0.8 ? 'not yet' : 'not copied yet') : 'copy' }
  }
  const pitch = (layout.racks[1]?.box.x ?? 0) - (layout.racks[0]?.box.x ?? 0)
  const size = Math.max(14, 17 * layout.unit)
  return ways.map(({ from, to, text, isDue = false, isReceipt }) => {
    if (!from || !to || [from, to].some((one) => replicaOn(partition, one)?.status === 'down')) return null
    const route = layout.route?.(from, to)
    const cut = isCut(world, from, to)
    const isCopy = isr.includes(to) && from === leader
    if (!route || cut || (isCrowded && !isCopy) || (isReceipt && layout.unit < 0.8)) return null
    const start = route(0)
    const end = route(1)
    const client = from.startsWith('w') ? start : end
    const at = isCopy
      ? { x: end.x + (Math.sign(start.x - end.x) * pitch) / 2, y: (layout.racks[0]?.box.y ?? 0) + size }
      : {
          x: client.x + size * (view.consumers.some(({ id }) => id === to) ? -5 : 5),
          y: client.y + size * (isReceipt ? 1.25 : -0.55),
        }
    const isNamed = layout.racks.length <= 3 && (isCopy || (layout.unit >= 0.8 && layout.hasSideLetters))
    const color = isReceipt ? 'var(--ok)' : undefined
    return <Lane key={from + to} {...{ route, isDue, color }} label={isNamed ? { ...at, text, size } : undefined} />
  })
}

interface Way {
  from: string | null
  to: string | null
  text: string
  isDue?: boolean
  isReceipt?: true
}

/** The way of the receipt for a producer's newest record, unless it wants none or has one from an earlier leader. An answer in flight draws its own. */
function receiptWay(view: KafkaView, { id, requests }: ProducerView, from: Way['from']): Way[] {
  const last = requests.at(-1)
  if (last === undefined || last.acks === '0' || last.isPoem || last.partition !== chosenPartition(view).id) return []
  const isDue = last.state !== 'ok'
  const isAnswered = view.traffic.some(({ type }) => type === 'ack' || type === 'refusal')
  if (isAnswered || (!isDue && last.epoch !== chosenPartition(view).leaderEpoch)) return []
  return [{ from, to: id, isReceipt: true, isDue, text: isDue ? 'no ack yet' : 'ack' }]
}
