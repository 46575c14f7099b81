import { hueColor } from '../../../ui/hue.ts'
import type { Sign } from '../../../ui/lab-view.ts'
import { Pill } from '../../../ui/stage/scene/shapes.tsx'
import { Unit } from './cluster/Machine.tsx'

export const legend: readonly Sign[] = [
  {
    sign: <Unit r={24} name="n0" color="var(--blue)" status="up" />,
    says: 'A server with the first field of its state. The arc around it is its next timer.',
  },
  {
    sign: <Unit r={24} name="n0" color={hueColor(2)} filled status="up" />,
    says: 'The field “role” is “leader”. The colour follows the field “term”.',
  },
  {
    sign: <Unit r={24} name="n0" color="var(--dim)" status="down" />,
    says: 'A crashed server. It keeps only what it has saved.',
  },
  {
    sign: <Pill text="read" color="var(--violet)" />,
    says: 'A request of a client. Replies are outlined, and messages without data are dots.',
  },
]
