import { clamp, hueColor, memoByValue, pathThrough, type Point, rounded, Stroke } from '../../../../ui/index.ts'
import { consumerHue } from '../../view-model/hues.ts'
import { Parcel } from '../parts/Parcel.tsx'
import { type Belt, tubeOf } from './group-layout.ts'
import { holds, type Shown, seatsOf } from './seats.ts'
import { wordOn } from './shares.ts'

const insideOf = (bore: number) => bore * 0.94 - 3

/** A tube from each belt to its reader, dotted during a hand-over. The record processed last has come down it. */
export function Tubes(shown: Shown) {
  const { view, shares, layout } = shown
  return [...seatsOf(shown)].map(([id, seat]) => {
    const last = view.consumers.find((one) => one.id === id)?.recent.at(-1)
    const ways = shares.flatMap((share, i) =>
      holds(share, id) ? [{ share, corners: tubeOf(layout, layout.belts[i] as Belt, seat) }] : [],
    )
    const tubesWhere = (isRead: boolean) =>
      ways.filter(({ share }) => share.readers.includes(id) === isRead).map(({ corners }) => corners)
    const way = ways.find(({ share }) => share.partition.id === last?.partition && share.readers.includes(id))
    const size = Math.min(seat.size * 0.24, Math.max(layout.bore, 18))
    const rest = { x: seat.drop.x, y: seat.drop.y - size / 2 }
    const slide = [...rounded(way?.corners ?? [], layout.bore * 1.1), rest]
    return (
      <g key={id} style={{ color: hueColor(consumerHue(id)) }} aria-hidden="true" pointerEvents="none">
        <Tube open={tubesWhere(true)} due={tubesWhere(false)} bore={layout.bore} />
        {way && last && (
          <Delivery
            key={`${last.partition} ${last.offset}`}
            {...{ ...rest, size }}
            word={size < 22 ? '' : wordOn(view, last.offset, last.value, size * 1.1)}
            slide={pathThrough(slide.map(({ x, y }) => ({ x: x - rest.x, y: y - rest.y })))}
            // In a bend, its diagonal must fit.
            fit={clamp(insideOf(layout.bore) / (size * 1.45), 0.4, 1)}
          />
        )}
        <Collars ends={tubesWhere(true)} bore={layout.bore} />
      </g>
    )
  })
}

/** Each tube's corners. */
type Ways = readonly (readonly Point[])[]

const Tube = memoByValue(function Tube({ open, due, bore }: { open: Ways; due: Ways; bore: number }) {
  const pathsOf = (ways: Ways) => ways.map((corners) => pathThrough(rounded(corners, bore * 1.1))).join('')
  const tone = (share: number) => ({ stroke: `color-mix(in oklab, currentColor ${share}%, var(--panel))` })
  return (
    <g fill="none">
      <Stroke
        d={pathsOf(due)}
        color="currentColor"
        width={Math.max(4, bore / 7)}
        dash={`0 ${Math.max(9, bore / 3.2)}`}
      />
      <path d={pathsOf(open)} strokeWidth={bore} style={tone(55)} />
      <path d={pathsOf(open)} strokeWidth={insideOf(bore)} style={tone(16)} />
    </g>
  )
})

/** A ring at both ends of each tube. */
const Collars = memoByValue(function Collars({ ends, bore }: { ends: Ways; bore: number }) {
  const half = bore * 0.52
  const thick = Math.min(10, bore * 0.3)
  const rings = ends.map((corners) => {
    const first = corners[0] as Point
    const last = corners.at(-1) as Point
    return `M${first.x + thick / 2} ${first.y - half}v${2 * half}M${last.x - half} ${last.y - thick / 2}h${2 * half}`
  })
  return <Stroke d={rings.join('')} color="currentColor" width={thick} />
})

const Delivery = memoByValue(function Delivery(
  props: Point & { size: number; word: string; slide: string; fit: number },
) {
  const { x, y, size, word, slide, fit } = props
  return (
    <g transform={`translate(${x} ${y})`}>
      <g className="kafka-delivery" style={{ '--slide': `path('${slide}')`, '--fit': fit } as object}>
        <Parcel word={word} isUnsealed width={size} height={size} />
      </g>
    </g>
  )
})
