import { range, scaleLinear, scaleLog } from 'd3'
import { useMemo } from 'react'
import { percent, plural } from '../../../kit/index.ts'
import {
  type Box,
  Card,
  Chart,
  DiagramStage,
  inset,
  Label,
  type LabProps,
  middleOf,
  Outdoors,
  type Plot,
  type Room,
  StagePart,
  Stroke,
  useShows,
} from '../../../ui/index.ts'
import { overtakes, type Race, RACES, SAFE, safeDepth } from '../studies/odds.ts'
import type { ChainView } from '../view-model/view-types.ts'
import { ATTACKER, count } from './marks.tsx'
import { leastRoom } from './mine/layout.ts'
import { oddsText } from './surface/Board.tsx'
import { useRaces } from './use-races.ts'

/** The cards of the races and of the formula. */
function layOut({ width, height, narrow }: Room): [Box, Box] {
  const share = narrow ? 0.43 : 0.4
  return narrow
    ? [
        { x: 6, y: 6, width: width - 12, height: height * share - 6 },
        { x: 6, y: height * share + 8, width: width - 12, height: height * (1 - share) - 14 },
      ]
    : [
        { x: 18, y: 14, width: width * share - 18, height: height - 28 },
        { x: width * share + 16, y: 14, width: width * (1 - share) - 34, height: height - 28 },
      ]
}

/** A hundred double spends as the engine plays them, beside the formula for each number of confirmations. */
export function Odds(props: LabProps<ChainView>) {
  const { share, depth, races, isBusy } = useRaces(props)
  return (
    <DiagramStage of={props} className="chain" label="The odds of a double spend" least={leastRoom} isBusy={isBusy}>
      {(room) => {
        const { width, height, narrow } = room
        const [sample, chart] = layOut(room)
        return (
          <>
            <Outdoors width={width} height={height} horizon={height * 0.8} />
            <Card {...sample} />
            <Races
              box={sample}
              races={races.length === 0 ? `Playing ${RACES} attacks…` : races}
              {...{ narrow, depth }}
            />
            <Card {...chart} />
            <Curve box={chart} {...{ share, depth, narrow }} />
          </>
        )
      }}
    </DiagramStage>
  )
}

const SAMPLE = ['A sample. Public branch above, secret below', 'public branch above, secret below']

function Races({ box, races, narrow, depth }: { box: Box; races: Race[] | string; narrow: boolean; depth: number }) {
  const line = { x: box.x + box.width / 2, width: box.width - 20 }
  if (typeof races === 'string')
    return <Label {...line} text={races} y={box.y + box.height / 2} lines={3} color="var(--dim)" />
  const sorted = races.toSorted((a, b) => Number(b.isStolen) - Number(a.isStolen))
  const top = narrow ? 48 : 62
  const width = (box.width - 28) / 10
  const height = (box.height - top - 10) / 10
  const stolen = races.filter(({ isStolen }) => isStolen).length
  const title = `${stolen} of ${races.length} attacks undo ${plural(depth, 'confirmation')}`
  return (
    <>
      <Label {...line} text={title} y={box.y + top * 0.36} size={20} weight={700} />
      <Label {...line} text={SAMPLE} y={box.y + top * 0.74} size={14} color="var(--dim)" />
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

function curveOf(share: number, depth: number) {
  const safe = safeDepth(share)
  const last = Math.ceil(Math.max(LEAST_DEPTH, depth, (safe ?? 0) * 1.15))
  const depths = new Set(range(POINTS + 1).map((i) => Math.round((i * last) / POINTS)))
  const all = [...depths].map((one) => [one, overtakes(share, one).ahead] as const)
  return { safe, last, depth, points: all.filter(([, odds]) => odds >= LOWEST), now: overtakes(share, depth).ahead }
}

const ODDS = {
  scale: scaleLog([LOWEST, 1], []),
  ticks: [1, 0.1, 0.01, SAFE],
  format: (odds: number) => `${100 * odds} %`,
  grid: true,
}

function Curve({ box, share, depth, narrow }: { box: Box; share: number; depth: number; narrow: boolean }) {
  const curve = useMemo(() => curveOf(share, depth), [share, depth])
  const { safe, last, now } = curve
  const [top, size] = narrow ? [46, 13] : [66, 15]
  const inner = { x: box.x + 66, y: box.y + top, width: box.width - 90, height: box.height - top - 46 }
  const title = [
    `By formula: Ben’s risk against ${percent(share)} of the hash power`,
    `Ben’s risk against ${percent(share)}`,
  ]
  const limit = safe === null ? 'never below 0.1 %' : `below 0.1 % after ${count(safe)}`
  const label = `${oddsText(now)} after ${plural(depth, 'confirmation')}, and ${limit}`
  const head = inset({ ...box, height: narrow ? 34 : 44 }, 10, 0)
  return (
    <>
      <Label text={title} box={head} size={narrow ? 16 : 20} weight={700} />
      <Label text="confirmations" x={middleOf(inner).x} y={box.y + box.height - 14} size={size} color="var(--dim)" />
      <Chart box={inner} label={label} fontSize={size} x={{ scale: scaleLinear([0, last], []) }} y={ODDS}>
        {(plot) => <Marks {...curve} {...{ plot, limit, size }} />}
      </Chart>
    </>
  )
}

type MarksProps = ReturnType<typeof curveOf> & { plot: Plot; limit: string; size: number }

/** The curve, the merchant's place on it, and where it crosses 0.1 %. */
function Marks({ plot: { x, y, path }, points, depth, now, safe, last, limit, size }: MarksProps) {
  const dotX = x(depth)
  const dotY = y(Math.max(LOWEST, now))
  const hasSafe = useShows('safe')
  const isLate = depth > last * 0.55
  const isCrowded = hasSafe && ((isLate && safe !== null) || now < SAFE)
  const rise = isCrowded ? Math.min(dotY - y(1), (y(LOWEST) - y(1)) / 2) : isLate && safe !== null ? -22 : 15
  const isRoomy = x(safe ?? last) - x(0) > size * 11
  const drop = safe === null ? '' : `V${y(LOWEST)}`
  const pastMarks = Math.max(x(safe ?? 0), isLate ? 0 : dotX)
  return (
    <>
      <StagePart name="safe">
        <path className="chain-safe" d={`M${x(0)} ${y(SAFE)}H${x(safe ?? last)}${drop}`} />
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
      <Stroke d={path(points)} color={ATTACKER} width={3.5} />
      <circle cx={dotX} cy={dotY} r={7} style={{ fill: ATTACKER }} />
      {rise > 20 && <Stroke d={`M${dotX} ${dotY}v${12 - rise}`} color={ATTACKER} width={1.5} />}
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
