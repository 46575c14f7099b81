import { Person, type Sign as LegendSign, Stroke } from '../../../../ui/index.ts'
import { Padlock, paint, Play } from '../marks.tsx'

const box = { x: -26, y: -14, width: 52, height: 28, rx: 8, stroke: paint('blue'), strokeWidth: 2 }

export const legend: readonly LegendSign[] = [
  {
    sign: <Person y={26} size={52} who="Ben" />,
    says: 'A session of the database. Its clipboard shows the rows as its transaction sees them.',
  },
  { sign: <Play tone="blue" scale={1.3} />, says: 'The next statement of a session. Click it to run it.' },
  {
    sign: <rect {...box} fill={paint('blue-soft')} strokeDasharray="5 4" />,
    says: 'A version of a row, in the colour of its writer. It is dashed until that transaction commits.',
  },
  {
    sign: <Padlock tone="blue" y={5} scale={0.55} />,
    says: 'A lock, marked with the colour of the transaction or order that holds it. A small, pale one is a read lock.',
  },
  {
    sign: <Stroke d="M-24,0h48m-9,-7l9,7 -9,7" color={paint('bad')} width={3} />,
    says: 'One transaction must come before another. Red arrows form a cycle: no serial order gives this result. Dotted ones are a cycle that an abort has prevented.',
  },
]
