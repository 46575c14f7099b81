import { memo } from 'react'
import { Bubble, Indoors, type Mood, Person, type Point, Stroke } from '../../../../ui/index.ts'
import { paint } from '../marks.tsx'
import type { PartProps } from './props.ts'
import type { RoomLayout } from './room-layout.ts'
import { onCall } from './Roster.tsx'

/* The setting of the doctors' story, and the room of all others. */

export const CLOTH = '#fff'
const FOLD = '#dbe3ec'
const STEEL = '#8d9bb3'
const DARK = '#39425a'
const DUSK = 'color-mix(in srgb, #4a5fa8 46%, var(--scene-wall-cool))'
const ROOFS = 'color-mix(in srgb, #4a5fa8 64%, var(--scene-wall-cool))'
const STAR = '#fff3c9'
const DOOR = 'color-mix(in srgb, var(--teal) 20%, var(--scene-wall-cool))'
const FRAME = 'color-mix(in srgb, var(--teal) 34%, var(--scene-wall-cool))'

export function Coat() {
  return (
    <>
      {[1, -1].map((way) => (
        <g key={way} transform={`scale(${way} 1)`} stroke="none">
          <path d="M19.5,-74l2.5,46q0,3 -3,3h-10l-2,-35l1,-27q11.5,0 11.5,13z" fill={CLOTH} />
          <path d="M8,-87l7,12l-8,14zM12,-44h7v8h-7z" fill={FOLD} />
        </g>
      ))}
      <g fill="none" stroke={DARK} strokeWidth={1.8}>
        <path d="M-9,-84q-6,8 -4,16M9,-84q6,10 4,22M-17,-60q-1,-8 4,-8t3,8" />
        <circle cx={13} cy={-58.5} r={3.2} fill={FOLD} />
      </g>
    </>
  )
}

interface BackdropProps {
  layout: RoomLayout
  /** The sessions whose doors are open, joined by commas. */
  gone: string
  /** The lights go out when the last doctor has left. */
  isDark: boolean
}

/** The room, and for the doctors its doors and windows. */
export const Backdrop = memo(function Backdrop({ layout, gone, isDark }: BackdropProps) {
  const { width, height, ground, unit, house, isWard, narrow, seats } = layout
  const floor = ground - 26 * unit
  const edge = ground + 10 * unit
  // Of two sessions on one side, the first stands on a gallery.
  const galleries = seats.filter(({ y }) => y < floor)
  const beam = `M${house.x + house.width * 0.25},${house.y + house.height}h${house.width / 2}L${width / 2 + 220 * unit},${ground}q${-220 * unit},${18 * unit} ${-440 * unit},0z`
  const windowAt = (way: number) => ({ x: width / 2 + way * (house.width / 2 + 92 * unit), y: ground - 360 * unit })
  return (
    <g aria-hidden="true">
      <Indoors {...{ width, height, floor }} wall="wall-cool" panels={narrow ? 40 : 120 * unit} />
      {galleries.map(({ id, area, y }) => (
        <rect key={id} x={area.x} y={y} width={area.width * 0.6} height={12 * unit} rx={3} fill={paint('scene-wood')} />
      ))}
      {isWard && !narrow && (
        <>
          <rect className="tx-fades" width={width} height={edge} fill={isDark ? '#12205cc0' : '#12205c00'} />
          <path className="tx-fades" d={beam} fill={isDark ? '#dfe8ff45' : '#dfe8ff00'} />
          {seats.map(({ id, door, inward }) => (
            <g key={id} transform={`translate(${door} ${floor}) scale(${inward * unit * 0.82} ${unit * 0.94})`}>
              <Door isOpen={gone.includes(id)} />
            </g>
          ))}
          <rect y={edge} width={width} height={height - edge} fill={paint('scene-light')} />
          <Window {...windowAt(-1)} scale={unit * 0.8} isDark={isDark} />
          <Window {...windowAt(1)} scale={unit * 0.8} isDark={isDark} hasMoon />
        </>
      )}
    </g>
  )
})

function Window({ x, y, scale, hasMoon, isDark }: Point & { scale: number; hasMoon?: boolean; isDark: boolean }) {
  const [frame, sky, roofs] = isDark ? ['#6c7db0', '#232f66', '#182250'] : [FRAME, DUSK, ROOFS]
  return (
    <g transform={`translate(${x} ${y}) scale(${scale})`}>
      <path d="M-62,76V-20a62,62 0 0 1 124,0V76z" style={{ fill: frame }} />
      <path d="M-54,70V-20a54,54 0 0 1 108,0V70z" fill={sky} />
      <path d="M-54,70V44h18v-14h20v22h22v-32h22v18h26v32z" fill={roofs} />
      <path d="M-29,38h5v6h-5zM13,28h5v6h-5zM13,46h5v6h-5zM38,48h5v6h-5z" fill={STAR} />
      <Stroke d="M-30,-28h0M-16,-50h0M-24,12h0M38,10h0" color={STAR} width={3.5} />
      {hasMoon && <path d="M24,-52a17,17 0 1 0 18,22a15,15 0 0 1 -18,-22z" fill={STAR} />}
      <path d="M-2.5,-76h5V70h-5zM-56,-6H56v5H-56z" style={{ fill: frame }} />
      <rect x={-70} y={70} width={140} height={10} rx={4} style={{ fill: frame }} />
    </g>
  )
}

/** The way home. It stands on the origin. */
function Door({ isOpen }: { isOpen: boolean }) {
  return (
    <>
      <rect x={-62} y={-252} width={124} height={252} rx={5} style={{ fill: FRAME }} />
      <path d="M-53,-243H53V0H-53z" fill="#ffe7ad" />
      <g className="tx-door" data-open={isOpen || undefined}>
        <path d="M-53,-243H53V0H-53z" style={{ fill: DOOR }} />
        <circle cy={-182} r={27} style={{ fill: FRAME }} />
        <circle cy={-182} r={21} fill={STAR} />
        <path d="M-53,-34H53V0H-53zM34,-128h9v34h-9z" style={{ fill: FRAME }} />
      </g>
    </>
  )
}

/** The patient, who needs one doctor on call. */
export function Patient({ database, layout }: PartProps) {
  const { house, size, small, ground, unit, width } = layout
  const count = onCall(database).length
  const x = width / 2 - 128 * unit
  const to = { x: x + 92 * unit, y: ground - 122 * unit }
  const within = { ...house, width: house.width + 60, height: ground - house.y - 78 * unit }
  return (
    <g className="tx-row">
      <g transform={`translate(${x} ${ground}) scale(${unit})`} aria-hidden="true">
        <Bed mood={count === 0 ? 'worried' : 'calm'} />
      </g>
      {count === 0 && <Bubble {...{ to, within }} side="right" title="Nobody is on call!" size={size(20, small)} bad />}
    </g>
  )
}

/** Its head end stands on the origin, with a drip beside it. */
function Bed({ mood }: { mood: Mood }) {
  return (
    <g strokeLinecap="round">
      <ellipse cx={112} rx={176} ry={7} fill={paint('scene-shade')} />
      <path d="M-42,-4v-134q0,-8 8,-8h14M-58,-3h32" fill="none" stroke={STEEL} strokeWidth={4} />
      <path d="M-20,-104q0,20 44,22" fill="none" stroke={STEEL} strokeWidth={1.5} />
      <rect x={-32} y={-142} width={24} height={38} rx={7} fill={CLOTH} />
      <path d="M-32,-127h24v16q0,7 -7,7h-10q-7,0 -7,-7z" fill="#8ccbe3" />
      <rect x={8} y={-122} width={44} height={70} rx={18} fill={CLOTH} transform="rotate(-10 30 -86)" />
      <svg x={0} y={-180} width={130} height={130} viewBox="0 -180 130 130">
        <Person x={56} y={-6} size={150} who="Finn" facing="right" mood={mood} />
      </svg>
      <rect y={-58} width={264} height={20} rx={8} fill={CLOTH} />
      <path d="M30,-34v-24q0,-12 22,-12h64q30,-16 62,-4q30,6 48,-8q28,-8 30,24v24z" fill="#f2c85b" />
      <path d="M30,-46H256v12q0,6 -6,6H36q-6,0 -6,-6z" fill="#dfac3c" />
      <path d="M52,-70h26l-6,42H36q-6,0 -6,-6v-24q0,-12 22,-12z" fill={CLOTH} />
      <path d="M2,-24H262" stroke={STEEL} strokeWidth={8} />
      <path d="M0,-14v-92M264,-14v-62" stroke="#6f7d97" strokeWidth={10} />
      <path d="M0,-7h0M264,-7h0" stroke={DARK} strokeWidth={14} />
    </g>
  )
}
