import {
  type Headline,
  headlines,
  listOf,
  subjects,
  type Suggestion,
  type SuggestionContext,
  verb,
  who,
} from '../../../../kit/index.ts'
import { type ClocksConfig, isLastWrite } from '../../protocol/config.ts'
import { type Version, versionId, versionsOf } from '../../protocol/conflicts.ts'
import { compareVectors } from '../../protocol/logical-clocks.ts'
import type { Outcome } from '../../protocol/operations.ts'
import { idOf, orderBy } from '../../view-model/order.ts'
import { selectionOf } from '../../view-model/selection.ts'
import { latestPair, shownClock } from '../../view-model/subject.ts'
import { stampOf } from '../../view-model/times.ts'
import type { ClocksView, EventView } from '../../view-model/view-types.ts'
import { friendOf, keyOf } from '../../view-model/words.ts'
import { valuesText } from '../labels.ts'
import { asks } from '../subjects.ts'

const valueOf = ({ values }: EventView): string => values.join().slice(0, 20)

export const planOf = (event: EventView): string => `${who(event.friend)}’s ${valueOf(event)}`

/** What has become of the latest two plans. */
export function outcome(
  view: ClocksView,
  events: readonly EventView[],
  unaware: readonly string[],
  { world, inputs, request, last }: SuggestionContext,
): Headline {
  const config = world.config as ClocksConfig
  const answer = request?.outcome as Outcome | undefined
  if (request && last?.type === 'invoke' && answer?.type === 'held')
    return headlines.calm(
      `${who(friendOf(world, request.client))} plans ${valuesText(answer.versions).slice(0, 60)}.`,
      subjects.process(friendOf(world, request.client)),
    )
  const drop = latestDrop(events)
  if (drop !== null) return overruled(view, config, ...drop)
  const [first, second] = latestPair(events)
  const spreads = 'A friend decides alone. Others learn of a plan only from a letter.'
  if (first === undefined) return headlines.calm('Nobody has a plan for dinner yet.', spreads)
  const news = unaware.length === 0 ? '' : ` ${verb(unaware, 'has', 'have', { max: 2 })} not heard yet.`
  if (second === undefined)
    return headlines.calm(`${who(first.friend)} plans ${valueOf(first)}.${news || ' Everybody knows it.'}`, spreads)
  if (orderBy('vector', first, second) === 'neither') return concurrent(view, config, first, second)
  const [older, newer] = orderBy('vector', first, second) === 'before' ? [first, second] : [second, first]
  const replaces = `${planOf(newer)} replaces ${planOf(older)}`
  const arrived = arrival(events, older, newer)
  const text = `${arrived?.text ?? replaces}.${news}`
  const order = asks('plans', [older, newer].map(idOf))
  const subject = arrived ? subjects.process(arrived.friend) : order
  if (isLastWrite(config)) return headlines.calm(text, subject)
  const clock = shownClock(events, config, selectionOf(inputs).clock, view.display.shown)
  return orderBy(clock, older, newer) === 'after'
    ? headlines.warning(`${replaces}, although ${clock} clocks call ${valueOf(older)} the later one.`, order)
    : headlines.calm(text, subject)
}

/** What the newer plan did at the last friend that it reached, unless it just replaced the older one. */
function arrival(events: readonly EventView[], older: EventView, newer: EventView) {
  const heldBefore = ({ friend, number }: EventView) =>
    events.findLast((one) => one.friend === friend && one.number < number)?.holds ?? []
  const plan = newer.values.join()
  const last = events.at(-1)
  if (last?.kind === 'heard' && [last.holds, heldBefore(last)].every((held) => held.join() === plan))
    return { friend: last.friend, text: `${who(last.friend)} already has ${plan.slice(0, 20)}, and keeps it` }
  const read = events.findLast((one) => one.holds.includes(plan) && !heldBefore(one).includes(plan))
  if (read === undefined || read.trueAt < newer.trueAt) return null
  const dropped = heldBefore(read).flatMap((one) => (read.holds.includes(one) ? [] : one.slice(0, 12)))
  if (read.kind !== 'heard' || heldBefore(read).includes(older.values.join()))
    return dropped.length > 1
      ? { friend: read.friend, text: `${planOf(newer)} replaces ${listOf(dropped, { max: 2 })}` }
      : null
  const deed = dropped.length > 0 ? `drops ${listOf(dropped, { max: 2 })} for` : 'has heard of'
  return { friend: read.friend, text: `${who(read.friend)} ${deed} ${planOf(newer)}` }
}

function concurrent(view: ClocksView, config: ClocksConfig, a: EventView, b: EventView): Headline {
  const holder = view.friends.find(({ notes }) => versionsOf(notes, keyOf(view)).length > 1)
  const rule = isLastWrite(config)
    ? 'The higher stamp will win.'
    : holder
      ? `${who(holder.id)} keeps both.`
      : 'Neither knew of the other.'
  const text = `Only vectors show that ${planOf(b)} and ${planOf(a)} are concurrent. ${rule}`
  return headlines.calm(text, asks('plans', [a, b].map(idOf)))
}

/** The dropped plan and its winner, unless a newer plan has followed. */
function latestDrop(events: readonly EventView[]): [Version, Version] | null {
  const { lost: [loser] = [], winner } =
    events.findLast(({ kind, lost }) => kind === 'decided' || lost.length > 0) ?? {}
  return loser && winner ? [loser, winner] : null
}

function overruled(view: ClocksView, { stamp }: ClocksConfig, loser: Version, winner: Version): Headline {
  const { dial, friends } = view
  const holder = friends.find(({ notes }) =>
    versionsOf(notes, keyOf(view)).some((one) => versionId(one) === versionId(loser)),
  )
  const isNewer = compareVectors(loser.vector, winner.vector) === 'after'
  const [high, low] = [winner, loser].map(({ stamps }) => stampOf(stamps, stamp, dial))
  const [won, gone] = [winner, loser].map(({ value }) => value.slice(0, 12))
  const beats = high === low ? 'wins the tie' : `has the higher stamp, ${high} against ${low}`
  const about = [loser.writer, winner.writer]
  const subject = asks('dropped', [versionId(loser)])
  if (!view.lost.includes(versionId(loser)))
    return headlines.calm(`${who(loser.writer)}’s ${gone} gives way: ${won} ${beats}.`, subject, { about })
  const text = `${who(loser.writer)}’s ${isNewer ? 'newer ' : ''}${gone} is lost${holder ? `, unknown to ${who(holder.id)}` : ''}: ${won} ${beats}.`
  return headlines.warning(text, subject, { about })
}

/** A Lamport clock saves a plan that knew of the winner. Concurrent plans are saved only by keeping both. */
export function cureOf({ lost }: ClocksView, events: readonly EventView[]): Suggestion | null {
  const [loser, winner] = (latestDrop(events) ?? []).map((one) =>
    events.find((event) => idOf(event) === versionId(one)),
  )
  if (loser === undefined || winner === undefined || !lost.includes(idOf(loser))) return null
  return orderBy('vector', winner, loser) === 'before'
    ? { control: 'stamp=lamport', label: 'Replay with Lamport' }
    : { control: 'keep=siblings', label: 'Replay, keeping both' }
}
