import type { ProcessId } from '../../../kit/index.ts'
import type { CellView, GeneralsView, LogView } from './view-types.ts'
import { personOf } from './describe.ts'

/** How far one replica has got with one sequence number. Requests are given by their digests. */
export interface Progress {
  id: ProcessId
  isLoyal: boolean
  /** The view in which it was told, and that view's primary. */
  view: number
  primary: ProcessId
  /** The primary's proposal to this replica; empty before it arrives. */
  told: string
  /** The senders of the prepares for `told` that it holds. The pre-prepare counts as the primary's. */
  voters: readonly ProcessId[]
  /** The senders of commits for `told`, once it has prepared. */
  ready: readonly ProcessId[]
  votes: CellView['votes']
  /** Whether it has copied the result from the others. */
  hasFetched: boolean
  /** The replicas that have reported the result which it has executed. */
  reporters: readonly ProcessId[]
  executed: string | null
}

/** The votes for one request in one view that have reached another replica. A replica's own count in an old view, and after it has executed. */
export interface Tally {
  digest: string
  view: number
  voters: readonly ProcessId[]
  confirmers: readonly ProcessId[]
}

type Numbered = LogView['numbers'][number]

/** The number that the stage shows: a divergence, else the first that is open or awaited, else the last. */
export function focusOf(view: GeneralsView, { numbers, replicas, split, clients }: LogView): Numbered | undefined {
  const used = numbers.filter(({ cells }) => cells.some(({ state }) => state !== 'empty'))
  const isOpen = ({ cells }: Numbered) =>
    cells.some(({ digest, state }, i) => {
      const { traitor, status } = personOf(view, replicas[i]?.id ?? '') ?? {}
      return digest !== '' && state !== 'executed' && traitor === null && status === 'up'
    })
  const isProposed = (digest: string) => used.some(({ cells }) => cells.some((cell) => cell.digest === digest))
  const isAwaited = clients.some(({ waitsFor }) => waitsFor !== null && !isProposed(waitsFor))
  return (
    used.find(({ number }) => number === split?.number) ??
    used.find(isOpen) ??
    used.find(({ cells }) => cells.every(({ state }) => state !== 'executed' && state !== 'gone')) ??
    (isAwaited ? numbers.find(({ number }) => number > (used.at(-1)?.number ?? 0)) : undefined) ??
    used.at(-1)
  )
}

const sendersOf = (votes: CellView['votes'], type: 'Prepare' | 'Commit', digest: string) =>
  votes.find((vote) => vote.type === type && vote.digest === digest)?.by ?? []

export function progressOf(view: GeneralsView, { replicas, quorum }: LogView, cells: readonly CellView[]): Progress[] {
  return cells.map(({ votes, digest, state, copies, view: number }, i) => {
    const id = replicas[i]?.id ?? ''
    const primary = replicas[Math.max(0, number) % cells.length]?.id ?? ''
    // Its own vote differs from its log if it has fetched another request since.
    const told = votes.find(({ type, by }) => type === 'Prepare' && by.includes(id))?.digest ?? digest
    const voters = told === '' ? [] : [...new Set([primary, ...sendersOf(votes, 'Prepare', told)])]
    const ready = voters.length >= quorum ? sendersOf(votes, 'Commit', told) : []
    const executed = state === 'executed' ? digest : null
    const hasFetched = executed !== null && copies.length > 0 && ready.length < quorum
    const reporters = copies.flatMap((copy) => (copy.digest === executed ? copy.from : []))
    const isLoyal = personOf(view, id)?.traitor === null
    return { id, isLoyal, view: number, primary, told, voters, ready, votes, hasFetched, reporters, executed }
  })
}

/** A tally for each of at most two proposed requests. A traitor's commit counts only where a loyal replica counts it. */
export function talliesOf(all: readonly Progress[]): Tally[] {
  const told = all.filter((one) => one.told !== '').toSorted((a, b) => b.view - a.view)
  const isLoyal = (id: ProcessId) => all.some((one) => one.id === id && one.isLoyal)
  const latest = told.filter((one, i) => told.findIndex((other) => other.told === one.told) === i).slice(0, 2)
  const tallies = latest.map(({ told: digest, view, primary }) => {
    const peers = told.filter((one) => one.view === view)
    const isOld = view < (told[0]?.view ?? 0)
    const received = (type: 'Prepare' | 'Commit') =>
      peers.flatMap(({ id, votes, executed }) =>
        sendersOf(votes, type, digest).filter((from) => from !== id || isOld || executed !== null),
      )
    const counted = peers.flatMap((one) => (one.told === digest && one.isLoyal ? one.ready : []))
    const confirmers = received('Commit').filter((id) => isLoyal(id) || counted.includes(id))
    return {
      digest,
      view,
      voters: [...new Set([primary, ...received('Prepare')])],
      confirmers: [...new Set(confirmers)],
    }
  })
  return tallies.toSorted((a, b) => a.digest.localeCompare(b.digest))
}

/** The last phase that anybody has reached in the latest view; −1 before the first proposal. */
export function phaseOf(all: readonly Progress[], tallies: readonly Tally[]): number {
  const latest = tallies.filter(({ view }) => tallies.every((other) => other.view <= view))
  if (all.some(({ executed }) => executed !== null) || latest.some(({ confirmers }) => confirmers.length > 0)) return 2
  return latest.some(({ voters }) => voters.length > 1) ? 1 : latest.length > 0 ? 0 : -1
}

/** How a replica came by its proposal. Its author may have stopped being the primary. */
export const proposalVerb = ({ id, primary }: Pick<Progress, 'id' | 'primary'>, role: string): string =>
  id !== primary ? 'was told' : role === 'primary' ? 'proposes' : 'proposed'
