import type { FlowEnv } from '../../types.ts'
import { LOG, stateOf, STORE } from '../config.ts'
import type { Id, Message, Of, Word } from '../messages.ts'
import type { Spout, Worker } from '../state.ts'
import { corpusOf, wordsBetween } from '../text/corpus.ts'
import { partitionOf } from '../text/partition.ts'
import { addUp, pairsOf } from '../text/words.ts'
import { PARALLELISM } from './nimbus.ts'

const MAX_PENDING = 6

const xor = (a: Id, b: Id): Id => [a[0] ^ b[0], a[1] ^ b[1]]
const bits = (env: FlowEnv): number => Math.floor(env.random() * 4294967296) | 0
const newId = (env: FlowEnv): Id => (env.config.mistakes.shortIds ? [0, bits(env) & 255] : [bits(env), bits(env)])
const sendTo = (self: Worker, task: string, message: Message, env: FlowEnv): void =>
  env.send(self.hosts[task] as string, message)
const ack = (self: Worker, root: number, value: Id, by: string, env: FlowEnv): void =>
  sendTo(self, 'acker', { type: 'Ack', root, xor: value, by }, env)

/** Starts or stops the spout after a new assignment. */
export function adopt(self: Worker, env: FlowEnv): void {
  env.setTimer('rotate', env.config.tupleTimeout)
  if (self.hosts['spout'] !== env.self) self.spout = null
  else if (self.spout === null) {
    self.spout = {
      next: null,
      end: env.config.system === 'lambda' ? 0 : corpusOf(env.config).lines.length,
      turn: 0,
      pending: [],
    }
    emit(self, env)
  }
}

export function emit(self: Worker, env: FlowEnv): void {
  const { spout } = self
  if (spout === null) return
  env.setTimer('emit', env.config.lineEvery)
  if (env.config.system === 'lambda') env.send(LOG, { type: 'Poll' })
  if (spout.next === null) return env.send(STORE, { type: 'Load' })
  // With transaction ids, each line is a batch, and batches are applied in order.
  const most = stateOf(env.config) === 'txid' && !env.config.mistakes.anyOrder ? 1 : MAX_PENDING
  if (spout.next < spout.end && spout.pending.length < most) sendLine(self, spout, spout.next++, false, env)
}

function sendLine(self: Worker, spout: Spout, line: number, again: boolean, env: FlowEnv): void {
  const [root, id] = [Math.floor(env.random() * 4294967296) * 128 + line, newId(env)]
  const task = spout.turn++ % PARALLELISM
  spout.pending = [...spout.pending, { root, line, id, old: false, again }]
  ack(self, root, id, 'spout', env)
  sendTo(self, `split ${task}`, { type: 'Line', line, root, id, task }, env)
}

/** Turns the two buckets: a line that was already open at the last turn is sent again, with new ids. */
export function rotate(self: Worker, env: FlowEnv): void {
  env.setTimer('rotate', env.config.tupleTimeout)
  for (const [root, tree] of self.trees) {
    if (tree.old) self.trees.delete(root)
    else self.trees.set(root, { ...tree, old: true })
  }
  const { spout } = self
  if (spout === null) return
  const late = spout.pending.filter(({ old }) => old)
  spout.pending = spout.pending.filter(({ old }) => !old).map((open) => ({ ...open, old: true }))
  for (const { line } of late) {
    env.note({ type: 'replayed', line })
    sendLine(self, spout, line, true, env)
  }
}

export function onStreamMessage(self: Worker, from: string, message: Message, env: FlowEnv): void {
  const { spout } = self
  if (message.type === 'Line') split(self, message, env)
  else if (message.type === 'Word') count(self, message, env)
  else if (message.type === 'Ack') track(self, from, message, env)
  else if (message.type === 'Added' && !env.config.mistakes.ackFirst) ackWord(self, message, env)
  else if (spout === null) return
  else if (message.type === 'Offset') spout.next ??= message.lines
  else if (message.type === 'LogEnd') spout.end = Math.max(spout.end, message.lines)
  else if (message.type === 'LineDone' && spout.pending.some(({ root }) => root === message.root)) {
    spout.pending = spout.pending.filter(({ root }) => root !== message.root)
    const lines = Math.min(spout.next ?? 0, ...spout.pending.map(({ line }) => line))
    env.send(STORE, { type: 'Save', lines })
    if (lines === corpusOf(env.config).lines.length) env.note({ type: 'streamDone', lines })
  }
}

function split(self: Worker, { line, root, id, task: own }: Of<'Line'>, env: FlowEnv): void {
  const { config } = env
  const pairs = pairsOf(
    wordsBetween(corpusOf(config), line, line + 1, config.system === 'lambda' && config.keepCapitals),
  )
  const tuples = (stateOf(config) === 'txid' ? [...addUp(pairs)] : pairs).map(([word, times], i): Word => {
    const task = config.mistakes.shuffleWords ? i % PARALLELISM : partitionOf(word, PARALLELISM, 'stream')
    return { word, count: times, line, root, id: newId(env), task, source: own, place: i }
  })
  self.emitted = [...self.emitted.slice(-15), tuples]
  env.note({ type: 'split', root, tuples: tuples.length })
  for (const tuple of tuples) sendTo(self, `count ${tuple.task}`, { ...tuple, type: 'Word' }, env)
  const anchored = config.mistakes.unanchored ? [] : tuples
  ack(
    self,
    root,
    anchored.reduce((sum, tuple) => xor(sum, tuple.id), id),
    `split ${own}`,
    env,
  )
}

function count(self: Worker, tuple: Word, env: FlowEnv): void {
  if (stateOf(env.config) !== 'memory') {
    env.send(STORE, { ...tuple, type: 'Add' })
    if (env.config.mistakes.ackFirst) ackWord(self, tuple, env)
    return
  }
  const { word, line, root, task } = tuple
  addUp([[word, 1]], self.counts)
  env.note({ type: 'counted', word, line, root, task, count: self.counts.get(word) ?? 0 })
  ackWord(self, tuple, env)
}

function ackWord(self: Worker, { root, id, task }: Word, env: FlowEnv): void {
  if (!env.config.mistakes.unanchored) ack(self, root, id, `count ${task}`, env)
}

/** The acker. Each id reaches it twice, once emitted and once acked, so the XOR of a complete tree is 0. */
function track(self: Worker, from: string, { root, xor: value, by }: Of<'Ack'>, env: FlowEnv): void {
  const tree = self.trees.get(root)
  const sum = xor(tree?.xor ?? [0, 0], value)
  const spout = by === 'spout' ? from : (tree?.spout ?? null)
  if (spout === null || sum[0] !== 0 || sum[1] !== 0) {
    self.trees.set(root, { xor: sum, spout, old: false, acked: [...(tree?.acked ?? []), value[1]] })
    return
  }
  self.trees.delete(root)
  env.note({ type: 'treeDone', root })
  env.send(spout, { type: 'LineDone', root })
}
