import { bisectRight, range, scaleLinear } from 'd3'
import { capitalize, type Micros } from '../../../../kit/index.ts'
import {
  type Box,
  Chart,
  grid,
  Label,
  type LabProps,
  middleOf,
  pathThrough,
  type Plot,
  type Room,
  useShows,
} from '../../../../ui/index.ts'
import type { GossipView, RumourView } from '../../view-model/view-types.ts'
import { countText, durationOf, paceText, secondsText } from '../../view-model/words.ts'
import { buttonBox, PictureButton } from '../stage/StageButton.tsx'
import { rumourColour } from '../subject.ts'
import { PlainScene } from './parts.tsx'
import { MISSING, RoundBars } from './RoundBars.tsx'
import { countsByRound } from './spread-counts.ts'

function layoutOf({ width, height, narrow }: Room) {
  const spots = new Map()
  if (narrow) {
    const crowd = { x: 14, y: 48, width: width - 28, height: height * 0.25 }
    return {
      spots,
      size: 13,
      crowd,
      box: { x: 78, y: 68 + crowd.height, width: width - 104, height: height - 74 - crowd.height },
    }
  }
  const crowd = { x: width * 0.79, y: 56, width: width * 0.21 - 18, height: height - 76 }
  return {
    spots,
    size: height > 380 ? 17 : 14,
    crowd,
    box: { x: 112, y: 56, width: crowd.x - 150, height: height - 62 },
  }
}

/** One rumour as bars, or the latest few on one chart. Below each round stands the number of servers that knew by then. */
export function Rounds(props: LabProps<GossipView>) {
  const { view, world, at } = props
  const { round } = view.settings.pace
  const only = view.rumours.length === 1 ? view.rumours[0] : undefined
  const counted = useShows('missing', false) ? 'still missing' : 'that know'
  const scale = useShows('tenfold', false) ? ', on a logarithmic scale' : ''
  const brief = `${only ? `${capitalize(paceText(only.pace))}: servers` : 'Servers'} ${counted}`
  const titles = [
    only ? `${brief} after each round${scale}` : `${brief}, after each round of ${secondsText(round)}`,
    brief,
  ]
  return (
    <PlainScene
      {...props}
      world={{ ...world, flights: [], lost: [] }}
      label="The rumours, round by round"
      layout={layoutOf}
      cuts="none"
    >
      {({ box, crowd, size }, { width }) => (
        <>
          <Label
            text={titles}
            anchor="start"
            x={16}
            y={25}
            size={size + 3}
            least={size + 3}
            width={width - 150}
            weight={700}
          />
          <PictureButton picture="membership" text="All servers" box={buttonBox('All servers', width - 12, 25)} />
          {only ? (
            <RoundBars {...{ box, size }} counts={countsByRound(only, round, at)} all={only.of} color={colorOf(only)} />
          ) : (
            <Curves {...{ view, box, size }} now={at} />
          )}
          <Crowd view={view} box={crowd} />
        </>
      )}
    </PlainScene>
  )
}

const colorOf = (rumour: RumourView): string => `var(${rumourColour(rumour)})`

/** A dot for each server, lit if it knows the latest rumour, and large if the chart counts it. Two paths draw them all. */
function Crowd({ view: { servers, rumours }, box }: { view: GossipView; box: Box }) {
  const isMissing = useShows('missing', false)
  const cells = grid(box, servers.length)
  const pitch = Math.min(cells[0]?.width ?? 0, cells[0]?.height ?? 0)
  const dots = (knows: boolean) =>
    cells.map((cell, i) => (servers[i]?.knows === knows ? `${pathThrough([middleOf(cell)])}h0` : '')).join('')
  return (
    <g strokeLinecap="round" aria-hidden="true">
      <path
        d={dots(false)}
        stroke={isMissing ? MISSING : 'var(--gossip-unlit)'}
        strokeWidth={pitch * (isMissing ? 0.9 : 0.4)}
      />
      <path d={dots(true)} stroke={rumours[0] && colorOf(rumours[0])} strokeWidth={pitch * (isMissing ? 0.35 : 0.8)} />
    </g>
  )
}

const DASHES = [undefined, '9 7', '1 7', '14 6 1 6']

function Curves({ view, box, size, now }: { view: GossipView; box: Box; size: number; now: Micros }) {
  const { round } = view.settings.pace
  const rumours = view.rumours.toReversed()
  const all = rumours[0]?.of ?? 1
  const longest = Math.max(4, ...rumours.map((one) => durationOf(one) / round))
  const step = Math.ceil(longest / Math.floor(box.width / (size * 3.1)))
  const ticks = range(0, longest + step, Math.max(1, step))
  const last = ticks.at(-1) ?? 1
  const pitch = size * 1.55
  const chart = { ...box, height: box.height - (rumours.length + 1) * pitch - 4 }
  const y = { scale: scaleLinear().domain([0, all]), ticks: [all >> 1, all] }
  const lineY = (line: number) => chart.y + chart.height + (line + 0.7) * pitch
  const label = rumours
    .map((one) => `${paceText(one.pace)}: ${one.at.length} of ${all} in ${(durationOf(one) / round).toFixed(1)} rounds`)
    .join('; ')
  return (
    <Chart
      box={chart}
      label={label}
      fontSize={size}
      x={{ scale: scaleLinear().domain([0, last]), ticks, format: () => '', grid: true }}
      y={{ ...y, format: countText, grid: true }}
    >
      {(plot) => (
        <>
          <Label text="Round" anchor="end" x={box.x - size} y={lineY(0)} size={size} />
          {ticks.map((tick) => (
            <Label key={tick} text={`${tick}`} x={plot.x(tick)} y={lineY(0)} size={size} />
          ))}
          {rumours.map((rumour, i) => (
            <Curve key={rumour.id} {...{ rumour, i, plot, ticks, round, now, box, size }} y={lineY(i + 1)} />
          ))}
        </>
      )}
    </Chart>
  )
}

interface CurveProps extends Record<'i' | 'round' | 'now' | 'size' | 'y', number> {
  rumour: RumourView
  plot: Plot
  ticks: readonly number[]
  box: Box
}

/** One rumour's curve, and at `y` its line of counts. */
function Curve({ rumour, i, plot, ticks, round, now, box, size, y }: CurveProps) {
  const [all, step = 1, last = 1] = [rumour.of, ticks[1], ticks.at(-1)]
  const color = colorOf(rumour)
  const start = rumour.at[0] ?? 0
  const knownAt = (rounds: number) => bisectRight(rumour.at, start + rounds * round)
  const end = Math.min(last, (rumour.at.length < all ? now - start : durationOf(rumour) + 1) / round)
  const passed = ticks.filter((tick) => knownAt(tick - step) < all && (tick <= end || rumour.at.length >= all))
  const text = { y, size, color, weight: 640 }
  return (
    <g style={{ color }} data-rumour={rumour.text}>
      <path
        className="gossip-past"
        strokeDasharray={DASHES[i]}
        d={plot.path([...range(0, end, 0.25), end].map((x) => [x, knownAt(x)]))}
      />
      <Label {...text} text={capitalize(paceText(rumour.pace))} anchor="end" x={box.x - size} width={box.x - size} />
      {passed.map((tick) => (
        <Label key={tick} {...text} text={countText(knownAt(tick))} x={plot.x(tick)} />
      ))}
    </g>
  )
}
