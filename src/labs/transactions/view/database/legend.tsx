import type { Sign as LegendSign } from '../../../../ui/lab-view.ts'
import { Padlock, paint, Sign } from '../Label.tsx'

const box = { x: -26, y: -14, width: 52, height: 28, rx: 8, stroke: paint('blue'), strokeWidth: 2 }

export const legend: readonly LegendSign[] = [
  {
    sign: (
      <>
        <rect {...box} fill={paint('panel')} />
        <path d="M6,-7l12,7 -12,7z" fill={paint('blue')} />
      </>
    ),
    says: 'The next statement of a session. Click it to run it.',
  },
  {
    sign: <rect {...box} fill={paint('blue-soft')} strokeDasharray="5 4" />,
    says: 'A version of a row, in the colour of its writer. It is dashed until that transaction commits.',
  },
  {
    sign: (
      <g transform="translate(0 5) scale(0.55)">
        <Padlock tone="blue" />
      </g>
    ),
    says: 'A lock, in the colour of the transaction or order that holds it. A small, pale one is a read lock.',
  },
  {
    sign: (
      <path className="tx-line-art" d="M-24,8Q0,-18 24,8m-11,-2l11,2 0,-11" stroke={paint('bad')} strokeWidth={3} />
    ),
    says: 'One transaction must come before another. Red arrows form a cycle: no serial order gives this result.',
  },
  {
    sign: <Sign name="cross" tone="bad" scale={1.5} />,
    says: 'On a transaction: it was aborted. On a level: it allows the anomaly.',
  },
]
