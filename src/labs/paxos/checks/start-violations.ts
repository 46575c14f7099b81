import { listOf, type ProcessId, type StartContext, type StartViolation } from '../../../kit/index.ts'
import { proposalText } from '../narration/labels.ts'
import type { Vote } from '../protocol/acceptor.ts'
import { type Ballot, ballotOf, ballotText, NO_BALLOT, placeOf, roundOf } from '../protocol/ballot.ts'
import { acceptorsAmong, type GivenState, proposalsIn } from '../protocol/given-state.ts'
import { acceptQuorum, prepareQuorum } from '../protocol/quorum.ts'
import type { Paxos } from '../types.ts'

export function quorumsOf({ config, servers }: StartContext<Paxos>): { promises: number; votes: number } {
  const run = { config, labVersion: Infinity }
  return { promises: prepareQuorum(run, servers.length), votes: acceptQuorum(run, servers.length) }
}

export const votersOf = ({ accepted }: GivenState, ballot: Ballot): ProcessId[] =>
  Object.keys(accepted).filter((id) => accepted[id]?.ballot === ballot)

/** The invariants of Paxos that a given state breaks: at most one for each proposal in it. */
export function startViolations(state: GivenState, context: StartContext<Paxos>): StartViolation[] {
  return (['accepted', 'proposes', 'prepares'] as const).flatMap((field) =>
    Object.entries(state[field]).flatMap(([id, vote]): StartViolation[] => {
      const text =
        field === 'prepares'
          ? reusedBallot(state, id, vote)
          : ((field === 'accepted' ? abovePromise(state, id, vote) : null) ??
            unsafeProposal(state, context, `${id} ${field} ${proposalText(vote)}`, vote))
      const path = [field, id]
      if (text !== null) return [{ path, text }]
      const isShared = proposalsIn(state).some(({ ballot, value }) => ballot === vote.ballot && value !== vote.value)
      if (field === 'prepares' || isShared || isShownSafe(state, context, vote)) return []
      const ignored = `${id} ${field} ${proposalText(vote)}, but every quorum that can have promised that ballot reports another value, and a proposer must take the value of the highest report`
      return [{ path, text: ignored, onlyWarns: true }]
    }),
  )
}

function reusedBallot(state: GivenState, id: ProcessId, { ballot }: Vote<string>): string | null {
  const used = proposalsIn(state).find((one) => one.ballot === ballot)
  return used === undefined
    ? null
    : `${id} prepares ${ballotText(ballot)} again, which it has used for ${used.value}. A quorum that has not seen that proposal would let it propose a second value, which One Value per Ballot forbids`
}

function abovePromise({ promised }: GivenState, id: ProcessId, vote: Vote<string>): string | null {
  const promise = promised[id] ?? NO_BALLOT
  return vote.ballot <= promise
    ? null
    : `${id} accepted ${proposalText(vote)} but its promise is ${ballotText(promise)}; accepting a ballot also promises it`
}

function unsafeProposal(
  state: GivenState,
  context: StartContext<Paxos>,
  subject: string,
  { ballot, value }: Vote<string>,
): string | null {
  const needed = quorumsOf(context)
  const promiseOf = (id: ProcessId) => state.promised[id] ?? NO_BALLOT
  const first = proposalsIn(state).find((one) => one.ballot === ballot)
  if (first !== undefined && first.value !== value)
    return `${subject} but that ballot also carries ${first.value}, which One Value per Ballot forbids: a later proposer could not tell which to take`
  const acceptors = acceptorsAmong(context.servers, context.config)
  const promisers = acceptors.filter((id) => promiseOf(id) >= ballot)
  if (promisers.length < needed.promises)
    return `${subject}, but phase 2 needs ${needed.promises} promises of that ballot or a higher one, and there are ${promisers.length}`
  for (const rival of proposalsIn(state).filter((one) => one.ballot < ballot && one.value !== value)) {
    const voters = votersOf(state, rival.ballot)
    const possible = acceptors.filter((id) => voters.includes(id) || promiseOf(id) <= rival.ballot)
    if (possible.length < needed.votes) continue
    const fate =
      voters.length >= needed.votes ? `${listOf(voters)} have chosen` : `${listOf(possible)} can still choose`
    return `${subject} although ${fate} ${proposalText(rival)}, which Vote Is Safe (P2c) forbids`
  }
  return null
}

/**
 * Whether some quorum's reports let this ballot carry this value (`ShowsSafeAt` in Paxos.tla). An acceptor shows only its
 * last vote. Below that, it may have voted for this value in any ballot that could carry it.
 */
function isShownSafe(state: GivenState, context: StartContext<Paxos>, { ballot, value }: Vote<string>): boolean {
  const { servers, config } = context
  const proposals = proposalsIn(state)
  const after = (one: Ballot) => (placeOf(one) < servers.length ? one + 1 : ballotOf(roundOf(one) + 1, 1))
  const ballots = [...new Set(proposals.flatMap((one) => [one.ballot, after(one.ballot)]))]
    .filter((one) => one <= ballot && !proposals.some((other) => other.ballot === one && other.value !== value))
    .toSorted((a, b) => a - b)
  const safe: Ballot[] = []
  for (const asked of ballots) {
    const lasts = acceptorsAmong(servers, config)
      .filter((id) => (state.promised[id] ?? NO_BALLOT) >= asked)
      .map((id) => state.accepted[id]?.ballot ?? NO_BALLOT)
    const canReport = (highest: Ballot) => {
      const quorum = lasts.filter((last) => last <= highest || last >= asked)
      const isReported = highest === NO_BALLOT || quorum.some((last) => last >= highest)
      return isReported && quorum.length >= quorumsOf(context).promises
    }
    const given = proposals.flatMap((one) => (one.value === value && one.ballot < asked ? one.ballot : []))
    if ([NO_BALLOT, ...given, ...safe].some(canReport)) safe.push(asked)
  }
  return safe.includes(ballot)
}
