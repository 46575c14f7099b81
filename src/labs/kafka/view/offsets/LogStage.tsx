import { Label, type LabProps, Scene, StagePart, Table, useLayout } from '../../../../ui/index.ts'
import { isBoot } from '../../view-model/boots.ts'
import { chosenPartition, shownCopy } from '../../view-model/chosen.ts'
import { partitionName, wordOf } from '../../view-model/names.ts'
import type { CellView, KafkaView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'
import { Member } from '../groups/Members.tsx'
import { FitWindow } from '../parts/FitWindow.tsx'
import { Warehouse } from '../parts/Warehouse.tsx'
import { Goods } from '../transactions/Boot.tsx'
import { Cage } from '../transactions/Cage.tsx'
import { offsetLayout, type Shelf } from './offset-layout.ts'
import { Flag, Plank, ShelfName, Stamp } from './PartitionShelf.tsx'
import { decisionTable } from './rule-table.ts'
import './offsets.css'
import '../groups/groups.css'
import '../transactions/transactions.css'

const least = (narrow: boolean) => (narrow ? { width: 340, height: 400 } : { width: 860, height: 280 })

/** One partition up close, for consumers without a group: who has read each record, and the last stable offset. */
export function LogStage(props: LabProps<KafkaView>) {
  const { view, world, setWindow } = props
  const table = view.transactions && decisionTable(view)
  const consumers = view.consumers.length
  const rows = table ? table.rows.length + 1 : 0
  const layout = useLayout(offsetLayout, { partitions: 1, consumers, top: 0, rows, places: 4 })
  return (
    <Scene
      {...props}
      label="One partition and its readers"
      className="kafka"
      {...{ layout, least }}
      cuts="none"
      message={() => null}
      under={(laid) => <Warehouse {...laid} />}
    >
      {({ shelves: [shelf], desks, slate }) => (
        <>
          <FitWindow cells={16} view={view} setWindow={setWindow} />
          {table && <Table {...table} box={slate} />}
          {shelf && <Records view={view} shelf={shelf} />}
          {view.consumers.map(({ id, status, processed }, i) => {
            const seat = desks[i]
            const look = { mood: processed > 0 ? 'happy' : 'calm', packed: Math.min(processed, 3) } as const
            return seat && <Member key={id} {...{ id, status }} {...look} {...seat} label={describe(view, world, id)} />
          })}
        </>
      )}
    </Scene>
  )
}

function Records({ view, shelf }: { view: KafkaView; shelf: Shelf }) {
  const { x, places, pitch, size } = shelf
  const partition = chosenPartition(view)
  const { id } = partition
  const cells = shownCopy(partition)?.cells.slice(-places) ?? []
  const first = cells[0]?.offset ?? 0
  const stable = view.transactions?.blocked.find((one) => one.partition === id)?.offset
  const readersOf = ({ offset }: CellView) =>
    view.consumers.flatMap(({ id: reader, recent }) =>
      recent.some((one) => one.partition === id && one.offset === offset) ? reader : [],
    )
  return (
    <>
      <Plank shelf={shelf} first={first} color="var(--grey)" ink="var(--on-strong)" />
      <ShelfName shelf={shelf} name={[partitionName(id), id]} />
      {cells.map((cell, i) => (
        <Entry
          key={cell.offset}
          cell={cell}
          began={cells.find(({ producer }) => producer === cell.producer) ?? cell}
          readers={readersOf(cell)}
          isStuck={cell.offset >= (stable ?? Infinity)}
          shelf={{ ...shelf, x: x + (i + 0.5) * pitch }}
        />
      ))}
      {stable !== undefined && (
        <StagePart name="stable">
          <g className="kafka-stable">
            <Flag shelf={shelf} place={stable - first} text={`last stable offset: ${stable}`} above={size + 4} />
          </g>
        </StagePart>
      )}
    </>
  )
}

/** `began` is its producer's first record on the shelf, after which a marker is named. */
function Entry(props: { cell: CellView; began: CellView; readers: readonly string[]; isStuck: boolean; shelf: Shelf }) {
  const { cell, began, readers, isStuck, shelf } = props
  const { offset, value, marker, transaction } = cell
  const { x, y, pitch, size, plank } = shelf
  const isOpen = transaction === 'open' && marker === null
  const isAborted = transaction === 'aborted'
  const owner = isBoot(began.value) ? `for ${began.value.split(' ')[0]}` : 'marker'
  const note = marker ? owner : isOpen ? 'pending' : isAborted ? 'aborted' : isStuck ? 'stuck' : ''
  const state = marker ? 'marker' : isAborted ? 'aborted' : 'solid'
  const look = { word: marker ?? wordOf(value), state, isUnsealed: readers.length === 0 } as const
  const label = `${offset}: ${marker ?? value} ${note}, read by ${readers.join(' and ') || 'nobody'}`
  return (
    <g transform={`translate(${x} ${y})`} role="img" aria-label={label}>
      <Goods {...look} y={-size / 2} width={pitch * 0.76} height={size} />
      {isOpen && (
        <Cage box={{ x: -pitch * 0.37, y: 2 - size, width: pitch * 0.7, height: size - 6 }} way={1} isLocked />
      )}
      {readers.length === 0 && <Label text={note} y={plank + 18} width={pitch - 12} size={21} weight={700} />}
      {readers.map((id, i) => (
        <Stamp key={id} id={id} x={0} y={plank + 17 + i * 25} width={64} />
      ))}
    </g>
  )
}
