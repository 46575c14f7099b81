import { sum } from 'd3'
import { useState } from 'react'
import { SECOND } from '../../../../base/units.ts'
import type { MetricsView } from '../../../../features/definition/metrics.ts'
import { hueColor } from '../../../../ui/hue.ts'
import { RunChart } from './RunChart.tsx'
import { bytes, threeDigits } from './format.ts'
import { Bars, Metric } from './Metric.tsx'
import { type Plot } from '../../../../ui/stage/charts/Chart.tsx'
import { Segments } from '../../../../ui/controls/Segments.tsx'

type What = 'messages' | 'bytes'
const CHOICES = (['messages', 'bytes'] as const).map((value) => ({ value, label: value }))

/** This many message types get their own colour; the rest are merged. */
const COLOURED = 7

/** Traffic per second by message type, as a stacked chart and a list. */
export function TrafficSection({ metrics }: { metrics: MetricsView }) {
  const [what, setWhat] = useState<What>('messages')
  const { traffic, to } = metrics
  const seconds = Math.max(to / SECOND, 1e-6)
  if (traffic.length === 0) return <Metric title="Messages per second" note="Nothing has been sent yet." />
  const rate = (of: What) => sum(traffic, (each) => each[of]) / seconds
  const rows = traffic.map((each, kind) => ({ name: each.type, value: each[what] / seconds, color: kindColor(kind) }))
  return (
    <Metric
      title="Messages per second"
      figure={threeDigits(rate('messages'))}
      note={`${bytes(rate('bytes'))} per second, on average`}
    >
      <Bars rows={rows} format={what === 'bytes' ? bytes : threeDigits} />
      <TrafficChart metrics={metrics} what={what} />
      <Segments label="What is drawn" options={CHOICES} value={what} onChange={(one) => setWhat(one)} />
    </Metric>
  )
}

function TrafficChart({ metrics: { traffic, bin, to }, what }: { metrics: MetricsView; what: What }) {
  const count = traffic[0]?.messagesPerBin.length ?? 0
  const lengths = Array.from({ length: count }, (_, i) => Math.max(1, Math.min(bin, to - i * bin)) / SECOND)
  const perSecond = traffic.map((each) =>
    (what === 'messages' ? each.messagesPerBin : each.bytesPerBin).map((n, i) => n / (lengths[i] as number)),
  )
  // Skip a bin that has barely started: its rate would be misleading.
  const whole = lengths.map((length) => length * SECOND >= bin / 4)
  const totals = lengths.map((_, i) => (whole[i] ? sum(perSecond, (kind) => kind[i] ?? 0) : 0))
  const most = Math.max(...totals)
  const text = what === 'messages' ? `${threeDigits(most)} a second` : `${bytes(most)} a second`
  return (
    <RunChart
      label={`${what} sent a second by kind, at most ${text}.`}
      to={to}
      height={56}
      most={{ value: most, text }}
    >
      {(scales) =>
        traffic.map(({ type }, kind) => (
          <path key={type} d={layer({ kind, perSecond, whole, lengths, bin }, scales)} fill={kindColor(kind)} />
        ))
      }
    </RunChart>
  )
}

interface Layer {
  kind: number
  /** By kind, then by bin. */
  perSecond: readonly (readonly number[])[]
  whole: readonly boolean[]
  /** Bin lengths in seconds. */
  lengths: readonly number[]
  bin: number
}

/** The blocks of one kind, each on top of those of the kinds before it. */
function layer({ kind, perSecond, whole, lengths, bin }: Layer, { x, y }: Plot): string {
  const gap = x(bin) > 4 ? 1 : 0
  const blocks = lengths.map((length, i) => {
    const value = perSecond[kind]?.[i] ?? 0
    if (whole[i] !== true || value === 0) return ''
    const below = sum(perSecond.slice(0, kind), (each) => each[i] ?? 0)
    const width = Math.max(0.5, x(length * SECOND) - gap)
    return `M${x(i * bin)},${y(below + value)}h${width}V${y(below)}h${-width}Z`
  })
  return blocks.join('')
}

const kindColor = (kind: number): string => hueColor(kind < COLOURED ? kind + 1 : 0)
