import { sum } from 'd3'
import type { Micros } from '../../../../kit/index.ts'
import {
  Arrow,
  between,
  type Box,
  circle,
  clamp,
  column,
  edgeOf,
  Label,
  type LabProps,
  Plate,
  type Room,
  type Standing,
  Tag,
  useShows,
} from '../../../../ui/index.ts'
import type { GossipConfig } from '../../protocol/config.ts'
import { givenState } from '../../protocol/given-state.ts'
import type { GossipView } from '../../view-model/view-types.ts'
import { secondsText } from '../../view-model/words.ts'
import { PlainScene, Robot } from './parts.tsx'
import { type Wait, worstWaits } from './worst-waits.ts'

function layoutOf({ width, height, narrow }: Room, processes: readonly Standing[]) {
  const [map, bars] = narrow
    ? [
        { x: 30, y: 60, width: width - 60, height: height - 250 },
        { x: 12, y: height - 180, width: width - 24, height: 176 },
      ]
    : [
        { x: 24, y: 70, width: width * 0.33, height: height - 96 },
        { x: width * 0.41, y: 60, width: width * 0.56, height: height - 70 },
      ]
  const r = clamp(map.height / 8, 21, 40)
  const ids = processes.map(({ id }) => id)
  return { spots: circle(map, ids, r, 1.5), r, bars, size: width > 1000 && height > 380 ? 20 : 14 }
}

const COLORS = { delay: 'var(--gossip-ping)', timeout: 'var(--gossip-named)', message: 'var(--gossip-aqua)' }

/** The given links with their delays, and how long each watcher may take to learn of the first sender's crash. */
export function WorstCases(props: LabProps<GossipView>) {
  const { view, world } = props
  const given = givenState(world.config as GossipConfig)?.heartbeats ?? { period: 0, routes: [] }
  const watched = given.routes[0]?.from ?? ''
  const waits = worstWaits(given, watched)
  const showsTold = useShows('told')
  const longest = Math.max(...waits.map(({ total }) => total))
  const title = `Worst cases, with a period of ${secondsText(given.period)}`
  return (
    <PlainScene {...props} label="The worst detection times" layout={layoutOf} message={() => null} cuts="none">
      {({ spots, r, bars, size }, { width }) => (
        <>
          <Label text={title} x={width / 2} y={25} size={size + 2} weight={700} />
          {given.routes.map(({ from, to, delay }) => {
            const a = spots.get(from)
            const b = spots.get(to)
            const color = from === watched ? COLORS.delay : COLORS.message
            const text = delay && `${delay[0] / 1e6}–${secondsText(delay[1])}`
            if (!a || !b) return null
            return (
              <g key={from + to}>
                <Arrow from={edgeOf(a, b, 10)} to={edgeOf(b, a, 14)} color={color} width={3} />
                {text && <Tag {...between(a, b, 0.48)} {...{ text, size, color }} hollow />}
              </g>
            )
          })}
          {view.servers.map((server) => (
            <Robot key={server.id} {...{ view, server }} size={2 * r} named />
          ))}
          {column(bars, waits.length).map((box, i) => {
            const wait = waits[i]
            return wait && (showsTold || wait.via === null) && <Bar key={box.y} {...wait} {...{ box, size, longest }} />
          })}
        </>
      )}
    </PlainScene>
  )
}

function Bar({ watcher, via, spans, total, box, size, longest }: Wait & { box: Box; size: number; longest: Micros }) {
  const scale = box.width / longest
  const font = { size: size - 2, color: 'var(--on-strong)' }
  const text = `${watcher} ${via === null ? 'notices' : `could hear from ${via}`} after ${secondsText(total)}`
  return (
    <g transform={`translate(${box.x} ${box.y + box.height / 2 - size / 3})`}>
      <Label {...{ text, size }} anchor="start" y={-size * 0.9} weight={700} />
      {spans.map(([kind, time], i) => {
        const start = scale * sum(spans.slice(0, i), (span) => span[1])
        const bar = { x: start, y: 0, width: Math.max(0, scale * time - 2), height: size * 2 }
        const words = [`${kind} ${secondsText(time)}`, secondsText(time), '']
        return <Plate key={kind} box={bar} rx={6} fill={COLORS[kind]} text={words} {...font} />
      })}
    </g>
  )
}
