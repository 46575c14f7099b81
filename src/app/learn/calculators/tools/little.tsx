import { range } from 'd3'
import { flowOf } from '../../../../calculators/facts.ts'
import { calculators } from '../../../../calculators/formulas.ts'
import { DAY } from '../../../../calculators/quantity.ts'
import { littleTrial } from '../../../../calculators/trials.ts'
import { Label } from '../../../../ui/stage/text/Label.tsx'
import { isNarrow } from '../../../frame/tools/Drawing.tsx'
import { type PictureProps, RATE, roundStops, TIME, tool } from '../tool.ts'
import { amount, counted, duration } from '../words.ts'
import { QUESTIONS } from '../questions.ts'
import { Note } from './parts.tsx'

type V = { rate: number; time: number }

export const little = tool<V>({
  id: 'little',
  ...QUESTIONS.little,
  main: 'time',
  fields: {
    rate: { ...RATE, label: 'Requests a second', initial: '50/s', stops: roundStops(1, 1e4) },
    time: { ...TIME, label: 'Each takes', initial: '100 ms', max: DAY, stops: roundStops(0.001, 5) },
  },
  Picture,
  sentence: ({ rate, time }) =>
    `At ${amount(rate)} a second and ${duration(time)} each, ${counted(calculators.inProgress(rate, time), 'request')} will be in progress on average.`,
  note(_values, facts) {
    const flow = facts && flowOf(facts)
    const law = 'In progress = rate × time. It holds for averages, however irregular the requests are.'
    return flow ? `${law} Counted in this run: ${amount(flow.counted)}.` : law
  },
  take(facts) {
    const flow = flowOf(facts)
    return flow === null ? {} : { rate: flow.rate, time: flow.time }
  },
  needs: 'This run has too few requests yet. Choose Try it, or switch on the workload.',
  trial: {
    scenario({ rate, time }) {
      const fits = time >= 0.001 && time <= 5 && rate >= 0.1 && rate <= 1000 && rate * time >= 0.02 && rate * time <= 6
      return fits
        ? littleTrial(rate, time)
        : 'A run needs 1 ms to 5 s, 0.1 to 1,000 requests a second, and 0.02 to 6 in progress.'
    },
    compare(_values, facts) {
      const flow = flowOf(facts)
      const formula =
        flow === null ? '…' : `${amount(flow.rate)}/s × ${duration(flow.time)} = ${amount(flow.rate * flow.time)}`
      return [{ what: 'In progress in this run', formula, measured: flow && amount(flow.counted) }]
    },
  },
})

const ROWS = 25

/** Requests as bars on a time axis. The line for one instant crosses those in progress. */
function Picture({ values: { rate, time }, width, height }: PictureProps<V>) {
  const total = calculators.inProgress(rate, time)
  const each = roundStops(1, 1e9).find((n) => Number.isInteger(n) && total / n <= 12) ?? Math.ceil(total / 12)
  const top = 46
  const base = height - 30
  const now = width / 2
  const row = (base - top) / ROWS
  const gap = width / (ROWS + 12)
  const length = (total / each) * gap
  const bars = range(ROWS).map((i) => ({
    i,
    x: now + (i - (ROWS - 1) / 2 + 0.01) * gap - Math.round(total / each / 2 + 0.01) * gap,
  }))
  return (
    <>
      {bars.map(({ i, x }) => (
        <rect
          key={i}
          className="calc-glide"
          x={x - gap / 2}
          y={top + i * row}
          width={Math.max(2, length)}
          height={row * 0.74}
          rx={row * 0.37}
          fill={x - gap / 2 <= now && now < x - gap / 2 + length ? 'var(--blue)' : 'var(--line-strong)'}
        />
      ))}
      <path d={`M${now},${top - 6}V${base}`} stroke="var(--ink)" strokeWidth={2} />
      <text className="big mid" x={now} y={28} style={{ fill: 'var(--blue)' }}>
        {amount(total)} in progress
      </text>
      <Label text={`Each bar is ${counted(each, 'request')}`} x={width} y={top + 35} anchor="end" />
      <Note text={`and lasts ${duration(time)}`} x={width} y={top + 55} anchor="end" />
      <text y={base - 44}>A new bar starts</text>
      <Note text={`every ${duration(each / rate)}`} y={base - 29} />
      <path d={`M0,${base}H${width}l-7,-4m7,4l-7,4`} fill="none" stroke="var(--field)" />
      <Label
        text={isNarrow(width) ? 'any instant' : 'any instant: the line crosses the requests in progress'}
        x={now}
        y={base + 16}
      />
      <Note text="time" x={width} y={base + 16} anchor="end" />
    </>
  )
}
