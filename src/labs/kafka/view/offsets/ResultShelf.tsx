import { Label, useShows } from '../../../../ui/index.ts'
import { shownCopy } from '../../view-model/chosen.ts'
import { wordOf } from '../../view-model/names.ts'
import type { CellView, KafkaView, PartitionView } from '../../view-model/view-types.ts'
import { fencedOf, offsetRecordOf } from '../groups/shares.ts'
import { Parcel } from '../parts/Parcel.tsx'
import { Cage } from '../transactions/Cage.tsx'
import type { Shelf } from './offset-layout.ts'
import { ShelfName } from './PartitionShelf.tsx'

const LOOKS = {
  open: { state: 'open', note: ['pending', 'open'], color: 'var(--ink)' },
  aborted: { state: 'aborted', note: ['aborted', 'void'], color: 'var(--violet)' },
  committed: { state: 'solid', note: ['counts', 'ok'], color: 'var(--ok)' },
} as const

/** The output partition. While a transaction holds a new bookmark, that has a shelf of its own to the right. */
export function ResultShelf({ view, partition, shelf }: { view: KafkaView; partition: PartitionView; shelf: Shelf }) {
  const { box, x, y, places, pitch, size } = shelf
  const saved = offsetRecordOf(view, 'p0')
  const bookmark = useShows('bookmarks', false) || saved?.transaction === 'open' ? saved : undefined
  const refused = view.consumers.flatMap(({ id }) => fencedOf(view, id)?.values.at(-1) ?? []).at(0)
  const count = places - (bookmark ? 3 : 0)
  const results = (shownCopy(partition)?.cells ?? []).filter(({ marker }) => marker === null).slice(-count)
  const right = { ...shelf, places: 1, x: x + (places - 1) * pitch, box: { ...box, x: x + (count + 0.4) * pitch } }
  return (
    <>
      <Records names={['Results', 'out', '']} cells={results} shelf={{ ...shelf, places: count }} />
      {bookmark && <Records names={['Offsets', '']} cells={[bookmark]} shelf={right} />}
      {useShows('epochs', false) && refused !== undefined && results.length < count && (
        <g transform={`translate(${x + (count - 0.45) * pitch} ${y})`} role="img" aria-label={`${refused} refused`}>
          <g transform={`translate(0 ${-size * 0.85}) rotate(14)`}>
            <Parcel word={wordOf(refused)} state="lost" width={pitch * 0.82} height={size} />
          </g>
          <Label text="refused" y={23} size={pitch > 80 ? 17 : 14} weight={700} color="var(--notice)" />
        </g>
      )}
    </>
  )
}

/** Each record, and whether its transaction is open, aborted or committed. */
function Records({ names, cells, shelf }: { names: string[]; cells: readonly CellView[]; shelf: Shelf }) {
  const { box, x, y, places, pitch, size } = shelf
  const from = cells.findIndex(({ transaction }) => transaction === 'open')
  const to = cells.findLastIndex(({ transaction }) => transaction === 'open') + 1
  const said = cells.map(({ value, transaction }) => `${value} ${transaction ?? 'committed'}`).join(', ')
  const cage = { x: x + from * pitch + 5, y: y - size - 20, width: (to - from) * pitch - 6, height: size + 20 }
  const below = { y: size / 2 + 23, width: pitch - 2, size: pitch > 80 ? 17 : 14, weight: 700 }
  return (
    <g role="img" aria-label={`${names[0]}: ${said || 'none'}`}>
      <rect x={box.x - 4} y={y} width={x - box.x + places * pitch + 8} height={8} rx={4} fill="var(--scene-wood)" />
      <ShelfName shelf={shelf} name={names} />
      {from >= 0 && <Cage box={cage} size={Math.min(0.9, pitch / 110)} way={1} isLocked />}
      {cells.map(({ offset, value, transaction }, i) => {
        const { state, note, color } = LOOKS[transaction ?? 'committed']
        return (
          <g key={offset} transform={`translate(${x + (i + 0.5) * pitch} ${y - size / 2})`}>
            <Parcel word={wordOf(value)} state={state} width={pitch * 0.82} height={size} />
            <Label {...below} text={note} color={color} />
          </g>
        )
      })}
    </g>
  )
}
