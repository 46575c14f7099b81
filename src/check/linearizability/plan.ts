import { mix } from '../../base/hash.ts'
import { readFor } from '../formats/input.ts'
import type { Model, Operation } from '../operation.ts'
import { canonical } from '../plain.ts'
import type { States } from './states.ts'
import { usable, type Chosen, type Planned, type Uses } from './uses.ts'

/** A partition prepared for the search: returned operations first, then open ones, each in call order. */
export interface IndexedHistory<In, Out> {
  ops: readonly Planned<In, Out>[]
  returned: number
  /** Calls and returns in time order. Identical open operations are represented by their first call. */
  nodes: Int32Array
  /** Each node's position in time order. */
  rank: Int32Array
  isRead: Uint8Array
  anyReads: boolean
  /** A hash code per operation. A set's hash is the XOR of its members' codes. */
  code: Int32Array
  /** Chains of identical open operations: for each operation, the first of its chain and the next, or −1. */
  first: Int32Array
  next: Int32Array
  /** The state that each operation needs or produces, or −1. Open operations need none. */
  needs: Int32Array
  gives: Int32Array
  /** Whether every operation's resulting state is known. */
  foreseen: boolean
  /** Data for pruning open operations. Null if there are none or the hints are incomplete. */
  uses: Uses | null
  /** Exclusive upper bound of the state ids in `needs` and `gives`. */
  states: number
}

export const callNode = (op: number): number => 2 * op + 1
export const returnNode = (op: number): number => 2 * op + 2
export const opOf = (node: number): number => (node - 1) >>> 1
export const isReturn = (node: number): boolean => (node & 1) === 0

export function plan<S, In, Out>(
  model: Model<S, In, Out>,
  states: States<S>,
  operations: readonly Operation<In, Out>[],
  places: readonly number[],
): IndexedHistory<In, Out> {
  const all = choose(model, operations, places)
  const idOf = (only: { state: S } | null): number => (only === null ? -1 : states.idOf(only.state))
  const { chosen, uses } = usable(all, idOf)
  const returned = chosen.findIndex(({ end }) => end === null)
  const ops = chosen.length
  const made: IndexedHistory<In, Out> = {
    ops: chosen.map(({ input, output, place }) => ({ input, output, place })),
    returned: returned === -1 ? ops : returned,
    nodes: new Int32Array(0),
    rank: new Int32Array(2 * ops + 1),
    isRead: new Uint8Array(ops),
    anyReads: false,
    code: new Int32Array(ops),
    first: new Int32Array(ops),
    next: new Int32Array(ops),
    needs: new Int32Array(ops),
    gives: new Int32Array(ops),
    foreseen: true,
    uses,
    states: 0,
  }
  for (const [op, { seen }] of chosen.entries()) {
    made.isRead[op] = seen.reads ? 1 : 0
    made.anyReads ||= seen.reads
    made.foreseen &&= seen.reads || seen.gives !== null
    made.code[op] = mix(mix(0x9e3779b9, op), 0x85ebca6b)
    made.needs[op] = op < made.returned ? idOf(seen.needs) : -1
    made.gives[op] = idOf(seen.gives)
  }
  const nodes = order(chosen, made.returned)
  for (let i = 0; i < nodes.length; i++) made.rank[nodes[i] as number] = i
  findTwins(made)
  const isListed = (node: number): boolean => isReturn(node) || made.first[opOf(node)] === opOf(node)
  made.nodes = made.returned === ops ? nodes : nodes.filter(isListed)
  made.states = states.size
  return made
}

/** Orders operations by call, returned ones first. Drops open ones that only read or began after all returns. */
function choose<S, In, Out>(
  { step, foresee }: Model<S, In, Out>,
  operations: readonly Operation<In, Out>[],
  places: readonly number[],
): Chosen<S, In, Out>[] {
  const all = places.map((place): Chosen<S, In, Out> => {
    const { input, output, call, return: end } = operations[place] as Operation<In, Out>
    const seen = foresee === undefined ? BLIND : foresee(readFor(foresee, input) as In, output)
    return { input: readFor(step, input) as In, output, place, call, end, seen }
  })
  all.sort((x, y) => x.call - y.call || x.place - y.place)
  let last = Number.NEGATIVE_INFINITY
  for (const { end } of all) if (end !== null && end > last) last = end
  const returned = all.filter(({ end }) => end !== null)
  for (const one of all) if (one.end === null && one.call <= last && !one.seen.reads) returned.push(one)
  return returned
}

const BLIND = { reads: false, needs: null, gives: null }

/** Calls and returns by time; at an equal time all calls come first, so that they are concurrent. */
function order(ops: readonly { call: number; end: number | null }[], returned: number): Int32Array {
  const endOf = (op: number): number => ops[op]?.end as number
  const callOf = (op: number): number => (ops[op] as { call: number }).call
  const ends = Array.from({ length: returned }, (_, op) => op)
  // Compare instead of subtracting, because Infinity − Infinity is NaN.
  ends.sort((x, y) => (endOf(x) < endOf(y) ? -1 : endOf(x) > endOf(y) ? 1 : x - y))
  const nodes = new Int32Array(ops.length + returned)
  let call = 0
  let open = returned
  let end = 0
  for (let i = 0; i < nodes.length; i++) {
    const first = call < returned ? callOf(call) : Number.POSITIVE_INFINITY
    const other = open < ops.length ? callOf(open) : Number.POSITIVE_INFINITY
    const isOpen = call >= returned || (open < ops.length && other < first)
    const soonest = isOpen ? other : first
    const anyCall = call < returned || open < ops.length
    if (anyCall && (end >= returned || soonest <= endOf(ends[end] as number)))
      nodes[i] = callNode(isOpen ? open++ : call++)
    else nodes[i] = returnNode(ends[end++] as number)
  }
  return nodes
}

function findTwins({ ops, returned, first, next }: IndexedHistory<unknown, unknown>): void {
  const kinds = new Map<string, { first: number; last: number }>()
  for (let op = 0; op < ops.length; op++) {
    first[op] = op
    next[op] = -1
    if (op < returned) continue
    const { input, output } = ops[op] as Planned<unknown, unknown>
    const asked = `${canonical(input)} ${canonical(output)}`
    const kind = kinds.get(asked)
    if (kind === undefined) kinds.set(asked, { first: op, last: op })
    else {
      first[op] = kind.first
      next[kind.last] = op
      kind.last = op
    }
  }
}
