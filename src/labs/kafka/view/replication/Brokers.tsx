import { SECOND, shorten } from '../../../../kit/index.ts'
import {
  type Box,
  Crown,
  Label,
  Machine,
  memoByValue,
  middleOf,
  Server,
  type ServerProps,
  useIsFreePlay,
  useShows,
} from '../../../../ui/index.ts'
import type { KafkaConfig } from '../../protocol/config.ts'
import { epochHue } from '../../view-model/hues.ts'
import type { BrokerView, CellView, KafkaView, PartitionView, ReplicaView } from '../../view-model/view-types.ts'
import { lostRecords } from '../../view-model/predict-crash.ts'
import { chosenPartition, countdownOf, replicaOn } from '../../view-model/chosen.ts'
import { describe, roleOf } from '../describe.ts'
import { nameOf, numbered, producerLetter, wordOf } from '../../view-model/names.ts'
import type { Shown } from '../parts/Clients.tsx'
import { Log, recordLabel } from '../parts/Log.tsx'
import type { RackPlace } from '../parts/rack-layout.ts'
import { Sign, type SignProps } from '../parts/Rack.tsx'
import { Timeout } from '../parts/Timeout.tsx'

/** Each broker, with its copy of the chosen partition on its rack. */
export function Brokers(shown: Shown) {
  return (
    <>
      {shown.view.controller.brokers.map((broker, i) => {
        const rack = shown.layout.racks[i]
        return rack && <Broker key={broker.id} {...shown} broker={broker} rack={rack} />
      })}
      <Offsets {...shown} />
    </>
  )
}

const WORDS: Partial<Record<ReturnType<typeof roleOf>, readonly string[]>> = {
  leads: ['leader'],
  'in sync': ['follower, in sync', 'in sync'],
  'was replaced': ['old leader', 'leader'],
  'out of sync': ['out of sync', 'behind'],
  'no copy': ['no copy', 'none'],
  'may lead': ['may lead', 'eligible'],
}

function Broker({ view, world, layout, broker, rack }: Shown & { broker: BrokerView; rack: RackPlace }) {
  const { id, status, crashed } = broker
  const partition = chosenPartition(view)
  const replica = replicaOn(partition, id)
  const role = roleOf(view, id)
  const tone = role === 'leads' ? 'leads' : role === 'down' ? 'bad' : role === 'in sync' || !replica ? 'plain' : 'warn'
  const words = useShows('inSync') || role !== 'in sync' ? WORDS[role] : ['follower', 'copy']
  const hasRival =
    replica?.role === 'leader' &&
    status === 'up' &&
    partition.replicas.some((one) => roleOf(view, one.broker) === 'was replaced')
  const epochs = hasRival
    ? [`${role === 'leads' ? 'leader,' : 'old:'} epoch ${replica.leaderEpoch}`, `epoch ${replica.leaderEpoch}`]
    : []
  const roles = role === 'down' ? (crashed ? ['crashed'] : ['shut down', 'down']) : (words ?? [role])
  const marksMemory = useShows('memory') && (world.config as KafkaConfig).crash === 'power'
  const hasSequences = useShows('sequences', false)
  const records =
    replica?.cells.map((cell, i, cells) => ({
      ...recordOf(view, replica, cell, marksMemory),
      word: numbered(wordOf(cell.value), hasSequences ? cell.sequence : -1, producerLetter(cells, i)),
    })) ?? []
  const leader = replicaOn(partition, partition.leader)
  const above = rack.slots[records.length]
  const server = { id, label: describe(view, world, id), data: { 'data-leader': id === partition.leader || undefined } }
  const sign = { sign: rack.sign, name: nameOf(id), short: id, roles: [...epochs, ...roles], tone } as const
  const isSilent = countdownOf(view, 'fence', id) !== undefined
  return (
    <>
      <Keeper {...{ server, sign }} isDeposed={role === 'was replaced'} place={rack.keeper} />
      <Timeout
        view={view}
        of={id}
        timer={isSilent ? 'fence' : 'lag'}
        x={layout.isRoomy ? rack.sign.x - 40 : rack.sign.x + rack.sign.width - 16}
        y={rack.sign.y + (layout.isRoomy ? 8 : rack.sign.height + 20)}
        text={layout.isRoomy ? (isSilent ? 'session' : 'lag limit') : undefined}
      />
      {above && above.width > 100 && replica && <Remark slot={above} {...{ view, replica, partition }} />}
      <Log
        key={partition.id}
        label={`Log of ${partition.id} on ${id}`}
        partition={partition.id}
        slots={rack.slots}
        records={records}
        places={role === 'in sync' ? (leader?.cells.length ?? 0) : 0}
      />
    </>
  )
}

const strandedOn = ({ status, cells }: ReplicaView): CellView | undefined =>
  status === 'down' && cells.at(-1)?.isShared === false ? cells.at(-1) : undefined

const isSame = (a: CellView | undefined, b: CellView | undefined): boolean =>
  a !== undefined && a.producer === b?.producer && a.line === b.line && a.value === b.value

interface RemarkProps {
  slot: Box
  view: KafkaView
  replica: ReplicaView
  partition: PartitionView
}

/** Why writes make no progress: the leader waits for a silent follower, or has too few replicas in sync. */
function holdUpOf({ view, replica, partition }: RemarkProps): string[] {
  const { broker, status, isInSync } = replica
  const leader = replicaOn(partition, partition.leader)
  const follower = leader?.followers.find(({ id }) => id === broker)
  if (status === 'paused' && isInSync && follower && follower.behindFor >= SECOND / 10)
    return ['silent for', `${(follower.behindFor / SECOND).toFixed(1)} s`]
  const isRefusing = view.traffic.some((one) => one.type === 'refusal' && one.partition === partition.id)
  return replica === leader && isRefusing && partition.isr.length < partition.minInsync
    ? ['refused: too', 'few copies']
    : []
}

/** Points out a record that a power failure has wiped, or that is stranded on a crashed broker, sent again, or only in memory, or else what holds writes up. */
function Remark(props: RemarkProps) {
  const { slot, replica, partition } = props
  const stranded = strandedOn(replica)
  const last = replica.cells.at(-1)
  const isInMemory = useShows('memory', false) && replica.status === 'up' && last?.isFlushed === false
  const isRetry = last?.isShared === true && partition.replicas.some((one) => isSame(strandedOn(one), last))
  const isRetried = replicaOn(partition, partition.leader)?.cells.some((one) => isSame(stranded, one))
  const { x, y } = middleOf(slot)
  const size = Math.max(14, slot.width / 9)
  const isAdrift = useIsFreePlay() && partition.leader === null && replica.status === 'up'
  const doubt = isAdrift && last && last.offset >= replica.highWatermark ? ['unsure if', 'committed ↓'] : null
  const usual = isInMemory ? ['only in', 'memory ↓'] : isRetry ? ['new try ↓'] : (doubt ?? holdUpOf(props))
  const { wiped } = replica
  const gone = wiped && [wiped.count > 1 ? `${wiped.count} records` : `“${shorten(wordOf(wiped.last), 10)}”`, 'wiped']
  const lines = gone ?? (stranded ? [isRetried ? 'earlier try ↓' : 'never copied ↓'] : usual)
  const look = { size, weight: 660, color: isRetry ? 'var(--ok)' : 'var(--bad)' }
  return <Label text={lines.join('\n')} lines={2} from="last" x={x} y={y + slot.height / 2 - 12} {...look} />
}

interface KeeperProps {
  server: Omit<ServerProps, 'children' | 'spot'>
  sign: SignProps
  place: RackPlace['keeper']
  /** It still believes that it leads. */
  isDeposed: boolean
}

/** The broker and its sign open the menu. The records on the rack are buttons of their own. */
const Keeper = memoByValue(function Keeper({ server, sign, place, isDeposed }: KeeperProps) {
  const { x, y, size } = place
  const leads = sign.tone === 'leads'
  const text = size > 50 ? server.id.slice(1) : ''
  const face = leads ? 'happy' : sign.tone === 'warn' ? 'worried' : 'calm'
  return (
    <>
      <Sign {...sign} />
      <Server {...server} spot={{ x, y: y - size * 0.13, width: size * 0.96, height: size * 1.26 }}>
        <g transform={`translate(0 ${size * 0.13})`}>
          <Machine {...{ size, text, face }} color="var(--blue)" crowned={leads} filled={leads} />
          {isDeposed && (
            <g transform="rotate(14)" opacity={0.55} data-deposed>
              <Crown y={-size * 0.53} size={size / 90} color="#b98a1c" />
            </g>
          )}
        </g>
      </Server>
    </>
  )
})

/** The offset of each shelf, beside the last rack. A lesson's first few records need none. */
function Offsets({ view, layout: { racks, narrow, area, unit } }: Shown) {
  const { first } = chosenPartition(view)
  const rack = racks.at(-1)
  const isNeeded = useIsFreePlay() || view.partitions.length > 1 || first > 0
  if (rack === undefined || narrow || !isNeeded) return null
  // Long numbers move onto the rack's post, away from the consumer's board.
  const digits = String(first + rack.slots.length - 1).length
  const x = Math.min(rack.box.x + rack.box.width + 1, area.x + area.width + 26 * unit - 2 - 9 * digits)
  return rack.slots.map(({ y, height }, i) => (
    <text key={y} className="note kafka-offset" x={x} y={y + height / 2 + 8} aria-hidden="true">
      {first + i}
    </text>
  ))
}

function recordOf(view: KafkaView, replica: ReplicaView, cell: CellView, marksMemory: boolean) {
  const { offset, epoch, value, isShared, isFlushed } = cell
  const partition = chosenPartition(view)
  const isThis = (one: KafkaView['exposed'][number]) =>
    one.partition === partition.id && one.producer === cell.producer && one.line === cell.line && one.value === value
  const isLost = lostRecords(view).some(isThis)
  const leader = replicaOn(partition, partition.leader)
  const isCommitted = isShared && offset < Math.max(replica.highWatermark, leader?.highWatermark ?? 0)
  const isAcknowledged =
    !isCommitted &&
    isShared &&
    view.producers.some(
      ({ id, requests }) =>
        id === cell.producer && requests.some((one) => one.line === cell.line && one.offset === offset),
    )
  const stopped = isShared ? 'faded' : 'aborted'
  const state = isLost ? 'lost' : replica.status === 'down' ? stopped : isCommitted ? 'solid' : 'open'
  const label = recordLabel(
    cell,
    isAcknowledged && 'acknowledged',
    isLost ? 'lost' : isCommitted ? 'committed' : 'not committed',
    !isFlushed && 'not flushed',
    !isShared && 'not in the leader’s log',
  )
  const isInMemory = !isFlushed && marksMemory
  return { offset, epoch, label, hue: epochHue(epoch), state, isAcknowledged, isInMemory } as const
}
