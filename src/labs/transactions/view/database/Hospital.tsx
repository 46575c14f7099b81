import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import type { Box } from '../../../../ui/stage/geometry.ts'
import type { DatabaseView } from '../../view-model/view-types.ts'
import { Label, paint } from '../Label.tsx'
import type { PartProps } from './props.ts'
import type { RoomPlan } from './room-plan.ts'

/* The setting of the doctors' story, and the floor of all others. */

export const Coat = () => (
  <>
    <path d="M-32,-8v-42a32,34 0 0 1 21,-32l11,30 11,-30a32,34 0 0 1 21,32v42q0,7 -7,7h-50q-7,0 -7,-7z" />
    <path d="M0,-52v51M-21,-44v42m42,-42v42" strokeWidth={1.8} />
    <g fill="none" stroke={paint('dim')} strokeWidth={2.2}>
      <path d="M-12,-81q-8,10 -4,21M12,-81q7,12 1,30" />
      <path d="M-21,-51q-2,-9 5,-9t4,9" />
      <circle cx={12} cy={-46} r={4.5} fill={paint('grey-soft')} />
    </g>
  </>
)

export const Bag = () => (
  <g stroke={paint('dim')} strokeWidth={2.2}>
    <path d="M20,-27v-7h14v7" fill="none" />
    <rect x={8} y={-27} width={38} height={26} rx={5} fill={paint('gold-soft')} />
    <path d="M8,-16h38" />
  </g>
)

/** Roofs and trees, as distances from the outer edge in a room 720 units wide. */
const TOWN = 'M0,0V-92l46,-40 46,40V-64h14V-150l44,-36 44,36V-70h22V-112h74V-58h18V-96l40,-34 40,34V-48h30V-124h84V0z'
const WINDOWS = 'M26,-74h0m36,0h0M134,-128h0m32,0h0m-32,36h0m32,0h0M238,-88h0m30,0h0'
const STARS = 'M70,-372h0M212,-398h0M330,-340h0M438,-384h0M456,-292h0'

/** The ground, and for the doctors a town at dusk. */
export function Backdrop({ plan, isTown }: { plan: RoomPlan; isTown: boolean }) {
  const { width, height, ground, narrow, size } = plan
  const scale = size(100, 50) / 100
  return (
    <g aria-hidden="true">
      <linearGradient id="tx-sky" x2={0} y2={1}>
        <stop offset={0} stopColor={paint('blue-soft')} stopOpacity={0} />
        <stop offset={0.45} stopColor={paint('blue-soft')} stopOpacity={isTown ? 0.8 : 0.2} />
        <stop offset={1} stopColor={paint(isTown ? 'orange-soft' : 'blue-soft')} stopOpacity={0.8} />
      </linearGradient>
      <linearGradient id="tx-ground" x2={0} y2={1}>
        <stop offset={0} stopColor={paint('grey-soft')} />
        <stop offset={1} stopColor={paint('grey-soft')} stopOpacity={0} />
      </linearGradient>
      <rect width={width} height={ground} fill="url(#tx-sky)" />
      {isTown &&
        !narrow &&
        [1, -1].map((way) => (
          <g key={way} transform={`translate(${way === 1 ? 0 : width} ${ground}) scale(${way * scale} ${scale})`}>
            <path d={TOWN} fill={paint('violet')} opacity={0.09} />
            <path d={WINDOWS} stroke={paint('panel')} strokeWidth={15} strokeLinecap="square" opacity={0.8} />
            <path className="tx-line-art" d={STARS} stroke="#fff" strokeWidth={5} />
            {way === -1 && <path d="M392,-372a26,26 0 1 0 26,38a29,29 0 0 1 -26,-38z" fill="#f3d571" />}
          </g>
        ))}
      <rect y={ground} width={width} height={height - ground} fill="url(#tx-ground)" />
      <path d={`M0,${ground}H${width}`} stroke={paint('line-strong')} strokeWidth={2} />
    </g>
  )
}

/** The height of the hospital's roof and of its ward; 0 where they do not fit. */
export function floorsOf({ house, size, narrow }: RoomPlan) {
  const hasRoom = !narrow && house.height > 270
  return { roof: hasRoom ? size(62, 42) : 0, ward: hasRoom ? size(124, 84) : 0 }
}

/** The doctors on call, by the committed rows. */
export function onCallText({ rows }: DatabaseView): { text: string; isBad: boolean } {
  const names = rows.filter(({ versions }) => versions.findLast((one) => one.committed)?.value === 'true')
  if (names.length === 0) return { text: 'Nobody is on call!', isBad: true }
  return { text: names.length === 1 ? `${names[0]?.id} is on call.` : `${names.length} doctors on call.`, isBad: false }
}

/** The building around the table, with a patient who needs a doctor. */
export function Hospital({ database, plan }: PartProps) {
  const { house, size, small, ground } = plan
  const { roof, ward } = floorsOf(plan)
  const { text, isBad } = onCallText(database)
  const wall: Box = { ...house, y: house.y + roof * 0.62, height: house.height - roof * 0.62 }
  const unit = ward / 124
  const [middle, sign] = [house.x + house.width / 2, size(196, 150)]
  const bed = house.x + 26 * unit
  return (
    <g className="tx-row">
      <g className="tx-art">
        <rect {...wall} fill={paint('teal-soft')} />
        <rect x={wall.x - 12} y={wall.y - 7} width={wall.width + 24} height={14} rx={7} />
        <rect x={middle - sign / 2} y={house.y} width={sign} height={roof * 0.8} rx={12} />
        <path
          d="M-9,0h18M0,-9v18"
          transform={`translate(${middle - sign * 0.32} ${house.y + roof * 0.4}) scale(${unit})`}
          stroke={paint('teal')}
          strokeWidth={8}
          strokeLinecap="square"
        />
        <g transform={`translate(${bed} ${ground}) scale(${unit})`}>
          <Patient isWorried={isBad} />
        </g>
      </g>
      <Label x={middle + sign * 0.1} y={house.y + roof * 0.4 + size(8, 6)} size={size(23, 18)} weight={700} tone="teal">
        Hospital
      </Label>
      <Bubble
        to={{ x: bed + 142 * unit, y: ground - 64 * unit }}
        side="right"
        {...(isBad ? { title: text } : { text })}
        bad={isBad}
        size={size(17, small)}
        within={{ ...house, width: house.width - 8 }}
      />
    </g>
  )
}

function Patient({ isWorried }: { isWorried: boolean }) {
  return (
    <>
      <rect x={4} y={-60} width={44} height={24} rx={11} />
      <circle cx={36} cy={-70} r={22} />
      <path d="M15,-76a22,22 0 0 1 39,-7q-18,-2 -39,7z" fill={paint('line-strong')} />
      {isWorried ? (
        <>
          <path d="M31,-68h0m14,0h0" strokeWidth={5} />
          <ellipse cx={38} cy={-57} rx={3.5} ry={4} fill={paint('dim')} stroke="none" />
        </>
      ) : (
        <path d="M27,-68q4,4 8,0m6,0q4,4 8,0M34,-58q4,3 8,0" strokeWidth={2.2} fill="none" />
      )}
      <path d="M44,-36q2,-20 24,-20q26,0 40,6q10,-8 20,-4t8,18z" fill={paint('gold-soft')} />
      <rect y={-38} width={140} height={16} rx={5} />
      <path d="M0,-2v-76M140,-2v-52" strokeWidth={5} />
    </>
  )
}
