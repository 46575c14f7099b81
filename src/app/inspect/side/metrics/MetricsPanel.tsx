import { actions } from '../../../core/actions.ts'
import { LatencySection } from './LatencySection.tsx'
import { SampleSection } from './SampleSection.tsx'
import { SpanSection } from './SpanSection.tsx'
import { TrafficSection } from './TrafficSection.tsx'
import { useMetrics } from './use-metrics.ts'
import './metrics.css'

/** Metrics of the current run. */
export function MetricsPanel() {
  const metrics = useMetrics()
  return (
    <div className="metrics">
      {metrics !== null && (
        <>
          <LatencySection metrics={metrics} />
          {metrics.spans.map((each) => (
            <SpanSection key={each.name} spans={each} to={metrics.to} />
          ))}
          {metrics.samples.map((each) => (
            <SampleSection key={each.name} samples={each} to={metrics.to} />
          ))}
          <TrafficSection metrics={metrics} />
        </>
      )}
      <section className="metric">
        <button type="button" className="button" onClick={() => actions.openDialog('calculators')}>
          Calculators…
        </button>
      </section>
    </div>
  )
}
