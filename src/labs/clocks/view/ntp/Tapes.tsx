import { type Micros, SECOND } from '../../../../kit/index.ts'
import { type Box, inset, useShows } from '../../../../ui/index.ts'
import type { Dial, Readings } from '../../view-model/view-types.ts'
import { spanText } from '../../view-model/times.ts'

import { FRIEND, SERVER, tripsOf } from './trips.ts'
import type { Look } from './look.ts'
import { Words } from '../figures/Labels.tsx'

export interface TapesProps {
  /** The question starts at its top left, and the answer ends at its bottom left. Time runs down. */
  box: Box
  look: Look
  name: string
  readings: Readings
  legs: Record<'there' | 'whole', Micros>
  at: Micros
  dial: Dial
}

/** A stretch of a tape between two shares of its length, with its words at the share `at`. */
interface Stretch {
  from: number
  to: number
  color: string
  words?: string
  at?: number
  /** A stripe beside the gauge, over whatever else it shows there. */
  isAside?: boolean
}

const HALF = 'var(--pink)'

/** The friend can time only its whole wait, and halves it. The server's tape shows what really happened. */
export function Tapes({ box, look, name, readings, legs, at, dial, isFooled }: TapesProps & { isFooled: boolean }) {
  const { trueAt } = readings
  const { there, back, error } = tripsOf(readings)
  const isDone = trueAt.length > 3
  const waited = isDone ? there + back : at - (trueAt[0] ?? 0)
  const turn = legs.there / legs.whole
  const now = isDone ? 1 : Math.min(1, waited / legs.whole)
  const tape = { box, look, seconds: dial.isSlow ? Math.min(60, Math.max(1, Math.round(legs.whole / SECOND))) : 1 }
  const say = (long: string, short: string, time: number) => `${look.hasRemarks ? long : short} ${spanText(time, dial)}`
  const title = useShows('duration', false) ? '↓ A monotonic clock counts' : `↓ ${name} measures a wait of`
  const measured: Stretch[] = [{ from: 0, to: now, color: FRIEND }]
  const real: Stretch[] = [
    { from: 0, to: Math.min(now, turn), color: 'color-mix(in srgb, var(--blue) 45%, var(--panel))' },
  ]
  if (trueAt.length > 1)
    real.push({ from: 0, to: 0, color: FRIEND, words: say('the way there:', 'there', legs.there), at: 20 / box.height })
  if (isDone)
    measured.push({ from: 0.5, to: 1, color: HALF, words: say('half the wait:', 'half', waited / 2), at: 0.63 })
  if (trueAt.length > 2) {
    const words = say('the reply’s age:', 'age', isDone ? back : waited - legs.there)
    real.push({ from: turn, to: now, color: SERVER, words, at: Math.min(1.02, Math.max(0.5, turn) + 0.26) })
  }
  if (isFooled)
    real.push({
      from: Math.min(0.5, turn),
      to: Math.max(0.5, turn),
      color: 'var(--notice)',
      words: say('error:', 'error', error),
      at: turn > 0.5 ? look.tape.errorAt : 0.56,
      isAside: true,
    })
  return (
    <>
      <Tape {...tape} side={-1} title={say(title, 'waits', waited)} parts={measured} />
      <Tape {...tape} side={1} title={look.hasRemarks ? `Hidden from ${name}` : ''} parts={real} />
    </>
  )
}

interface TapeProps extends Pick<TapesProps, 'box' | 'look'> {
  /** −1 for the left one. */
  side: number
  seconds: number
  title: string
  parts: readonly Stretch[]
}

/** A gauge on a house's wall, which fills downwards, with one field for each second. */
function Tape({ box, look, side, seconds, title, parts }: TapeProps) {
  const { height } = box
  const { half, rim, fold, hasBrackets } = look.tape
  const folds = Array.from({ length: seconds - 1 }, (_, i) => `M${-half} ${((i + 1) * height) / seconds}h${2 * half}`)
  const gauge = { x: -half, y: 0, width: 2 * half, height }
  const stripe = { x: -half * 1.9, width: half / 2 }
  const textAnchor = side < 0 ? 'start' : 'end'
  return (
    <g transform={`translate(${box.x + (side > 0 ? box.width : 0)} ${box.y})`}>
      {hasBrackets && (
        <path fill="var(--scene-wood-shade)" d={`M0 50h${side * 90}v8H0zM0 ${height - 30}h${side * 60}v8H0z`} />
      )}
      <rect fill="var(--scene-wood)" {...inset(gauge, -rim)} rx={rim * 1.6} />
      <rect fill="var(--paper)" {...gauge} />
      {parts.map(({ from, to, color, words, at = 0, isAside }) => (
        <g key={color}>
          <rect
            {...(isAside ? stripe : gauge)}
            y={from * height}
            height={Math.max(0, to - from) * height}
            fill={color}
          />
          <Words text={words ?? ''} x={-side * half * 2.4} y={at * height} color={color} anchor={textAnchor} />
        </g>
      ))}
      <path d={folds.join('')} stroke="var(--scene-wood)" strokeWidth={fold} />
      <Words text={title} x={side * (half + rim)} y={-rim * 3.4 - 6} anchor={textAnchor} />
    </g>
  )
}
