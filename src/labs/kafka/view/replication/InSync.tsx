import { StagePart, useIsFreePlay, useShows } from '../../../../ui/index.ts'
import type { KafkaConfig } from '../../protocol/config.ts'
import { chosenPartition, replicaOn } from '../../view-model/chosen.ts'
import { latestOf, nameOf, wordOf } from '../../view-model/names.ts'
import { lostRecords } from '../../view-model/predict-crash.ts'
import type { PartitionView } from '../../view-model/view-types.ts'
import { isSentAgain } from '../parts/board-lines.ts'
import type { Shown } from '../parts/Clients.tsx'
import { Signs, type SignText } from '../parts/Signs.tsx'

/** A band behind the brokers that are in sync. Neighbours share one. */
export function InSync({ view, layout: { racks, isRoomy } }: Shown) {
  const { isr } = chosenPartition(view)
  const isIn = (i: number) => isr.includes(view.controller.brokers[i]?.id ?? '')
  const pad = isRoomy ? 12 : 4
  return (
    <StagePart name="inSync">
      {racks.map(({ box, keeper }, i) => {
        if (!isIn(i) || isIn(i - 1)) return null
        const last = racks[racks.findIndex((_, j) => j >= i && !isIn(j + 1))]?.box ?? box
        const x = Math.min(box.x - pad, keeper.x - keeper.size * 0.58)
        const y = box.y - 9
        const width = last.x + last.width + pad - x
        return <rect key={box.x} className="kafka-in-sync" {...{ x, y, width }} height={box.height + 16} rx={14} />
      })}
    </StagePart>
  )
}

/** acks, min.insync.replicas and the size of the in-sync set, and the latest loss. */
export function ReplicationSigns({ view, world, layout, isBroken }: Shown & { isBroken: boolean }) {
  const { acks } = world.config as KafkaConfig
  const partition = chosenPartition(view)
  const { isr, replicas, minInsync } = partition
  const losses = lostRecords(view).filter((one) => !isSentAgain(view, one))
  const loss = latestOf(losses)
  const isMany = useIsFreePlay() && losses.length > 1
  const mark = isBroken ? '✕' : '⚠\uFE0E'
  const lost = isMany ? `${losses.length} records` : `“${wordOf(loss?.value ?? '').slice(0, 16)}”`
  const isShort = isr.length < minInsync
  const hasMinimum = useShows('minInsync')
  const hasBand = useShows('inSync')
  const hasEnds = useShows('ends', false)
  const hasSequences = useShows('sequences', false)
  const count = `${isr.length} of ${replicas.length}`
  const remark = isShort ? ', too few' : view.controller.status === 'up' ? '' : ', list frozen'
  const inSync = [`In sync: ${count}${remark}`, `${count} in sync`, `${isr.length} in sync`]
  const fate = `${loss?.acks === '0' ? 'sent' : 'acknowledged'}, then lost`
  const lossWords = [`${mark} ${lost}: ${fate}`, `${mark} ${lost} ${isMany ? '' : 'is '}lost`]
  const signs: (SignText | false)[] = [
    { text: [`acks=${acks}`] },
    hasMinimum &&
      (acks === 'all' || isShort) && { text: [`min.insync.replicas=${minInsync}`, `min.insync=${minInsync}`] },
    hasSequences && sequenceSign(partition),
    hasBand && { text: inSync, tone: isShort ? 'allowed' : 'sync' },
    loss !== undefined && { text: lossWords, tone: isBroken ? 'broken' : 'allowed' },
    duplicateSign(partition),
    conflictSign(partition),
  ]
  const rule = hasEnds && watermarkSign(partition)
  return <Signs signs={rule ? [rule] : signs.filter((sign) => sign !== false)} width={layout.width} />
}

/** The log ends of the in-sync replicas, as the leader knows them. */
function watermarkSign(partition: PartitionView): SignText | false {
  const leader = replicaOn(partition, partition.leader)
  if (leader === undefined) return false
  const ends = partition.isr
    .toSorted()
    .map((id) => (id === leader.broker ? leader : leader.followers.find((one) => one.id === id))?.end ?? 0)
  const least = `min(${ends.join(', ')}) = ${Math.min(...ends)}`
  return { text: [`Shortest log in sync: ${least}`, least], tone: 'sync' }
}

function sequenceSign(partition: PartitionView): SignText | false {
  const cells = replicaOn(partition, partition.leader)?.cells ?? []
  const next = (cells.at(-1)?.sequence ?? -1) + 1
  const whose = next < cells.length ? 'the new' : 'this'
  return next > 0 && { text: [`The leader expects #${next} from ${whose} producer`, `Expects #${next}`] }
}

/** Two brokers that have committed different records at one offset. */
function conflictSign(partition: PartitionView): SignText | false {
  const leader = replicaOn(partition, partition.leader)
  for (const { broker, cells, highWatermark, role, leaderEpoch } of partition.replicas) {
    const own = cells.find(({ isShared, offset }) => !isShared && offset < highWatermark)
    const other = leader?.cells.find(({ offset }) => offset === own?.offset && offset < leader.highWatermark)
    if (!own || !other || role !== 'follower' || leaderEpoch !== partition.leaderEpoch) continue
    const [a, b] = [other, own].map(({ value }) => `“${wordOf(value).slice(0, 12)}”`)
    const both = `${a} on ${nameOf(partition.leader ?? '')}, ${b} on ${nameOf(broker)}`
    return { text: [`✕ Offset ${own.offset}: ${both}`, `✕ ${a} or ${b}?`], tone: 'broken' }
  }
  return false
}

/** One send that the leader has appended twice. */
function duplicateSign(partition: PartitionView): SignText | false {
  const cells = replicaOn(partition, partition.leader)?.cells.filter(({ marker }) => marker === null) ?? []
  const twice = cells.findLast(({ producer, line, value }, i) =>
    cells.slice(0, i).some((one) => one.producer === producer && one.line === line && one.value === value),
  )
  if (twice === undefined || partition.isInternal) return false
  const word = `⚠\uFE0E “${wordOf(twice.value).slice(0, 16)}”`
  const isOften = cells.filter(({ producer, line }) => producer === twice.producer && line === twice.line).length > 2
  return {
    text: isOften ? [`${word} is stored repeatedly`, `${word} repeats`] : [`${word} is stored twice`, `${word} twice`],
    tone: 'allowed',
  }
}
