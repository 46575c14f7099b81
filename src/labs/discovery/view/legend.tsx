import { Cross, Machine, type Sign } from '../../../ui/index.ts'
import { Pile } from './street/Requests.tsx'
import { ENVELOPE, HEART, HELPER } from './street/routes.ts'

export const legend: readonly Sign[] = [
  {
    sign: <path d={ENVELOPE} fill="var(--blue)" />,
    says: 'A request, in the colour of the address that it goes to. Requests and replies take the road.',
  },
  { sign: <Pile x={0} y={14} width={56} count={6} />, says: 'The failed requests at an address.' },
  {
    sign: <Machine size={40} color={HELPER} />,
    says: 'On a roof, the machine’s agent; its ring runs out at the next health check. On a list, a registry server.',
  },
  { sign: <path d={HEART} fill={HELPER} />, says: 'A sign of life, or the renewal of a lease.' },
  {
    sign: <Cross x={0} y={0} r={5} width={2.5} />,
    says: 'A stale address: it is still listed, but nothing serves foo there.',
  },
]
