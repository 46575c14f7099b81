import { memoByValue } from '../../../../../ui/index.ts'
import type { Frame } from '../frame.ts'
import { Ivy } from './Plants.tsx'

/** The floor that the servers stand on. */
export function Terrace({ frame: { width, footY, groundY, size, inset, backInset } }: { frame: Frame }) {
  const back = footY - size * 0.26
  return <Floor width={width} top={back} bottom={groundY} from={backInset} to={inset} />
}

/** Clay tiles in perspective. `from` and `to` are the left ends of the back and the front edge. */
function Floor({ width, top, bottom, from, to }: Record<'width' | 'top' | 'bottom' | 'from' | 'to', number>) {
  const joints = Array.from({ length: 11 }, (_, i) => {
    const x = (edge: number) => edge + ((width - 2 * edge) * (i + 1)) / 12
    return `M${x(from)} ${top}L${x(to)} ${bottom}`
  })
  return (
    <>
      <path d={`M${from} ${top}H${width - from}L${width - to} ${bottom + 1}H${to}z`} fill="var(--tiles)" />
      <path d={joints.join('')} stroke="var(--scene-light)" strokeWidth={1.5} />
    </>
  )
}

interface StepsProps {
  frame: Frame
  count: number
  pitch: number
  /** The depth of each step's tread. */
  tread: number
}

/** Steps from the terrace down to the sea, each a little wider than the one above. */
export const Steps = memoByValue(function Steps({ frame, count, pitch, tread }: StepsProps) {
  const { width, height, groundY, inset } = frame
  const edge = (i: number) => inset * (1 - (0.62 * i) / count)
  const end = groundY + count * pitch
  return (
    <g aria-hidden="true" pointerEvents="none">
      {Array.from({ length: count }, (_, i) => {
        const top = groundY + i * pitch
        return (
          <g key={top}>
            <Masonry {...{ width, top }} left={edge(i)} height={pitch - tread} />
            <Floor width={width} top={top + pitch - tread} bottom={top + pitch} from={edge(i)} to={edge(i + 1)} />
          </g>
        )
      })}
      <Masonry width={width} top={end} left={edge(count)} height={height - end} />
      <Creeper frame={frame} />
    </g>
  )
})

/** A sheer wall from the terrace down to the sea. */
export const Wall = memoByValue(function Wall({ frame }: { frame: Frame }) {
  const { width, height, groundY, inset } = frame
  return (
    <g aria-hidden="true" pointerEvents="none">
      <Masonry width={width} top={groundY} left={inset} height={height - groundY} />
      <path d={`M0 ${height}v-12${'q12 7 24 0'.repeat(Math.ceil(width / 24))}v12z`} fill="var(--sea-deep)" />
      <Creeper frame={frame} />
    </g>
  )
})

/** A limestone face in the shade of its ledge, centred on a stage of this width. */
function Masonry({ width: all, left, top, height }: Record<'width' | 'left' | 'top' | 'height', number>) {
  const width = all - 2 * left
  return (
    <g transform={`translate(${left} ${top})`}>
      <rect {...{ width, height }} fill="var(--stone)" />
      <path d={`M0 0H${width}V${height}h${left > 0 ? -14 : 0}V12H0z`} fill="var(--stone-shade)" />
      <rect x={-4} y={-1} width={width + 8} height={6} rx={2} fill="var(--marble)" />
    </g>
  )
}

const Creeper = ({ frame: { inset, groundY } }: { frame: Frame }) =>
  inset < 40 ? null : <Ivy transform={`translate(${inset - 3} ${groundY}) scale(0.7)`} />

/** A floor with a low wall towards the sea, under the beam of a pergola. */
export function Courtyard({ frame }: { frame: Frame }) {
  const { width, height, footY, groundY, speechY } = frame
  const tall = groundY - footY
  const top = footY + tall * 0.42
  const foot = groundY - tall * 0.14
  const beam = speechY * 0.13
  return (
    <>
      <Floor width={width} top={foot} bottom={height} from={0} to={-width * 0.11} />
      <Masonry width={width} left={0} top={top} height={foot - top} />
      <rect y={top + 5} width={width} height={foot - top - 5} fill="var(--clay)" opacity={0.16} />
      {width > 900 &&
        [18, width - 34].map((x) => (
          <g key={x}>
            <rect x={x} width={16} height={foot + 6} rx={3} fill="var(--scene-wood)" />
            <rect x={x + 11} width={5} height={foot + 6} fill="var(--scene-wood-shade)" />
          </g>
        ))}
      <rect width={width} height={beam} fill="var(--scene-wood)" />
      <rect y={beam - 4} width={width} height={5} fill="var(--scene-wood-shade)" />
    </>
  )
}
