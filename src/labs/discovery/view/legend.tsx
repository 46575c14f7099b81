import type { Sign } from '../../../ui/lab-view.ts'
import { Disc, Pill } from '../../../ui/stage/scene/shapes.tsx'

export const legend: readonly Sign[] = [
  { sign: <Pill color="var(--blue)" />, says: 'A request or its reply, in the colour of the instance.' },
  {
    sign: <path className="sd-result" data-ok="false" d="M-5 -5 5 5M5 -5 -5 5" />,
    says: 'A failed request. Each address shows its last three results.',
  },
  {
    sign: <Disc r={16} name="m1" color="var(--grey)" />,
    says: 'The agent on a machine. It is red while its health check fails.',
  },
  { sign: <Disc r={16} name="r1" color="var(--grey)" />, says: 'A registry server. The leader has a crown.' },
]
