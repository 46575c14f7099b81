import type { Flying } from '../../../../kit/index.ts'
import { curved, hueColor, type LabProps, type Look, Marks, Scene, straight, useLayout } from '../../../../ui/index.ts'
import { consumerHue } from '../../view-model/hues.ts'
import { sharesOf } from '../../view-model/shares.ts'
import type { GroupView, KafkaView } from '../../view-model/view-types.ts'
import { seated } from '../groups/shares.ts'
import { groupSigns } from '../groups/signs.ts'
import { FitWindow } from '../parts/FitWindow.tsx'
import { recordsLook } from '../parts/look.ts'
import { Signs, SIGNS_HEIGHT } from '../parts/Signs.tsx'
import { Tabs } from '../parts/Tabs.tsx'
import { Warehouse } from '../parts/Warehouse.tsx'
import { Consumers, Producers, Servers } from './Cast.tsx'
import { FLOOR, type ReaderLayout, readerLayout, SHELF } from './reader-layout.ts'
import { ReaderShelf } from './ReaderShelf.tsx'

/** The newest records whose values the shelves can show. */
const CELLS = 40

/** Each partition with its reader, and between bookmark and read position the records that a crash repeats or skips. */
export function ReaderStage(props: LabProps<KafkaView>) {
  const { view, world, setWindow } = props
  const group = view.groups[0] as GroupView
  const shares = sharesOf(view, group)
  const owners = shares.map(({ owner }) => owner)
  const top = SIGNS_HEIGHT + (view.transactions === null ? 16 : 46)
  const others = seated(view).flatMap(({ id }) => (owners.includes(id) ? [] : id))
  const layout = useLayout(readerLayout, { top, owners, others })
  return (
    <Scene
      {...props}
      label="The consumer group and its partitions"
      className="kafka"
      layout={layout}
      least={(narrow) => ({
        width: narrow ? 340 : 860,
        height: top + shares.length * SHELF + FLOOR * (narrow ? 2 : 1),
        isRigid: true,
      })}
      message={(flight, laid) => lookOf(view, flight, laid)}
      under={({ width, height, floor, hall, narrow }) => (
        <>
          <Warehouse {...{ width, height, floor }} unit={0.6} />
          {!narrow && <rect className="kafka-back" {...hall} rx={16} />}
        </>
      )}
    >
      {(laid) => (
        <>
          <FitWindow cells={CELLS} view={view} setWindow={setWindow} />
          <Signs signs={groupSigns(group, 'commit', shares.length > 1)} width={laid.width} />
          {view.transactions !== null && <Tabs {...props} mode="group" x={12} width={laid.width - 24} />}
          <Marks label="Partitions" ids={shares.map(({ partition }) => partition.id)}>
            {shares.map((share, index) => (
              <ReaderShelf key={share.partition.id} {...props} {...{ group, share, index }} layout={laid} />
            ))}
          </Marks>
          <Producers {...{ view, world, group }} layout={laid} />
          <Servers {...{ view, world, group }} layout={laid} />
          <Consumers {...{ view, world, group }} layout={laid} />
        </>
      )}
    </Scene>
  )
}

/** Records travel to and from their shelf, and the group's requests to and from the coordinator. */
function lookOf(view: KafkaView, { id, from, to }: Flying, { shelves, spots, hall }: ReaderLayout): Look | null {
  const traffic = view.traffic.find((one) => one.id === id)
  if (traffic === undefined) return null
  const { type, values, partition } = traffic
  if (type === 'member' || type === 'save') {
    const text = type === 'save' ? `commit ${values.join(', ')}` : values[0]
    return { text, color: hueColor(consumerHue(from)), hollow: true }
  }
  if (type === 'assignment') return { text: `read ${values.join(', ') || 'nothing'}`, color: 'var(--violet)' }
  const shelf = shelves[Number(partition?.slice(1))]
  const sender = spots.get(from)
  if (type !== 'records' || shelf === undefined || sender === undefined) return null
  const at = { x: shelf.x, y: shelf.y - shelf.size / 2 }
  if (from.startsWith('w')) return { ...recordsLook(traffic), route: curved(sender, at) }
  if (!to.startsWith('c')) return null
  return { ...recordsLook(traffic), route: straight({ ...at, x: (shelf.x + hall.x) / 2 }, { ...at, x: hall.x + 10 }) }
}
