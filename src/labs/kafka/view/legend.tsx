import { Crown, Pill, type Sign, Stroke } from '../../../ui/index.ts'
import { Flag } from './groups/Belts.tsx'
import { Parcel, type ParcelLook } from './parts/Parcel.tsx'
import { Goods } from './transactions/Boot.tsx'
import { Cage } from './transactions/Cage.tsx'
import './transactions/transactions.css'

const record = (look: Partial<ParcelLook>) => <Parcel word="fox" hue={1} width={48} height={32} {...look} />

export const legend: readonly Sign[] = [
  { sign: <Crown y={10} color="#f0b429" />, says: 'The broker that leads the partition. Writes go to it.' },
  { sign: record({}), says: 'A committed record. The colour of its tape is its leader epoch, or its transaction.' },
  {
    sign: record({ state: 'open', isAcknowledged: true }),
    says: 'Not committed yet, so consumers do not get it. The tick means acknowledged.',
  },
  {
    sign: record({ state: 'lost' }),
    says: 'Acknowledged and lost: the latest leader has no copy. Amber if the settings allow that, and red if not.',
  },
  { sign: record({ isInMemory: true }), says: 'Not on disk yet. A power failure would lose this copy.' },
  {
    sign: <Stroke d="M-24 0H24" color="var(--teal)" width={7} />,
    says: 'The high watermark, across the in-sync replicas. Records below it are committed.',
  },
  {
    sign: <Cage box={{ x: -22, y: -14, width: 36, height: 28 }} way={1} isLocked />,
    says: 'Records from the last stable offset on. A transaction is open there, and read_committed consumers wait.',
  },
  {
    sign: <Goods word="abort" state="marker" width={58} height={36} />,
    says: 'A marker that commits or aborts a transaction in this partition.',
  },
  {
    sign: record({ word: '', state: 'done' }),
    says: 'A processed record, in its reader’s colour. It stays in the log.',
  },
  {
    sign: (
      <g transform="translate(-4 16)">
        <Flag size={28} />
      </g>
    ),
    says: 'The group’s committed offset. A new reader starts here.',
  },
  {
    sign: <Pill text="fox" color="var(--orange)" />,
    says: 'A record on its way. Fetches and heartbeats are only in the timeline.',
  },
]
