import { capitalize, plural } from '../../../../kit/index.ts'
import {
  Arrow,
  bent,
  type Box,
  circle,
  clamp,
  distance,
  edgeOf,
  Label,
  type LabProps,
  middleOf,
  type Point,
  type Room,
  Server,
  type Spot,
  type Standing,
} from '../../../../ui/index.ts'
import type { GossipView } from '../../view-model/view-types.ts'
import { describeServer } from '../describe.ts'
import { Seat } from '../stage/Seat.tsx'
import { rumourColour } from '../subject.ts'
import { PlainScene } from './parts.tsx'
import { callsOf, countsByRound } from './spread-counts.ts'

function layoutOf({ width, height, narrow }: Room, processes: readonly Standing[]) {
  const [ring, card] = narrow
    ? [
        { x: 10, y: 18, width: width - 20, height: height - 186 },
        { x: 8, y: height - 158, width: width - 16, height: 150 },
      ]
    : [
        { x: 20, y: 24, width: width * 0.63 - 20, height: height - 38 },
        { x: width * 0.66, y: height * 0.14, width: width * 0.34 - 18, height: height * 0.72 },
      ]
  const r = clamp(Math.min(ring.width, ring.height) / processes.length, 8, 30)
  const ids = processes.map(({ id }) => id)
  const spots = circle(ring, ids, r, 1.8)
  return { spots, r, card, middle: middleOf(ring), size: width > 1000 && height > 380 ? 20 : 15 }
}

const WASTED = 'var(--gossip-unlit)'

/** Bends towards the middle, so that a call between near servers passes those between them. */
function routeOf(a: Spot, b: Spot, middle: Point) {
  const side = (b.y - a.y) * (middle.x - a.x) + (a.x - b.x) * (middle.y - a.y) < 0 ? -1 : 1
  const [from, to] = [edgeOf(a, middle, 9), edgeOf(b, middle, 9)]
  return bent(from, to, (side * 26) / Math.max(1, distance(from, to)))
}

/** One round of push or pull. A scenario holds the messages, so that all calls of the round are in flight together. */
export function Calls(props: LabProps<GossipView>) {
  const { view, world } = props
  const colour = view.rumours[0] ? rumourColour(view.rumours[0]) : '--ink'
  const color = `var(${colour})`
  const knowers = view.servers.flatMap(({ id, knows }) => (knows ? id : []))
  const calls = callsOf(world.flights, knowers)
  const [useful, wasted] = [calls.filter((call) => call.isUseful), calls.filter((call) => !call.isUseful)]
  return (
    <PlainScene
      {...props}
      world={{ ...world, flights: [], lost: [] }}
      label="The calls of one round"
      layout={layoutOf}
      cuts="none"
    >
      {({ spots, r, card, middle, size }) => (
        <>
          {[...wasted, ...useful].map(({ id, from, to, isUseful }) => {
            const [a, b] = [spots.get(from), spots.get(to)]
            return (
              a &&
              b && (
                <Arrow
                  key={id}
                  route={routeOf(a, b, middle)}
                  color={isUseful ? color : WASTED}
                  width={isUseful ? 4 : 2}
                  dashed={!isUseful}
                />
              )
            )
          })}
          {view.servers.map(({ id, status, knows }) => (
            <Server key={id} {...{ id, status }} label={describeServer(view, id)}>
              <Seat {...{ r, status, colour }} name="" believed="alive" heard={knows ? 'rumour' : null} />
            </Server>
          ))}

          <Score {...props} {...{ size, color }} box={card} useful={useful.length} wasted={wasted.length} />
        </>
      )}
    </PlainScene>
  )
}

const RULES: Readonly<Record<string, string>> = {
  push: 'If you know, tell one server.',
  pull: 'Ask one server for news.',
  'push-pull': 'Tell and ask one server.',
}

function Score(
  props: LabProps<GossipView> & { box: Box; color: string } & Record<'size' | 'useful' | 'wasted', number>,
) {
  const { view, at, box, color, size, useful, wasted } = props
  const { mode, round } = view.settings.pace
  const counts = view.rumours[0] ? countsByRound(view.rumours[0], round, at) : []
  const line = (share: number, indent = 0) =>
    ({
      x: box.x + size + indent,
      y: box.y + box.height * share,
      width: box.width - 1.5 * size - indent,
      anchor: 'start',
      size,
    }) as const
  return (
    <>
      <rect className="gossip-plate" {...box} rx={14} />
      <Label
        {...line(0.13)}
        size={size * 1.35}
        weight={700}
        text={`${mode in RULES ? capitalize(mode) : 'Gossip'}, ${counts.length > 0 ? `round ${counts.length}` : 'without news'}`}
      />
      <Label {...line(0.28)} text={RULES[mode] ?? ''} />
      <Arrow from={line(0.45)} to={line(0.45, 40)} color={color} width={4} />
      <Label {...line(0.45, 52)} text={plural(useful, 'useful call')} color={color} weight={700} />
      <Arrow from={line(0.58)} to={line(0.58, 40)} color={WASTED} dashed />
      <Label {...line(0.58, 52)} text={plural(wasted, 'wasted call')} weight={700} />
      <Label {...line(0.76)} text={`Servers that know, of ${view.servers.length}`} size={size - 3} className="note" />
      <Label {...line(0.89)} text={[counts.join(' → ') || '0', counts.join(', ')]} color={color} weight={700} />
    </>
  )
}
