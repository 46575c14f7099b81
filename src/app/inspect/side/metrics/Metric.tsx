import { type ReactNode, useId } from 'react'
import type { Quantiles } from '../../../../features/definition/metrics.ts'

/** Up to this many values get a bar each. More are shown as percentiles. */
export const FEW = 8

interface MetricProps {
  title: string
  /** The number that sums it up, and the words below the title that explain it. */
  figure?: string
  note: string
  children?: ReactNode
}

export function Metric({ title, figure, note, children }: MetricProps) {
  const id = useId()
  return (
    <section className="metric section stack" aria-labelledby={id}>
      <div className="metric-head">
        <h3 id={id}>{title}</h3>
        <strong>{figure}</strong>
        <p>{note}</p>
      </div>
      {children}
    </section>
  )
}

interface BarRow {
  id?: string
  name: string
  value: number
  color?: string
}

/** Named values as bars on one scale. */
export function Bars({ rows, format }: { rows: readonly BarRow[]; format(value: number): string }) {
  const most = Math.max(Number.MIN_VALUE, ...rows.map(({ value }) => value))
  return (
    <dl className="metric-bars">
      {rows.map(({ id, name, value, color }) => (
        <div key={id ?? name}>
          <dt>{name}</dt>
          <dd>
            <i style={{ width: `calc((100% - 5em) * ${value / most})`, background: color }} />
            {format(value)}
          </dd>
        </div>
      ))}
    </dl>
  )
}

export const TAIL_COLOR = 'color-mix(in srgb, var(--blue) 35%, var(--panel))'

export const percentileRows = ({ mean, p50, p95, p99 }: Quantiles): BarRow[] => [
  { name: 'Median', value: p50 },
  { name: '95th percentile', value: p95, color: 'color-mix(in srgb, var(--blue) 62%, var(--panel))' },
  { name: '99th percentile', value: p99, color: TAIL_COLOR },
  { name: 'Average', value: mean, color: 'var(--line-strong)' },
]
