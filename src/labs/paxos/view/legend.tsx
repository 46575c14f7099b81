import type { Sign } from '../../../ui/lab-view.ts'
import { Disc, Pill } from '../../../ui/stage/scene/shapes.tsx'
import { CellMark } from './stage/Board.tsx'
import type { Cell } from './stage/rows.ts'

const cell = (look: Cell['look'], text: string) => (
  <CellMark cell={{ look, hue: 1, texts: [text], tooltip: text }} width={60} height={32} />
)

export const legend: readonly Sign[] = [
  {
    sign: <Disc r={22} name="n1" color="var(--blue)" filled />,
    says: 'A proposer, in the colour of the value that it wants.',
  },
  { sign: <Disc r={22} name="n2" color="var(--dim)" />, says: 'An acceptor. Its column shows what is on its disk.' },
  { sign: cell('outline', 'P'), says: 'Promised: it will vote in no lower ballot.' },
  { sign: cell('solid', 'blue'), says: 'A vote. In a log: a chosen command, with a tick once it is executed.' },
  { sign: cell('closed', 'no vote'), says: 'It has promised a higher ballot, so it can never vote here.' },
  {
    sign: <Pill text="blue" color="var(--blue)" />,
    says: 'A message that carries a value. Click it to drop or delay it.',
  },
]
