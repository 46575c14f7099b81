import { Machine, Pill, type Sign, Tag } from '../../../ui/index.ts'
import { RoundPlate } from './circle/Key.tsx'
import { ownerColor } from './colours.ts'
import { READ, WRITE } from './stage/messages.ts'

const band = (color: string) => (
  <rect x={-24} y={-16} width={48} height={32} rx={10} fill="none" strokeWidth={3} style={{ stroke: color }} />
)

export const legend: readonly Sign[] = [
  {
    sign: <Machine size={40} text="n1" color={ownerColor(0)} face="calm" status="up" />,
    says: 'A server. On the ring it stands at its token, and you can drag it along.',
  },
  {
    sign: <path d="M-24 10A26 26 0 0 1 24 10" fill="none" stroke={ownerColor(0)} strokeWidth={12} />,
    says: 'An arc of hashes, in the colour of the server whose token ends it.',
  },
  {
    sign: <RoundPlate name="" size={14} color={ownerColor(0)} />,
    says: 'A key, in the colour of its first server. Click it, or its row in the table, to see its way clockwise to its owners.',
  },
  { sign: band(WRITE), says: 'The servers that confirmed the latest write. In Shards, solid blocks are writes.' },
  {
    sign: band(READ),
    says: 'The servers that answered the latest read; one in both bands glows. In Shards, outlined blocks are reads.',
  },
  { sign: <Tag text="hint" color="var(--ok)" dashed />, says: 'A write that a server keeps for an unreachable owner.' },
  {
    sign: <Pill text="x = 7" color={WRITE} />,
    says: 'A message with its data. Replies are outlined, and repairs are green.',
  },
]
