import { type Acceptor, castVote, FRESH, promise, type Vote } from '../protocol/acceptor.ts'
import { safeVote } from '../protocol/proposer.ts'

/**
 * Every state that our rules can reach, counted as in Lamport's specification `Paxos.tla` (tlaplus/Examples): acceptors, and
 * the set of all messages ever sent. The numbers of states are published in the `manifest.json` of each specification.
 */
interface State {
  acceptors: readonly Acceptor<string>[]
  /** Ballots that were begun. */
  prepares: readonly number[]
  promises: readonly { from: number; ballot: number; vote: Vote<string> | null }[]
  accepts: readonly Vote<string>[]
  accepted: readonly (Vote<string> & { from: number })[]
}
interface Model {
  acceptors: number
  values: readonly string[]
  ballots: readonly number[]
  quorum: number
}

const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)
/** Adds an item to a set. */
const withItem = <T>(set: readonly T[], item: T): readonly T[] =>
  set.some((other) => same(other, item)) ? set : [...set, item]
const withAcceptor = (state: State, i: number, acceptor: Acceptor<string>): readonly Acceptor<string>[] =>
  state.acceptors.map((old, k) => (k === i ? acceptor : old))

/** All subsets of at least this many promises, one of each acceptor. */
function quorumsOf(promises: State['promises'], size: number): State['promises'][] {
  const subsets: State['promises'][] = [[]]
  for (const one of promises) subsets.push(...subsets.map((set) => [...set, one]))
  return subsets.filter((set) => set.length === size)
}

function next(state: State, { values, ballots, quorum }: Model): State[] {
  const found: State[] = ballots.map((ballot) => ({ ...state, prepares: withItem(state.prepares, ballot) }))
  for (const [i, acceptor] of state.acceptors.entries()) {
    for (const ballot of state.prepares) {
      const after = promise(acceptor, ballot)
      if (after === null) continue
      const told = { from: i, ballot, vote: acceptor.vote }
      found.push({ ...state, acceptors: withAcceptor(state, i, after), promises: withItem(state.promises, told) })
    }
    for (const asked of state.accepts) {
      const after = castVote(acceptor, asked)
      if (after === null) continue
      const told = { from: i, ...asked }
      found.push({ ...state, acceptors: withAcceptor(state, i, after), accepted: withItem(state.accepted, told) })
    }
  }
  for (const ballot of ballots) {
    if (state.accepts.some((asked) => asked.ballot === ballot)) continue
    const heard = state.promises.filter((told) => told.ballot === ballot)
    for (const set of quorumsOf(heard, quorum)) {
      const bound = safeVote(set.map(({ vote }) => vote))
      for (const value of bound === null ? values : [bound.value])
        found.push({ ...state, accepts: withItem(state.accepts, { ballot, value }) })
    }
  }
  return found
}

/** Equal sets have equal texts, whatever the order in which they grew. */
const keyOf = ({ acceptors, ...sets }: State): string =>
  JSON.stringify([
    acceptors,
    ...Object.values(sets).map((set) => set.map((item: unknown) => JSON.stringify(item)).toSorted()),
  ])

/** A breadth-first search. Returns the number of states, the depth (from 1, as in TLC), and the most values chosen in a state. */
export function explore(model: Model): { states: number; depth: number; chosen: number; votes: number } {
  const first: State = {
    acceptors: Array.from({ length: model.acceptors }, () => FRESH),
    prepares: [],
    promises: [],
    accepts: [],
    accepted: [],
  }
  const seen = new Set([keyOf(first)])
  let depth = 0
  let chosen = 0
  let votes = 0
  for (let level = [first]; level.length > 0; depth++) {
    const after: State[] = []
    for (const state of level) {
      chosen = Math.max(chosen, chosenIn(state, model))
      votes = Math.max(votes, new Set(state.acceptors.flatMap(({ vote }) => vote?.value ?? [])).size)
      for (const one of next(state, model)) {
        const key = keyOf(one)
        if (seen.has(key)) continue
        seen.add(key)
        after.push(one)
      }
    }
    level = after
  }
  return { states: seen.size, depth, chosen, votes }
}

const chosenIn = ({ accepts, accepted }: State, { quorum }: Model): number =>
  new Set(
    accepts
      .filter(({ ballot }) => accepted.filter((vote) => vote.ballot === ballot).length >= quorum)
      .map(({ value }) => value),
  ).size
