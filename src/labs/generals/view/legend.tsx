import { Pill, type Sign } from '../../../ui/index.ts'
import { Warrior } from './figures/Warrior.tsx'
import { Entry } from './replicas/Book.tsx'
import { Confirm } from './replicas/Votes.tsx'

const REQUEST = 'c1:1 x = 1'

const general = (isTraitor: boolean) => (
  <Warrior rank="general" y={28} size={48} hue={isTraitor ? null : 7} isMasked={isTraitor} />
)

export const legend: readonly Sign[] = [
  { sign: general(false), says: 'A loyal general. It raises a sword to attack, and a white flag to retreat.' },
  { sign: general(true), says: 'A mask marks a traitor, who may say anything to anybody.' },
  { sign: <Pill text="job" color="var(--dim)" />, says: 'A message. Click it to drop or delay it.' },
  {
    sign: <Entry width={56} height={26} digest={REQUEST} />,
    says: 'PBFT: a request. Its messages have the same colour.',
  },
  {
    sign: <Confirm r={15} />,
    says: 'PBFT: a vote (prepare) hangs above its sender. This seal on it is that sender’s confirm (commit).',
  },
]
