import { type Box, boxAround, overlaps, polar, steps, Tag, tagWidth } from '../../../../ui/index.ts'
import type { CircleView, KeyView, RingLabView } from '../../view-model/view-types.ts'
import { ownerAt } from '../../view-model/circle-view.ts'
import { angleOf, CIRCLE, positionText } from '../arcs.ts'
import { ownerColor } from '../colours.ts'
import type { CircleLayout } from './layout.ts'

interface NumbersProps {
  layout: CircleLayout
  view: RingLabView
  circle: CircleView
  /** The keys to number, the most important first. */
  keys: readonly KeyView[]
  /** The virtual nodes to label. */
  tokens: readonly number[]
  /** The robots and their labels. A number that would touch one, or another number, is left out. */
  taken: readonly Box[]
}

/** The positions on the band: zero and those of the keys, or else a scale. */
export function Numbers({ layout, view: { size, servers }, circle, keys, tokens, taken }: NumbersProps) {
  const { centre, radius, labelsBeside } = layout
  const used = [...taken]
  const scale =
    keys.length + tokens.length > 0 ? [0] : steps(0, 1, 0.25).filter((share) => Number.isInteger(share * size))
  const owned = (place: number) => ({
    place,
    text: positionText(place, size, circle.at),
    color: ownerColor(ownerAt(circle, place)),
    hollow: true,
    ink: 'var(--ink)',
  })
  const marks = [
    ...tokens.map(owned).map((mark) => ({
      ...mark,
      text: labelsBeside ? `${servers[ownerAt(circle, mark.place)]?.id} at ${mark.text}` : mark.text,
      size: labelsBeside ? 16 : 14,
      className: 'ring-token',
    })),
    ...keys.map(({ place }) => owned(place)),
    ...scale.map((share) => ({ place: share * CIRCLE, text: `${share * size}`, color: 'var(--dim)' })),
  ]
  return marks.map(({ place, ...tag }) => {
    const at = polar(centre, angleOf(place), radius)
    const box = boxAround(at, tagWidth(tag.text) / 2 - 2, 10)
    if (used.some((other) => overlaps(box, other))) return null
    used.push(box)
    return <Tag key={place} {...at} {...tag} />
  })
}
