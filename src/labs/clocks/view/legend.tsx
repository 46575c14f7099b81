import { Pill, type Sign, StatusBadge, Stroke } from '../../../ui/index.ts'
import { Watch } from './figures/Watch.tsx'
import { planColor } from '../view-model/words.ts'
import { LINK } from './pair/look.ts'

const TUESDAY = planColor('Tuesday')
const THURSDAY = planColor('Thursday')

export const legend: readonly Sign[] = [
  { sign: <circle r={18} fill={TUESDAY} />, says: 'A friend proposes a day. The lane takes that plan’s colour.' },
  {
    sign: <circle r={8} fill="var(--panel)" stroke={TUESDAY} strokeWidth={3} />,
    says: 'A friend sends or receives a message.',
  },
  {
    sign: <Pill text="Thu" color={THURSDAY} />,
    says: 'A message in flight. Drag from one lane to another to send one.',
  },
  {
    sign: (
      <g strokeWidth={6}>
        <path d="M-24-4h48" stroke={TUESDAY} />
        <path d="M-24 4h48" stroke={THURSDAY} />
      </g>
    ),
    says: 'Siblings: two concurrent plans, both kept.',
  },
  {
    sign: (
      <>
        <path d="M-26-18L0 0-26 18z" fill="var(--violet-soft)" />
        <path d="M26-18L0 0 26 18z" fill="var(--gold-soft)" />
      </>
    ),
    says: 'The past (violet) and future (gold) of the circled event. Everything else is concurrent with it.',
  },
  {
    sign: <circle r={18} fill="var(--blue)" />,
    says: 'With two friends, each step is a stone with its timestamp, in the colour of the friend who counts.',
  },
  {
    sign: <Stroke d="M-22 0h44m-10-8l10 8l-10 8" color={LINK} width={4} />,
    says: 'With two friends: one step led to the next. It is faint unless it leads to a compared step.',
  },
  { sign: <StatusBadge status="down" x={0} y={0} />, says: 'Last write wins has dropped this decision.' },
  {
    sign: <Watch r={22} now={0} ahead={200_000} color="var(--blue)" />,
    says: 'A clock. The yellow wedge is its error. One turn is a minute if the time below it has whole seconds, and otherwise a second.',
  },
]
