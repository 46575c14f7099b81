import { Move } from '../../../../ui/motion/Move.tsx'
import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import type { Mood } from '../../../../ui/stage/figures/Person.tsx'
import type { Box } from '../../../../ui/stage/geometry.ts'
import type { DatabaseView } from '../../view-model/view-types.ts'
import { Label, paint } from '../Label.tsx'
import type { PartProps } from './props.ts'
import type { RoomPlan } from './room-plan.ts'

/* The setting of the doctors' story, and the floor of all others. */

const SLEEVES: Record<Mood, string> = { calm: 'Q27,-64 27.5,-52', happy: 'Q34,-68 34.6,-76', worried: 'Q34,-62 26,-74' }
const CLOTH = '#fff'
const SEAM = '#aab4c4'

export function Coat({ mood }: { mood: Mood }) {
  const sleeves = `M-15,-77Q-27,-64 -27.5,-52M15,-77${SLEEVES[mood]}`
  return (
    <>
      <path d={sleeves} fill="none" stroke={SEAM} strokeWidth={12.6} />
      <path d={sleeves} fill="none" stroke={CLOTH} strokeWidth={10.8} />
      {[1, -1].map((way) => (
        <g key={way} transform={`scale(${way} 1)`} fill={CLOTH} stroke={SEAM} strokeWidth={0.9}>
          <path d="M19,-68l3,42h-13l-2,-34l1,-24.5q7,0 11,3" />
          <path d="M8,-84l6,11l-7,12M12,-42h7" fill="none" />
        </g>
      ))}
      <g fill="none" stroke="#394054" strokeWidth={1.8}>
        <path d="M-9,-84q-6,8 -4,16M9,-84q6,10 4,22M-17,-60q-1,-8 4,-8t3,8" />
        <circle cx={13} cy={-58.5} r={3.2} fill={SEAM} />
      </g>
    </>
  )
}

export const Bag = () => (
  <g stroke="none">
    <path d="M-34,-35v-5q6,-5 12,0v5" fill="none" stroke="#7a5230" strokeWidth={2.4} />
    <rect x={-44} y={-36} width={32} height={23} rx={4} fill="#a9743f" />
    <path d="M-44,-27h32v2h-32zM-30,-29h4v6h-4z" fill="#7a5230" />
  </g>
)

/** Roofs, as distances from the outer edge in a room 720 units wide. */
const TOWN = 'M0,0V-92l46,-40 46,40V-64h14V-150l44,-36 44,36V-70h22V-112h74V-58h18V-96l40,-34 40,34V-48h30V-124h120V0z'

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
            <path d={TOWN} fill={paint('violet')} opacity={0.07} />
            {way === -1 && <path d="M440,-386a26,26 0 1 0 26,38a29,29 0 0 1 -26,-38z" fill="#f3d571" />}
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
  const isQuiet = text.startsWith('2')
  const bed = house.x + (isQuiet ? house.width / 2 + 70 * unit : 162 * unit)
  return (
    <g className="tx-row">
      <g fill={paint('teal')}>
        <rect {...wall} style={{ fill: 'color-mix(in srgb, var(--teal) 24%, var(--panel))' }} />
        <rect x={wall.x} y={ground - 14 * unit} width={wall.width} height={14 * unit} opacity={0.18} />
        <rect x={wall.x - 12} y={wall.y - 7} width={wall.width + 24} height={14} rx={7} />
        <rect x={middle - sign / 2} y={house.y} width={sign} height={roof * 0.8} rx={12} />
        <path
          d="M-9,0h18M0,-9v18"
          transform={`translate(${middle - sign * 0.32} ${house.y + roof * 0.4}) scale(${unit})`}
          stroke={paint('on-strong')}
          strokeWidth={8}
          strokeLinecap="square"
        />
        <Move x={bed} y={ground}>
          <g transform={`scale(${-unit} ${unit})`}>
            <Patient isWorried={isBad} />
          </g>
        </Move>
      </g>
      <Label
        x={middle + sign * 0.1}
        y={house.y + roof * 0.4 + size(8, 6)}
        size={size(23, 18)}
        weight={700}
        tone="on-strong"
      >
        Hospital
      </Label>
      {!isQuiet && (
        <Bubble
          to={{ x: bed + 6 * unit, y: ground - 72 * unit }}
          side="right"
          {...(isBad ? { title: text } : { text })}
          bad={isBad}
          size={size(17, small)}
          within={{ ...house, width: house.width - 8 }}
        />
      )}
    </g>
  )
}

function Patient({ isWorried }: { isWorried: boolean }) {
  return (
    <g strokeLinecap="round">
      <rect x={2} y={-72} width={26} height={40} rx={12} fill={CLOTH} />
      <path d="M18,-36q0,-20 20,-20q22,0 26,20z" fill="#8fa6d6" />
      <circle cx={36} cy={-70} r={22} fill="#f3cdae" />
      <path d="M14,-68c-4,-26 30,-32 41,-14q-22,-6 -31,4q-3,9 -10,10z" fill="#a9adb8" />
      <g fill="none" stroke="#33262a" strokeWidth={2}>
        {isWorried ? (
          <>
            <path d="M33,-69v1m14,0v-1" strokeWidth={4.2} />
            <ellipse cx={40} cy={-57} rx={2.5} ry={3} fill="#33262a" />
          </>
        ) : (
          <path d="M29,-68q4,4 8,0m6,0q4,4 8,0M36,-58q4,3 8,0" />
        )}
      </g>
      <path d="M36,-36q6,-16 26,-20q30,-2 46,6q10,-8 20,-4t8,18z" fill="#e9c462" />
      <path d="M42,-43l26,-3" stroke="#8fa6d6" strokeWidth={9} />
      <circle cx={74} cy={-47} r={5} fill="#f3cdae" />
      <rect y={-38} width={140} height={15} rx={5} fill={CLOTH} />
      <path d="M0,-8v-54M140,-8v-46M0,-21h140" stroke="#6f7a91" strokeWidth={5} />
    </g>
  )
}
