import { actions } from '../../../core/actions.ts'
import { LatencySection } from './LatencySection.tsx'
import { TrafficSection } from './TrafficSection.tsx'
import { useMetrics } from './use-metrics.ts'
import { Button } from '../../../../ui/controls/buttons.tsx'
import type { MetricsView, Samples, Spans } from '../../../../features/definition/metrics.ts'
import { RunChart } from './RunChart.tsx'
import { duration, threeDigits, percent } from './format.ts'
import { Bars, FEW, Metric, percentileRows } from './Metric.tsx'
import './metrics.css'

/** Metrics of the current run. Those without a value come last. */
export function MetricsPanel() {
  const metrics = useMetrics()
  const { all = null, failed = 0, unknown = 0 } = metrics?.latency ?? {}
  const hasRequests = all !== null || failed + unknown > 0
  const samples = (isMeasured: boolean) =>
    metrics?.samples
      .filter((each) => (each.all !== null) === isMeasured)
      .map((each) => <SampleSection key={each.name} samples={each} to={metrics.to} />)
  return (
    <div className="metrics">
      {metrics !== null && (
        <>
          {hasRequests && <LatencySection metrics={metrics} />}
          {metrics.spans.map((each) => (
            <SpanSection key={each.name} spans={each} to={metrics.to} />
          ))}
          {samples(true)}
          <TrafficSection metrics={metrics} />
          {!hasRequests && <LatencySection metrics={metrics} />}
          {samples(false)}
        </>
      )}
      <section className="metric section stack">
        <Button onClick={() => actions.openDialog('calculators')}>Calculators…</Button>
      </section>
    </div>
  )
}

/** A sampled metric: one number, a bar for each of a few samples, or percentiles and points over time. */
function SampleSection({ samples, to }: { samples: Samples; to: MetricsView['to'] }) {
  const { label, says, unit, all, points } = samples
  const text = unit === 'duration' ? duration : threeDigits
  if (all === null) return <Metric title={label} note={`None yet. ${says}`} />
  const each = points.map(([at, value], i) => ({ id: String(i), name: `at ${duration(at)}`, value }))
  const note =
    all.count === 1 ? 'Measured once' : `${all.count === 2 ? 'The lower' : 'Median'} of ${threeDigits(all.count)}`
  return (
    <Metric title={label} figure={text(all.p50)} note={`${note}. ${says}`}>
      {all.count > 1 && <Bars rows={all.count > FEW ? percentileRows(all) : each} format={text} />}
      {all.count > FEW && (
        <RunChart label={`${label}, over time`} to={to} height={44} most={{ value: all.max, text: text(all.max) }}>
          {({ x, y }) => (
            <path className="sample" d={points.map(([at, value]) => `M${x(at)},${y(value)}h0`).join('')} />
          )}
        </RunChart>
      )}
    </Metric>
  )
}

/** Shows when a condition held, and for how long. */
function SpanSection({ spans, to }: { spans: Spans; to: MetricsView['to'] }) {
  const { label, says, total, longest, count, stretches } = spans
  const share = to === 0 ? 0 : total / to
  if (count === 0) return <Metric title={label} note={`None yet. ${says}`} />
  const note = `${percent(share)} of the run${count > 1 ? `: ${count} times, at most ${duration(longest)}` : ''}`
  return (
    <Metric title={label} figure={duration(total)} note={note}>
      <RunChart label={`${label}: ${note}.`} to={to} height={14}>
        {({ x }) => (
          <>
            <rect width={x(to)} height={12} rx={4} fill="var(--grey-soft)" />
            {stretches.map(([from, end]) => (
              <rect
                key={from}
                x={x(from)}
                width={Math.max(2, x(end) - x(from))}
                height={12}
                rx={4}
                fill="var(--orange)"
              />
            ))}
          </>
        )}
      </RunChart>
      <p>{says}</p>
    </Metric>
  )
}
