import { hueColor, hueInk } from '../../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../../ui/motion/Appear.tsx'
import { Move } from '../../../../../ui/motion/Move.tsx'
import { Bubble, type BubbleProps, wordsWidth } from '../../../../../ui/stage/figures/Bubble.tsx'
import { Person } from '../../../../../ui/stage/figures/Person.tsx'
import type { Box } from '../../../../../ui/stage/geometry.ts'
import { memoByValue } from '../../../../../ui/stage/memo-by-value.ts'
import { Card } from '../../../../../ui/stage/scene/shapes.tsx'
import { fit, fits, type Frame } from '../frame.ts'
import type { Runner } from './race.ts'

/** Cassandra's four round trips, in plain words, by name and in short. */
const STEPS = [
  ['Get promises', 'prepare', 'Promise'],
  ['Check it’s free', 'read', 'Check'],
  ['Get votes', 'propose', 'Vote'],
  ['Save it', 'commit', 'Save'],
] as const

interface LanesProps {
  frame: Frame
  box: Box
  runners: readonly Runner[]
}

/** The x of the start (−1), of each hurdle (0 to 3) and of the finish (4). */
function hurdleX({ frame, box }: Omit<LanesProps, 'runners'>, index: number): number {
  const [from, to] = [
    box.x + (frame.isNarrow ? 56 : frame.isTight ? 92 : 150),
    box.x + box.width - (frame.isTight ? 22 : 48),
  ]
  return from + (to - from) * (index < 0 ? 0 : index > 3 ? 1 : 0.16 + index * 0.235)
}

/** A lane for each request. Open requests come first if there are too many. */
export const Lanes = memoByValue(function Lanes({ frame, box, runners }: LanesProps) {
  const { font, isTight, isNarrow } = frame
  const heading = isTight ? 26 : 40
  const most = Math.max(2, Math.floor((box.height - heading) / (isTight ? 52 : 66)))
  const kept = runners.toSorted((a, b) => Number(b.state === 'running') - Number(a.state === 'running')).slice(0, most)
  const shown = runners.filter((runner) => kept.includes(runner))
  const pitch = Math.min(170, (box.height - heading) / Math.max(2, shown.length))
  const room = hurdleX({ frame, box }, 1) - hurdleX({ frame, box }, 0)
  return (
    <g role="group" aria-label="Requests">
      <Card {...box} />
      {STEPS.map(([words, term, short], i) => (
        <g key={term} transform={`translate(${hurdleX({ frame, box }, i)} ${box.y + font.normal + (isTight ? 2 : 9)})`}>
          <title>{`Cassandra calls this step “${term}”`}</title>
          <text className="title mid" style={{ fontSize: font.normal }}>
            {fits('2. Check it’s free', room, font.normal) ? `${i + 1}. ${words}` : short}
          </text>
        </g>
      ))}
      {shown.length < runners.length && !isNarrow && (
        <text className="note" x={box.x + 12} y={box.y + font.normal + 4} style={{ fontSize: font.small }}>
          {runners.length - shown.length} more
        </text>
      )}
      {shown.length === 0 && (
        <text
          className="note mid"
          x={box.x + box.width / 2}
          y={box.y + box.height / 2}
          style={{ fontSize: font.normal }}
        >
          Each request gets a lane here.
        </text>
      )}
      <Presence>
        {shown.map((runner, i) => (
          <Appear key={runner.id} x={0} y={box.y + heading + i * pitch}>
            <Lane frame={frame} box={box} runner={runner} height={pitch - 6} />
          </Appear>
        ))}
      </Presence>
    </g>
  )
})

interface LaneProps extends Omit<LanesProps, 'runners'> {
  runner: Runner
  height: number
}

function Lane(props: LaneProps) {
  const { frame, box, runner, height } = props
  const { name, hue, passed, state, says } = runner
  const r = height > 110 ? 16 : height > 80 ? 12 : 10
  const ground = height - r - (height > 110 ? 7 : 3)
  const size = Math.min(frame.isNarrow ? 64 : 116, ground - 6)
  const at = (index: number) => hurdleX({ frame, box }, index)
  const x = passed < 0 || passed > 3 ? at(passed) : at(passed) - r - size * 0.25 - 6
  const mood = state === 'done' ? 'happy' : state === 'running' ? 'calm' : 'worried'
  return (
    <g role="img" aria-label={`${name}: ${says}`} data-state={state}>
      <rect className="paxos-lane" x={box.x + 6} width={box.width - 12} height={height} rx={13} fill={hueColor(hue)} />
      <Name {...props} />
      <path className="paxos-track" d={`M${at(-1)} ${ground}H${at(4)}`} />
      <path className="paxos-track" d={`M${at(-1)} ${ground}H${x}`} style={{ stroke: hueColor(hue) }} />
      {STEPS.map(([, term], i) => (
        <Hurdle
          key={term}
          x={at(i)}
          y={ground}
          r={r}
          hue={hue}
          state={i < passed ? 'passed' : i === passed ? state : 'ahead'}
        />
      ))}
      <Move x={x} y={ground - 3}>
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
function bubbleOf({ frame, box, runner, height }: LaneProps, x: number, ground: number, tall: number): BubbleProps {
  const { font, isTight, isNarrow } = frame
  const size = isTight || height < 80 ? 14 : height > 110 ? font.normal : font.small
  const text = fit(runner.says, isNarrow ? 250 : 340, size)
  const gap = tall * 0.3 + size + 8
  const [behind, ahead] = [x - hurdleX({ frame, box }, -1) - gap, box.x + box.width - x - gap]
  const isBehind = behind > ahead && wordsWidth(text, size) + 2 * size > ahead
  const to = { x: tall * (isBehind ? -0.3 : 0.3), y: -Math.min(tall * 0.74, ground - size * 1.3 - 7) }
  const maxWidth = isBehind ? behind : ahead
  return {
    text,
    size,
    to,
    maxWidth,
    side: isBehind ? 'left' : 'right',
    hue: runner.hue,
    bad: runner.state === 'refused',
  }
}

function Name({ frame: { font, isTight, isNarrow }, box, runner: { name, server, round }, height }: LaneProps) {
  const notes = isNarrow
    ? []
    : [`asks ${server}`, ...(round !== null && height > 84 && !isTight ? [`round ${round}`] : [])]
  return (
    <g transform={`translate(${box.x + (isTight ? 12 : 24)} ${height / 2 + 7 - notes.length * (font.small / 2 + 3)})`}>
      <text className="name" style={{ fontSize: font.large }}>
        {fit(name, isNarrow ? 40 : 80, font.large)}
      </text>
      {notes.map((note, i) => (
        <text
          key={note}
          className="note"
          y={(i + 1) * (font.small + (isTight ? 2 : 6))}
          style={{ fontSize: font.small }}
        >
          {note}
        </text>
      ))}
    </g>
  )
}

const HAIR: Readonly<Record<string, number>> = { Ann: 1, Bob: 0, Eve: 5 }

function Hurdle(props: {
  x: number
  y: number
  r: number
  hue: number | null
  state: Runner['state'] | 'passed' | 'ahead'
}) {
  const { x, y, r, hue, state } = props
  const isStopped = state === 'refused' || state === 'declined'
  const fill = isStopped ? 'var(--bad)' : state === 'passed' ? hueColor(hue) : undefined
  return (
    <g className="paxos-hurdle" transform={`translate(${x} ${y}) scale(${r / 15})`}>
      <circle r={15} style={{ fill, stroke: fill ?? (state === 'running' ? hueColor(hue) : undefined) }} />
      {isStopped && <path d="M-5 -5 5 5M5 -5 -5 5" />}
      {state === 'passed' && <path d="M-6 0l4 5 8 -10" style={{ stroke: hueInk(hue) }} />}
    </g>
  )
}
