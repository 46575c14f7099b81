import {
  between,
  Bubble,
  bubbleBox,
  clamp,
  Plate,
  StagePart,
  Tag,
  textWidth,
  useIsFreePlay,
} from '../../../../ui/index.ts'
import type { EventView } from '../../view-model/view-types.ts'
import { Receiver } from '../figures/Receiver.tsx'
import type { Placed, Sheet } from './pair-sheet.ts'
import { pointOf, unreadIn } from '../diagram/Lanes.tsx'
import { SLANT } from '../diagram/axis.ts'
import { nounOf } from '../caption.ts'
import { orderBy } from '../../view-model/order.ts'
import type { Subject } from '../../view-model/subject.ts'
import { countWidth, type Notation } from './Count.tsx'
import { causesOf, freeSpot, nearestOf } from './in-sight.ts'

interface RuleProps {
  placed: Placed
  subject: Subject
  notation: Notation
}

/** A note on how the second friend's first step, the reading of a letter, got its timestamp. The path before it is free. */
export function Rule({ placed, subject, notation }: RuleProps) {
  const { sheet, events } = placed
  const heard = events.find(({ friend }) => friend === sheet.friends[1])
  const sent = heard && causesOf(heard, placed).sent
  if (!sheet.look.hasRemarks || heard?.number !== 1 || sent === undefined) return null
  const words = isClash(subject) ? null : ruleOf(sent, heard, notation)
  if (words === null) return null
  const { x, y } = pointOf(placed, heard)
  const half = countWidth({ ...notation, event: heard, r: sheet.radius }) / 2
  const to = { x: x - half - 10, y: y - sheet.radius * 1.05 }
  const note = { ...words, to, side: 'left' as const, size: notation.size, shift: -notation.size * 1.6, tail: 24 }
  if (bubbleBox(note).x < sheet.frame.x) return null
  return (
    <g key={words.title} className="clocks-counted" style={{ animationDelay: '0.7s' }}>
      <Bubble {...note} />
    </g>
  )
}

function ruleOf(sent: EventView, heard: EventView, { clock }: Notation) {
  if (clock === 'vector') return { title: 'The higher of each,', text: 'plus 1 in Ben’s count.' }
  if (clock !== 'lamport') return null
  return { title: `The higher of 0 and ${sent.lamport},`, text: `plus 1, makes ${heard.lamport}.` }
}

export const isClash = ({ first, second }: Subject): boolean =>
  first !== undefined && second !== undefined && orderBy('vector', first, second) === 'neither'

/** The stretches of the river that arrows and unread letters take. */
function crossings(placed: Placed, size: number): [number, number][] {
  const { sheet, events, along, zoom } = placed
  const unread = unreadIn(events)
  return events.flatMap((event): [number, number][] => {
    if (along(event) < 0) return []
    const at = pointOf(placed, event)
    const { sent } = causesOf(event, placed)
    if (unread.includes(event)) return [[at.x - size * 3.4, at.x + SLANT * zoom + size * 3.4]]
    if (sent === undefined) return []
    const share = event.friend === sheet.friends[0] ? sheet.look.river : 1 - sheet.look.river
    const { x } = between(at, pointOf(placed, sent), share)
    return [[x - size, x + size]]
  })
}

/** A note on the river, between two compared steps that no arrows link. */
export function Gap({ placed, subject, notation: { size } }: RuleProps) {
  const { sheet } = placed
  const isFreePlay = useIsFreePlay()
  const [top, bottom] = sheet.friends.map((id) => [subject.first, subject.second].find((one) => one?.friend === id))
  if (!sheet.look.hasRemarks || !isClash(subject) || top === undefined || bottom === undefined) return null
  if (Math.min(placed.along(top), placed.along(bottom)) < nearestOf(sheet)) return null
  const a = pointOf(placed, top)
  const b = pointOf(placed, bottom)
  const arePlans = top.kind === 'decided' && bottom.kind === 'decided'
  const text = `no arrows link ${arePlans ? [top, bottom].map((one) => nounOf(one).slice(0, 10)).join(' and ') : 'the two'}`
  const half = textWidth(text, size, 700) / 2 + size * 0.7
  const middle = clamp((a.x + b.x) / 2, sheet.frame.x + half, sheet.card.x)
  const y = a.y + 122
  const x = isFreePlay ? freeSpot(middle, half, [sheet.frame.x - 190, sheet.card.x], crossings(placed, size)) : middle
  if (x === undefined) return null
  return (
    <g className="clocks-counted before-walls" aria-hidden="true" pointerEvents="none">
      <Plate {...{ text, x, y, size }} width={2 * half} height={2 * size} rx={size} fill="var(--paper)" />
    </g>
  )
}

const WORDS = 'Ben, by phone: “Please change the plan.”'

/** A telephone call from the second friend to the first, which no clock counts. It has no place on their paths. */
export function Call({ sheet, size }: { sheet: Sheet; size: number }) {
  const isWide = sheet.look.hasRemarks
  const place = isWide ? sheet.at(0.5 * sheet.length, 0.72) : sheet.at(sheet.length - 28, 0.5)
  return (
    <StagePart name="telephone" usually={false}>
      {isWide && <Receiver x={place.x - 1.6 * size} y={place.y} scale={size / 9} />}
      <Tag text={WORDS} {...place} anchor={isWide ? 'start' : 'middle'} size={size} color="var(--ink)" hollow />
    </StagePart>
  )
}
