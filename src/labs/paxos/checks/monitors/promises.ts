import { Log, monitor, type ProcessId } from '../../../../kit/index.ts'
import { type Ballot, ballotText } from '../../protocol/ballot.ts'
import { atSlot, putAt } from '../../protocol/state.ts'
import { valueText } from '../../protocol/value.ts'
import type { Paxos } from '../../types.ts'
import { givenState, proposalsIn } from '../../protocol/given-state.ts'

/** Remembers the highest promise that each acceptor has sent. */
export const promisesAreKept = monitor<Paxos, Map<ProcessId, Ballot>>({
  name: 'Promises Are Kept',
  says: 'An acceptor never votes in a ballot below one that it has promised, whatever crashes in between.',
  source: 'Lamport 2001 §2.2, P1a, and §2.5',
  on: ['sent', 'noted'],
  begin: () => new Map(),
  watch(promises, event, { config }) {
    if (event.type === 'sent' && event.message.type === 'Promise') {
      const { process, message } = event
      promises.set(process, Math.max(promises.get(process) ?? 0, message.ballot))
    }
    if (event.type !== 'noted' || event.note.type !== 'casts') return null
    const { process, note } = event
    const promised = Math.max(promises.get(process) ?? 0, givenState(config)?.promised[process] ?? 0)
    if (note.ballot >= promised) return null
    return {
      text: `${process} votes in ballot ${ballotText(note.ballot)}, though it has promised ballot ${ballotText(promised)}`,
      nodes: [process],
    }
  },
})

/** The most ballots that are remembered. */
const MAX_BALLOTS = 64

export const oneValuePerBallot = monitor<Paxos, Map<Ballot, Log<string | null>>>({
  name: 'One Value per Ballot',
  says: 'A proposer asks for votes for one value at most in a ballot, and never uses a ballot again.',
  source: 'Lamport 2001 §2.5; the invariant OneValuePerBallot of the specification “Voting”',
  on: ['noted'],
  begin: () => new Map(),
  copy: (ballots) => new Map([...ballots].map(([ballot, values]) => [ballot, values.copy()])),
  watch(ballots, event, { config }) {
    if (event.type !== 'noted' || event.note.type !== 'asks') return null
    const { ballot, slot, value } = event.note
    const values = ballots.get(ballot) ?? new Log<string | null>()
    const before =
      atSlot(values, slot) ?? proposalsIn(givenState(config)).find((one) => one.ballot === ballot)?.value ?? null
    if (before === null) putAt(values, slot, value.id)
    ballots.set(ballot, values)
    if (ballots.size > MAX_BALLOTS) ballots.delete(Math.min(...ballots.keys()))
    if (before === null || before === value.id) return null
    return {
      text: `${event.process} asks for votes for ${valueText(value)} in ballot ${ballotText(ballot)}, which it has used for ${before}`,
      nodes: [event.process],
    }
  },
})
