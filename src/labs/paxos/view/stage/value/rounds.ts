import type { BallotView, CellView, PaxosView, ValueView } from '../../../view-model/view-types.ts'
import { explainBallot, explainCell } from '../../explain-board.ts'
import { roundIn } from '../frame.ts'

/** One step of the stairs: a ballot, with each server's promise or vote. */
export interface Round {
  id: string
  title: string
  note: string
  /** For screen readers. */
  label: string
  value: ValueView | null
  tokens: readonly Token[]
  /** The servers whose votes chose the value, or else those whose promises the proposer went on with. */
  quorum: { of: 'votes' | 'promises'; name: string; columns: readonly number[] } | null
  /** The server that reported its vote in the round above, which this round had to adopt. */
  witness: { column: number; text: string } | null
  state: 'open' | 'over' | 'chosen' | 'conflict'
  verdict: string
  count: string
}

export interface Token {
  kind: CellView['kind']
  tooltip: string
}

/** The newest ballots, oldest first. Chosen ballots and the one whose vote was reported stay in view. */
export function roundsOf(view: PaxosView, focus: BallotView | undefined, most: number): Round[] {
  const { ballots, servers } = view
  const winners = ballots.filter(({ fate }) => fate === 'chosen')
  const firstWinners = winners.filter((row) => row === winners.findLast(({ value }) => value?.text === row.value?.text))
  const reported = ballots.find(({ ballot }) => ballot === focus?.boundBy)
  const matters = ballots.filter(({ isOpen, value }) => isOpen || value !== null)
  const kept = [...new Set([ballots[0], focus, ...firstWinners, reported, ...matters, ...ballots])]
    .filter(Boolean)
    .slice(0, most)
  // Rounds that chose the same value even earlier add nothing.
  const isRepeat = (row: BallotView) =>
    row.fate === 'chosen' &&
    reported?.fate === 'chosen' &&
    firstWinners.length === 1 &&
    ballots.indexOf(row) > ballots.indexOf(reported)
  const shown = ballots.filter((row) => kept.includes(row) && !isRepeat(row)).toReversed()
  const isShared = ({ ballot }: BallotView) => shown.filter((one) => roundIn(one.ballot) === roundIn(ballot)).length > 1
  return shown.map((row, k) => ({
    id: row.ballot,
    title: `Round ${isShared(row) ? row.ballot : roundIn(row.ballot)}`,
    note: `started by ${row.owner}`,
    label: `Ballot ${row.ballot}. ${explainBallot(row, view)}`,
    value: row.value,
    tokens: row.cells.map((cell, i) => ({ kind: cell.kind, tooltip: explainCell(servers[i]?.id ?? '', row, cell) })),
    quorum: quorumOf(view, row),
    witness:
      row === focus && reported !== undefined && shown[k - 1] === reported ? witnessOf(view, row, reported) : null,
    ...tallyOf(row, view, firstWinners.length > 1),
  }))
}

export const quorumName = ({ acceptQuorum, prepareQuorum, servers }: PaxosView): string =>
  2 * Math.min(acceptQuorum, prepareQuorum) > servers.length ? 'majority' : 'quorum'

function quorumOf(view: PaxosView, { fate, cells, reports, isOpen, boundBy }: BallotView): Round['quorum'] {
  const name = quorumName(view)
  if (fate === 'chosen')
    return { of: 'votes', name, columns: cells.flatMap(({ kind }, i) => (kind === 'voted' ? i : [])) }
  if (!isOpen || boundBy === null) return null
  const columns = view.servers.flatMap(({ id }, i) => (reports.some(({ from }) => from === id) ? i : []))
  return { of: 'promises', name: `${columns.length} promises`, columns }
}

function witnessOf(view: PaxosView, { reports }: BallotView, reported: BallotView): Round['witness'] {
  const ids = reports.flatMap(({ from, vote }) => (vote?.ballot === reported.ballot ? from : []))
  const [id] = ids
  const column = view.servers.findIndex((server) => server.id === id)
  const both = quorumName(view) === 'majority' ? 'majorities' : 'quorums'
  return {
    column,
    text:
      reported.fate === 'chosen'
        ? ids.length > 1
          ? `the ${both} overlap`
          : `${id} is in both ${both}`
        : `${id} reported this vote`,
  }
}

function tallyOf(row: BallotView, view: PaxosView, isConflict: boolean): Pick<Round, 'state' | 'verdict' | 'count'> {
  const { cells, fate, value, isOpen } = row
  const count = `${cells.filter(({ kind }) => kind === 'voted').length} of ${cells.length} voted`
  if (fate === 'chosen')
    return isConflict
      ? { state: 'conflict', verdict: 'Conflict', count }
      : { state: 'chosen', verdict: '✓ Chosen', count }
  if (fate === 'never') return { state: 'over', verdict: 'Overtaken', count }
  if (value !== null) return { state: 'open', verdict: `Needs ${view.acceptQuorum} votes`, count }
  if (!isOpen) return { state: 'over', verdict: 'Given up', count }
  const promised = cells.filter(({ kind }) => kind === 'promised').length
  return { state: 'open', verdict: 'No votes yet', count: `${promised} of ${cells.length} promised` }
}
