import type { Sign } from '../../../ui/lab-view.ts'
import { Pill } from '../../../ui/stage/scene/shapes.tsx'
import { Portrait } from './council/Portrait.tsx'
import { Chip } from './replicas/Round.tsx'

const CHIP = { width: 56, height: 26, hue: 1 }

export const legend: readonly Sign[] = [
  { sign: <Portrait r={24} isTraitor={false} />, says: 'A loyal general.' },
  { sign: <Portrait r={24} isTraitor />, says: 'A mask marks a traitor, who may say anything to anybody.' },
  { sign: <Pill text="job" color="var(--dim)" />, says: 'A message. Click it to drop or delay it.' },
  {
    sign: <Chip {...CHIP} text="2 of 3" isDone={false} />,
    says: 'PBFT: the matching votes that a replica has, and needs.',
  },
  { sign: <Chip {...CHIP} text="x = 1" isDone />, says: 'PBFT: a request. Its messages have the same colour.' },
]
