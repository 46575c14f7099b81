import {
  actionPhase,
  failedPhase,
  type Micros,
  MS,
  phase,
  type PhaseDraft,
  type SuggestionContext,
  who,
} from '../../../../kit/index.ts'
import type { ClocksConfig } from '../../protocol/config.ts'
import type { Operation } from '../../protocol/operations.ts'
import { idOf, readingOf } from '../../view-model/order.ts'
import { selectionOf } from '../../view-model/selection.ts'
import { shownClock } from '../../view-model/subject.ts'
import { spanText, stampOf, timeOfDay } from '../../view-model/times.ts'
import type { ClocksView, EventView, FriendView, Readings } from '../../view-model/view-types.ts'
import { friendOf, isNote } from '../../view-model/words.ts'
import { FACT } from '../facts.ts'

/** The event line at this instant. A true time is worked out from a drifting clock, so it may be rounded. */
const endAt = ({ events }: SuggestionContext, at: Micros | undefined) =>
  at !== undefined && (events.findLast((line) => Math.abs(line.at - at) <= 1) ?? { at })

/** The user's latest proposal or letter, with the stamp of each event. */
export function planPhases(
  view: ClocksView,
  events: readonly EventView[],
  context: SuggestionContext,
  isMoving: boolean,
): PhaseDraft {
  const { request, world, inputs, actedAt } = context
  const action = actionPhase(context)
  if (request === undefined || (request.answeredAt ?? actedAt) < actedAt) return [action]
  const what = request.operation as Operation
  const config = world.config as ClocksConfig
  const id = what.via ?? friendOf(world, request.client)
  if (what.type === 'ask') return [action, phase('ask', `You asked for ${who(id)}’s plan`, request.cause)]
  const clock = shownClock(events, config, selectionOf(inputs).clock, view.display.shown)
  const ids = view.friends.map((friend) => friend.id)
  const stamp = (event: EventView) =>
    clock === 'vector' ? readingOf(clock, event, ids) : stampOf(event, clock, view.dial)
  const endOf = (event?: EventView) => endAt(context, event?.trueAt)
  const step = (name: string, text: string, event?: EventView) =>
    phase(name, event ? `${text}: ${stamp(event)}` : text, endOf(event))
  const has = ({ friend, holds }: EventView) =>
    events.findLast((one) => one.friend === friend)?.holds.join() === holds.join() ? 'has' : 'had'
  const held = (friend: string, event?: EventView) =>
    phase('hold', event ? `${who(friend)} ${has(event)} ${plansText(event)}` : 'compare the plans', endOf(event))
  const kind = what.type === 'decide' ? 'decided' : 'told'
  const own = events.findLast((one) => one.friend === id && one.kind === kind && one.trueAt >= request.cause.at)
  if (own === undefined && !isMoving) return [action, failedPhase(kind, `${who(id)} has not acted on it`)]
  if (what.type === 'decide') {
    const waits = config.commitWait && (isMoving || request.verdict === 'ok')
    return [
      action,
      step(kind, `${who(id)} plans`, own),
      held(id, own),
      waits && phase('wait', 'commit wait', endAt(context, request.answeredAt)),
    ]
  }
  const to = what.to ?? ids[(ids.indexOf(id) + 1) % ids.length] ?? id
  const read = own && events.find((one) => one.kind === 'heard' && one.other && idOf(one.other) === idOf(own))
  const sent = [action, step(kind, `${who(id)} sends`, own)]
  if (read === undefined && !isMoving) {
    const refusal = context.events.find(({ fact, seq }) => fact === FACT.refused && seq > request.cause.seq)
    return [...sent, failedPhase('read', `${who(to)} ${refusal ? 'refuses' : 'has not read'} it`, refusal)]
  }
  const letter = world.flights.findLast((one) => isNote(one) && one.from === id && one.to === to)
  if (own && !read && letter && letter.endsAt < letter.arrivesAt)
    return [...sent, phase('travel', 'the letter will be lost')]
  return [
    ...sent,
    phase('travel', 'the letter travels', endOf(read)),
    step('read', `${who(to)} reads`, read),
    held(to, read),
  ]
}

const plansText = ({ holds }: EventView): string =>
  holds.length > 1 ? `${holds.length} plans` : (holds[0]?.slice(0, 12) ?? 'no plan')

/** The exchange that is open, or else the latest. */
const exchangeOf = ({ asking, exchanges }: FriendView): Readings | undefined =>
  [...asking, ...exchanges].toSorted(
    (a, b) => (b.trueAt[0] ?? 0) - (a.trueAt[0] ?? 0) || b.trueAt.length - a.trueAt.length,
  )[0]

/** Whether the latest exchange began by itself, after the user's last action. */
export const isPolling = (friend: FriendView, { actedAt }: SuggestionContext): boolean =>
  (exchangeOf(friend)?.trueAt[0] ?? 0) > actedAt + MS

export function exchangePhases(
  { dial }: ClocksView,
  friend: FriendView,
  context: SuggestionContext,
  isMoving: boolean,
): PhaseDraft {
  // A slow request changes the latency and puts it back, which is no action of the user's.
  const action = !['act', 'link'].includes(context.last?.type ?? '') && actionPhase(context)
  const { trueAt = [], shown = [] } = exchangeOf(friend) ?? {}
  const [asked, , , answered] = trueAt
  if (asked === undefined || (!isMoving && (answered ?? asked) + MS < context.actedAt)) return [action]
  const ask = phase('ask', `${who(friend.id)} asks`, endAt(context, asked))
  if (answered === undefined && !isMoving) return [action, ask, failedPhase('reply', 'no reply')]
  const [, read] = shown
  const end = endAt(context, answered)
  const there = read === undefined ? 'the request travels' : `the server reads ${timeOfDay(read, dial)}`
  const back = answered === undefined ? 'the reply travels' : `back after ${spanText(answered - asked, dial)}`
  return [
    action,
    ask,
    phase('request', there, read !== undefined),
    phase('reply', back, end),
    phase('offset', 'work out the offset', end),
  ]
}
