import { Person, Plate, type Sign as LegendSign } from '../../../../ui/index.ts'
import { paint, Sign, type SignName } from '../marks.tsx'

const stamp = (name: SignName) => (
  <>
    <circle r={18} fill={paint('blue')} />
    <Sign name={name} tone="on-strong" />
  </>
)

export const shopLegend: readonly LegendSign[] = [
  {
    sign: <Person who="Ada" y={27} size={56} />,
    says: 'A customer. Their order’s locks and saga steps are marked with their colour. Click one to follow that order.',
  },
  {
    sign: <Plate width={52} height={32} rx={6} fill="none" stroke={paint('dim')} dashed />,
    says: 'An order’s change in one database: dashed while it is only in memory, and solid once it is on disk.',
  },
  { sign: stamp('tick'), says: 'A saga’s step has committed. On a phone, it also marks a yes vote and a commit.' },
  { sign: stamp('undo'), says: 'A compensation: a new transaction that undoes a step of a saga.' },
]
