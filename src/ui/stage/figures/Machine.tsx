import { memo, use } from 'react'
import { NamePlate } from './NamePlate.tsx'
import { ownName, who } from '../../../base/names.ts'
import type { ProcessId, Status } from '../../../kernel/types.ts'
import { Drop } from '../../motion/Move.tsx'
import { distance, type Point } from '../geometry.ts'
import { bent, pathOf, type Route } from '../scene/layout.ts'
import { StatusContext } from '../scene/scene-context.ts'
import { StatusBadge } from '../scene/shapes.tsx'
import { FaultBadges } from './FaultBadges.tsx'
import { Cross, Stroke } from './Stroke.tsx'

export type Face = 'calm' | 'happy' | 'worried' | 'calling' | 'asleep'

interface MachineProps extends Partial<Point> {
  /** With its id, it shows in free play that it is slow or that its clock is wrong. */
  id?: ProcessId
  /** The height of its body, which is centred on its point. The crown or aerial adds `AERIAL` times as much. */
  size: number
  color: string
  /** Written on its plate. */
  text?: string
  fontSize?: number
  face?: Face
  /** Defaults to that of the `Server` around it, or else to `up`. */
  status?: Status
  crowned?: boolean
  /** In the full colour instead of a light tone of it. */
  filled?: boolean
}

export const AERIAL = 0.24

const VENTS = 'M-35,15h7m-7,6h7m-7,6h7M28,15h7m-7,6h7m-7,6h7'
const EYES = 'M-13,-26v4M13,-26v4'
const ASLEEP = 'M-19,-24q6,6 12,0M7,-24q6,6 12,0M-3,-10h6'
const FACES: Record<Face | Exclude<Status, 'up'>, readonly [eyes: string, mouth: string]> = {
  calm: [EYES, 'M-6,-12q6,5 12,0'],
  happy: [EYES, 'M-9,-14q9,10 18,0'],
  worried: ['M-13,-23v2M13,-23v2', 'M-6,-9q6,-6 12,0M-20,-30l10,-4M20,-30l-10,-4'],
  calling: [EYES, 'M0,-16a4.5,4.5 0 1 0 .1,0'],
  down: ['', 'M-18,-29l9,9m0,-9l-9,9M9,-29l9,9m0,-9l-9,9M-6,-10h12'],
  asleep: ['', ASLEEP],
  paused: ['', ASLEEP],
  stalled: ['', 'M-19,-23h12M7,-23h12M-3,-10h6'],
}

/** A server with a face. Its screen and crown look the same in both themes. */
export const Machine = memo(function Machine(props: MachineProps) {
  const { id, x, y, size, color: own, text = '', fontSize, face = 'calm', crowned, filled } = props
  const status = props.status ?? use(StatusContext)
  const color = status === 'down' ? 'var(--dim)' : own
  const tone = (share: number, base = 'var(--panel)') => `color-mix(in oklch, ${color} ${share}%, ${base})`
  const pale = `color-mix(in oklab, color-mix(in oklab, ${color} 72%, black) 0%, oklab(0.78 none none))`
  const [body, limbs] = filled ? [color, tone(72, 'black')] : [pale, color]
  const [eyes, mouth] = FACES[status === 'up' ? face : status]
  const font = fontSize ?? Math.max(14, Math.round(size * 0.19))
  const name = text === id && ownName(id) && who(id)
  const half = text.length < 3 && size > 56 ? 21 : 37
  return (
    <g transform={(x ?? y) === undefined ? undefined : `translate(${x ?? 0} ${y ?? 0})`}>
      <g transform={`scale(${size / 100})`} strokeLinecap="round" strokeLinejoin="round">
        <ellipse cy={50} rx={42} ry={3.5} fillOpacity={0.12} />
        <path d="M-23,40v5M23,40v5" strokeWidth={11} style={{ stroke: limbs }} />
        <path d="M-46,-28v13M46,-28v13" strokeWidth={10} style={{ stroke: limbs }} />
        {!crowned && <path d="M0,-48v-13a3,3 0 1 1 .1,0" strokeWidth={3.5} style={{ stroke: limbs, fill: limbs }} />}
        {crowned !== undefined && (
          <Drop x={0} y={-52} shown={crowned}>
            <path d="M-16,0l-3,-18 11,8 8,-13 8,13 11,-8 -3,18z" fill="#f0b429" stroke="#f0b429" strokeWidth={4} />
          </Drop>
        )}
        <rect x={-45} y={-50} width={90} height={92} rx={20} style={{ fill: body }} />
        <path
          d="M45,-30v52a20,20 0 0 1 -20,20h-50a20,20 0 0 1 -19,-14q6,8 17,8h46q20,0 20,-20v-60q6,6 6,14"
          fillOpacity={0.11}
        />
        <path d="M-40,-30q0,-15 15,-15.5h14" fill="none" stroke="#fff" strokeWidth={2.5} strokeOpacity={0.45} />
        <rect x={-35} y={-41} width={70} height={40} rx={13} fill="#1d2536" />
        <path d="M-35,-14v-14a13,13 0 0 1 13,-13h34q-32,5 -47,27" fill="#fff" fillOpacity={0.07} />
        <g fill="none" stroke={status === 'down' ? '#9aa3b2' : '#eaf6ff'}>
          <path d={eyes} strokeWidth={7} />
          <path d={mouth} strokeWidth={3} />
        </g>
        <rect x={-half} y={6} width={2 * half} height={29} rx={9} style={{ fill: 'var(--panel)' }} />
        {half < 30 && <Stroke d={VENTS} width={2.4} color={limbs} opacity={0.6} />}
      </g>
      {name ? (
        <NamePlate id={text} {...{ name, size, color }} />
      ) : (
        <text className="name mid" y={size * 0.205 + font * 0.36} style={{ fontSize: font }}>
          {text}
        </text>
      )}
      {id !== undefined && <FaultBadges {...{ id, size }} />}
      <StatusBadge status={status} x={size * 0.43} y={size * -0.47} r={Math.max(8, size * 0.12)} />
    </g>
  )
})

/** A path that rises by `height` above the straight line, whichever way it runs. */
export const arcOver = (a: Point, b: Point, height: number): Route =>
  bent(a, b, (Math.sign(b.x - a.x) * height) / Math.max(1, distance(a, b)))

/** A link that ends at a cut after this share of its way. */
export function Blocked({ route, share }: { route: Route; share: number }) {
  const { x, y } = route(share)
  return (
    <g aria-hidden="true">
      <Stroke d={pathOf(route, 0, share)} dash="5 6" opacity={0.6} />
      <circle cx={x} cy={y} r={15} style={{ fill: 'var(--panel)' }} />
      <Cross {...{ x, y }} r={7} width={4} />
    </g>
  )
}
