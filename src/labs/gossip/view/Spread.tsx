import { range, scaleLinear } from 'd3'
import { capitalize, formatDuration } from '../../../kit/index.ts'
import { Chart, type LabProps, PanelDrawing, Section } from '../../../ui/index.ts'
import type { GossipView, RumourView } from '../view-model/view-types.ts'
import { durationOf } from '../view-model/words.ts'
import { inStep, serfsEstimate, unsynchronizedSpread } from './theory.ts'

type Plotted = Pick<RumourView, 'text' | 'at' | 'of' | 'pace'>

/** Plots the spread of recent rumours and news against the theoretical curve. */
export function Spread({ view, at }: LabProps<GossipView>) {
  const { rumours, news, settings, record } = view
  const names = [{ id: rumours[0]?.id, name: record?.name }, ...(record?.earlier ?? [])]
  const told = rumours.map((one) => ({
    ...one,
    text: capitalize(names.find(({ id }) => id === one.id)?.name ?? `“${one.name}”`),
  }))
  const all = [...(news === null ? [] : [{ ...news, pace: null }]), ...told].toSorted(
    (x, y) => (y.at[0] ?? 0) - (x.at[0] ?? 0),
  )
  if (all.length === 0)
    return (
      <Section title="Spread">
        <p className="dim">Nothing has spread yet. Write some news below the stage, or crash a server.</p>
      </Section>
    )
  const { round } = settings.pace
  const rounds = Math.max(4, ...all.map((spread) => lengthOf(spread, round)))
  return (
    <>
      {all.map((spread) => (
        <Section key={`${spread.text} ${spread.at[0]}`} title={spread.text}>
          <Curve {...{ spread, round, rounds }} now={at} />
          <p className="gossip-caption">{captionOf(spread)}</p>
        </Section>
      ))}
      <Section>
        <p className="gossip-caption">Servers that know, over the time since the first of them.</p>
        <Legend serf={rumours.some(({ pace }) => pace?.mode === 'memberlist')} />
      </Section>
    </>
  )
}

const LINES = {
  measured: { stroke: 'var(--term-3)', strokeWidth: 2.2 },
  theory: { stroke: 'var(--dim)', strokeWidth: 1.5, strokeDasharray: '4 4' },
  own: { stroke: 'var(--term-1)', strokeWidth: 2, strokeDasharray: '1.5 3' },
  serf: { stroke: 'var(--field)', strokeWidth: 1.2, strokeDasharray: '9 4' },
}

const Legend = ({ serf }: { serf: boolean }) => (
  <ul className="plain-list gossip-lines dim">
    <Meaning of="measured" text="this run" />
    <Meaning of="theory" text="expected, if all servers tick together" />
    <Meaning of="own" text="expected, if each server ticks at its own times" />
    {serf && <Meaning of="serf" text="Serf’s estimate, by its simulator" />}
  </ul>
)

const Meaning = ({ of, text }: { of: keyof typeof LINES; text: string }) => (
  <li>
    <svg width={28} height={8} aria-hidden="true">
      <path {...LINES[of]} d="M0 4H28" />
    </svg>
    {text}
  </li>
)

const STEPS = 60

/** The rounds that a spread took or is expected to take. */
function lengthOf(spread: Plotted, round: number): number {
  const { pace, of } = spread
  return Math.max(durationOf(spread), pace === null ? 0 : (inStep(of, pace.fanout).length - 1) * pace.round) / round
}

/** Informed servers over time: actual, and expected with the rumour's own settings. */
function Curve({ spread, round, rounds, now }: { spread: Plotted; round: number; rounds: number; now: number }) {
  const { pace } = spread
  const fanout = pace?.fanout ?? 0
  const stretch = (pace?.round ?? round) / round
  const start = spread.at[0] ?? 0
  const steps = pace === null ? [] : inStep(spread.of, fanout)
  const known = spread.at.map((time, i): [number, number] => [(time - start) / round, i + 1])
  const until = Math.min(rounds, (now - start) / round)
  const told: [number, number][] = [...known, [Math.max(known.at(-1)?.[0] ?? 0, until), known.length]]
  const expected = (share: (n: number, fanout: number, rounds: number) => number) =>
    range(STEPS + 1).map(
      (i) => [(i * rounds) / STEPS, spread.of * share(spread.of, fanout, (i * rounds) / STEPS / stretch)] as const,
    )
  return (
    <PanelDrawing height={130}>
      {(width) => (
        <Chart
          box={{ x: 40, y: 8, width: Math.max(1, width - 60), height: 100 }}
          label={`${spread.at.length} of ${spread.of} servers know`}
          x={{ scale: scaleLinear().domain([0, rounds]), format: (n) => `${Number(((n * round) / 1e6).toFixed(2))} s` }}
          y={{ scale: scaleLinear().domain([0, spread.of]), ticks: [0, spread.of], format: String, grid: true }}
        >
          {({ x, y, path }) => (
            <g fill="none">
              {pace?.mode === 'memberlist' && <path {...LINES.serf} d={path(expected(serfsEstimate))} />}
              <path {...LINES.theory} d={path(steps.map((share, i) => [i * stretch, share * spread.of]))} />
              {pace && <path {...LINES.own} d={path(expected(unsynchronizedSpread))} />}
              <path {...LINES.measured} d={path(told)} />
              {known.length <= 60 &&
                known.map(([a, b]) => <circle key={b} cx={x(a)} cy={y(b)} r={2.5} fill="var(--term-3)" />)}
            </g>
          )}
        </Chart>
      )}
    </PanelDrawing>
  )
}

function captionOf({ at, of }: Plotted): string {
  const time = (at.at(-1) ?? 0) - (at[0] ?? 0)
  const took = formatDuration(Math.round(time / 1000) * 1000)
  return at.length >= of ? `All ${of} within ${took}.` : `${at.length} of ${of} after ${took}.`
}
