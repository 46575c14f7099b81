import { type Micros, percent, type World } from '../../../kit/index.ts'
import { stampOf } from '../protocol/stamps.ts'
import type { Gossip } from '../types.ts'
import { NO_COUNT, type Trail } from './trails.ts'
import type { Call, RecordView, RoundCount, RumourView } from './view-types.ts'
import { endOfRound, nameIn, paceText, roundAt } from './words.ts'

/** After this many rounds in which nobody learned the news, the axis breaks. */
const LONGEST_LULL = 4
const MOST_EARLIER = 3

/** Two compared charts get at least this many columns, so that they share one time scale. */
export const LEAST_COLUMNS = 8

/** The record of the newest rumour, beside the curves of those before it. */
export function viewRecord(
  trails: readonly Trail[],
  rumours: readonly RumourView[],
  world: World<Gossip>,
): RecordView | null {
  const [newest, second] = rumours
  const place = trails.findIndex((one) => one.id === newest?.id)
  const trail = trails[place]
  if (trail === undefined) return null
  const { begunAt, pace, inRounds, learners } = trail
  const { now } = world
  const flights = trails.some(({ syncs }) => syncs.size > 0) && learners.length > 0 ? world.flights() : []
  const round = roundAt(now, begunAt, pace)
  const loser = trails.find((one) => one.id === second?.id && isRacing(one, trail))
  const { shown, late } = columnsOf(trail, loser ? gainsOf(loser, trail) : [])
  const earlier = trails
    .slice(0, place)
    .filter((one) => one.pace.round === pace.round && !one.isDisturbed && !trail.isDisturbed)
    .slice(-MOST_EARLIER)
    .toReversed()
  return {
    name: nameOf(trail, earlier, rumours),
    hasOtherSettings: earlier[0] !== undefined && settingsOf(earlier[0]).join() !== settingsOf(trail).join(),
    begunAt,
    pace,
    interval: pace.round,
    inRounds,
    round,
    rounds: shown,
    loser: loser
      ? { ...loserOf(trail, loser, [...shown, ...late], now), name: `“${nameIn(rumours, loser.id)}”` }
      : null,
    late,
    learners,
    syncs: flights.flatMap((one) => (trails.some(({ syncs }) => syncs.has(one.message)) ? one.id : [])),
    doneIn: trail.doneIn,
    rival: rivalOf(trail, earlier[0]),
    calls: presentCalls(trail, now),
    earlier: earlier.map((one) => ({
      id: one.id,
      name: nameOf(one, [trail, ...earlier], rumours),
      known: firstRounds(one).map(({ known }) => known),
    })),
  }
}

const presentCalls = ({ calls, inRounds, begunAt, pace }: Trail, now: Micros): Call[] =>
  calls.filter(({ at }) =>
    inRounds ? roundAt(at, begunAt, pace) === roundAt(now, begunAt, pace) : now - at < pace.round / 2,
  )

/** Whether a write is concurrent with the winner, whose server had not heard it. */
const isRacing = ({ id, doneIn, begunAt, pace }: Trail, winner: Trail): boolean =>
  stampOf(id) !== null &&
  !winner.follows.includes(id) &&
  (doneIn === null || endOfRound(doneIn, begunAt, pace) > winner.begunAt)

/** The winner's rounds in which a server heard the loser first, or in which that server's tellers heard it. */
function gainsOf({ learners }: Trail, winner: Trail): number[] {
  const kept = new Set(learners.filter(({ id, at }) => !holdersAt(winner, at).has(id)))
  for (const one of kept) kept.add(learners[one.teller] ?? one)
  return Array.from(kept, ({ at }) => roundAt(at, winner.begunAt, winner.pace))
}

const holdersAt = ({ learners }: Trail, time: Micros) =>
  new Set(learners.flatMap(({ id, at, crashedAt = Infinity }) => (at <= time && time < crashedAt ? id : [])))

/** A server that has heard both writes holds only the winner. */
function loserOf(winner: Trail, other: Trail, columns: readonly RoundCount[], now: Micros) {
  const held = (other.learners.length > 0 ? columns : []).map(({ round }) => {
    const end = endOfRound(round, winner.begunAt, winner.pace)
    const won = holdersAt(winner, end)
    return [...holdersAt(other, end)].filter((id) => !won.has(id)).length
  })
  const calls = presentCalls(other, now).filter(({ to, outcome }) => outcome === 'cut' || !winner.holders.has(to))
  return { id: other.id, held, calls }
}

const lastCallOf = ({ counts }: Trail, first: number): number =>
  counts.findLast((one) => one.round < first + LONGEST_LULL && one.learned + one.repeated + one.lost > 0)?.round ?? 0

/** The rounds until all knew, or until the news got stuck. */
function firstRounds(trail: Trail): RoundCount[] {
  let last = 0
  for (const { round, learned } of trail.counts)
    if (learned > 0 && round <= Math.min(last + 1 + LONGEST_LULL, trail.doneIn ?? Infinity)) last = round
  return roundsUpTo(trail, last)
}

function countIn({ counts }: Trail, round: number): RoundCount {
  const latest = counts.findLast((one) => one.round <= round)
  return latest?.round === round ? latest : { ...NO_COUNT, round, known: latest?.known ?? 0, of: latest?.of ?? 0 }
}

const roundsUpTo = (trail: Trail, last: number): RoundCount[] =>
  Array.from({ length: last + 1 }, (_, round) => countIn(trail, round))

/** The rounds before and after the break. Every round in which a rival write gained a server is among them. */
function columnsOf(trail: Trail, gains: readonly number[]) {
  const { length } = firstRounds(trail)
  const own = trail.counts.flatMap(({ round, learned }) => (round >= length && learned > 0 ? round : []))
  // While the last servers are still missing, the rounds that fail to find them count too.
  const end = own.length === 0 && trail.doneIn === null ? lastCallOf(trail, length) : length - 1
  const last = Math.max(end, ...gains.filter((round) => round < length + LONGEST_LULL))
  const late = [...new Set([...own, ...gains])].filter((round) => round > last).toSorted((a, b) => a - b)
  return { shown: roundsUpTo(trail, last), late: late.map((round) => countIn(trail, round)) }
}

const settingsOf = ({ pace, loss, inRounds }: Trail): string[] => [
  paceText(pace),
  loss > 0 ? `${percent(loss)} loss` : 'no loss',
  inRounds ? 'common ticks' : 'own ticks',
]

function rivalOf(trail: Trail, before: Trail | undefined): RecordView['rival'] {
  if (before === undefined || trail.isMixed || before.isMixed) return null
  const { doneIn } = before
  const settings = settingsOf(before)
    .filter((text) => !settingsOf(trail).includes(text))
    .join(' and ')
  return settings && doneIn && doneIn < firstRounds(before).length ? { settings, doneIn } : null
}

/** The settings in which it differs from the others, and its news. */
function nameOf(trail: Trail, others: readonly Trail[], rumours: readonly RumourView[]): string {
  const own = settingsOf(trail).filter((text, i) => others.some((other) => settingsOf(other)[i] !== text))
  const differs = trail.isMixed ? 'mixed settings' : own.join(', ')
  return `${differs && `${differs}: `}“${nameIn(rumours, trail.id)}”`
}
