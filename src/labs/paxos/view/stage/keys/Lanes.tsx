import { range, sum } from 'd3'
import { hueColor, hueInk } from '../../../../../ui/hue.ts'
import { Move } from '../../../../../ui/motion/Move.tsx'
import { Bubble, type BubbleProps, wordsWidth } from '../../../../../ui/stage/figures/Bubble.tsx'
import { Person } from '../../../../../ui/stage/figures/Person.tsx'
import type { Box } from '../../../../../ui/stage/geometry.ts'
import { memoByValue } from '../../../../../ui/stage/memo-by-value.ts'
import { fit, fits, type Frame } from '../frame.ts'
import type { Runner } from './race.ts'

/** Cassandra's four round trips, in plain words, by name and in short. */
const STEPS = [
  ['Get promises', 'prepare', 'Promise'],
  ['Check it’s free', 'read', 'Check'],
  ['Get votes', 'propose', 'Vote'],
  ['Save it', 'commit', 'Save'],
] as const

interface Track {
  frame: Frame
  /** The lanes, up to the finish line. Their headings are above. */
  box: Box
  /** The answers that each step needs, and the number of servers. */
  needed: readonly number[]
  servers: number
}

/** The x of the start (−1), of each hurdle (0 to 3) and of the finish (4). */
function hurdleX({ frame, box }: Track, index: number): number {
  const from = box.x + (frame.isNarrow ? 62 : frame.isTight ? 104 : 180)
  const to = box.x + box.width - (frame.isTight ? 34 : 56)
  return from + (to - from) * (index < 0 ? 0 : index > 3 ? 1 : 0.16 + index * 0.232)
}

/** As many lanes as fit: first those still running, then the latest results, then earlier rounds. */
function shownOf(runners: readonly Runner[], height: number, [tall, low]: readonly [number, number]): Runner[] {
  const rank = ({ isPast, state }: Runner) => (isPast ? 2 : state === 'running' ? 0 : 1)
  let used = 0
  const kept = runners
    .toReversed()
    .toSorted((a, b) => rank(a) - rank(b))
    .filter(({ isPast }) => (used += isPast ? low : tall) <= Math.max(height, 2 * tall))
  return runners.filter((runner) => kept.includes(runner))
}

/** A running track with a lane for each round. */
export const Lanes = memoByValue(function Lanes({ runners, ...track }: Track & { runners: readonly Runner[] }) {
  const { frame, box } = track
  const { font, isTight } = frame
  const low = isTight ? 28 : 42
  const shown = shownOf(runners, box.height, [isTight ? 54 : 70, low])
  const past = shown.filter(({ isPast }) => isPast).length
  const tall = (box.height - past * low) / Math.max(2, shown.length - past)
  const heights = shown.map(({ isPast }) => (isPast ? low : tall))
  const room = hurdleX(track, 1) - hurdleX(track, 0)
  const square = box.height / Math.round(box.height / 11)
  return (
    <g role="group" aria-label="Requests">
      <rect className="paxos-cinder" x={-4} y={box.y} width={frame.width + 8} height={box.height} />
      {STEPS.map(([words, term, short], i) => (
        <g key={term} transform={`translate(${hurdleX(track, i)} ${box.y})`}>
          <title>{`Cassandra calls this step “${term}”`}</title>
          <path className="paxos-chalk" d={`M0 0V${box.height}`} strokeDasharray="2 10" opacity={0.7} />
          <text className="title mid" y={isTight ? -7 : -12} style={{ fontSize: font.normal }}>
            {fits('2. Check it’s free', room, font.normal) ? `${i + 1}. ${words}` : short}
          </text>
        </g>
      ))}
      <rect x={box.x + box.width - 2 * square} y={box.y} width={2 * square} height={box.height} fill="var(--panel)" />
      <path
        className="paxos-finish"
        d={range(Math.round(box.height / square))
          .map(
            (i) =>
              `M${box.x + box.width - (1 + (i % 2)) * square} ${box.y + i * square}h${square}v${square}h${-square}z`,
          )
          .join('')}
      />
      {shown.length === 0 && (
        <text className="mid" x={box.x + box.width / 2} y={box.y + box.height / 2} style={{ fontSize: font.normal }}>
          Each request gets a lane here.
        </text>
      )}
      {shown.map((runner, i) => (
        <Move key={runner.id} x={0} y={box.y + sum(heights.slice(0, i))}>
          <Lane {...track} runner={runner} height={heights[i] ?? low} />
        </Move>
      ))}
    </g>
  )
})

interface LaneProps extends Track {
  runner: Runner
  height: number
}

function Lane(props: LaneProps) {
  const { frame, box, runner, height, needed, servers } = props
  const { name, hue, passed, state, says, isPast, round } = runner
  const r = frame.isTight ? 10 : 14
  const half = frame.isTight ? r : 46
  const ground = isPast ? height / 2 : height - r - (frame.isTight ? 5 : 9)
  const size = Math.min(frame.isNarrow ? 64 : 112, ground - (height > 100 ? 12 : 4))
  const x = hurdleX(props, passed) - (passed < 0 || passed > 3 ? 0 : half + (isPast ? 0 : size * 0.25 + 4))
  const mood = state === 'done' ? 'happy' : state === 'running' ? 'calm' : 'worried'
  const isDetour = isPast && state === 'done'
  return (
    <g
      role="img"
      aria-label={isPast ? `${name}, round ${round}: ${says || state}` : `${name}: ${says}`}
      data-state={state}
    >
      <path className="paxos-chalk" d={`M0 ${height}H${box.x + box.width - 22}`} />
      <Name {...props} />
      {!isPast && (
        <path className="paxos-chalk" d={`M${hurdleX(props, -1)} ${ground}H${hurdleX(props, 4)}`} opacity={0.6} />
      )}
      <path
        className="paxos-track"
        d={`M${hurdleX(props, -1)} ${ground}H${x}`}
        stroke={hueColor(hue)}
        opacity={isPast ? 0.45 : 1}
      />
      {STEPS.slice(0, isDetour ? passed : isPast ? passed + 1 : 4).map(([, term], i) => (
        <Hurdle
          key={term}
          {...{ r, half, hue, servers }}
          x={hurdleX(props, i)}
          y={ground}
          state={i < passed ? 'passed' : i === passed ? state : 'ahead'}
          count={needed[i] ?? 0}
        />
      ))}
      {isDetour && (
        <text className="paxos-detour" x={x + 10} y={ground + 5} style={{ fontSize: frame.font.small }}>
          {fit([says, 'finished an earlier claim'], box.x + box.width - x - 34, frame.font.small)}
        </text>
      )}
      {!isPast && (
        <Move x={x} y={ground - 2}>
          <Person
            size={size}
            hue={hue}
            mood={mood}
            hair={HAIR[name] ?? name.length}
            facing={state === 'done' ? 'front' : 'right'}
          />
          <Bubble {...bubbleOf(props, x, ground, size)} />
        </Move>
      )}
    </g>
  )
}

/** A runner speaks ahead, or backwards when there is more room there and it needs it. */
function bubbleOf(props: LaneProps, x: number, ground: number, tall: number): BubbleProps {
  const { frame, box, runner, height } = props
  const size = frame.isTight || height < 84 ? 14 : height > 104 ? frame.font.normal : frame.font.small
  const text = fit(runner.says, frame.isNarrow ? 280 : 380, size)
  const gap = tall * 0.3 + size + 8
  const [behind, ahead] = [x - hurdleX(props, -1) - gap, box.x + box.width - x - gap - 16]
  const isBehind = behind > ahead && wordsWidth(text, size) + 2 * size > ahead
  const to = { x: tall * (isBehind ? -0.3 : 0.3), y: -Math.min(tall * 0.74, ground - size * 1.3 - 6) }
  return { text, size, to, maxWidth: isBehind ? behind : ahead, side: isBehind ? 'left' : 'right', hue: runner.hue }
}

function Name({ frame: { font, isTight, isNarrow }, box, runner: { name, server, round, isPast }, height }: LaneProps) {
  const inRound = round === null ? '' : `round ${round}`
  if (isPast)
    return (
      <text x={box.x} y={height / 2 + 5} style={{ fontSize: font.small }}>
        {isNarrow ? inRound : `${name}, ${inRound}`}
      </text>
    )
  const notes = [inRound, isTight || height < 84 ? '' : `via server ${server}`].filter(Boolean)
  return (
    <g transform={`translate(${box.x} ${height / 2 + 7 - notes.length * (font.small / 2 + 3)})`}>
      <text className="name" style={{ fontSize: font.large }}>
        {fit(name, isNarrow ? 44 : 80, font.large)}
      </text>
      {notes.map((note, i) => (
        <text key={note} y={(i + 1) * (font.small + (isTight ? 2 : 6))} style={{ fontSize: font.small }}>
          {note}
        </text>
      ))}
    </g>
  )
}

const HAIR: Readonly<Record<string, number>> = { Ann: 1, Bob: 0, Eve: 5 }

interface HurdleProps {
  x: number
  y: number
  /** Half of its height and width. */
  r: number
  half: number
  hue: number | null
  state: Runner['state'] | 'passed' | 'ahead'
  count: number
  servers: number
}

const STOPS: Readonly<Record<string, string>> = { refused: 'refused', declined: 'taken' }

/** A step, with the number of servers that have said yes. */
function Hurdle({ x, y, r, half, hue, state, count, servers }: HurdleProps) {
  const stop = STOPS[state]
  const fill = stop ? 'var(--bad)' : state === 'passed' ? hueColor(hue) : undefined
  const sign = stop ? '✕' : state === 'passed' ? '✓' : state === 'unknown' ? '?' : ''
  const words =
    half === r ? '' : (stop ?? (state === 'passed' ? `${count} of ${servers}` : state === 'running' ? 'waiting' : ''))
  const reach = words === '' ? r : half
  return (
    <g className="paxos-hurdle" transform={`translate(${x} ${y})`}>
      <rect
        x={-reach}
        y={-r}
        width={2 * reach}
        height={2 * r}
        rx={r}
        style={{ fill, stroke: fill ?? (state === 'running' ? hueColor(hue) : undefined) }}
      />
      <text
        className="title mid"
        y={r > 10 ? 5.5 : 5}
        style={{ fontSize: r > 10 ? 16 : 14, fill: stop ? 'var(--on-strong)' : fill && hueInk(hue) }}
      >
        {`${sign} ${words}`.trim()}
      </text>
    </g>
  )
}
