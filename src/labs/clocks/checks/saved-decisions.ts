import {
  type Fate,
  type Instant,
  instantAt,
  type Micros,
  type SavedWrite,
  shownBy,
  store,
  type World,
} from '../../../kit/index.ts'
import { isLastWrite } from '../protocol/config.ts'
import { compareStamps, type Decision, type Version, versionsOf } from '../protocol/conflicts.ts'
import { compareVectors } from '../protocol/logical-clocks.ts'
import type { Clocks } from '../types.ts'
import { storedBy } from '../view-model/observe.ts'
import { decisionsSurvive, follows } from './monitors/decisions.ts'

/** The true time of a write, or NaN if its writer has forgotten it. Under commit wait, a later write replaces it rightly. */
export function writtenAt({ writer, event }: Decision, world: World<Clocks>): Micros {
  const written = storedBy(world, writer)?.recentEvents.find(({ number }) => number === event)
  return written === undefined ? NaN : instantAt(world.clock(writer), written.at)
}

const isSame = (a: Decision, b: Decision): boolean =>
  a.writer === b.writer && a.event === b.event && a.value === b.value

/** A friend's lying disk can give two decisions one number, and then neither follows the other. */
function supersedes(later: Version, earlier: Version, now: Instant<Clocks>): boolean {
  const { world } = now
  if (later.writer === earlier.writer && later.event === earlier.event) return false
  if (world.config.commitWait && isLastWrite(world.config) && writtenAt(earlier, world) < writtenAt(later, world))
    return true
  const followed = shownBy(now, decisionsSurvive)
  return (followed && follows(followed, later, earlier)) ?? compareVectors(later.vector, earlier.vector) === 'after'
}

const writeOf = (key: string, data: Version | undefined) =>
  data ? { key, value: data.value, name: `proposal of ${data.value}`, data } : null

/** A decision is lost if last write wins drops it, or if no friend has it or one that follows it. */
export const savedDecisions = store<Clocks, Version>({
  on: ['delivered', 'lost', 'expired'],
  confirms({ event, world, trigger }, answer) {
    if (answer?.outcome.type === 'decided') return writeOf(answer.what.key, answer.outcome.version)
    // Nobody asks for the decisions of the opening dinner.
    if (event.type !== 'noted' || event.note.type !== 'decided' || trigger?.type !== 'expired') return null
    const { key, version } = event.note
    const { notes = {}, recentEvents = [] } = storedBy(world, event.process) ?? {}
    const made = [...versionsOf(notes, key), ...recentEvents.flatMap(({ lost }) => lost)]
    return writeOf(
      key,
      made.find((one) => isSame(one, version)),
    )
  },
  replaces: (later, earlier, now) => supersedes(later.data, earlier.data, now),
  endangers({ event, world, hasLosses }) {
    if (event.type !== 'noted') return event.type === 'crashed' || event.type === 'wiped' ? 'all' : null
    const { note } = event
    if (note.type === 'overruled') return [note.key]
    const isDropping = note.type === 'heard' && note.dropped.length > 0 && !isLastWrite(world.config)
    return note.type === 'heard' && (isDropping || (hasLosses && note.isNew)) ? [note.key] : null
  },
  inspect: (now) => (write) => fateOf(write, now),
})

const keeps = (other: Version, version: Version, now: Instant<Clocks>): boolean =>
  isSame(other, version) || supersedes(other, version, now)

function fateOf({ key, data: version, isLost }: SavedWrite<Version>, now: Instant<Clocks>): Fate {
  const { event, world } = now
  const note = event.type === 'noted' ? event.note : null
  const loss = { promised: now.isViolation || (note?.type === 'overruled' && world.config.mistakes.lastWriteIsSafe) }
  if (note?.type === 'overruled' && isSame(note.lost, version)) return keeps(note.by, version, now) ? 'unchanged' : loss
  if (note?.type === 'overruled' && isLost) return 'unchanged'
  const friends = world.ids('server')
  const held: Version[] = []
  for (const id of friends) held.push(...versionsOf(storedBy(world, id)?.notes ?? {}, key))
  if (held.some((other) => isSame(other, version))) {
    const { config } = world
    return isLastWrite(config) && held.some((other) => compareStamps(other, version, config.stamp) > 0)
      ? 'unchanged'
      : 'held'
  }
  if (isLost || held.some((other) => supersedes(other, version, now))) return 'unchanged'
  const letters = [...world.flights(), ...friends.flatMap((id) => world.unread(id))]
  const isOnItsWay = letters.some(
    ({ message }) => message.type === 'Note' && message.versions.some((other) => keeps(other, version, now)),
  )
  return isOnItsWay ? 'unsure' : loss
}
