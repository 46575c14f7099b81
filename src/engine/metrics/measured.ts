import { SECOND, type Micros } from '../../base/units.ts'
import type { MetricsView } from '../../features/definition/metrics.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { metricsOf } from './metrics-view.ts'

/** The values of `runMetrics` for a run played to `until`. Requires a timeline with `metrics` enabled. */
export function measured(timeline: Timeline, until: Micros): (number | null)[] {
  const broken = new Set(timeline.chronicle.violations.map(({ monitor }) => monitor)).size
  return [...valuesOf(metricsOf(timeline), until), broken]
}

function valuesOf({ latency, spans, samples, traffic }: MetricsView, until: Micros): (number | null)[] {
  const seconds = until / SECOND
  const { all } = latency
  return [
    all?.p50 ?? null,
    all?.p95 ?? null,
    all?.p99 ?? null,
    ...spans.map(({ total }) => total),
    ...samples.map((each) => each.all?.p50 ?? null),
    traffic.reduce((sum, { messages }) => sum + messages, 0) / seconds,
    traffic.reduce((sum, { bytes }) => sum + bytes, 0) / seconds,
  ]
}
