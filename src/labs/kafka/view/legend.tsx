import { hueColor } from '../../../ui/hue.ts'
import type { Sign } from '../../../ui/lab-view.ts'
import { Crown, Pill } from '../../../ui/stage/scene/shapes.tsx'
import { Parcel } from './groups/Lanes.tsx'
import { Flag } from './parts/icons.tsx'
import { type RecordLook, RecordShape } from './parts/RecordShape.tsx'

const record = (look: Partial<RecordLook>) => (
  <RecordShape word="fox" hue={1} state="solid" width={52} height={32} {...look} />
)

const parcel = (isDone: boolean) => (
  <g transform="translate(24 18)">
    <Parcel offset={0} value={null} isDone={isDone} hue={1} belt={{ size: 36, pitch: 48 }} />
  </g>
)

export const legend: readonly Sign[] = [
  { sign: <Crown y={10} color={hueColor(1)} />, says: 'The broker that leads the partition. Writes go to it.' },
  {
    sign: (
      <g className="kafka-band">
        <rect x={-26} y={-16} width={52} height={32} rx={10} />
      </g>
    ),
    says: 'The in-sync replicas. Each has every committed record.',
  },
  { sign: record({}), says: 'A committed record. Its colour is its leader epoch, or its transaction.' },
  {
    sign: record({ state: 'open', isAcknowledged: true }),
    says: 'Not committed yet, so consumers do not get it. The tick means acknowledged.',
  },
  { sign: record({ state: 'lost' }), says: 'Acknowledged and lost: the current leader has no copy.' },
  { sign: record({ isInMemory: true }), says: 'Not on disk yet. A power failure would lose this copy.' },
  {
    sign: (
      <g className="kafka-watermark">
        <path d="M0 -18V18" />
      </g>
    ),
    says: 'The leader’s high watermark. Records before it are committed.',
  },
  {
    sign: (
      <g className="kafka-stable">
        <path d="M0 -18V18" />
      </g>
    ),
    says: 'The last stable offset. An open transaction begins here, and read_committed consumers wait.',
  },
  {
    sign: record({ word: 'abort', hue: null, state: 'marker' }),
    says: 'A marker that commits or aborts a transaction in this partition.',
  },
  { sign: parcel(false), says: 'A record that waits for the group. It moves through its reader’s gate.' },
  { sign: parcel(true), says: 'A processed record, in its reader’s colour. It stays in the log.' },
  { sign: <Flag x={-5} y={-14} height={28} />, says: 'The group’s committed offset. A new reader starts here.' },
  {
    sign: <Pill text="fox" color={hueColor(1)} />,
    says: 'A record on its way. Fetches and heartbeats are only in the timeline.',
  },
]
