import type { Interval } from '../../base/space-time/time-scale.ts'
import { must } from '../../base/assert.ts'
import { type CauseDiagram, MOST_ARROWS, MOST_STEPS } from '../../features/cause/diagram.ts'
import type { Trip } from '../../features/cause/trip.ts'
import { withFullStop } from '../../features/situation/sentences.ts'
import { EVENT_TYPES } from '../../kernel/event.ts'
import type { LabTypes, ProcessId } from '../../kernel/types.ts'
import { assembleWithin } from '../explain/diagram/assemble.ts'
import { Draft, type DraftArrow, messageIdOf } from '../explain/diagram/draft.ts'
import { Recording } from '../explain/diagram/recording.ts'
import type { EventLine } from '../messages.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { carriedBy } from './carried.ts'

type AnyTrip = Trip<LabTypes>

/** The lanes and the stretch of time that stand still during a move. */
export interface Frame extends Interval {
  lanes: readonly ProcessId[]
}

/** A fixed scale has no room for many more arrows than the sketch had. */
const MORE_ARROWS = 3

/**
 * Draws what a moved run does within the frame of a diagram. The lab's `sketch` for the unmoved run gives the bars, and
 * the words for each message that is still the same. The steps are the run's own event lines.
 */
export function redraw(moved: Timeline, frame: Frame, sketch: Draft | undefined): CauseDiagram {
  const trace = Recording.of(moved, { first: moved.stepsBefore(frame.from - 1), last: Infinity }, frame.to)
  const draft = new Draft(moved, trace)
  draft.show(...frame.lanes)
  if (sketch !== undefined) draft.takeLook(sketch)
  const { arrows, isAll } = arrowsOf(moved, trace, frame, sketch?.arrows ?? [])
  for (const { trips, label, hue } of arrows) draft.arrow(trips, label, { hue })
  for (const { client, completed, wrong, verdict } of trace.requests()) {
    if (completed === null || completed.at < frame.from || !frame.lanes.includes(client)) continue
    const { text, verdict: told } = moved.lab.outcomeText(completed.outcome)
    draft.mark(completed, wrong?.title ?? text, { verdict: verdict ?? (told === 'ok' ? 'fine' : 'allowed') })
  }
  for (const { event, on, tell } of stepsOf(moved, trace, frame)) draft.mark(event, '', { on, tell })
  const first = trace.events(...EVENT_TYPES).find(({ at }) => at >= frame.from) ?? trace.end
  const bounds = { question: 'What happens with this timing?', lanes: frame.lanes, first, last: trace.end }
  return {
    ...must(assembleWithin(moved, trace, draft, bounds), 'a diagram'),
    footnote: isAll ? '' : 'Some messages are not drawn.',
  }
}

/**
 * The messages of the sketch and of the clients come first, then others of the sketch's types, then any that is no
 * routine. Repeats are one arrow.
 */
function arrowsOf({ lab }: Timeline, trace: Recording, frame: Frame, sketched: readonly DraftArrow[]) {
  const identityOf = (trip: AnyTrip) => `${messageIdOf(trip)} ${carriedBy(lab, trip.message)}`
  const labels = new Map(sketched.map(({ trip, label }) => [carriedBy(lab, trip.message), label]))
  const known = new Map(sketched.map((arrow) => [identityOf(arrow.trip), arrow]))
  const clients = trace.world.ids('client')
  const types = new Set(sketched.map(({ trip }) => trip.message.type))
  // The reply to a routine message is routine too.
  const isRoutine = ({ sent, message }: AnyTrip) => {
    const trigger = trace.trigger(sent)
    return [message, ...(trigger.type === 'delivered' ? [trigger.message] : [])].some(
      (one) => lab.payload?.(one) === null,
    )
  }
  const arrows = new Map<string, { trips: AnyTrip[]; label: string; hue: number | null; rank: number }>()
  for (const trip of trace.trips()) {
    const { from, to, sent, message, fate } = trip
    if (sent.at < frame.from || from === to || !frame.lanes.includes(from) || !frame.lanes.includes(to)) continue
    const same = known.get(identityOf(trip))
    if (same === undefined && isRoutine(trip)) continue
    const label = same?.label ?? labels.get(carriedBy(lab, message)) ?? lab.label(message)
    const rank = same || clients.includes(from) || clients.includes(to) ? 0 : types.has(message.type) ? 1 : 2
    const key = same ? identityOf(trip) : `${from} ${to} ${label} ${fate}`
    const arrow = arrows.get(key) ?? { trips: [], label, hue: same ? (same.hue ?? null) : lab.hue(message), rank }
    arrows.set(key, { ...arrow, trips: [...arrow.trips, trip] })
  }
  const most = Math.min(MOST_ARROWS, sketched.length + MORE_ARROWS)
  return { arrows: [...arrows.values()].toSorted((a, b) => a.rank - b.rank).slice(0, most), isAll: arrows.size <= most }
}

/** The actions come first, then turns such as a new leader, then good and bad news. Of equal ones, the latest counts. */
function stepsOf({ chronicle }: Timeline, trace: Recording, { lanes, from }: Frame) {
  const rankOf = ({ kind, isTurn, tone }: EventLine) => (kind ? 0 : isTurn ? 1 : tone === 'plain' ? 3 : 2)
  return chronicle.stories
    .filter(({ at, isRoutine }) => at >= from && !isRoutine)
    .toSorted((a, b) => rankOf(a) - rankOf(b) || b.seq - a.seq)
    .flatMap(({ seq, about, named, text }) => {
      const event = trace.event(seq)
      const on = (event !== null && 'process' in event ? [event.process] : about).find((id) => lanes.includes(id))
      return event !== null && on !== undefined ? { event, on, tell: withFullStop(named ?? text) } : []
    })
    .slice(0, MOST_STEPS)
}
