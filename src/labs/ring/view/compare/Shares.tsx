import { scaleLinear } from 'd3'
import { Chart, PanelDrawing } from '../../../../ui/index.ts'
import type { Compared } from '../../studies/compare/compare.ts'
import { KINDS } from '../../studies/compare/kinds.ts'
import { Figure } from './Figures.tsx'
import type { Outcome } from './store.ts'
import { grouped, percent } from './words.ts'

const ROW = 34
const RIM = { stroke: 'var(--panel)', strokeWidth: 0.75 }
const EDGE = { left: 8, right: 12, top: 4, bottom: 20 }

/** Each server's load against its ideal: a dot for a server, a row for a rule, a band for what theory expects. */
export function Shares({ outcome: { request, results } }: { outcome: Outcome }) {
  const height = EDGE.top + ROW * results.length + EDGE.bottom
  const most = Math.max(
    1.2,
    ...results.map(({ peak, expectedVariation }) => Math.max(peak, 1 + 2 * (expectedVariation ?? 0))),
  )
  const names = request.servers.map(({ name }) => name)
  return (
    <Figure
      title="Load of each server, against its ideal"
      caption="A dot is a server. Shaded: one standard deviation around the ideal, by theory."
    >
      <PanelDrawing height={height}>
        {(width) => (
          <Chart
            box={{ x: EDGE.left, y: EDGE.top, width: width - EDGE.left - EDGE.right, height: ROW * results.length }}
            label={spoken(results)}
            x={{ scale: scaleLinear().domain([0, most * 1.03]), format: (tick) => `${tick}×`, grid: true }}
            y={{ scale: scaleLinear(), ticks: [] }}
          >
            {({ x }) => (
              <>
                <path d={`M${x(1)} ${EDGE.top}V${height - EDGE.bottom}`} stroke="var(--ink)" strokeDasharray="3 3" />
                {results.map((result, i) => (
                  <g key={result.kind} transform={`translate(0 ${EDGE.top + ROW * i})`}>
                    <Strip result={result} names={names} x={x} />
                  </g>
                ))}
              </>
            )}
          </Chart>
        )}
      </PanelDrawing>
    </Figure>
  )
}

function Strip({ result, names, x }: { result: Compared; names: readonly string[]; x: (value: number) => number }) {
  const { loads, ideal, expectedVariation: sigma, kind } = result
  const left = x(Math.max(0, 1 - (sigma ?? 0)))
  const right = x(1 + (sigma ?? 0))
  return (
    <g fill="var(--accent)">
      <text x={EDGE.left} y={11} style={{ fill: 'var(--ink)', fontSize: 'var(--font-s)' }}>
        {KINDS[kind].label}
      </text>
      {sigma !== null && <rect x={left} y={15} width={right - left} height={16} rx={3} opacity={0.16} />}
      {loads.map((load, i) => (
        <circle key={names[i]} cx={x(load / (ideal[i] as number))} cy={23} r={3.2} {...RIM}>
          <title>
            {names[i]}: {grouped(load)} requests, ideal {grouped(Math.round(ideal[i] as number))}
          </title>
        </circle>
      ))}
    </g>
  )
}

const spoken = (results: readonly Compared[]): string =>
  results
    .map(
      ({ kind, peak, variation }) =>
        `${KINDS[kind].label}: busiest ${peak.toFixed(2)} times its ideal, variation ${percent(variation)}`,
    )
    .join('; ')
