import { byPattern, type Micros, MS, noServerRuns, type Predicate, type World } from '../../../kit/index.ts'
import { recentVectorClock } from '../legacy/v1.ts'
import { type Version, versionId } from '../protocol/conflicts.ts'
import { compareHybrid, compareVectors } from '../protocol/logical-clocks.ts'
import type { Sample } from '../protocol/ntp/time-keeping.ts'
import type { Outcome } from '../protocol/operations.ts'
import type { Clocks } from '../types.ts'
import { boundOf, friendState, observe, storedBy, watchAhead } from '../view-model/observe.ts'
import { diagramOf } from '../protocol/diagram.ts'
import { shownEvents } from '../view-model/given.ts'
import { vectorText } from '../narration/labels.ts'

/** The conditions that scenarios can use. */
export const predicates: readonly Predicate<Clocks>[] = byPattern({
  'SERVER holds VALUE': {
    says: 'One of the friend’s notes says this, alone or beside other versions.',
    noted: true,
    holds: (world, [id, value]) => notesOf(world, id).some((versions) => versions.some((it) => it.value === value)),
  },
  'SERVER holds only VALUE': {
    says: 'The friend’s notes say this and nothing else.',
    noted: true,
    holds: (world, [id, value]) => {
      const versions = notesOf(world, id).flat()
      return versions.length > 0 && versions.every((it) => it.value === value)
    },
  },
  'SERVER holds NUMBER siblings': {
    says: 'One of the friend’s notes has this many versions side by side.',
    noted: true,
    holds: (world, [id, count]) =>
      Number(count) > 0 && notesOf(world, id).some((versions) => versions.length === Number(count)),
  },
  'SERVER has had NUMBER events': {
    says: 'At least this many: decisions, notes told and notes heard.',
    noted: true,
    holds: (world, [id, count]) => (storedBy(world, id)?.events ?? -1) >= Number(count),
  },
  'event VALUE has Lamport time NUMBER': {
    says: 'This event of a given diagram has happened, and got this time.',
    noted: true,
    holds: (world, [name, time]) => givenEvent(world, name)?.lamport === Number(time),
  },
  'event VALUE has vector VALUE': {
    says: 'The same for its vector, written as `2,1,0` or `[2,1,0]`.',
    noted: true,
    holds(world, [name, vector]) {
      const event = givenEvent(world, name)
      return (
        event !== undefined && vectorText(event.vector, world.ids('server')) === `[${vector.replaceAll(/[[\] ]/g, '')}]`
      )
    },
  },
  'event VALUE precedes event VALUE': {
    says: 'Both events of a given diagram have happened, and by their vectors the first happened before the second.',
    noted: true,
    holds(world, names) {
      const [a, b] = names.map((name) => givenEvent(world, name))
      return a !== undefined && b !== undefined && compareVectors(a.vector, b.vector) === 'before'
    },
  },
  'all friends agree': {
    says: 'Everybody who runs holds the same versions of all notes.',
    vacuous: (world) =>
      noServerRuns(world) ??
      (world.ids('server').some((id) => notesOf(world, id).length > 0) ? null : 'there are no notes'),
    noted: true,
    holds: (world) => allAgree(world),
  },
  'SERVER is off by at most NUMBER ms': {
    says: 'The friend’s watch shows the true time, give or take this much.',
    holds: (world, [id, most]) =>
      friendState(world, id) !== null && Math.abs(watchAhead(world, id)) <= Number(most) * MS,
  },
  'PROCESS has an error bound of NUMBER ms': {
    says: 'The friend or time server is synchronised, and knows the true time to within this much, to the nearest millisecond.',
    holds(world, [id, much]) {
      const bound = boundOf(world, id)
      return bound !== null && isRoughly(bound, much)
    },
  },
  'SERVER has asked for the time': {
    says: 'The friend has sent a request to its time servers since it started.',
    holds: (world, [id]) => (friendState(world, id)?.time.rounds ?? 0) > 0,
  },
  'PROCESS holds a request': {
    says: 'The time server has received a request for the time, and has not replied yet.',
    holds(world, [id]) {
      const state = world.state(id)
      return state?.kind === 'time' && state.open.size > 0
    },
  },
  'SERVER measured an offset of NUMBER ms': {
    says: 'In its last exchange with some time server, ahead or behind, to the nearest millisecond.',
    noted: true,
    holds: (world, [id, much]) => lastSamples(world, id).some(({ offset }) => isRoughly(Math.abs(offset), much)),
  },
  'SERVER measured a round trip of NUMBER ms': {
    says: 'In its last exchange with some time server, to the nearest millisecond.',
    noted: true,
    holds: (world, [id, much]) => lastSamples(world, id).some(({ delay }) => isRoughly(delay, much)),
  },
  'SERVER distrusts PROCESS': {
    says: 'Most other time servers agree on another time than this one.',
    noted: true,
    holds: (world, [id, server]) => friendState(world, id)?.time.estimate?.liars.includes(server) === true,
  },
  'SERVER finds no majority': {
    says: 'The time servers disagree so much that the friend leaves its watch alone.',
    noted: true,
    holds: (world, [id]) => friendState(world, id)?.time.estimate?.low === null,
  },
  'OPERATION succeeded': {
    says: 'The client has its answer: decided, heard, or what the friend holds.',
    noted: true,
    holds: (_world, [id], seen) => ['decided', 'heard', 'held'].includes(seen.outcome(id).outcome?.type ?? ''),
  },
  'OPERATION was refused': {
    says: 'The friend did not take a note whose stamp is too far ahead.',
    noted: true,
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'refused',
  },
  'OPERATION is unknown': {
    says: 'No answer came in time.',
    noted: true,
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'unknown',
  },
  'OPERATION returned VALUE': {
    says: 'A client asked a friend for a note, which says this and nothing else.',
    noted: true,
    holds: (_world, [id, value], seen) => {
      const { outcome } = seen.outcome(id)
      return outcome?.type === 'held' && outcome.versions.length === 1 && outcome.versions[0]?.value === value
    },
  },
  'a decision has a lower number than one NUMBER ms earlier': {
    says: 'By Lamport’s clock, of the decisions that friends still remember.',
    noted: true,
    holds: (world, [apart]) => isTurnedAround(world, Number(apart) * MS),
  },
  'WORD clocks put OPERATION before OPERATION': {
    says: 'Of two decisions, the first has the lower stamp by this clock.',
    words: ['wall', 'lamport', 'vector', 'hybrid'],
    noted: true,
    holds: (world, [clock, first, second], seen) => {
      const [a, b] = [first, second].map((id) => seen.outcome(id).outcome)
      return a?.type === 'decided' && b?.type === 'decided' && isBefore(world, clock, a, b)
    },
  },
})

function givenEvent(world: World<Clocks>, name: string) {
  const diagram = diagramOf(world.config)
  return diagram === null ? undefined : shownEvents(diagram, observe(world)).find((one) => one.name === name)?.done
}

/** Whether a decision has a lower Lamport number than one made at least `apart` earlier. */
function isTurnedAround(world: World<Clocks>, apart: Micros): boolean {
  const decisions = observe(world)
    .friends.flatMap(({ events }) => events)
    .filter(({ kind }) => kind === 'decided')
  return decisions.some((a) => decisions.some((b) => b.trueAt - a.trueAt >= apart && b.lamport < a.lamport))
}

const notesOf = (world: World<Clocks>, id: string): (readonly Version[])[] =>
  Object.values(storedBy(world, id)?.notes ?? {})
const isRoughly = (t: Micros, much: string): boolean => Math.round(t / MS) === Number(much)

type Decided = Extract<Outcome, { type: 'decided' }>

function isBefore(world: World<Clocks>, clock: string, first: Decided, second: Decided): boolean {
  const a = first.version
  const b = second.version
  if (clock === 'wall') return a.stamps.wall < b.stamps.wall
  if (clock === 'lamport') return a.stamps.lamport < b.stamps.lamport
  if (clock === 'hybrid') return compareHybrid(a.stamps.hybrid, b.stamps.hybrid) < 0
  // A version vector counts the changes of one note, so it cannot order decisions on different notes.
  const [x, y] = [first, second].map((one) => one.clock ?? recentVectorClock(world, one.version))
  return x !== undefined && y !== undefined && compareVectors(x, y) === 'before'
}

const lastSamples = (world: World<Clocks>, id: string): Sample[] =>
  Object.values(friendState(world, id)?.time.samples ?? {}).flatMap((samples) => samples.slice(-1))

/** Whether all friends that run hold the same versions. After a lying disk, one id may stand for two values. */
export function allAgree(world: World<Clocks>): boolean {
  const notes = world
    .ids('server')
    .filter((id) => friendState(world, id) !== null)
    .map((id) =>
      Object.entries(storedBy(world, id)?.notes ?? {})
        .filter(([, versions]) => versions.length > 0)
        .map(([key, versions]) => `${key}: ${JSON.stringify(versions.map((one) => [versionId(one), one.value]))}`)
        .toSorted()
        .join(', '),
    )
  return notes.every((note) => note === notes[0])
}
