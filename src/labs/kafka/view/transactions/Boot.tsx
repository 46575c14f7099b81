import { boxAround, clamp, Cross, Label, type Point, type Size, Stroke } from '../../../../ui/index.ts'
import { Parcel, type ParcelProps } from '../parts/Parcel.tsx'
import { isBoot, PAINTS } from '../../view-model/boots.ts'

const OUTLINE = 'M-36-100h50l-2 50q1 10 14 14l12 4q12 5 12 22v4h-88v-24q3-30 2-70z'

/** It stands on the point. A missing one is only outlined. */
export function Boot({ x, y, size, value, isMissing }: Point & { size: number; value: string; isMissing?: boolean }) {
  const [colour = '', side] = value.split(' ')
  const scale = size / 100
  const place = `translate(${x} ${y}) scale(${side === 'left' ? -scale : scale} ${scale}) translate(-6 0)`
  const cuff = `color-mix(in oklab, ${PAINTS[colour]} 78%, #402000)`
  return (
    <g className="kafka-boot" transform={place}>
      <path d={OUTLINE} style={{ color: PAINTS[colour] }} data-missing={isMissing || undefined} />
      {!isMissing && (
        <>
          <path d="M-36-84h13q1 40-2 74h-13v-20q3-24 2-54" opacity={0.12} />
          <Stroke d="M2-76l-1 24M26-27q10 2 13 8" color="#fff" width={5} opacity={0.55} />
          <rect x={-39} y={-101} width={56} height={15} rx={5} style={{ fill: cuff }} />
          <path d="M-39-11h90v7q0 4-4 4h-48l-4-5h-8v5h-22q-4 0-4-4z" fill="#4a3b36" />
        </>
      )}
    </g>
  )
}

/** A record of a run with transactions: the sign of a marker, a boot, or any other parcel. */
export function Goods(props: ParcelProps) {
  const { word, y = 0, width, height, state } = props
  if (state === 'marker') return <Sign {...{ word, width, height }} ground={y + height / 2} />
  if (!isBoot(word)) return <Parcel {...props} />
  const Shape = state === 'aborted' ? AbortedBoot : Boot
  return <Shape x={0} y={y + height / 2} size={Math.min(height * 0.7, width * 0.9)} value={word} />
}

export function AbortedBoot(props: Point & { size: number; value: string }) {
  const { x, y, size } = props
  return (
    <>
      <g opacity={0.35}>
        <Boot {...props} />
      </g>
      <Cross x={x} y={y - size / 2} r={size * 0.35} color="var(--violet)" width={Math.max(2.5, size / 13)} />
    </>
  )
}

export const markerColor = (marker: string): string => (marker === 'commit' ? 'var(--ok)' : 'var(--violet)')

/** A sign that stands on the shelf. */
function Sign({ word, width, height, ground }: Size & { word: string; ground: number }) {
  const size = clamp(Math.min(height * 0.34, width / 5.2), 14, 19)
  const y = ground - Math.min(height / 2, size * 2.7)
  const box = boxAround({ x: 0, y }, Math.min(width / 2, size * 2.2), size * 0.95)
  return (
    <>
      <path className="kafka-wood-shade" d={`M-2.5 ${y}h5V${ground - 4}h11v4h-27v-4h11z`} />
      <rect {...box} rx={7} fill={markerColor(word)} />
      <Label text={word} {...{ y, size }} weight={700} color="var(--on-strong)" />
    </>
  )
}

/** A boot in flight, around the origin. */
export const bootIcon = (value: string): string => {
  const way = value.endsWith('left') ? -1 : 1
  return `M${-20 * way}-26h${26 * way}v26q0 5 ${7 * way} 7l${7 * way} 2q${6 * way} 3 ${6 * way} 11v6h${-46 * way}z`
}
