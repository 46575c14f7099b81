import { hueColor } from '../../../ui/hue.ts'
import type { Sign } from '../../../ui/lab-view.ts'
import { Disc, Pill } from '../../../ui/stage/scene/shapes.tsx'

export const legend: readonly Sign[] = [
  {
    sign: <Disc r={24} name="n0" color="var(--line-strong)" />,
    says: 'A server with the first field of its state. The arc around it is its next timer.',
  },
  {
    sign: <Disc r={24} name="n0" color={hueColor(2)} filled />,
    says: 'The field “role” is “leader”. The colour follows the field “term”.',
  },
  {
    sign: <Disc r={24} name="n0" color="var(--dim)" status="down" />,
    says: 'A crashed server. It keeps only what it has saved.',
  },
  {
    sign: <Pill text="read" color="var(--violet)" />,
    says: 'A request of a client. Replies are outlined, and messages without data are dots.',
  },
]
