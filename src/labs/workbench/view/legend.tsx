import { hueColor, Machine, Pill, type Sign } from '../../../ui/index.ts'

export const legend: readonly Sign[] = [
  {
    sign: <Machine size={44} text="n0" color="var(--blue)" status="up" />,
    says: 'A server with the first field of its state. The small arc beside it is its next timer.',
  },
  {
    sign: <Machine size={44} text="n0" color={hueColor(2)} filled crowned status="up" />,
    says: 'The field “role” is “leader”. The colour follows the field “term”.',
  },
  {
    sign: <Machine size={44} text="n0" color="var(--dim)" status="down" />,
    says: 'A crashed server. It keeps only what it has saved.',
  },
  {
    sign: <Pill text="read" color="var(--violet)" />,
    says: 'A request of a client. Replies are outlined, and messages without data are dots.',
  },
]
