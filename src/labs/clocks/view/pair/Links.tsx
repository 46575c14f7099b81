import { memo } from 'react'
import {
  behindTip,
  between,
  distance,
  headPath,
  hueColor,
  pathThrough,
  type Point,
  Stroke,
} from '../../../../ui/index.ts'
import type { EventView } from '../../view-model/view-types.ts'
import { LINK } from './look.ts'
import type { Placed, Sheet } from './pair-sheet.ts'
import { pointOf } from '../diagram/Lanes.tsx'
import { Letter } from '../figures/Letter.tsx'
import { idOf, orderBy } from '../../view-model/order.ts'
import type { Subject } from '../../view-model/subject.ts'
import { hueOf } from '../../view-model/words.ts'
import { Count, countWidth, type Notation } from './Count.tsx'
import { Words } from '../figures/Labels.tsx'
import { causesOf } from './in-sight.ts'

interface LinksProps {
  placed: Placed
  subject: Subject
  notation: Notation
  /** A cut, a note or an unread letter is on the river, so the delivered letter is left out. */
  isRiverTaken: boolean
}

/** An arrow from each step to those that it led to. It is faint unless it leads to a compared step, and dotted where steps are left out. */
export const Links = memo(function Links({ placed, subject: { first, second }, notation, isRiverTaken }: LinksProps) {
  const { sheet, events, along } = placed
  const { radius: r, look } = sheet
  const clear = r * look.link.clear
  // An arrow's head needs more room than its tail, because a compared stone has a ring.
  const slack = r * look.link.slack
  const slant = r * look.link.slant
  const reach = (event: EventView) => clear + (sheet.across === 'x' ? r : countWidth({ ...notation, event, r }) / 2)
  const isFaint = (event: EventView) =>
    second !== undefined &&
    ![first, second].some((to) => to && (to === event || orderBy('vector', event, to) === 'before'))
  const isCounted = look.hasRemarks && (notation.clock === 'lamport' || notation.clock === 'vector')
  const latest = events.findLast(({ kind }) => kind === 'heard')
  return events.map((event) => {
    if (along(event) < 0) return null
    const to = pointOf(placed, event)
    const { before, sent, isWhole } = causesOf(event, placed)
    const link = { to, size: r * 0.36, isFaint: isFaint(event) }
    const step = { ...link, isDotted: !isWhole }
    const last = before && pointOf(placed, before)
    const plus = { x: to.x - Math.min(reach(event) + 16, last ? (to.x - last.x) / 2 : 99), y: to.y - 21 }
    const start = sheet.at(28, sheet.friends.indexOf(event.friend))
    const share = sent?.friend === sheet.friends[0] ? look.link.letterAt : 1 - look.link.letterAt
    return (
      <g key={idOf(event)}>
        {isCounted && !before && <Link {...step} from={start} gaps={[0, reach(event)]} />}
        {isCounted && (!sent || !isWhole) && (
          <Words {...plus} text={isWhole ? '+1' : '…'} color={hueColor(hueOf(event.friend))} />
        )}
        {before && last && <Link {...step} from={last} gaps={[reach(before) - slack, reach(event)]} />}
        {sent && <Link {...link} from={pointOf(placed, sent)} gaps={[r, slant]} />}
        {sent && event === latest && !isRiverTaken && (
          <Post {...{ sent, sheet, notation }} at={between(pointOf(placed, sent), to, share)} />
        )}
      </g>
    )
  })
})

interface LinkProps extends Record<'from' | 'to', Point> {
  gaps: [number, number]
  size: number
  isFaint: boolean
  isDotted?: boolean
}

function Link({ from, to, gaps, size, isFaint, isDotted }: LinkProps) {
  // Without room for an arrow, a plain line joins the two stones.
  const isTight = distance(from, to) < gaps[0] + gaps[1] + size
  const tip = behindTip(from, to, gaps[1])
  const head = isDotted ? '' : headPath(from, tip, size, size * 0.8)
  const d = isTight ? pathThrough([from, to]) : pathThrough([behindTip(to, from, gaps[0]), tip]) + head
  return (
    <Stroke
      d={d}
      color={LINK}
      width={size * 0.43}
      dash={isDotted ? `0 ${size}` : undefined}
      opacity={isFaint ? 0.25 : 1}
    />
  )
}

/** A letter with the plan that it carries. A logical clock's timestamp is its seal. */
export function Post({ sent, at, sheet, notation }: { sent: EventView; at: Point; sheet: Sheet; notation: Notation }) {
  const { clock, size } = notation
  const color = hueColor(hueOf(sent.friend))
  if (!sheet.look.hasRemarks) return <Letter {...at} text="" color={color} size={7} />
  const text = sent.values.length > 1 ? `${sent.values.length} plans` : (sent.values[0]?.slice(0, 10) ?? 'no plan')
  const seal = (clock === 'lamport' || clock === 'vector') && <Count {...notation} event={sent} r={size * 0.9} />
  return <Letter {...at} {...{ text, color, seal }} size={size + 1} width={size * 6.4} />
}
