import { scaleLinear } from 'd3'
import { Stroke } from '../../../../ui/stage/figures/Stroke.tsx'
import { SECOND } from '../../../../base/units.ts'
import { leadershipOf, meanOf } from '../../../../calculators/facts.ts'
import { calculators } from '../../../../calculators/formulas.ts'
import { DAY, YEAR } from '../../../../calculators/quantity.ts'
import { electionTrial } from '../../../../calculators/trials.ts'
import { Crown } from '../../../../ui/stage/scene/shapes.tsx'
import { Label } from '../../../../ui/stage/text/Label.tsx'
import { isNarrow } from '../../../frame/tools/Drawing.tsx'
import { type PictureProps, roundStops, TIME, tool } from '../tool.ts'
import { amount, duration, percent } from '../words.ts'
import { QUESTIONS } from '../questions.ts'
import { Robot } from './parts.tsx'

type V = { trip: number; timeout: number; failures: number }

/** The timeout, in round trips, from which a calm network keeps its leader. */
const ENOUGH = 1.5
/** The margin that the thesis asks for. */
const AMPLE = 10
const MONTH = YEAR / 12
const FAILURE_STOPS = [1, 2, 5, 10, 30, 60, 600, 3600, 6 * 3600, DAY, 7 * DAY, MONTH, 3 * MONTH, YEAR]

const ratio = (a: number, b: number): number => Number((a / b).toPrecision(3))
const led = ({ trip, timeout, failures }: V): string => {
  const share = calculators.leaderShare(trip, timeout, failures)
  return share > 0.9999 ? `over ${percent(0.9999)}` : percent(share)
}

export const election = tool<V>({
  id: 'election',
  ...QUESTIONS.election,
  main: 'timeout',
  fields: {
    trip: { ...TIME, label: 'Round trip', initial: '10 ms', min: 1e-6, stops: roundStops(0.0005, 1) },
    timeout: {
      ...TIME,
      label: 'Shortest election timeout',
      initial: '150 ms',
      min: 0.001,
      stops: roundStops(0.005, 10),
    },
    failures: {
      ...TIME,
      label: 'The leader fails every',
      initial: '1 month',
      min: 0.01,
      max: 100 * YEAR,
      stops: FAILURE_STOPS,
    },
  },
  Picture,
  sentence(v) {
    const trips = ratio(v.timeout, v.trip)
    const start = `The timeout is ${amount(trips)} round trips`
    if (trips < ENOUGH) return `${start}, so timers expire before answers arrive and elections repeat.`
    return `${start}, ${trips < AMPLE ? 'enough on a calm network only' : 'a safe margin'}: expect a leader ${led(v)} of the time.`
  },
  note: () =>
    'Raft needs round trip ≪ election timeout ≪ time between failures. Assumes five servers, and timeouts drawn between the shortest and twice that.',
  take(facts) {
    const { electionTimeoutMin: timeout } = facts.config as { electionTimeoutMin?: number }
    const failures = leadershipOf(facts)?.between ?? null
    return {
      trip: 2 * meanOf(facts.latency),
      ...(timeout !== undefined && { timeout: timeout / SECOND }),
      ...(failures !== null && { failures }),
    }
  },
  needs: 'Every field has been edited.',
  trial: {
    scenario: ({ trip, timeout, failures }) =>
      timeout < 0.003 || timeout > 30 || trip > 20 * timeout
        ? 'A run needs a timeout from 3 ms to 30 s, and a round trip of at most 20 timeouts.'
        : electionTrial(trip, timeout, failures),
    compare(v, facts) {
      const found = leadershipOf(facts)
      const formula = ratio(v.timeout, v.trip) < ENOUGH ? 'no stable leader' : led(v)
      return [{ what: 'Time with a leader, first election included', formula, measured: found && percent(found.share) }]
    },
  },
})

const VERDICTS = [
  { color: 'var(--bad)', face: 'worried', text: '✕ Too short: the timer may end first, and the election repeats' },
  { color: 'var(--warn)', face: 'calm', text: '⚠ Tight: one slow vote would come too late' },
  { color: 'var(--ok)', face: 'happy', text: '✓ Safe: the vote is back long before the timer ends' },
] as const

/** A candidate's request and the vote race its timer, to scale. */
function Picture({ values: { trip, timeout }, width, height }: PictureProps<V>) {
  const size = Math.min(isNarrow(width) ? 56 : 96, height * 0.25)
  const left = size + 22
  const x = scaleLinear([0, Math.max(trip, timeout)], [left, width - 14])
  const top = height * 0.44
  const bottom = height - size * 0.55 - 6
  const trips = ratio(timeout, trip)
  const { color, face, text } = VERDICTS[trips < ENOUGH ? 0 : trips < AMPLE ? 1 : 2]
  const words = { x: left, anchor: 'start', width: width - left, size: 17, weight: 640 } as const
  return (
    <>
      <Label {...{ text, color, width }} x={width / 2} y={20} size={22} weight={700} lines={isNarrow(width) ? 2 : 1} />
      <Label text={`n1’s election timer: ${duration(timeout)}`} y={top - 48} {...words} color="var(--violet)" />
      <rect x={left} y={top - 32} width={Math.max(3, x(timeout) - left)} height={22} rx={6} fill="var(--violet)" />
      <path d={`M${left},${top}H${width - 14}M${left},${bottom}H${width - 14}`} stroke="var(--line-strong)" />
      <path d={`M${x(timeout)},${top - 32}V${bottom}`} stroke="var(--violet)" strokeWidth={2} strokeDasharray="5 6" />
      <Stroke d={`M${left},${top}L${x(trip / 2)},${bottom}L${x(trip)},${top}`} color="var(--blue)" width={3.5} />
      <circle cx={x(trip)} cy={top} r={8} fill={color} />
      {trips >= ENOUGH && (
        <g transform={`translate(${x(trip) + 26},${top + 22})`}>
          <Crown y={9} size={0.8} color="#f0b429" />
          <Label text={['Only now can n1 lead', 'n1 leads', '']} {...words} x={22} width={width - x(trip) - 66} />
        </g>
      )}
      <Label
        text={[`n1 asks, and n2’s vote is back after ${duration(trip)}`, `vote back after ${duration(trip)}`]}
        {...{ ...words, y: bottom + 18, color: 'var(--blue)' }}
      />
      {[top, bottom].map((y, i) => (
        <Robot key={y} x={size / 2 + 4} {...{ y, size }} text={`n${i + 1}`} face={i === 0 ? face : 'calm'} />
      ))}
    </>
  )
}
