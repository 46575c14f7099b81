import { scaleLinear, scaleLog } from 'd3'
import { useMemo } from 'react'
import { percent, plural } from '../../../kit/index.ts'
import {
  Awaited,
  type Box,
  Card,
  Chart,
  Label,
  type LabProps,
  Outdoors,
  type Plot,
  type Room,
  Scene,
  StagePart,
  useShows,
} from '../../../ui/index.ts'
import { overtakes, type Race, RACES, SAFE, safeDepth } from '../studies/odds.ts'
import type { ChainView } from '../view-model/view-types.ts'
import { ATTACKER, count } from './marks.tsx'
import { leastRoom } from './mine/layout.ts'
import { oddsText } from './surface/Board.tsx'
import { useRaces } from './use-races.ts'

function layout(room: Room) {
  const { width, height, narrow } = room
  const share = narrow ? 0.43 : 0.4
  const [races, chart] = narrow
    ? [
        { x: 6, y: 6, width: width - 12, height: height * share - 6 },
        { x: 6, y: height * share + 8, width: width - 12, height: height * (1 - share) - 14 },
      ]
    : [
        { x: 18, y: 14, width: width * share - 18, height: height - 28 },
        { x: width * share + 16, y: 14, width: width * (1 - share) - 34, height: height - 28 },
      ]
  return { ...room, spots: new Map(), races, chart }
}

const noMessages = () => null

/** A hundred double spends as the engine plays them, beside the formula for each number of confirmations. */
export function Odds(props: LabProps<ChainView>) {
  const { nodes, config } = props.view
  const share = nodes.at(-1)?.share ?? 0
  const races = useRaces(props.study, Math.round(100 * share), config.confirmations)
  return (
    <>
      <Scene
        {...props}
        className="chain"
        label="The odds of a double spend"
        layout={layout}
        least={leastRoom}
        message={noMessages}
        cuts="none"
      >
        {(laid) => (
          <>
            <Outdoors width={laid.width} height={laid.height} horizon={laid.height * 0.8} />
            <Card {...laid.races} />
            <Races
              box={laid.races}
              races={races.length === 0 ? `Playing ${RACES} attacks…` : races}
              narrow={laid.narrow}
              depth={config.confirmations}
            />

            <Card {...laid.chart} />
            <Curve box={laid.chart} share={share} depth={config.confirmations} narrow={laid.narrow} />
          </>
        )}
      </Scene>
      {typeof races !== 'string' && races.length < RACES && <Awaited />}
    </>
  )
}

function Races({ box, races, narrow, depth }: { box: Box; races: Race[] | string; narrow: boolean; depth: number }) {
  const line = { x: box.x + box.width / 2, width: box.width - 20 }
  if (typeof races === 'string')
    return <Label {...line} text={races} y={box.y + box.height / 2} lines={3} color="var(--dim)" />
  const sorted = races.toSorted((a, b) => Number(b.isStolen) - Number(a.isStolen))
  const top = narrow ? 48 : 62
  const width = (box.width - 28) / 10
  const height = (box.height - top - 10) / 10
  const stolen = races.filter(({ isStolen }) => isStolen).length
  return (
    <>
      <Label
        {...line}
        text={`${stolen} of ${races.length} attacks undo ${plural(depth, 'confirmation')}`}
        y={box.y + top * 0.36}
        size={20}
        weight={700}
      />
      <Label
        {...line}
        text={['A sample. Public branch above, secret below', 'public branch above, secret below']}
        y={box.y + top * 0.74}
        size={14}
        color="var(--dim)"
      />
      {sorted.map(({ isStolen, honest, secret }, i) => {
        const x = box.x + 14 + (i % 10) * width
        const y = box.y + top + Math.floor(i / 10) * height
        const unit = (width - 11) / Math.max(honest, secret, 1)
        return (
          <g key={`${x} ${y}`} className="chain-race" data-stolen={isStolen || undefined} strokeWidth={height * 0.2}>
            <rect x={x + 1} y={y + 1} width={width - 2} height={height - 2} rx={4} />
            <path d={`M${x + 5} ${y + height * 0.35}h${honest * unit}`} />
            <path d={`M${x + 5} ${y + height * 0.65}h${secret * unit}`} />
          </g>
        )
      })}
    </>
  )
}

const LOWEST = 0.0001
const POINTS = 40
/** The axis stays the same up to 30 % of the hash power, so that those curves can be compared. */
const LEAST_DEPTH = 34

function Curve({ box, share, depth, narrow }: { box: Box; share: number; depth: number; narrow: boolean }) {
  const { safe, last, points, now } = useMemo(() => {
    const found = safeDepth(share)
    const end = Math.ceil(Math.max(LEAST_DEPTH, depth, (found ?? 0) * 1.15))
    const depths = new Set(Array.from({ length: POINTS + 1 }, (_, i) => Math.round((i * end) / POINTS)))
    const all = [...depths].map((one) => [one, overtakes(share, one).ahead] as const)
    return {
      safe: found,
      last: end,
      points: all.filter(([, odds]) => odds >= LOWEST),
      now: overtakes(share, depth).ahead,
    }
  }, [share, depth])
  const [top, size] = narrow ? [46, 13] : [66, 15]
  const inner = { x: box.x + 66, y: box.y + top, width: box.width - 90, height: box.height - top - 46 }
  const title = [
    `By formula: Ben’s risk against ${percent(share)} of the hash power`,
    `Ben’s risk against ${percent(share)}`,
  ]
  const limit = safe === null ? 'never below 0.1 %' : `below 0.1 % after ${count(safe)}`
  return (
    <>
      <Label
        text={title}
        x={box.x + box.width / 2}
        y={box.y + (narrow ? 17 : 22)}
        width={box.width - 20}
        size={narrow ? 16 : 20}
        weight={700}
      />
      <Label
        text="confirmations"
        x={inner.x + inner.width / 2}
        y={box.y + box.height - 14}
        size={size}
        color="var(--dim)"
      />
      <Chart
        box={inner}
        label={`${oddsText(now)} after ${plural(depth, 'confirmation')}, and ${limit}`}
        fontSize={size}
        x={{ scale: scaleLinear([0, last], []) }}
        y={{
          scale: scaleLog([LOWEST, 1], []),
          ticks: [1, 0.1, 0.01, SAFE],
          format: (odds) => `${100 * odds} %`,
          grid: true,
        }}
      >
        {(plot) => <Marks {...{ plot, points, depth, now, safe, last, limit, size }} />}
      </Chart>
    </>
  )
}

interface MarksProps extends Record<'depth' | 'now' | 'last' | 'size', number> {
  plot: Plot
  points: readonly (readonly [depth: number, odds: number])[]
  safe: number | null
  limit: string
}

/** The curve, the merchant's place on it, and where it crosses 0.1 %. */
function Marks({ plot: { x, y, path }, points, depth, now, safe, last, limit, size }: MarksProps) {
  const dotX = x(depth)
  const dotY = y(Math.max(LOWEST, now))
  const hasSafe = useShows('safe')
  const isLate = depth > last * 0.55
  const isCrowded = hasSafe && ((isLate && safe !== null) || now < SAFE)
  const rise = isCrowded ? Math.min(dotY - y(1), (y(LOWEST) - y(1)) / 2) : isLate && safe !== null ? -22 : 15
  const isRoomy = x(safe ?? last) - x(0) > size * 11
  const pastMarks = Math.max(x(safe ?? 0), isLate ? 0 : dotX)
  return (
    <>
      <StagePart name="safe">
        <path
          className="chain-safe"
          d={`M${x(0)} ${y(SAFE)}H${x(safe ?? last)}${safe === null ? '' : `V${y(LOWEST)}`}`}
        />
        <Label
          text={limit}
          x={isRoomy ? x(0) + 8 : Math.min(pastMarks + 8, x(last) - size * 10)}
          y={y(SAFE) + (isRoomy ? 11 : -11)}
          anchor="start"
          size={size}
          weight={700}
          color="var(--ok)"
        />
      </StagePart>
      <path className="chain-curve" d={path(points)} />
      <circle cx={dotX} cy={dotY} r={7} style={{ fill: ATTACKER }} />
      {rise > 20 && <path className="chain-curve" d={`M${dotX} ${dotY}v${12 - rise}`} style={{ strokeWidth: 1.5 }} />}
      <Label
        text={`${oddsText(now)} after ${depth}`}
        x={isLate ? Math.min(dotX + (rise < 0 ? 0 : 60), x(last) + 14) : dotX + 8}
        y={dotY - rise}
        anchor={isLate ? 'end' : 'start'}
        size={size + 3}
        weight={700}
        color={ATTACKER}
      />
    </>
  )
}
