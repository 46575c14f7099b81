import { useCallback } from 'react'
import { Label, type LabProps, Move, type Room, Scene, StagePart, Table } from '../../../../ui/index.ts'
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
import { Flag, Plank, Stamp } from './PartitionShelf.tsx'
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
  const layout = useCallback(
    (room: Room) => offsetLayout(room, { partitions: 1, consumers, top: 0, rows, places: 4 }),
    [consumers, rows],
  )
  return (
    <Scene
      {...props}
      label="One partition and its readers"
      className="kafka"
      {...{ layout, least }}
      cuts="none"
      message={() => null}
      under={({ width, height, floor, unit }) => <Warehouse {...{ width, height, floor, unit }} />}
    >
      {({ shelves: [shelf], desks, slate }) => (
        <>
          <FitWindow cells={16} view={view} setWindow={setWindow} />
          {table && <Table {...table} box={slate} />}
          {shelf && <Records view={view} shelf={shelf} />}
          {view.consumers.map(({ id, status, processed }, i) => {
            const seat = desks[i]
            const look = {
              mood: processed > 0 ? 'happy' : 'calm',
              packed: Math.min(processed, 3),
            } as const
            return seat && <Member key={id} {...{ id, status }} {...look} {...seat} label={describe(view, world, id)} />
          })}
        </>
      )}
    </Scene>
  )
}

function Records({ view, shelf }: { view: KafkaView; shelf: Shelf }) {
  const { box, x, y, places, pitch, size } = shelf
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
      <Label
        text={[partitionName(id), id]}
        x={box.x}
        y={y - 14}
        anchor="start"
        width={x - box.x - 6}
        size={17}
        weight={680}
      />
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
          <Move x={x + Math.max(0, stable - first) * pitch} y={y}>
            <g className="kafka-stable">
              <Flag text={`last stable offset: ${stable}`} above={size + 4} room={(places - stable + first) * pitch} />
            </g>
          </Move>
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
  const label = `${offset}: ${marker ?? value} ${note}, read by ${readers.join(' and ') || 'nobody'}`
  return (
    <g transform={`translate(${x} ${y})`} role="img" aria-label={label}>
      <g transform={`translate(0 ${-size / 2})`}>
        <Goods
          word={marker ?? wordOf(value)}
          hue={null}
          state={state}
          isUnsealed={readers.length === 0}
          width={pitch * 0.76}
          height={size}
        />
      </g>
      {isOpen && (
        <Cage box={{ x: -pitch * 0.37, y: 2 - size, width: pitch * 0.7, height: size - 6 }} way={1} isLocked />
      )}
      {readers.length === 0 && <Label text={note} y={plank + 18} width={pitch - 12} size={21} weight={700} />}
      {readers.map((id, i) => (
        <g key={id} transform={`translate(0 ${plank + 17 + i * 25})`}>
          <Stamp id={id} width={64} />
        </g>
      ))}
    </g>
  )
}
