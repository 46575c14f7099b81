import { type Env, type Micros, mix, type ProcessId, SECOND } from '../../../kit/index.ts'
import type { Ring } from '../types.ts'
import { isHealingOn } from './config.ts'
import { mergeItems } from './disk.ts'
import { mayRepair } from './failure-detection.ts'
import type { RequestId, RingMessage } from './messages.ts'
import { placement, type PlacementInputs } from './placement.ts'
import type { Durable, ServerState } from './state.ts'
import type { Item, Segment, Shelf } from './store/shelf.ts'
import { isRemoved } from './store/view.ts'

/**
 * Anti-entropy with Merkle trees (Dynamo §4.7). Two replicas compare hashes of their shared keys from the root down,
 * and exchange only the leaves that differ. A node has four children, and the 64 leaves are the segments of the circle.
 */
type Tree = Extract<RingMessage, { type: 'Tree' }>
type Exchange = Extract<RingMessage, { type: 'Exchange' }>

export const LEAF_DEPTH = 3

/** Compares with the next server of the ring that can be reached. */
export function antiEntropy(self: ServerState, env: Env<Ring>): void {
  env.setTimer('antiEntropy', antiEntropyDelay(env))
  if (env.config.antiEntropyInterval === 0 || !isHealingOn(env.config)) return
  if (env.config.layout !== 'ring' && env.config.layout !== 'replicas') return
  const { view } = self.disk
  if (isRemoved(view, env.self)) return
  const members = Object.keys(view).filter((id) => view[id]?.status !== 'left')
  members.sort()
  const from = members.indexOf(self.comparedWith ?? env.self)
  const around = members.map((_, i) => members[(from + 1 + i) % members.length] as ProcessId)
  const peer = around.find((id) => id !== env.self && mayRepair(self, id, env))
  if (peer === undefined) return
  self.comparedWith = peer
  compareWith(self, peer, env)
}

/** If anti-entropy is off, checks every second whether it has been enabled. */
export const antiEntropyDelay = ({ config }: Env<Ring>): Micros => config.antiEntropyInterval || SECOND

/** Begins a comparison, and returns its id. */
export function compareWith(self: ServerState, peer: ProcessId, env: Env<Ring>, mustAnswer = false): RequestId {
  const request = `${self.life}-${++self.requests}`
  sendTree(self, peer, { request, depth: 0, nodes: [0], ...(mustAnswer && { mustAnswer }) }, env)
  return request
}

/** Descends into nodes whose hashes differ, and sends the differing leaves. */
export function onTree(
  self: ServerState,
  from: ProcessId,
  { request, depth, nodes, hashes, mustAnswer }: Tree,
  env: Env<Ring>,
): void {
  const leaves = leavesOf(self, from, env)
  const different = nodes.filter((node, i) => hashOf(leaves, depth, node) !== hashes[i])
  env.trace?.('tree.same', different.length === 0, { count: nodes.length, different: different.length })
  // The server that began the comparison gets the odd levels, and waits for the answer.
  if (different.length === 0 && mustAnswer) sendItems(from, request, [], leaves, depth % 2 === 0, env)
  if (different.length === 0) return
  env.trace?.(depth < LEAF_DEPTH ? 'tree.descend' : 'tree.exchange', true, { different: different.length })
  if (depth < LEAF_DEPTH) {
    const children = different.flatMap((node) => [0, 1, 2, 3].map((child) => node * 4 + child))
    sendTree(self, from, { request, depth: depth + 1, nodes: children, ...(mustAnswer && { mustAnswer }) }, env)
  } else {
    sendItems(from, request, different, leaves, false, env)
  }
}

export function onExchange(self: ServerState, from: ProcessId, message: Exchange, env: Env<Ring>): void {
  const leaves = leavesOf(self, from, env)
  if (!message.answer) sendItems(from, message.request, message.leaves, leaves, true, env)
  const keys = mergeItems(self, message.items, env)
  if (keys.length > 0) env.note({ type: 'healed', from, keys })
}

function sendTree(self: ServerState, to: ProcessId, level: Omit<Tree, 'type' | 'hashes'>, env: Env<Ring>): void {
  const leaves = leavesOf(self, to, env)
  env.send(to, { type: 'Tree', ...level, hashes: level.nodes.map((node) => hashOf(leaves, level.depth, node)) })
}

function sendItems(
  to: ProcessId,
  request: string,
  leaves: readonly number[],
  all: readonly Segment[],
  answer: boolean,
  env: Env<Ring>,
): void {
  const items = leaves.flatMap((leaf) => all[leaf] as Segment)
  env.send(to, { type: 'Exchange', request, leaves, items, answer })
}

/** Per segment, a server's stored keys that both servers own according to its ring. */
export function sharedLeaves(
  at: PlacementInputs,
  { view, shelf }: Pick<Durable, 'view' | 'shelf'>,
  servers: readonly ProcessId[],
  self: ProcessId,
  peer: ProcessId,
): Segment[] {
  const isShared = ({ key, place }: Item): boolean => {
    const { owners, coming } = placement(at, view, servers, key, place)
    const all = coming === null || at.config.streamCopies ? owners : [...owners, ...coming]
    return all.includes(peer) && all.includes(self)
  }
  const inputs = [view, at.config, at.labVersion, servers.length, self]
  return shelf.segments.map((segment) => {
    if (segment.length === 0) return segment
    let known = sharedParts.get(segment)
    if (known === undefined || known.inputs.some((input, i) => input !== inputs[i])) {
      known = { inputs, byPeer: new Map() }
      sharedParts.set(segment, known)
    }
    const part = known.byPeer.get(peer) ?? segment.filter(isShared)
    known.byPeer.set(peer, part)
    return part
  })
}

/** Most segments do not change between two comparisons. Memoizes a pure function, so it cannot affect a run. */
const sharedParts = new WeakMap<Segment, { inputs: readonly unknown[]; byPeer: Map<ProcessId, Segment> }>()

const leavesOf = (self: ServerState, peer: ProcessId, env: Env<Ring>): Segment[] =>
  sharedLeaves(env, self.disk, env.peers('server'), env.self, peer)

/** A leaf's hash is that of its items, a node's that of its children. */
export function hashOf(leaves: readonly Segment[], depth: number, node: number): number {
  if (depth === LEAF_DEPTH) return (leaves[node] as Segment).reduce((hash, item) => mix(hash, item.digest), 0)
  let hash = 0
  for (let child = 0; child < 4; child++) hash = mix(hash, hashOf(leaves, depth + 1, node * 4 + child))
  return hash
}

/** The Merkle root of a whole shelf. Cached, because shelves are immutable. */
export function rootOf(shelf: Shelf): number {
  const known = roots.get(shelf)
  if (known !== undefined) return known
  const root = hashOf(shelf.segments, 0, 0)
  roots.set(shelf, root)
  return root
}

const roots = new WeakMap<Shelf, number>()
