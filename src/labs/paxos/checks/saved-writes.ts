import { type Instant, type ProcessId, type SavedWrite, store, type World, writeIn } from '../../../kit/index.ts'
import type { Ballot } from '../protocol/ballot.ts'
import { type Register, registerOf, type StableKeys } from '../protocol/keys/state.ts'
import { acceptQuorum, prepareQuorum } from '../protocol/quorum.ts'
import { atSlot, type LogState, type Stable } from '../protocol/state.ts'
import { copyStore, execute } from '../protocol/store.ts'
import { NO_OP } from '../protocol/value.ts'
import type { Paxos } from '../types.ts'
import { diskOf, logState, registersOf, serverState } from '../view-model/servers.ts'

const LOST = { promised: true }

/** With the mistake `emptyDisk`, a restart takes data too. */
const mayTakeData = ({ event }: Instant<Paxos>): boolean =>
  event.type === 'crashed' || event.type === 'wiped' || (event.type === 'started' && event.restarted)

/** An acceptor's memory, or its disk while it is down. */
const keptBy = (world: World<Paxos>, id: ProcessId): Stable | null => serverState(world, id) ?? diskOf(world, id)

const isSavedByPeer = (value: string | null | undefined, peers: readonly SavedWrite[]): boolean =>
  peers.some((peer) => peer.value === value && !peer.isLost)

/** A chosen value is lost if no acceptor has a vote for it, or if a quorum has voted for another since. */
const chosenValue = store<Paxos, null>({
  on: ['started'],
  confirms(_now, answer) {
    if (answer?.outcome.type !== 'chosen') return null
    const { value } = answer.outcome
    return { key: value, value, name: `the value ${value}`, isOnce: true, data: null }
  },
  endangers: (now) =>
    mayTakeData(now) || (now.event.type === 'noted' && now.event.note.type === 'voted') ? 'all' : null,
  inspect({ world }) {
    const servers = world.ids('server')
    const votes = servers.flatMap((id) => keptBy(world, id)?.votes.at(0) ?? [])
    const needed = acceptQuorum(world, servers.length)
    const chosen = votes
      .toSorted((a, b) => b.ballot - a.ballot)
      .find(
        (one) =>
          votes.filter((other) => other.ballot === one.ballot && other.value.id === one.value.id).length >= needed,
      )
    return ({ value }) => {
      if (chosen !== undefined) return chosen.value.id === value ? 'held' : LOST
      return votes.some((vote) => vote.value.id === value) ? 'unchanged' : LOST
    }
  },
})

/** A command is lost if a leader's log does not lead to its value, or if no server has it. */
const log = store<Paxos, null>({
  on: ['started'],
  confirms: (_now, answer) => answer && writeIn(answer, null),
  endangers(now) {
    if (now.event.type !== 'noted') return mayTakeData(now) ? 'all' : null
    const { note } = now.event
    if (note.type === 'leads' || note.type === 'stepsDown') return 'all'
    return now.hasLosses && note.type === 'learned' && note.value.command ? [note.value.command.key] : null
  },
  inspect(now) {
    const { world } = now
    const servers = world.ids('server')
    const leaders = servers.flatMap((id) => {
      const state = logState(world, id)
      if (state?.role !== 'leader') return []
      // A leader that a higher ballot has replaced may lack later writes.
      const backers = servers.filter((one) => (keptBy(world, one)?.promised ?? 0) <= (state.attempt?.ballot ?? 0))
      return backers.length < acceptQuorum(world, servers.length) ? [] : { id, state, values: finalValues(state) }
    })
    return (write, peers) => {
      const { key, value } = write
      const isLoggedBy = (id: ProcessId) => isLogged(world, id, write)
      const others = leaders.filter(({ values }) => values.get(key) !== value)
      if (others.length === 0) return leaders.length > 0 ? 'held' : servers.some(isLoggedBy) ? 'unchanged' : LOST
      if (!others.every(({ id }) => isLoggedBy(id))) return LOST
      if (others.every(({ values }) => isSavedByPeer(values.get(key), peers))) return 'replaced'
      return others.every(({ values }) => now.mayHaveWritten(key, values.get(key) ?? null)) ? 'unchanged' : LOST
    }
  },
})

/** A leader's store once all its proposals are chosen. */
function finalValues({ store: executed, chosen, attempt }: LogState): ReadonlyMap<string, string> {
  const end = Math.max(chosen.length, (attempt?.next ?? 0) - 1)
  const final = executed.executed < end ? copyStore(executed) : executed
  for (let slot = final.executed + 1; slot <= end; slot++)
    execute(final, atSlot(chosen, slot) ?? attempt?.open.get(slot)?.value ?? NO_OP)
  return final.data
}

function isLogged(world: World<Paxos>, id: ProcessId, { operation }: SavedWrite): boolean {
  const chosen = logState(world, id)?.chosen
  const votes = keptBy(world, id)?.votes
  for (let place = Math.max(chosen?.length ?? 0, votes?.length ?? 0) - 1; place >= 0; place--)
    if ((chosen?.at(place) ?? votes?.at(place)?.value)?.id === operation) return true
  return false
}

function registersFor(world: World<Paxos>, key: string): Register[] {
  return world
    .ids('server')
    .map((id) => registerOf((world.state(id) as StableKeys | null) ?? { registers: registersOf(world, id) }, key))
}

/** A row is lost if no replica has it, or if every quorum has another with a higher ballot. Its data is its ballot. */
const keys = store<Paxos, Ballot>({
  on: ['started'],
  confirms({ world }, answer) {
    const write = answer && writeIn(answer, 0)
    if (write === null) return null
    const rows = registersFor(world, write.key).map(({ committed }) => committed)
    return { ...write, data: Math.max(0, ...rows.map(({ ballot, value }) => (value === write.value ? ballot : 0))) }
  },
  endangers(now) {
    if (now.event.type !== 'noted') return mayTakeData(now) ? 'all' : null
    const { note } = now.event
    const mayOverrule = now.isAtRisk || now.world.config.mistakes.plainWrite
    return mayOverrule && (note.type === 'committed' || note.type === 'settled') ? [note.key] : null
  },
  inspect: (now) => (write, peers) => {
    const { key, value, data, isLost } = write
    const registers = registersFor(now.world, key)
    const needed = prepareQuorum(now.world, registers.length)
    const isInReach = ({ ballot }: { ballot: Ballot }) =>
      registers.filter(({ committed }) => committed.ballot <= ballot).length >= needed
    const rows = registers
      .flatMap(({ committed, accepted }) =>
        accepted && accepted.ballot > committed.ballot ? [committed, accepted] : committed,
      )
      .filter((row) => row.value !== null && isInReach(row))
    if (rows.some((row) => row.value === value)) return 'held'
    const later = isLost ? [] : rows.filter(({ ballot }) => ballot > data)
    if (later.some((row) => isSavedByPeer(row.value, peers))) return 'replaced'
    return later.some((row) => now.mayHaveWritten(key, row.value)) ? 'unchanged' : LOST
  },
})

export const savedWrites = { value: chosenValue, log, keys }
