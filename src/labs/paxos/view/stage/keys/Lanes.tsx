import { range } from 'd3'
import { hueColor, hueInk } from '../../../../../ui/hue.ts'
import { Move } from '../../../../../ui/motion/Move.tsx'
import { Bubble, type BubbleProps, wordsWidth } from '../../../../../ui/stage/figures/Bubble.tsx'
import { Person } from '../../../../../ui/stage/figures/Person.tsx'
import type { Box } from '../../../../../ui/stage/geometry.ts'
import { memoByValue } from '../../../../../ui/stage/memo-by-value.ts'
import { fit, fits, type Frame } from '../frame.ts'
import { Slab } from '../Slab.tsx'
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
  /** What a quorum is called. */
  quorum: string
}

/** The x of the start (−1), of each hurdle (0 to 3) and of the finish (4). */
function hurdleX({ frame, box }: Track, index: number): number {
  const from = box.x + (frame.isNarrow ? 80 : frame.isTight ? 110 : 190)
  const to = box.x + box.width - (frame.isTight ? 46 : 60)
  return from + (to - from) * (index < 0 ? 0 : index > 3 ? 1 : 0.15 + index * 0.232)
}

/** A running track with a lane for each request. Those still running come first if there are too many. */
export const Lanes = memoByValue(function Lanes({ runners, ...track }: Track & { runners: readonly Runner[] }) {
  const { frame, box } = track
  const { font, isTight, margin } = frame
  const most = Math.max(2, Math.floor(box.height / (isTight ? 54 : 70)))
  const kept = runners.toSorted((a, b) => Number(b.state === 'running') - Number(a.state === 'running')).slice(0, most)
  const shown = runners.filter((runner) => kept.includes(runner))
  const pitch = box.height / Math.max(2, shown.length)
  const room = hurdleX(track, 1) - hurdleX(track, 0)
  const heading = isTight ? 24 : 40
  const square = (box.height - 6) / Math.round(box.height / 10)
  return (
    <g role="group" aria-label="Requests">
      <Slab
        x={margin}
        y={box.y - heading}
        width={frame.width - 2 * margin}
        height={box.height + heading + 2}
        edge={isTight ? 4 : 7}
      />
      {STEPS.map(([words, term, short], i) => (
        <g key={term} transform={`translate(${hurdleX(track, i)} ${box.y})`}>
          <title>{`Cassandra calls this step “${term}”`}</title>

          <text className="title mid" y={isTight ? -7 : -12} style={{ fontSize: font.normal }}>
            {fits('2. Check it’s free', room, font.normal) ? `${i + 1}. ${words}` : short}
          </text>
        </g>
      ))}
      <path
        className="paxos-finish"
        d={range(Math.round(box.height / 10))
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
        <Move key={runner.id} x={0} y={box.y + i * pitch}>
          <Lane {...track} runner={runner} height={pitch - 6} />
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
  const { frame, box, runner, height, quorum } = props
  const { name, hue, passed, state, says } = runner
  const r = frame.isTight ? 10 : 15
  const half = frame.isTight || frame.width < 1200 ? r : 56
  const ground = height - r - (frame.isTight ? 3 : 7)
  const size = Math.min(frame.isNarrow ? 64 : 112, ground - (height > 100 ? 8 : 3))
  const x = hurdleX(props, passed) - (passed < 0 || passed > 3 ? 0 : half + size * 0.25 + 4)
  const mood = state === 'done' ? 'happy' : state === 'running' ? 'calm' : 'worried'
  const line = (to: number) => `M${hurdleX(props, -1)} ${ground}H${to}`
  return (
    <g role="img" aria-label={`${name}: ${says}`} data-state={state}>
      <rect className="paxos-lane" x={box.x + 6} width={box.width - 30} height={height} rx={8} fill={hueColor(hue)} />
      <Name {...props} />
      <path className="paxos-track" d={line(hurdleX(props, 4))} stroke={hueColor(hue)} opacity={0.18} />
      <path className="paxos-track" d={line(x)} stroke={hueColor(hue)} />
      {STEPS.map(([, term], i) => (
        <Hurdle
          key={term}
          {...{ r, half, hue, quorum }}
          x={hurdleX(props, i)}
          y={ground}
          state={i < passed ? 'passed' : i === passed ? state : 'ahead'}
        />
      ))}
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
    </g>
  )
}

/** A runner speaks ahead, or backwards when there is more room there and it needs it. */
function bubbleOf(props: LaneProps, x: number, ground: number, tall: number): BubbleProps {
  const { frame, box, runner, height } = props
  const size = frame.isTight || height < 80 ? 14 : height > 104 ? frame.font.normal : frame.font.small
  const text = fit(runner.says, frame.isNarrow ? 280 : 380, size)
  const gap = tall * 0.3 + size + 8
  const [behind, ahead] = [x - hurdleX(props, -1) - gap, box.x + box.width - x - gap - 16]
  const isBehind = behind > ahead && wordsWidth(text, size) + 2 * size > ahead
  const within = { x: -frame.width, y: 4 - ground, width: 2 * frame.width, height }
  const to = { x: tall * (isBehind ? -0.3 : 0.3), y: -Math.min(tall * 0.74, ground - size * 1.3 - 6) }
  return {
    text,
    size,
    to,
    within,
    maxWidth: isBehind ? behind : ahead,
    side: isBehind ? 'left' : 'right',
    hue: runner.hue,
  }
}

function Name({
  frame: { font, isTight, isNarrow },
  box,
  runner: { name, server, adoptedBy, round },
  height,
}: LaneProps) {
  const inRound = round === null ? '' : `round ${round}`
  const notes = [
    inRound,
    isTight || height < 84 ? '' : adoptedBy ? `taken over by ${adoptedBy}` : `via server ${server}`,
  ].filter(Boolean)
  return (
    <g transform={`translate(${box.x + (isTight ? 11 : 26)} ${height / 2 + 7 - notes.length * (font.small / 2 + 3)})`}>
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
  quorum: string
}

const BUSY: Readonly<Record<string, string>> = { running: 'asking', held: 'on hold' }
const STOPS: Readonly<Record<string, string>> = { refused: 'refused', declined: 'taken' }

/** A step, which is passed once a quorum has said yes. */
function Hurdle({ x, y, r, half, hue, state, quorum }: HurdleProps) {
  const stop = STOPS[state]
  const fill = stop ? 'var(--bad)' : state === 'passed' ? hueColor(hue) : undefined
  const sign = stop ? '✕' : state === 'passed' ? '✓' : state === 'unknown' ? '?' : ''
  const words = half === r ? '' : (stop ?? (state === 'passed' ? quorum : (BUSY[state] ?? '')))
  const reach = words === '' ? r : half
  return (
    <g className="paxos-hurdle" transform={`translate(${x} ${y})`}>
      <rect
        x={-reach}
        y={-r}
        width={2 * reach}
        height={2 * r}
        rx={r}
        style={{ fill, stroke: fill ?? (state in BUSY ? hueColor(hue) : undefined) }}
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
