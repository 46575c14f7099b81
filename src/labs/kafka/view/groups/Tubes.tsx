import { clamp, hueColor, memoByValue, type Point } from '../../../../ui/index.ts'
import { consumerHue } from '../../view-model/hues.ts'
import { Parcel } from '../parts/Parcel.tsx'
import { rounded } from '../parts/routes.ts'
import { type Belt, tubeOf } from './group-layout.ts'
import { holds, type Shown, seatsOf } from './seats.ts'
import { wordOn } from './shares.ts'

const lineOf = (points: readonly Point[]) => `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`

const insideOf = (bore: number) => bore * 0.94 - 3

/** A tube from each belt to its reader, dotted during a hand-over. The record processed last has come down it. */
export function Tubes(shown: Shown) {
  const { view, shares, layout } = shown
  return [...seatsOf(shown)].map(([id, seat]) => {
    const last = view.consumers.find((one) => one.id === id)?.recent.at(-1)
    const ways = shares.flatMap((share, i) =>
      holds(share, id) ? [{ share, corners: tubeOf(layout, layout.belts[i] as Belt, seat) }] : [],
    )
    const pathWhere = (isRead: boolean) =>
      ways
        .filter(({ share }) => share.readers.includes(id) === isRead)
        .map(({ corners }) => lineOf(rounded(corners, layout.bore * 1.1)))
        .join('')
    const way = ways.find(({ share }) => share.partition.id === last?.partition && share.readers.includes(id))
    const size = Math.min(seat.size * 0.24, Math.max(layout.bore, 18))
    const rest = { x: seat.drop.x, y: seat.drop.y - size / 2 }
    const slide = [...rounded(way?.corners ?? [], layout.bore * 1.1), rest]
    return (
      <g key={id} style={{ color: hueColor(consumerHue(id)) }} aria-hidden="true" pointerEvents="none">
        <Tube open={pathWhere(true)} due={pathWhere(false)} bore={layout.bore} />
        {way && last && (
          <Delivery
            key={`${last.partition} ${last.offset}`}
            {...{ ...rest, size }}
            word={size < 22 ? '' : wordOn(view, last.offset, last.value, size * 1.1)}
            slide={lineOf(slide.map(({ x, y }) => ({ x: x - rest.x, y: y - rest.y })))}
            // In a bend, its diagonal must fit.
            fit={clamp(insideOf(layout.bore) / (size * 1.45), 0.4, 1)}
          />
        )}
        <Collars
          bore={layout.bore}
          ends={ways.filter(({ share }) => share.readers.includes(id)).map(({ corners }) => corners)}
        />
      </g>
    )
  })
}

const Tube = memoByValue(function Tube({ open, due, bore }: { open: string; due: string; bore: number }) {
  return (
    <g className="kafka-tube">
      <path d={due} strokeWidth={Math.max(4, bore / 7)} strokeDasharray={`0 ${Math.max(9, bore / 3.2)}`} />
      <path d={open} strokeWidth={bore} />
      <path d={open} strokeWidth={insideOf(bore)} />
    </g>
  )
})

/** A ring at both ends of each tube. */
const Collars = memoByValue(function Collars({ ends, bore }: { ends: readonly (readonly Point[])[]; bore: number }) {
  const half = bore * 0.52
  const thick = Math.min(10, bore * 0.3)
  const rings = ends.map((corners) => {
    const first = corners[0] as Point
    const last = corners.at(-1) as Point
    return `M${first.x + thick / 2} ${first.y - half}v${2 * half}M${last.x - half} ${last.y - thick / 2}h${2 * half}`
  })
  return <path d={rings.join('')} stroke="currentColor" strokeWidth={thick} strokeLinecap="round" />
})

const Delivery = memoByValue(function Delivery(
  props: Point & { size: number; word: string; slide: string; fit: number },
) {
  const { x, y, size, word, slide, fit } = props
  return (
    <g transform={`translate(${x} ${y})`}>
      <g className="kafka-delivery" style={{ '--slide': `path('${slide}')`, '--fit': fit } as object}>
        <Parcel word={word} hue={null} state="solid" isUnsealed width={size} height={size} />
      </g>
    </g>
  )
})
