import type { ProcessId, Status } from '../../../../kit/index.ts'
import { Appear, type Face, hueColor, Label, Machine, memoByValue, Presence, Server } from '../../../../ui/index.ts'
import type { ValueView } from '../../view-model/view-types.ts'
import { Cloth, Pole } from './Flag.tsx'

/** How a server stands on the stage. */
export interface Pose {
  /** What it asks votes for, on a flag beside it. */
  flag?: ValueView | null
  /** What it wanted and had to give up. */
  dropped?: ValueView | null
  hue?: number | null
  /** Its colour without a hue. */
  neutral?: string
  face?: Face
  isCrowned?: boolean
  /** The word “crashed” stands elsewhere, because messages pass over its head. */
  isUnlabelled?: boolean
}

interface LegislatorProps extends Pose {
  id: ProcessId
  status: Status
  size: number
  label: string
  isLeader: boolean
  /** The room beside it is too small for flags, so it has one in place of its aerial. */
  isCramped: boolean
}

/** The colour of a server that stands for no value. */
const NEUTRAL = '#5d8a76'

/** A server, as a button that opens its menu. */
export const Legislator = memoByValue(function Legislator(props: LegislatorProps) {
  const { id, label, status, isLeader, size, flag = null, dropped = null, hue = null, face = 'calm', isCramped } = props
  const isDown = status === 'down'
  const color = hue === null ? (props.neutral ?? NEUTRAL) : hueColor(hue)
  return (
    <Server id={id} label={label} data={{ 'data-leader': isLeader || undefined }}>
      <Presence>
        {(flag ?? dropped) !== null && !isDown && (
          <Appear key={(flag ?? dropped)?.text} x={isCramped ? 0 : size * 0.6} y={isCramped ? -size * 0.24 : 0}>
            <Flags {...props} />
          </Appear>
        )}
      </Presence>
      <Machine {...{ size, color, face }} text={id} crowned={props.isCrowned === true} />
      {isDown && size >= 60 && !props.isUnlabelled && (
        <Label text="crashed" color="var(--fault)" y={-size * 0.8 - 5} size={size > 110 ? 19 : 15} weight={640} />
      )}
    </Server>
  )
})

/** A pole with the proposed value at its top, and the abandoned one lowered. */
function Flags({ size, flag, dropped, isCramped }: LegislatorProps) {
  const width = size * (isCramped ? 0.36 : 0.72)
  if (!flag && isCramped) return null
  return (
    <>
      <Pole top={-size * 0.56} foot={size * 0.48} thickness={size * 0.04} />
      {flag && (
        <g transform={`translate(2 ${-size * 0.5})`}>
          <Cloth value={flag} width={width} fontSize={Math.max(14, Math.round(size * 0.16))} />
        </g>
      )}
      {dropped && !isCramped && (
        <g className="paxos-dropped" transform={`translate(2 ${size * 0.08})`}>
          <Cloth value={dropped} width={width} height={size * 0.32} fontSize={size < 110 ? 14 : 17} isVoid />
        </g>
      )}
    </>
  )
}
