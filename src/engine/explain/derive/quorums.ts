import { who } from '../../../base/names.ts'
import { MOST_CELLS, type StateRow } from '../../../features/cause/diagram.ts'
import type { Quorum } from '../../../features/cause/reasons.ts'
import type { LabTypes, ProcessId } from '../../../kernel/types.ts'
import { arrowOf, arrowsOf, isLost } from './arrows.ts'
import type { Claims } from './claims.ts'
import { followDecision, followTurn } from './decisions.ts'
import { faultStep, obstacleAt } from './faults.ts'
import type { AnyTrip } from './interval.ts'
import { draw, follow, type Found, type Spot, type Task } from './task.ts'

type AnyQuorum = Quorum<LabTypes, object>

/** A card with a row of servers for each group that has any. */
export function serversCard(...groups: [name: string, ids: readonly ProcessId[], look?: 'decides' | 'lacks'][]) {
  return groups.flatMap(([name, ids, look]): StateRow | [] => {
    const all = ids.map((id) => who(id)).toSorted()
    const texts = all.length > MOST_CELLS ? [...all.slice(0, MOST_CELLS - 1), `+${all.length - MOST_CELLS + 1}`] : all
    return all.length === 0 ? [] : { name, cells: texts.map((text) => ({ text, look })) }
  })
}

function firstEventOf(claims: Claims, { since }: AnyQuorum, { on, seq, event }: Spot) {
  if (typeof since !== 'number') {
    const opener = claims.lastChange(on, since, seq, 'gained')
    return { opener, from: opener?.trigger.seq ?? 0 }
  }
  const begin = event.at - since
  const before = claims.record.timeline.replayFrom(Math.max(0, begin)).seq
  const first = claims.record.turns(before, seq).find(({ trigger }) => trigger.at >= begin)
  return { opener: null, from: first?.trigger.seq ?? 0 }
}

/** The rule for a quorum: who counted, and who was missing. */
export function* explainQuorum(claims: Claims, { quorum, asker }: Task & { type: 'quorum' }): Generator<Found> {
  const { record } = claims
  const { members, counted, isMet, since } = quorum
  const { on, seq, event } = asker
  const { opener, from } = firstEventOf(claims, quorum, asker)
  const requests = record.trips(from, seq, (sent) => sent.process === on && quorum.asks(sent.message))
  const answers = record.trips(from, seq, (sent) => sent.to === on && quorum.answers(sent.message))
  const missing = members.filter((id) => !counted.includes(id))
  const obstacles = missing.map((id) => obstacleAt(record, id, on, seq))
  const away = missing.filter((_, i) => obstacles[i])
  const others = missing.filter((id) => id !== on)
  const silent = missing.filter((id) => !away.includes(id))
  const shows = serversCard(
    ['counted', counted],
    ['out of reach', away, 'lacks'],
    [isMet ? 'not waited for' : 'missing', silent, 'lacks'],
  )
  yield draw(0, { steps: [{ kind: 'detail', event, on, label: '', shows }] })
  for (const id of counted) {
    const answer = answers.find((trip) => trip.from === id && trip.arrival <= seq)
    const turn = answer && record.turnOf(answer.sent)
    const request = turn ? record.tripTo(turn.trigger) : null
    const trips = [request, answer].filter((trip) => trip != null)
    yield draw(isMet ? 0 : 0.8, { arrows: trips.map((trip) => arrowOf(claims, trip)) })
    const earlier = requests.filter(
      (trip) => trip.to === id && isLost(trip) && trip.sent.seq < (request?.sent.seq ?? 0),
    )
    if (isMet) yield follow(0.4, { type: 'missed', trips: earlier, seq })
    if (turn) yield* mistakesOf(claims, turn)
  }
  const lost = requests.filter((trip) => others.includes(trip.to) && isLost(trip) && (trip.end?.seq ?? 0) <= seq)
  if (isMet) yield* [draw(2.6, { arrows: arrowsOf(claims, lost) }), ...faultStep(1, obstacles, { near: on })]
  else yield* explainMissing(claims, others, requests, asker)
  if (opener !== null && opener !== asker.turn)
    yield* followTurn(claims, isMet ? 0.5 : 1.5, opener, typeof since === 'number' ? undefined : since)
  else if (opener !== null) yield follow(0.5, { type: 'trigger', turn: opener })
}

function* mistakesOf(claims: Claims, turn: NonNullable<Spot['turn']>): Generator<Found> {
  if (claims.mistakesIn(turn).length > 0) yield* followTurn(claims, 0.3, turn)
}

/** The latest messages with the same fate. Those still on their way count only if there are no others. */
function latestAlike(trips: readonly AnyTrip[], seq: number): AnyTrip[] {
  const ended = trips.filter(({ end }) => end !== null && end.seq <= seq)
  const last = ended.at(-1)
  if (last === undefined) return trips.slice(0, 1)
  return isLost(last) ? ended.slice(ended.findLastIndex((trip) => !isLost(trip)) + 1) : [last]
}

function* explainMissing(
  claims: Claims,
  missing: readonly ProcessId[],
  requests: readonly AnyTrip[],
  { on, seq }: Spot,
): Generator<Found> {
  const { record } = claims
  const unreached: AnyTrip[] = []
  const unanswered: AnyTrip[] = []
  for (const id of missing) {
    const own = requests.filter(({ to }) => to === id)
    const trips = latestAlike(own, seq)
    const [request] = trips
    const turn = request?.end && request.arrival <= seq ? record.turnOf(request.end) : null
    if (request && turn === null) unreached.push(...trips)
    const answer = turn ? record.sentIn(turn).find(({ to, sent }) => to === on && sent.seq <= seq) : undefined
    const decision = turn ? claims.of(turn).at(-1) : undefined
    if (turn) yield draw(0.3, { arrows: arrowsOf(claims, answer ? [...trips, answer] : trips) })
    if (answer && answer.arrival > seq) unanswered.push(answer)
    else if (decision) yield followDecision(0.5, decision)
    if (!answer && (turn || !request)) yield* faultStep(0.2, [obstacleAt(record, id, on, seq)], { near: id })
  }
  yield follow(0, { type: 'missed', trips: unreached.toSorted((a, b) => Number(isLost(b)) - Number(isLost(a))), seq })
  yield follow(0.1, { type: 'missed', trips: unanswered, seq })
}
