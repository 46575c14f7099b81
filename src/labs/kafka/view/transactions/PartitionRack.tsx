import { Label, type LabProps, Mark, middleOf, useIsFreePlay } from '../../../../ui/index.ts'
import type { KafkaConfig } from '../../protocol/config.ts'
import { transactionHue } from '../../view-model/hues.ts'
import type { CellView, KafkaView, PartitionView } from '../../view-model/view-types.ts'
import { shownCopy } from '../../view-model/chosen.ts'
import { nameOf, partitionName, wordOf } from '../../view-model/names.ts'
import { Log, recordLabel } from '../parts/Log.tsx'
import type { RackPlace } from '../parts/rack-layout.ts'
import { Sign } from '../parts/Rack.tsx'
import { showReplicas } from '../selection.ts'
import { Boot, Goods } from './Boot.tsx'
import { isAbandoned, isShop, shownColours, SIDES, storedValues } from '../../view-model/boots.ts'
import { Cage } from './Cage.tsx'
import { around, heldOn, isPaired, shelve } from './shelves.ts'
import { Side } from '../parts/Side.tsx'

/** A partition, with its open transactions caged. Its sign opens its replicas. `way` points to the coordinator. */
export function PartitionRack(props: LabProps<KafkaView> & { partition: PartitionView; rack: RackPlace; way: number }) {
  const { view, world, setWindow, partition, rack, way } = props
  const { id, leader, highWatermark } = partition
  const { sign } = rack
  const isDown = leader === null || shownCopy(partition)?.status === 'down'
  const shelved = shelve(view, partition, rack, way)
  const held = heldOn(shelved)
  const cage = around(held)
  const isLocked = (world.config as KafkaConfig).isolation === 'read_committed'
  const bars = cage && <Cage box={cage} way={way} isLocked={isLocked} />
  const last = shelved.at(-1)
  const isStuck = isLocked && cage !== null && last !== held.at(-1) && last?.cell.marker === null && !isPaired(view)
  const above = isStuck ? rack.slots[shelved.length] : undefined
  const open = () => showReplicas(setWindow, view.partitions.indexOf(partition))
  const isFreePlay = useIsFreePlay()
  const side = !isFreePlay && isShop(view) && sign.width > 84 ? SIDES[Number(id.slice(1))] : undefined
  const host = isDown ? '' : sign.width < 96 ? leader : nameOf(leader)
  const offline = isFreePlay && leader !== null ? [`${nameOf(leader)} is down`, 'offline'] : ['offline']
  const records = shelved.map(({ cell }) => recordOf(cell, highWatermark))
  const roles = isDown ? offline : side ? [`${side} boots`, 'boots'] : [`on ${host}`, host.split(' ').at(-1) ?? '']
  return (
    <>
      {isPaired(view) && <Gaps view={view} rack={rack} side={SIDES[Number(id.slice(1))] ?? ''} />}
      {!isPaired(view) && bars}
      <Log
        label={`Log of ${id}`}
        partition={id}
        slots={shelved.map(({ place }) => place)}
        Shape={Goods}
        records={records}
      />
      {isPaired(view) && bars}
      {above && (
        <Label text={['stuck behind ↓', 'stuck ↓', '']} box={above} size={17} weight={700} color="var(--notice)" />
      )}
      <Mark id={id} label={`Show the replicas of ${id}`} onPress={open}>
        <Sign sign={sign} name={partitionName(id)} short={id} roles={roles} tone={isDown ? 'bad' : 'plain'} />
      </Mark>
      <Side world={world} of={leader} x={sign.x + sign.width - 8} y={sign.y + sign.height + 10} />
    </>
  )
}

/** Outlines the boots that will never come. */
function Gaps({ view, rack, side }: { view: KafkaView; rack: RackPlace; side: string }) {
  const stored = storedValues(view)
  return shownColours(view).map((colour, i) => {
    const value = `${colour} ${side}`
    const shelf = rack.slots[i]
    if (!shelf || stored.includes(value) || !isAbandoned(view, colour)) return null
    const size = Math.min(shelf.height * 0.66, shelf.width * 0.9)
    const { x } = middleOf(shelf)
    return (
      <g key={value}>
        <Boot x={x} y={shelf.y + shelf.height - 3} {...{ size, value }} isMissing />
        {shelf.height > 64 && shelf.width > 90 && (
          <Label text="never sent" x={x} y={shelf.y + shelf.height * 0.2 - 5} size={14} color="var(--dim)" />
        )}
      </g>
    )
  })
}

function recordOf(cell: CellView, highWatermark: number) {
  const { offset, epoch, value, marker, transaction, transactionName } = cell
  const label = recordLabel(cell, marker !== null && 'marker', transaction !== null && `transaction ${transaction}`)
  if (marker !== null) return { offset, epoch, label, word: marker, state: 'marker' } as const
  const isOpen = transaction === 'open' || offset >= highWatermark
  const state = transaction === 'aborted' ? 'aborted' : isOpen ? 'open' : 'solid'
  const hue = transactionName === null ? null : transactionHue(transactionName)
  return { offset, epoch, label, word: wordOf(value), hue, state } as const
}
