import type { Sign } from '../../../ui/lab-view.ts'
import { Pill } from '../../../ui/stage/scene/shapes.tsx'
import { Figure } from './council/Figure.tsx'
import { Chip, Slip } from './replicas/Phases.tsx'

const REQUEST = 'c1:1 x = 1'

const general = (isTraitor: boolean) => (
  <g transform="translate(0 28)">
    <Figure size={56} isTraitor={isTraitor} does={null} />
  </g>
)

export const legend: readonly Sign[] = [
  { sign: general(false), says: 'A loyal general. It raises a sword to attack, and a white flag to retreat.' },
  { sign: general(true), says: 'A mask marks a traitor, who may say anything to anybody.' },
  { sign: <Pill text="job" color="var(--dim)" />, says: 'A message. Click it to drop or delay it.' },
  {
    sign: <Chip width={56} height={26} digest={REQUEST} />,
    says: 'PBFT: a request. Its messages have the same colour.',
  },
  {
    sign: <Slip width={50} height={46} digest={REQUEST} from="r1" />,
    says: 'PBFT: a prepare, with its sender and the value that it was told.',
  },
]
