import { range } from 'd3'
import { percent } from '../../../../kit/index.ts'
import { Label, type Room, useShows } from '../../../../ui/index.ts'
import { overtakes } from '../../studies/odds.ts'
import { ATTACKER, Cube, SHARED } from '../marks.tsx'
import { Sheet, type SheetProps } from './Sheet.tsx'

const LEADS = [-3, -2, -1, 0, 1]
const PUBLIC_BLOCKS = 4
const STEPS_HEIGHT = 34

/** The gambler's ruin: for each lead of the attacker, its chance of ever getting ahead. */
export function CatchUp(props: SheetProps) {
  const { id, share = 0 } = props.view.nodes.at(-1) ?? {}
  const hasLevel = useShows('level')
  const hasBehind = useShows('behind')
  const gain = overtakes(share, 0).ahead
  const up = percent(share)
  const down = percent(1 - share)
  const loses = [`← the others find the next block: ${down}`, `← their block: ${down}`]
  const gains = [`${id} finds the next block: ${up} →`, `${id}’s block: ${up} →`]
  return (
    <Sheet of={props} title={`${id}’s chance of ever getting ahead`}>
      {({ width, height, narrow }) => {
        const step = width / LEADS.length
        const words = { y: height - 12, width: width / 2 - 8, size: narrow ? 14 : 20, weight: 700 }
        return (
          <>
            {LEADS.map((lead, i) => (
              <g key={lead} transform={`translate(${(i + 0.5) * step} 0)`}>
                <Position
                  {...{ lead, gain }}
                  room={{ width: step - (narrow ? 3 : 12), height: height - STEPS_HEIGHT, narrow }}
                  isKnown={lead > 0 || (lead === 0 ? hasLevel : hasBehind)}
                />
              </g>
            ))}
            <Label {...words} text={loses} x={width / 4} color={SHARED} />
            <Label {...words} text={gains} x={width * 0.75} color={ATTACKER} />
          </>
        )
      }}
    </Sheet>
  )
}

/** A bar for the chance, above both branches. `gain` is the chance of ever gaining one block. */
function Position({ lead, gain, room, isKnown }: { lead: number; gain: number; room: Room; isKnown: boolean }) {
  const { width, height, narrow } = room
  const chance = gain ** (1 - lead)
  const pitch = Math.min(width / (PUBLIC_BLOCKS + 1.6), height * 0.11)
  const floor = height - 2 * pitch - 46
  const bar = isKnown ? chance * (floor - 34) : 0
  const factors = range(1 - lead).map(() => gain.toFixed(2))
  const product = [factors.join(' × '), `${factors[0]}${'²³⁴'.charAt(-lead - 1)}`]
  const odds = isKnown ? percent(chance, 0) : '?'
  const name = lead < 0 ? `${-lead} behind` : lead === 0 ? 'level' : 'ahead'
  return (
    <>
      <rect className="chain-tunnel" x={-width / 2} {...{ width, height }} rx={12} />
      <rect x={-width * 0.3} y={floor - bar} width={width * 0.6} height={bar} rx={3} fill={ATTACKER} />
      <path d={`M${-width * 0.42} ${floor}h${width * 0.84}`} stroke="var(--line-strong)" strokeWidth={2} />
      <Label text={odds} y={floor - bar - 17} size={narrow ? 16 : 25} weight={700} color={ATTACKER} />
      {isKnown && lead < 0 && <Label text={product} y={floor - bar - 46} width={width - 8} size={16} />}
      {[PUBLIC_BLOCKS, PUBLIC_BLOCKS + lead].flatMap((length, lane) =>
        range(length).map((n) => (
          <g key={`${lane} ${n}`} transform={`translate(${(n - 2) * pitch} ${floor + 12 + (lane + 0.5) * pitch})`}>
            <Cube width={pitch * 0.74} height={pitch * 0.74} color={lane ? ATTACKER : SHARED} />
          </g>
        )),
      )}
      <Label text={name} y={height - 17} size={narrow ? 13 : 19} weight={640} />
    </>
  )
}
