import { max, mean, randomLcg, range, scaleLinear, scaleLog } from 'd3'
import { useState } from 'react'
import { SECOND } from '../../../../base/units.ts'
import { latenciesOf, slowestFrom, slowPages } from '../../../../calculators/facts.ts'
import { calculators, MAX_SERVERS } from '../../../../calculators/formulas.ts'
import { tailTrial } from '../../../../calculators/trials.ts'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { COUNT, type PictureProps, roundStops, SHARE, tool } from '../tool.ts'
import { amount, counted, duration, percent } from '../words.ts'
import { cellsIn, Curve, halves, Note } from './parts.tsx'
import { QUESTIONS } from '../questions.ts'

type V = { share: number; requests: number; needed: number }

/** Fewer samples make no histogram. */
const MIN_SAMPLES = 20
const MAX_DOTS = 2000
const BINS = 25
const REQUEST_STOPS = roundStops(1, 2000).filter(Number.isInteger)
const NEEDED_STOPS = [1, 2, 3, 4, 5, 10, 20, 50, 90, 95, 99, Number.POSITIVE_INFINITY]

const waitsFor = ({ needed, requests }: V): number => Math.min(needed, requests)
const chance = (v: V): number => calculators.quorumTail(v.share, v.requests, waitsFor(v))

export const tail = tool<V>({
  id: 'tail',
  ...QUESTIONS.tail,
  main: 'requests',
  fields: {
    share: { ...SHARE, label: 'Slow requests', initial: '1 %', stops: roundStops(0.0001, 0.5) },
    requests: { ...COUNT, label: 'Requests for one page', initial: '100', max: 1e6, stops: REQUEST_STOPS },
    needed: { ...COUNT, label: 'Answers it waits for', initial: 'all', max: 1e6, all: true, stops: NEEDED_STOPS },
  },
  conflicts({ needed, requests }) {
    if (!Number.isFinite(needed) || needed === requests) return {}
    if (needed > requests) return { needed: `It must be at most ${amount(requests)}, or “all”.` }
    return requests > MAX_SERVERS ? { needed: `Above ${amount(MAX_SERVERS)} requests it must be “all”.` } : {}
  },
  Picture,
  sentence: (v) =>
    `If ${percent(v.share)} of requests are slow, ${percent(chance(v))} of pages that wait for ${waitsFor(v) < v.requests ? `${amount(v.needed)} of ` : ''}${counted(v.requests, 'request')} are slow.`,
  note(v, facts) {
    const all = facts?.metrics.latency.all
    if (waitsFor(v) < v.requests)
      return `A quorum hides the slowest. If times are spread evenly, answer ${v.needed} of ${v.requests} comes ${percent(calculators.kthAnswer(v.needed, v.requests, 0, 1))} of the way from the best to the worst.`
    const budget = `For 99 of 100 pages to be fast, ${percent(1 - calculators.tailBudget(0.01, v.requests))} of requests must be.`
    if (!facts || !all || all.count < MIN_SAMPLES) return `${budget} Assumes that requests are slow independently.`
    const [p50, p95, p99] = [all.p50, all.p95, all.p99].map((time) => duration(time / SECOND))
    return `This run: median ${p50}, mean ${duration(mean(latenciesOf(facts)) ?? 0)}, p95 ${p95}, p99 ${p99}. ${budget}`
  },
  take(facts) {
    const samples = latenciesOf(facts)
    const limit = (facts.metrics.latency.all?.p95 ?? 0) / SECOND
    return samples.length < MIN_SAMPLES ? {} : { share: samples.filter((time) => time > limit).length / samples.length }
  },
  needs: `This takes the share of answers slower than the run’s p95. It needs ${MIN_SAMPLES} answers: choose Try it, or switch on the workload.`,
  trial: {
    scenario: ({ requests }) =>
      requests > 500 ? 'A run is too short for pages of more than 500 requests.' : tailTrial(),
    compare(v, facts) {
      const { pages, slow } = slowPages(latenciesOf(facts), v.share, v.requests, waitsFor(v))
      const measured = pages === 0 ? null : `${percent(slow / pages)} (${slow} of ${pages})`
      return [{ what: `Slow pages of ${v.requests} consecutive writes`, formula: percent(chance(v)), measured }]
    },
  },
})

function Picture({ values, width, height, facts, isAsking, set }: PictureProps<V>) {
  const [left, right] = halves(width, height)
  if (isAsking) return <Page box={{ ...left, width, height }} values={values} samples={null} />
  const samples = facts === null ? [] : latenciesOf(facts)
  const most = Math.max(2000, values.requests)
  const spared = values.requests - waitsFor(values)
  const of = (n: number) => {
    if (spared === 0) return 1 - (1 - values.share) ** n
    const requests = Math.min(MAX_SERVERS, Math.round(n))
    return requests <= spared ? 0 : 1 - atMost(spared, requests, values.share)
  }
  return (
    <>
      <Page box={left} values={values} samples={samples.length < MIN_SAMPLES ? null : samples} />
      <Curve
        box={right}
        title={spared === 0 ? 'Pages that are slow' : `Slow pages, ${spared} to spare`}
        axis="requests for one page"
        x={scaleLog([1, spared === 0 ? most : MAX_SERVERS], [0, 1])}
        y={scaleLinear()}
        ticks={[1, 10, 100, 1000].map((n) => [n, amount(n)])}
        of={of}
        at={values.requests}
        label={percent(chance(values))}
        ceiling={percent(1)}
        onDrag={(n) => set('requests', n)}
      />
    </>
  )
}

/** The chance of at most `k` slow requests among `n`, quickly enough for each point of the curve. */
function atMost(k: number, n: number, share: number): number {
  let log = n * Math.log1p(-share)
  let sum = 0
  for (let i = 0; i <= k; i++) {
    sum += Math.exp(log) || 0
    log += Math.log(((n - i) / (i + 1)) * (share / (1 - share)))
  }
  return sum
}

/** The sorted latencies of one random page. */
function throwDice(throws: number, requests: number, samples: number[] | null): number[] {
  const random = randomLcg(throws / 97)
  return range(Math.min(MAX_DOTS, requests))
    .map(() => (samples === null ? random() : (samples[Math.floor(random() * samples.length)] ?? 0)))
    .toSorted((a, b) => a - b)
}

/** One page's requests, drawn at random from the run's latencies or, without those, slow by chance. */
function Page({ box, values, samples }: { box: Box; values: V; samples: number[] | null }) {
  const [throws, setThrows] = useState(1)
  const thrown = throwDice(throws, values.requests, samples)
  const limit = samples === null ? 1 - values.share : slowestFrom(samples, values.share)
  const awaited = Math.ceil((waitsFor(values) / values.requests) * thrown.length) - 1
  const again = () => setThrows(throws + 1)
  const isSmall = box.width < 260
  const dots = { box, thrown, limit, awaited, isSmall }
  return (
    <g
      className="calc-brick"
      role="button"
      tabIndex={0}
      onClick={again}
      onKeyDown={(e) => e.key === 'Enter' && again()}
    >
      <title>Load another page</title>
      <path d={`M0,0H${box.width}V${box.height}H0Z`} fill="transparent" />
      <text className={isSmall ? 'note' : 'title'} y={18}>
        {isSmall ? 'One page' : 'One page: each dot is a request'}
      </text>
      <text className="note" y={40}>
        This one is {(thrown[awaited] ?? 0) > limit ? 'slow' : 'fast'}.{!isSmall && ' Click to load another.'}
      </text>
      {samples === null ? <Grid {...dots} /> : <Histogram {...dots} samples={samples} />}
    </g>
  )
}

interface DotsProps {
  box: Box
  thrown: number[]
  /** A request that takes longer is slow. */
  limit: number
  /** The last request that the page waits for. */
  awaited: number
  isSmall: boolean
}

/** The requests in the order of their answers. Their times are unknown, so there is no axis. */
function Grid({ box, thrown, limit, awaited, isSmall }: DotsProps) {
  const { cell, columns } = cellsIn(thrown.length, box.width, box.height - 104, 56)
  const slow = thrown.filter((time) => time > limit).length
  return (
    <>
      {[...thrown.entries()].map(([i, time]) => (
        <circle
          key={i}
          cx={((i % columns) + 0.5) * cell}
          cy={56 + (Math.floor(i / columns) + 0.5) * cell}
          r={cell * (time > limit ? 0.44 : 0.28)}
          fill={`var(--${time > limit ? 'orange' : 'blue'})`}
          stroke={i === awaited ? 'var(--ink)' : 'none'}
          strokeWidth={2.5}
        />
      ))}
      <text className="note" y={box.height - 27}>
        <tspan style={{ fill: 'var(--blue)', fontWeight: 620 }}>{amount(thrown.length - slow)} fast, </tspan>
        <tspan style={{ fill: 'var(--orange)', fontWeight: 620 }}>{amount(slow)} slow</tspan>
      </text>
      <Note text={isSmall ? 'It waits for the ring.' : 'The page waits for the one with a ring.'} y={box.height - 12} />
    </>
  )
}

/** The requests at their latencies, in front of all answers of the run. */
function Histogram({ box, thrown, limit, awaited, isSmall, samples }: DotsProps & { samples: number[] }) {
  const top = max(samples) || 1
  const base = box.height - 46
  const room = box.height - 112
  const step = box.width / BINS
  const binOf = (time: number) => Math.min(BINS - 1, Math.floor((time / top) * BINS))
  const counts = (times: number[]) => range(BINS).map((bin) => times.filter((time) => binOf(time) === bin).length)
  const bars = counts(samples)
  const pitch = Math.min(step, room / (max(counts(thrown)) ?? 1))
  const edge = Math.min(box.width - 3, (limit / top) * box.width)
  const dots = thrown.map((time, i) => ({ i, time, bin: binOf(time) }))
  const firsts = range(BINS).map((bin) => dots.findIndex((dot) => dot.bin === bin))
  const bar = (count: number, bin: number) =>
    count === 0 ? '' : `M${bin * step},${base}v${-Math.max(2, (count / (max(bars) ?? 1)) * room)}h${step - 1}V${base}Z`
  return (
    <>
      <path d={`M${edge},${base}v${-room - 8}H${box.width}V${base}Z`} fill="var(--orange-soft)" />
      <path d={bars.map(bar).join('')} fill="var(--line-strong)" opacity={0.6} />
      {dots.map(({ i, time, bin }) => (
        <circle
          key={i}
          cx={(bin + 0.5) * step}
          cy={base - step / 2 - (i - (firsts[bin] ?? 0)) * pitch}
          r={step * (i === awaited ? 0.5 : 0.36)}
          fill={`var(--${time > limit ? 'orange' : 'blue'})`}
          stroke={i === awaited ? 'var(--ink)' : 'var(--panel)'}
          strokeWidth={i === awaited ? 2.5 : Math.min(1, pitch / 4)}
        />
      ))}
      <path d={`M0,${base}H${box.width}`} stroke="var(--field)" />
      <Note text="fast" y={base + 14} />
      <Note
        text={`slow: over ${duration(limit)}`}
        x={box.width}
        y={base + 14}
        anchor="end"
        color="var(--orange)"
        weight={620}
      />
      <Note
        text={isSmall ? 'grey: this run' : 'latency; the grey bars are this run’s answers'}
        x={box.width / 2}
        y={base + 34}
        anchor="middle"
      />
    </>
  )
}
