import { type Flying, plural } from '../../../../../kit/index.ts'
import type { BallotView, CellView, PaxosView, ServerView, ValueView } from '../../../view-model/view-types.ts'
import { explainBallot, explainCell } from '../../explain-board.ts'
import { numberOf, ownerIn, winnersOf } from '../../../view-model/ballots.ts'

/** One step of the stairs: a ballot, with each server's promise or vote. */
export interface Round {
  id: string
  title: string

  /** For screen readers. */
  label: string
  /** What it asks votes for, or before that what its proposer wants. */
  value: ValueView | null
  tokens: readonly Token[]
  /** The servers whose votes chose the value, or else those whose promises the proposer went on with. */
  quorum: { name: string; short: string; columns: readonly number[] } | null
  /** The server that reported its vote in the round above, which this round had to adopt. */
  witness: { column: number; text: string } | null
  state: 'open' | 'over' | 'chosen' | 'conflict' | 'danger'
  verdict: string
  count: string
}

export interface Token {
  /** `awaited`: the proposer is waiting for this server. */
  kind: CellView['kind'] | 'awaited'
  /** The vote that a promise reports, in two lines. The longest wording comes first. */
  report: readonly (readonly [string, string])[]
  /** Whether its promise is on the way to the proposer. */
  isUnderWay: boolean
  tooltip: string
}

/** The newest ballots, oldest first. Chosen ballots and the one whose vote was reported stay in view. */
export function roundsOf(
  view: PaxosView,
  flights: readonly Flying[],
  focus: BallotView | undefined,
  most: number,
  hidesVotes: boolean,
): Round[] {
  const { ballots } = view
  const winners = ballots.filter(({ fate }) => fate === 'chosen')
  const firstWinners = winners.filter((row) => row === winners.findLast(({ value }) => value?.text === row.value?.text))
  const reported = ballots.find(({ ballot }) => ballot === focus?.boundBy)
  const matters = ballots.filter(({ isOpen, value }) => isOpen || value !== null)
  const kept = [...new Set([ballots[0], focus, ...firstWinners, reported, ...matters, ...ballots])]
    .filter(Boolean)
    .slice(0, most)
  const shown = ballots.filter((row) => kept.includes(row)).toReversed()
  return shown.map((row, k) => ({
    id: row.ballot,
    title: `Ballot ${numberOf(row, shown)}`,
    label: `Ballot ${row.ballot}. ${explainBallot(row, view)}`,
    value: row.value ?? row.wanted,
    tokens: row.cells.map((cell, i) => ({
      ...tokenOf(view, flights, row, cell, i),
      report: promiseOf(view, row, i, hidesVotes),
    })),
    quorum: quorumOf(view, row),
    witness:
      row === focus && reported !== undefined && shown[k - 1] === reported ? witnessOf(view, row, reported) : null,
    ...tallyOf(row, view, firstWinners.length > 1),
  }))
}

export const withoutPromises = (round: Round): Round => ({
  ...round,
  tokens: round.tokens.map((token) => (token.kind === 'promised' ? { ...token, kind: 'open' } : token)),
  quorum: round.state === 'chosen' || round.state === 'conflict' ? round.quorum : null,
  witness: null,
})

const NO_VOTE: Token['report'] = [
  ['I have', 'not voted'],
  ['no vote', 'yet'],
]

const reportOf = (value: string, round: string): Token['report'] => [
  [`I voted ${value}`, `in ballot ${round}`],
  [`voted ${value}`, `in ballot ${round}`],
  ['I voted', value],
]

/** A promise that arrived with its vote goes on showing it when the mistake is switched on. */
function promiseOf(view: PaxosView, row: BallotView, column: number, hidesVotes: boolean): Token['report'] {
  const { ballots, servers } = view
  const last = ballots.slice(ballots.indexOf(row) + 1).find(({ cells }) => cells[column]?.kind === 'voted')
  if (!last?.value) return NO_VOTE
  const isReported = row.reports.some(({ from, vote }) => from === servers[column]?.id && Boolean(vote))
  return hidesVotes && !isReported ? [['I hide', 'my vote']] : reportOf(last.value.text, numberOf(last, ballots))
}

/** A vote is awaited only while the request for it is on its way, or while it would make a second winner. */
function tokenOf(view: PaxosView, flights: readonly Flying[], row: BallotView, cell: CellView, column: number) {
  const server = view.servers[column]
  const kind = kindOf(row, cell, server)
  const flies = (type: string, from?: string, to?: string) =>
    flights.some((one) => one.type === type && one.from === from && one.to === to)
  const isSettled = row.fate === 'chosen' && winnersOf(view).length > 1
  const isAsked = row.value !== null && !isSettled && flies('Accept', row.owner, server?.id)
  return {
    kind: kind === 'awaited' && !isAsked && !isDanger(view, row) ? ('open' as const) : kind,
    isUnderWay: row.isOpen && flies('Promise', server?.id, row.owner),
    tooltip: explainCell(server?.id ?? '', row, cell),
  }
}

/** A promise stays on its step until the votes are asked for, or longer if it has decided the value. */
function kindOf({ value, isOpen, boundBy }: BallotView, { kind }: CellView, server?: ServerView): Token['kind'] {
  if (kind === 'voted' || kind === 'shut') return kind
  if (kind === 'promised' && (value === null || boundBy !== null)) return kind
  return isOpen && server?.status !== 'down' ? 'awaited' : 'open'
}

const quorumName = ({ acceptQuorum, prepareQuorum, servers }: PaxosView): string =>
  2 * Math.min(acceptQuorum, prepareQuorum) > servers.length ? 'majority' : 'quorum'

const awaitedIn = ({ servers }: PaxosView, row: BallotView): number[] =>
  row.cells.flatMap((cell, i) => (kindOf(row, cell, servers[i]) === 'awaited' ? i : []))

/** A round that has no promise yet wants another value than the chosen one, and enough servers could vote for it. */
const isDanger = (view: PaxosView, row: BallotView): boolean =>
  view.chosen !== null &&
  view.servers.every(({ learned }) => learned === null) &&
  row.value === null &&
  row.wanted?.text !== view.chosen.text &&
  row.cells.every(({ kind }) => kind === 'open') &&
  awaitedIn(view, row).length >= view.acceptQuorum

function quorumOf(view: PaxosView, row: BallotView): Round['quorum'] {
  const { fate, cells, reports, isOpen, boundBy } = row
  const name = quorumName(view)
  if (fate === 'chosen')
    return { name, short: name, columns: cells.flatMap(({ kind }, i) => (kind === 'voted' ? i : [])) }
  if (isDanger(view, row)) return { name: `a ${name} too`, short: name, columns: awaitedIn(view, row) }
  if (!isOpen || boundBy === null) return null
  const columns = view.servers.flatMap(({ id }, i) => (reports.some(({ from }) => from === id) ? i : []))
  return { name: `${name} asked`, short: 'asked', columns }
}

function witnessOf(view: PaxosView, { reports, owner, cells }: BallotView, reported: BallotView): Round['witness'] {
  const column = view.servers.findIndex(({ id }) =>
    reports.some(({ from, vote }) => from === id && vote?.ballot === reported.ballot),
  )
  const both = quorumName(view) === 'majority' ? 'majorities' : 'quorums'
  if (column < 0) return null
  if (reported.fate === 'chosen') return { column, text: `${view.servers[column]?.id} is in both\n${both}` }
  return cells[column]?.kind === 'promised' ? { column, text: `${owner} takes\nthis vote` } : null
}

/** `by n2` */
function lossOf({ cells, owner }: BallotView, { servers }: PaxosView): string {
  const by = cells.find(({ kind }) => kind === 'shut')?.by
  const rival = by ? servers[ownerIn(by)]?.id : undefined
  return rival === undefined || rival === owner ? '' : `by ${rival}`
}

function tallyOf(row: BallotView, view: PaxosView, isConflict: boolean): Pick<Round, 'state' | 'verdict' | 'count'> {
  const { cells, fate, value, isOpen } = row
  if (fate === 'chosen') {
    if (isConflict) return { state: 'conflict', verdict: 'Conflict', count: '' }
    const isKnown = view.servers.some(({ learned }) => learned !== null)
    return { state: 'chosen', verdict: isKnown ? '✓ Chosen' : 'Chosen', count: isKnown ? '' : 'no server knows it' }
  }
  if (isDanger(view, row)) return { state: 'danger', verdict: 'Two winners?', count: 'without a rule' }
  if (fate === 'never') return { state: 'over', verdict: 'Overtaken', count: lossOf(row, view) }
  if (value === null && !isOpen) return { state: 'over', verdict: 'Given up', count: '' }
  if (value === null)
    return { state: 'open', verdict: 'Promises', count: `${row.reports.length} of ${view.prepareQuorum} received` }
  const votes = cells.filter(({ kind }) => kind === 'voted').length
  const isRival = (other: BallotView) => other.fate === 'possible' && (other.value ?? value).text !== value.text
  if (view.ballots.some(isRival))
    return { state: 'danger', verdict: 'Can win', count: `${votes} of ${view.acceptQuorum} votes` }
  const verdict = votes === 0 ? 'No votes yet' : plural(votes, 'vote')
  return { state: 'open', verdict, count: `${view.acceptQuorum} needed` }
}
