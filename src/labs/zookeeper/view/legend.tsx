import { Crown, LogCell, Pill, Plate, type Sign } from '../../../ui/index.ts'
import { colorOf } from './colors.ts'
import { Bell, Key } from './marks.tsx'

export const legend: readonly Sign[] = [
  {
    sign: <Plate width={48} height={28} fill="var(--green-soft)" stroke="var(--green)" />,
    says: 'An ephemeral znode, in the colour of the client whose session keeps it alive.',
  },
  {
    sign: <circle r={9} fill="none" stroke="var(--green)" strokeWidth={18} strokeDasharray="40 57" opacity={0.45} />,
    says: 'The time that a session has left at the leader. Heartbeats refill it.',
  },
  { sign: <Bell x={0} y={0} r={18} client="c3" />, says: 'A watch, in the colour of its client. It fires once.' },
  {
    sign: <Key number={1} color={colorOf('c3')} r={12} />,
    says: 'A fencing token. The file refuses a number below the highest that it has seen.',
  },
  { sign: <Crown y={10} color="var(--dim)" />, says: 'The leader of the ensemble.' },
  {
    sign: <Pill text="ok" color="var(--blue)" hollow />,
    says: 'A message. Answers are outlined, and heartbeats are small dots.',
  },
  {
    sign: <LogCell id="sign" text="(1, 2)" label="A transaction" hue={1} committed={false} width={58} height={32} />,
    says: 'In a log: a transaction that is not committed there yet. Its colour is its epoch.',
  },
]
