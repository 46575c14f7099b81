import { monitor, type ProcessId } from '../../../../kit/index.ts'
import { type Ballot, ballotText } from '../../protocol/ballot.ts'
import { acceptQuorum } from '../../protocol/quorum.ts'
import type { Paxos } from '../../types.ts'

/** The votes for a write in one ballot. `origin` is its first ballot, since other coordinators may finish it. */
interface Write {
  readonly ballot: Ballot
  readonly origin: Ballot
  readonly value: string
  readonly voters: readonly ProcessId[]
}
/** By key. Values are replaced, never changed. */
interface Memory {
  writes: Map<string, readonly Write[]>
  /** Origins of writes that must not be applied, each with the ballot of the answer that excluded it. */
  closed: Map<string, ReadonlyMap<Ballot, Ballot>>
}

/** The most writes that are remembered per key. */
const MAX_WRITES = 50

export const closedDoor = monitor<Paxos, Memory>({
  name: 'Closed Door',
  says: 'A write that only a minority had accepted when a later operation was answered is never applied afterwards.',
  source: 'CASSANDRA-12126',
  on: ['noted'],
  begin: () => ({ writes: new Map(), closed: new Map() }),
  watch({ writes, closed }, event, world) {
    if (event.type !== 'noted') return null
    const { note, process } = event
    const known = 'key' in note ? (writes.get(note.key) ?? []) : []
    if (note.type === 'finishes') {
      const origin = known.find(({ ballot }) => ballot === note.from)?.origin ?? note.from
      writes.set(
        note.key,
        [...known, { ballot: note.ballot, origin, value: note.value, voters: [] }].slice(-MAX_WRITES),
      )
    } else if (note.type === 'keyVote' && note.value !== null) {
      const { ballot, key, value } = note
      const before = known.find((write) => write.ballot === ballot) ?? { ballot, origin: ballot, value, voters: [] }
      const voters = before.voters.includes(process) ? before.voters : [...before.voters, process]
      writes.set(key, [...known.filter((write) => write !== before), { ...before, voters }].slice(-MAX_WRITES))
    } else if (note.type === 'settled') {
      const needed = acceptQuorum(world, world.ids('server').length)
      const chosen = new Set(known.filter(({ voters }) => voters.length >= needed).map(({ origin }) => origin))
      const shut = known.filter(({ ballot, origin }) => ballot < note.ballot && !chosen.has(origin))
      const before = closed.get(note.key) ?? new Map<Ballot, Ballot>()
      closed.set(note.key, new Map([...before, ...shut.map(({ origin }) => [origin, note.ballot] as const)]))
    } else if (note.type === 'committed') {
      const write = known.find(({ ballot }) => ballot === note.ballot)
      const by = write === undefined ? undefined : closed.get(note.key)?.get(write.origin)
      if (write === undefined || by === undefined) return null
      return {
        text: `${note.key} = ${write.value} of ballot ${ballotText(write.origin)} is applied, though an operation in ballot ${ballotText(by)} was answered without it`,
        nodes: [process],
      }
    }
    return null
  },
})
