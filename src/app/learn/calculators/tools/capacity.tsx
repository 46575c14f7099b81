import { range, scaleLinear, sum } from 'd3'
import { flowOf } from '../../../../calculators/facts.ts'
import { calculators } from '../../../../calculators/formulas.ts'
import { DAY, YEAR } from '../../../../calculators/quantity.ts'
import { isNarrow } from '../../../frame/tools/Drawing.tsx'
import { COUNT, type PictureProps, RATE, roundStops, SHARE, TIME, tool } from '../tool.ts'
import { amount, counted, duration, percent, size } from '../words.ts'
import { capacitySentence } from './capacity-sentence.ts'
import { cellsIn, Curve, halves, Robot } from './parts.tsx'
import { QUESTIONS } from '../questions.ts'

type V = { rate: number; work: number; load: number; bytes: number; copies: number }

const { machines, responseTime, storage } = calculators
const MAX_DRAWN = 300
const LOADS = range(1, 20).map((i) => i / 20)

export const capacity = tool<V>({
  id: 'capacity',
  ...QUESTIONS.capacity,
  main: 'rate',
  fields: {
    rate: { ...RATE, label: 'Requests a second', initial: '10k', stops: roundStops(10, 1e6) },
    work: { ...TIME, label: 'Work for each', initial: '5 ms', min: 1e-9, max: DAY, stops: roundStops(0.0001, 1) },
    load: { ...SHARE, label: 'Load limit', initial: '70 %', min: 0.01, max: 0.999, stops: LOADS },
    bytes: { label: 'Stored for each', kind: 'bytes', initial: '1 kB', min: 0, max: 1e12, stops: roundStops(10, 1e6) },
    copies: { ...COUNT, label: 'Copies', initial: '3', max: 1e4, stops: range(1, 8) },
  },
  Picture,
  sentence: capacitySentence,
  note: ({ rate, bytes, copies }) =>
    `Storing ${size(bytes)} × ${amount(copies)} for each request fills ${size(storage(rate, bytes, copies, YEAR))} a year. Assumes random arrivals, and one queue for each machine.`,
  take(facts) {
    const flow = flowOf(facts)
    if (flow === null) return {}
    const requests = facts.metrics.traffic.filter(({ type }) => /^(Client)?Request$/.test(type))
    const bytes = Math.round(sum(requests, (one) => one.bytes) / sum(requests, (one) => one.messages))
    return { rate: flow.rate, ...(bytes > 0 && { bytes }) }
  },
  needs: 'This run has too few requests yet. Switch on the workload.',
})

function Picture({ values: { rate, work, load }, width, height, set }: PictureProps<V>) {
  const [left, right] = halves(width, height)
  const count = machines(rate, work, load)
  const each = 10 ** Math.max(0, Math.ceil(Math.log10(count / MAX_DRAWN)))
  const drawn = Math.ceil(count / each)
  const { cell, columns } = cellsIn(drawn, left.width, height - 80, 72)
  const side = cell * 0.84
  const busy = (rate * work) / count
  // Small cells have room only for the bar.
  const bar = cell >= 34 ? 6 : side
  return (
    <>
      <text className="big" y={28}>
        {counted(count, 'machine')}
      </text>
      {range(drawn).map((i) => (
        <g key={i} transform={`translate(${(i % columns) * cell},${46 + Math.floor(i / columns) * cell})`}>
          {cell >= 34 && (
            <Robot x={side / 2} y={side * 0.46} size={side * 0.72} face={busy > 0.8 ? 'worried' : 'calm'} />
          )}
          <rect y={side - bar} width={side} height={bar} rx={3} fill="var(--orange-soft)" />
          <rect y={side - bar} width={side * busy} height={bar} rx={3} fill="var(--orange)" />
        </g>
      ))}
      <text className="note" y={height - 7}>
        {each > 1 && `Each stands for ${amount(each)}. `}
        {(each === 1 || !isNarrow(width)) && `Each is ${percent(busy)} busy`}
      </text>
      <Curve
        box={right}
        title="Time to an answer"
        axis="how busy a machine is"
        x={scaleLinear([0, Math.max(0.95, load)], [0, 1])}
        y={scaleLinear([0, responseTime(1, Math.max(0.95, load))], [0, 1])}
        ticks={[0, 0.5, 0.9].map((at) => [at, percent(at)])}
        of={(at) => responseTime(1, at)}
        at={busy}
        label={duration(responseTime(work, busy))}
        onDrag={(at) => set('load', at)}
      />
    </>
  )
}
