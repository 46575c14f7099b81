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
  state: 'open' | 'over' | 'chosen' | 'conflict'
  verdict: string
  count: string
}

export interface Token {
  kind: CellView['kind']
  /** The proposer that was told of this vote, and had to adopt its value. */
  reportedTo: string | null
  tooltip: string
}

/** The newest ballots, oldest first. Chosen ballots and the one whose vote was reported stay in view. */
export function roundsOf(view: PaxosView, focus: BallotView | undefined, most: number): Round[] {
  const { ballots, servers } = view
  const winners = ballots.filter(({ fate }) => fate === 'chosen')
  const firstWinners = winners.filter((row) => row === winners.findLast(({ value }) => value?.text === row.value?.text))
  const reported = ballots.find(({ ballot }) => ballot === focus?.boundBy)
  const kept = [...new Set([ballots[0], focus, ...firstWinners, reported, ...ballots])].filter(Boolean).slice(0, most)
  const isShared = ({ ballot }: BallotView) =>
    ballots.filter((one) => roundIn(one.ballot) === roundIn(ballot)).length > 1
  return ballots
    .filter((row) => kept.includes(row))
    .toReversed()
    .map((row) => ({
      id: row.ballot,
      title: `Round ${isShared(row) ? row.ballot : roundIn(row.ballot)}`,
      note: `started by ${row.owner}`,
      label: `Ballot ${row.ballot}. ${explainBallot(row, view)}`,
      value: row.value,
      tokens: row.cells.map((cell, i) => {
        const id = servers[i]?.id ?? ''
        const isReported =
          row === reported && focus?.reports.some(({ from, vote }) => from === id && vote?.ballot === row.ballot)
        const reportedTo = isReported && focus?.isOpen ? focus.owner : null
        return { kind: cell.kind, reportedTo, tooltip: explainCell(id, row, cell) }
      }),
      ...tallyOf(row, view, firstWinners.length > 1),
    }))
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
