import { scaleLinear, ticks } from 'd3'
import { percent } from '../../../../kit/index.ts'
import { type Box, Chart, Label, type Plot, Stroke } from '../../../../ui/index.ts'
import type { Race } from '../../studies/odds.ts'
import { ATTACKER, SHARED } from '../marks.tsx'
import { useRaces } from '../use-races.ts'
import { AxisName, plotBox, Sheet, type SheetProps } from './Sheet.tsx'

const LEAST_BLOCKS = 20

/** Each walk is shifted a little, so that equal ones stay apart. */
const walkOf = ({ isStolen, leads }: Race, seed: number, last: number) => ({
  seed,
  isStolen,
  points: leads.filter(([length]) => length <= last).map(([length, lead]) => [length + (seed % 7) / 16, lead] as const),
})

/** The attacker's lead as the public branch grows, in each of a hundred double spends. */
export function Leads(props: SheetProps) {
  const { id, share, depth, races: played, isBusy } = useRaces(props)
  const races = typeof played === 'string' ? [] : played
  const won = races.filter(({ isStolen }) => isStolen)
  const last = Math.max(LEAST_BLOCKS, depth, ...won.map(({ honest }) => honest))
  const walks = races
    .map((race, seed) => walkOf(race, seed, last))
    .toSorted((a, b) => Number(a.isStolen) - Number(b.isStolen))
  const leads = walks.flatMap(({ points }) => points.map(([, lead]) => lead))
  const result = `● ${won.length} of ${races.length} attacks take the coin back`
  const text = typeof played === 'string' ? played : result
  const x = { scale: scaleLinear([0, last + 0.5], []), ticks: ticks(0, last, 5) }
  const y = { scale: scaleLinear([Math.min(-5, ...leads), Math.max(6, ...leads)], []) }
  return (
    <Sheet of={props} title={`${id}’s lead in blocks, with ${percent(share)} of the hash power`} isBusy={isBusy}>
      {(room) => (
        <>
          <Label text={text} x={room.width / 2} y={6} width={room.width} size={18} weight={700} color={ATTACKER} />
          <Chart box={plotBox(room, 26)} label={result} fontSize={15} x={x} y={y}>
            {(plot) => (
              <>
                {walks.map((walk) => (
                  <Walk key={walk.seed} {...walk} {...plot} />
                ))}
                <Borders {...plot} {...{ last, depth }} box={plotBox(room, 26)} />
              </>
            )}
          </Chart>
          <AxisName room={room} text="confirmations" />
        </>
      )}
    </Sheet>
  )
}

function Walk({ isStolen, points, x, y, path }: ReturnType<typeof walkOf> & Plot) {
  const [time = 0, lead = 0] = points.at(-1) ?? []
  return (
    <g>
      <Stroke d={path(points)} color={isStolen ? ATTACKER : SHARED} opacity={isStolen ? 0.7 : 0.14} />
      {isStolen && <circle cx={x(time)} cy={y(lead)} r={6} fill={ATTACKER} stroke="var(--panel)" />}
    </g>
  )
}

/** A theft needs a lead above zero, after the merchant has shipped. */
function Borders({ x, y, box, last, depth }: Pick<Plot, 'x' | 'y'> & { box: Box; last: number; depth: number }) {
  return (
    <>
      <Stroke d={`M${x(0)} ${y(0)}H${x(last)}M${x(depth)} ${box.y}v${box.height}`} color="var(--ink)" dash="4 7" />
      <Label text="Ben ships" x={x(depth) + 8} y={box.y + box.height - 14} anchor="start" size={17} weight={700} />
    </>
  )
}
