import { m } from 'framer-motion'
import { memo, useState } from 'react'
import { MS } from '../../../../kit/index.ts'
import { Label, Mark, Marks, StatusBadge, textWidth } from '../../../../ui/index.ts'
import type { EventView } from '../../view-model/view-types.ts'
import { idOf, readingOf } from '../../view-model/order.ts'
import { selectEvent } from '../selection.ts'
import { describeEvent, type Subject } from '../../view-model/subject.ts'
import { planColor, shortPlan } from '../../view-model/words.ts'
import { type Placed, pointOf } from './Lanes.tsx'
import type { DiagramSheet } from './sheet.ts'

/** Decisions are large discs; sending and receiving are small rings. */
export const Events = memo(function Events({ placed, subject }: { placed: Placed<DiagramSheet>; subject: Subject }) {
  const { sheet, events, along } = placed
  const { first, second, relations, lost } = subject
  const [pointed, setPointed] = useState<string | null>(null)
  const shown = events.filter((event) => along(event) >= sheet.radius)
  return (
    <Marks label="Events" ids={shown.map(idOf)}>
      {shown.map((event) => {
        const id = idOf(event)
        const order = relations.get(id)
        const isLost = lost.has(id)
        const isCompared = event === first || event === second
        return (
          <Mark
            key={id}
            id={id}
            label={describeEvent(event, subject, sheet.friends)}
            at={pointOf(placed, event)}
            selected={isCompared}
            className="clocks-event"
            data={{ 'data-kind': event.kind, 'data-order': order, 'data-event': id }}
            onPress={() => selectEvent(id)}
            onPoint={(isOn) => setPointed(isOn ? id : null)}
          >
            <Dot {...{ event, sheet, isLost }} rank={event === first ? 1 : event === second ? 2 : 0} />
            <Labels {...{ event, placed, isLost }} reading={stampOf(event, sheet, subject, id === pointed)} />
          </Mark>
        )
      })}
    </Marks>
  )
})

/** The timestamp beside an event, or null where there is no room for it. */
function stampOf(event: EventView, { friends, look }: DiagramSheet, subject: Subject, isPointed: boolean) {
  const { clock, first, second } = subject
  const isDecision = event.kind === 'decided'
  const isCompared = event === first || event === second
  if (clock === 'vector') {
    // Upright or among many lanes, a vector would run across the others. The table shows it.
    const isWhole = look.hasRemarks && (isPointed || (isDecision && friends.length <= 5))
    return isWhole ? readingOf(clock, event, friends) : null
  }
  if (!isPointed && !isDecision && (!look.hasRemarks || clock !== 'lamport')) return null
  const reading = readingOf(clock, event, friends)
  const truth = Math.round(event.trueAt / MS)
  const error = Math.round(event.wall / MS) - truth
  if (clock !== 'wall' || !look.hasRemarks || !isCompared || first?.friend === second?.friend || Math.abs(error) < 50)
    return reading
  return `${truth}${error > 0 ? ` + ${error} fast` : ` − ${-error} slow`} = ${reading}`
}

function Dot({ event, sheet, rank, isLost }: { event: EventView; sheet: DiagramSheet; rank: number; isLost: boolean }) {
  const isDecision = event.kind === 'decided'
  const r = isDecision ? sheet.radius : sheet.look.ring
  const color = planColor(isDecision ? event.values[0] : (event.values[0] ?? event.holds[0]))
  const isSolid = isDecision && !isLost
  const paint = isSolid ? { fill: color } : { fill: 'var(--panel)', stroke: color, strokeWidth: 3 }
  const text = shortPlan(event.values.join())
  const size = r > 20 ? 18 : 14
  const half = isDecision ? Math.max(r, textWidth(text, size, 640) / 2 + 5) : r
  const disc = (by: number) => ({ x: -half - by, y: -r - by, width: 2 * (half + by), height: 2 * (r + by), rx: r + by })
  return (
    <>
      <circle className="clocks-hit" r={Math.max(r + 4, 13)} />
      {rank > 0 && (
        <rect className="clocks-picked" {...disc(sheet.radius > 20 ? 7 : 4)} data-second={rank === 2 || undefined} />
      )}
      <m.rect {...disc(0)} {...paint} initial={{ scale: 0.5 }} animate={{ scale: 1 }} />
      {isDecision && <Label {...{ text, size }} weight={640} color={isSolid ? 'var(--on-strong)' : color} />}
      {isLost && <StatusBadge status="down" x={half * 0.9} y={r * 0.8} r={r > 20 ? 12 : 9} />}
    </>
  )
}

/** Closer lanes have room for only one label beside a decision. */
const ROOMY_PITCH = 80

/** A reading goes to the side that the event's arrow leaves free, unless a decision's reading is there. */
function isReadBelow(event: EventView, { sheet, events, along }: Placed<DiagramSheet>): boolean {
  const { friends, radius, pitch } = sheet
  const lane = friends.indexOf(event.friend)
  if (event.kind === 'decided' || friends.indexOf((event.other ?? event).friend) >= lane) return false
  const isInTheWay = (one: EventView) =>
    one.kind === 'decided' && one.friend === friends[lane + 1] && Math.abs(along(one) - along(event)) < radius
  return pitch >= ROOMY_PITCH || !events.some(isInTheWay)
}

function Labels(props: { event: EventView; placed: Placed<DiagramSheet>; reading: string | null; isLost: boolean }) {
  const { event, placed, reading, isLost } = props
  const { kind, holds, values } = event
  const { radius, look, pitch } = placed.sheet
  const isBelow = isReadBelow(event, placed)
  const reach = kind === 'decided' ? radius + (radius > 20 ? 8 : 4) : 10
  const isConflict = kind === 'heard' && holds.length > 1 && values.length === 1
  const outcome =
    !look.hasRemarks || pitch < ROOMY_PITCH ? null : isLost ? 'lost' : isConflict ? `${holds.length} plans` : null
  const stamp = { ...look.reading(reach, isBelow), size: radius > 20 ? 17 : 14, weight: 560 }
  const below = { y: reach + (isBelow && reading !== null ? 34 : 16), size: 17, weight: 640 }
  return (
    <>
      {reading !== null && <Label {...stamp} text={reading} className="clocks-reading" />}
      {outcome !== null && <Label {...below} text={outcome} {...(isLost ? { color: 'var(--warn)' } : { x: -18 })} />}
    </>
  )
}
