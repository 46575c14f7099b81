import type { ProcessId, Status } from '../../../../kernel/types.ts'
import { hueColor, hueInk } from '../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { Crown, StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import type { ValueView } from '../../view-model/view-types.ts'
import { fit, fits } from './frame.ts'

/** How a server stands on the stage. */
export interface Pose {
  /** What it asks votes for, on a flag in its hand. */
  flag?: ValueView | null
  /** What it wanted and had to give up. */
  dropped?: ValueView | null
  isCrowned?: boolean
  isGlad?: boolean
  /** It looks to the left (−1) or right (1), at the server that it listens to. */
  gaze?: number
}

interface FigureProps extends Pose {
  id: ProcessId
  status: Status
  size: number
  /** There is no room above its head. */
  isAtTop?: boolean
}

/** The drawing's own height. */
const UNIT = 180

/** A server, as a button that opens its menu. */
export const Legislator = memoByValue(function Legislator(props: FigureProps & { label: string; isLeader: boolean }) {
  const { id, label, status, isLeader } = props
  return (
    <Server id={id} label={label} status={status} data={{ 'data-leader': isLeader || undefined }}>
      <Figure {...props} />
    </Server>
  )
})

/** A server in a toga, centred on the origin. */
export function Figure(props: FigureProps) {
  const { id, status, size, isAtTop, flag = null, dropped = null, isCrowned, isGlad, gaze = 0 } = props
  const scale = size / UNIT
  const isDown = status === 'down'
  const held = isDown ? null : flag
  return (
    <g className="paxos-figure" data-is={status}>
      <g transform={`scale(${scale})`}>
        <ellipse className="paxos-shade" cy={88} rx={66} ry={8} />
        <path
          className="paxos-limb"
          d={`M-20 76v11h-10M20 76v11h10M-48 4q-18 18 -14 44${held ? '' : 'M48 4q18 18 14 44'}`}
        />
        <rect className="paxos-metal" x={-12} y={-22} width={24} height={14} />
        <rect className="paxos-metal" x={-48} y={-12} width={96} height={90} rx={16} />
        <path className="paxos-vent" d="M-28 3h22M-28 13h12" />
        <circle className="paxos-lamp" cx={-37} cy={3} r={3} />
        <path className="paxos-toga" d="M20 -14h16q14 0 14 16v66q0 12 -12 12h-76q-12 0 -12 -12v-38q52 -4 70 -44z" />
        <path className="paxos-fold" d="M35 -8q-8 22 -30 33M-38 71h76" />
        <g transform={isDown ? 'rotate(-11 0 -16) translate(0 5)' : undefined}>
          <rect className="paxos-metal" x={-52} y={-90} width={104} height={70} rx={20} />
          <rect className="paxos-screen" x={-41} y={-80} width={82} height={50} rx={13} />
          <path
            className="paxos-face"
            transform={`translate(${isDown ? 0 : gaze * 7} -56)`}
            d={faceOf(isDown, isGlad)}
          />
          {isCrowned && <Crown y={-91} size={1.35} color="var(--term-5)" />}
        </g>
      </g>
      <text
        className="name mid"
        y={size * (size < 70 ? 0.36 : 0.33)}
        style={{ fontSize: Math.max(14, Math.round(size * 0.155)) }}
      >
        {id}
      </text>
      <StatusBadge status={status} x={size * 0.27} y={-size * 0.42} r={Math.max(8, size * 0.085)} />
      {isDown && <Crashed size={size} isAtTop={isAtTop === true} />}
      <Presence>
        {held !== null && (
          <Appear key={held.text} x={0} y={0}>
            <HeldFlag value={held} scale={scale} />
          </Appear>
        )}
        {dropped !== null && !isDown && size >= 100 && (
          <Appear key="dropped" x={-100 * scale} y={87 * scale}>
            <DroppedFlag value={dropped} scale={scale} />
          </Appear>
        )}
      </Presence>
    </g>
  )
}

function Crashed({ size, isAtTop }: { size: number; isAtTop: boolean }) {
  if (size < (isAtTop ? 100 : 80)) return null
  const at = isAtTop ? { x: size * 0.4 + 36, y: 6 - size * 0.42 } : { y: -size * 0.6 }
  return (
    <text className="paxos-crashed title mid" {...at} style={{ fontSize: size > 120 ? 18 : 15 }}>
      crashed
    </text>
  )
}

function faceOf(isDown: boolean, isGlad = false): string {
  if (isDown) return 'M-23 -9l11 11m0 -11l-11 11M12 -9l11 11m0 -11l-11 11M-7 15h14'
  return isGlad ? 'M-24 -2q6 -11 12 0M12 -2q6 -11 12 0M-11 9q11 12 22 0' : 'M-17 -9v9M17 -9v9M-7 12q7 5 14 0'
}

/** A waving cloth that hangs to the right of the origin. */
export const clothPath = (width: number, height: number): string =>
  `M0 0q${width / 4} ${-height / 7} ${width / 2} 0t${width / 2} 0v${height}q${-width / 4} ${height / 7} ${-width / 2} 0t${-width / 2} 0z`

function HeldFlag({ value: { text, hue }, scale }: { value: ValueView; scale: number }) {
  const fontSize = Math.max(14, Math.round(21 * scale))
  const width = scale < 0.55 ? 50 : 92
  return (
    <>
      <g transform={`scale(${scale})`}>
        <path className="paxos-limb" d="M50 8q16 12 26 -4" />
        <path className="paxos-pole" d="M76 34V-86" />
        <path transform="translate(78 -80)" d={clothPath(width, 56)} fill={hueColor(hue)} />
      </g>
      {fits(text, width * scale - 4, fontSize) && (
        <text
          className="name mid"
          x={(78 + width / 2) * scale}
          y={-52 * scale + fontSize * 0.33}
          style={{ fontSize, fill: hueInk(hue) }}
        >
          {text}
        </text>
      )}
    </>
  )
}

/** A flag that lies on the sand. */
function DroppedFlag({ value: { text, hue }, scale }: { value: ValueView; scale: number }) {
  const fontSize = Math.max(14, Math.round(19 * scale))
  return (
    <g className="paxos-dropped">
      <g transform={`scale(${scale}) skewX(20)`}>
        <path transform="translate(-114 -14)" d={clothPath(112, 32)} fill={hueColor(hue)} />
        <path className="paxos-pole" d="M0 -16V26" />
      </g>
      <text className="title mid" x={-58 * scale} y={fontSize * 0.42} style={{ fontSize, fill: hueInk(hue) }}>
        {fit([`✕ ${text}`, text], 104 * scale, fontSize)}
      </text>
    </g>
  )
}
