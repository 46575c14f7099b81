import type { BallotView, PaxosView, ValueView } from './view-types.ts'

/** The round of a ballot such as `2.3`, and the column of the server that began it. */
export const roundIn = (ballot: string): number => Number.parseInt(ballot, 10)
export const ownerIn = (ballot: string): number => Number(ballot.split('.')[1]) - 1
export const compareBallots = (a: string, b: string): number => roundIn(a) - roundIn(b) || ownerIn(a) - ownerIn(b)

/** The counter alone, unless another ballot shares it. */
export const numberOf = ({ ballot }: Pick<BallotView, 'ballot'>, all: readonly BallotView[]): string =>
  all.filter((one) => roundIn(one.ballot) === roundIn(ballot)).length > 1 ? ballot : `${roundIn(ballot)}`

/** The values that were chosen, oldest first. More than one breaks agreement. */
export function winnersOf({ ballots }: PaxosView): ValueView[] {
  const all = ballots.toReversed().flatMap(({ fate, value }) => (fate === 'chosen' && value !== null ? value : []))
  return all.filter((one) => one === all.find(({ text }) => text === one.text))
}
