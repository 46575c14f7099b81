import { Move } from '../../../../ui/motion/Move.tsx'
import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { Person } from '../../../../ui/stage/figures/Person.tsx'
import type { Box } from '../../../../ui/stage/geometry.ts'
import type { DatabaseView } from '../../view-model/view-types.ts'
import { Label, paint } from '../Label.tsx'
import type { PartProps } from './props.ts'
import type { RoomPlan } from './room-plan.ts'

/* The setting of the doctors' story, and the floor of all others. */

export const CLOTH = '#fff'
const SEAM = '#aab4c4'

export function Coat() {
  return (
    <>
      {[1, -1].map((way) => (
        <g key={way} transform={`scale(${way} 1)`} fill={CLOTH} stroke={SEAM} strokeWidth={0.9}>
          <path d="M19.5,-74l2.5,48h-13l-2,-34l1,-27q11.5,0 11.5,13z" />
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

/** Hills, as distances from the outer edge in a room 720 units wide. */
const HILL = 'M0,0V-130C110,-190 230,-150 330,-110S560,-110 720,-70V0z'

/** The ground, and for the doctors hills. */
export function Backdrop({ plan, isTown }: { plan: RoomPlan; isTown: boolean }) {
  const { width, height, ground, narrow, size } = plan
  const scale = size(100, 50) / 100
  return (
    <g aria-hidden="true">
      <linearGradient id="tx-sky" x2={0} y2={1}>
        <stop offset={0} stopColor={paint('blue-soft')} stopOpacity={0} />
        <stop offset={0.45} stopColor={paint('blue-soft')} stopOpacity={isTown ? 0.8 : 0.2} />
        <stop offset={1} stopColor={paint('blue-soft')} stopOpacity={1} />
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
            <path d={HILL} style={{ fill: 'color-mix(in srgb, var(--green) 34%, var(--gold-soft))' }} opacity={0.85} />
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
  const bed = house.x + (isQuiet ? house.width / 2 + 76 * unit : 172 * unit)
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
          <g transform={`scale(${unit})`}>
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

/** Sits up in a bed whose head end is at the origin. */
function Patient({ isWorried }: { isWorried: boolean }) {
  return (
    <g strokeLinecap="round">
      <rect x={-30} y={-78} width={26} height={46} rx={11} fill={CLOTH} />
      <Person x={-38} y={-6} size={98} hue={6} hair={2} facing="left" mood={isWorried ? 'worried' : 'calm'} />
      <path d="M-8,-34v-8q-40,-8 -70,-6q-30,-10 -52,-2q-12,2 -14,16z" fill="#e9c462" />
      <rect x={-150} y={-36} width={150} height={14} rx={5} fill={CLOTH} />
      <rect x={-150} y={-23} width={150} height={20} fill="#8d98ad" />
      <path d="M0,-4v-66M-150,-4v-46" stroke="#6f7a91" strokeWidth={6} />
    </g>
  )
}
