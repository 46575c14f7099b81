import { seconds } from '../../../../kit/index.ts'
import { since3 } from '../../legacy/versions.ts'
import type { FlowEnv } from '../../types.ts'
import { LOG, stateOf, STORE } from '../config.ts'
import type { Id, Message, Of, Word } from '../messages.ts'
import type { Spout, Tree, Worker } from '../state.ts'
import { corpusOf, wordsBetween } from '../text/corpus.ts'
import { partitionOf } from '../text/partition.ts'
import { addUp, pairsOf } from '../text/words.ts'
import { PARALLELISM } from './nimbus.ts'

const MAX_PENDING = 6
/** The spout has two buckets, and the acker three, so it forgets a tree only after the spout has given it up. */
const ACKER_BUCKETS = 3
const COUNT_TASKS = Array.from({ length: PARALLELISM }, (_, task) => task)

export const xor = (a: Id, b: Id): Id => [a[0] ^ b[0], a[1] ^ b[1]]
const bits = (env: FlowEnv): number => Math.floor(env.random() * 4294967296) | 0
const newId = (env: FlowEnv): Id => (env.config.mistakes.shortIds ? [0, bits(env) & 255] : [bits(env), bits(env)])
const sendTo = (self: Worker, task: string, message: Message, env: FlowEnv): void =>
  env.send(self.hosts[task] as string, message)
const ack = (self: Worker, root: number, value: Id, by: string, env: FlowEnv): void =>
  sendTo(self, 'acker', { type: 'Ack', root, xor: value, by }, env)

/** Starts or stops the spout after a new assignment. */
export function adopt(self: Worker, env: FlowEnv): void {
  env.setTimer('rotate', env.config.tupleTimeout)
  env.setTimer('report', seconds(1))
  if (self.hosts['spout'] !== env.self) self.spout = null
  else if (self.spout === null) {
    self.spout = {
      next: null,
      end: env.config.system === 'lambda' ? 0 : corpusOf(env).lines.length,
      turn: 0,
      pending: [],
      replayed: null,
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

/**
 * Lambda's spout reads the log by offset, so only the number of open lines limits how fast it reads a backlog.
 * The log's newest line is no backlog, and waits for the timer.
 */
function catchUp(self: Worker, spout: Spout, env: FlowEnv): void {
  if (env.config.system !== 'lambda' || !since3.catchesUp(env)) return
  while (spout.next !== null && spout.next < spout.end - 1 && spout.pending.length < MAX_PENDING)
    sendLine(self, spout, spout.next++, false, env)
}

function sendLine(self: Worker, spout: Spout, line: number, again: boolean, env: FlowEnv): void {
  const root = Math.floor(env.random() * 4294967296) * 128 + line
  const id = newId(env)
  const task = spout.turn++ % PARALLELISM
  spout.pending = [...spout.pending, { root, line, id, old: false, again }]
  ack(self, root, id, 'spout', env)
  sendTo(self, `split ${task}`, { type: 'Line', line, root, id, task }, env)
}

/** Turns the two buckets: a line that was already open at the last turn is sent again, with new ids. */
export function rotate(self: Worker, env: FlowEnv): void {
  env.setTimer('rotate', env.config.tupleTimeout)
  for (const [root, tree] of self.trees) {
    if (tree.age + 1 === ACKER_BUCKETS) self.trees.delete(root)
    else self.trees.set(root, { ...tree, age: tree.age + 1 })
  }
  const { spout } = self
  if (spout === null) return
  const late = spout.pending.filter(({ old }) => old)
  spout.pending = spout.pending.filter(({ old }) => !old).map((open) => ({ ...open, old: true }))
  for (const { line } of late) {
    env.note({ type: 'replayed', line, failed: false })
    sendLine(self, spout, line, true, env)
  }
  saveOffset(spout, env)
}

export function replayOldest(self: Worker, env: FlowEnv): void {
  const { spout } = self
  const open = spout?.pending.toSorted((a, b) => a.line - b.line)[0]
  if (spout === null || open === undefined) return
  spout.pending = spout.pending.filter((other) => other !== open)
  env.note({ type: 'replayed', line: open.line, failed: false })
  sendLine(self, spout, open.line, true, env)
}

/** Tells the store how many lines from the start are done, and returns that number. */
function saveOffset({ next, pending }: Spout, env: FlowEnv): number {
  const lines = Math.min(next ?? 0, ...pending.map(({ line }) => line))
  env.send(STORE, { type: 'Save', lines })
  return lines
}

/** Global grouping: each count task sends its sum to the one total task. These tuples are in no tree. */
export function reportSums(self: Worker, env: FlowEnv): void {
  if (self.isKilled) return
  env.setTimer('report', seconds(1))
  for (const task of COUNT_TASKS)
    if (self.hosts[`count ${task}`] === env.self)
      sendTo(self, 'total', { type: 'Sum', task, words: self.sums[task] ?? 0 }, env)
}

/** All grouping: every count task gets a copy of the order. */
export function orderClear(self: Worker, env: FlowEnv): void {
  for (const task of COUNT_TASKS) sendTo(self, `count ${task}`, { type: 'Clear', task }, env)
}

function clear(self: Worker, task: number, env: FlowEnv): void {
  self.sums = { ...self.sums, [task]: 0 }
  self.counts.clear()
  env.note({ type: 'cleared', task })
}

export function onStreamMessage(self: Worker, from: string, message: Message, env: FlowEnv): void {
  const { spout } = self
  if (message.type === 'Line') split(self, message, env)
  else if (message.type === 'Word') count(self, message, env)
  else if (message.type === 'Ack' || message.type === 'Fail') track(self, from, message, env)
  else if (message.type === 'Added' && !env.config.mistakes.ackFirst) ackWord(self, message, env)
  else if (message.type === 'Sum') self.totals = { ...self.totals, [message.task]: message.words }
  else if (message.type === 'Clear') clear(self, message.task, env)
  else if (message.type === 'Query') query(self, message, env)
  else if (spout === null) return
  else if (message.type === 'LogEnd') {
    spout.end = Math.max(spout.end, message.lines)
    catchUp(self, spout, env)
  } else if (message.type === 'LineDone' || message.type === 'LineFailed') endLine(self, spout, message, env)
  else if (message.type === 'Offset' && spout.next === null) {
    spout.next = message.lines
    emit(self, env)
  }
}

/** A query takes the same fields grouping as its word, so it reaches the task that has the count in memory. */
function query(self: Worker, message: Of<'Query'>, env: FlowEnv): void {
  const { client, request, word, done, isRouted } = message
  const task = `count ${partitionOf(word, PARALLELISM, 'stream')}`
  const answer = { count: self.counts.get(word) ?? 0, exact: 0, of: corpusOf(env).lines.length, done }
  if (self.hosts[task] === env.self) env.send(client, { type: 'Answer', request, ...answer })
  else if (!isRouted) sendTo(self, task, { ...message, isRouted: true }, env)
}

function endLine(
  self: Worker,
  spout: Spout,
  { type, root }: Of<'Fail' | 'LineDone' | 'LineFailed'>,
  env: FlowEnv,
): void {
  const open = spout.pending.find((one) => one.root === root)
  if (open === undefined) return
  spout.pending = spout.pending.filter((other) => other !== open)
  if (type === 'LineFailed') {
    env.note({ type: 'replayed', line: open.line, failed: true })
    return sendLine(self, spout, open.line, true, env)
  }
  if (open.again) spout.replayed = { line: open.line, at: env.elapsed() }
  const lines = saveOffset(spout, env)
  if (lines === corpusOf(env).lines.length) env.note({ type: 'streamDone', lines })
  catchUp(self, spout, env)
}

function split(self: Worker, { line, root, id, task: own }: Of<'Line'>, env: FlowEnv): void {
  const { config } = env
  const pairs = pairsOf(wordsBetween(corpusOf(env), line, line + 1, config.system === 'lambda' && config.keepCapitals))
  const places = COUNT_TASKS.map(() => 0)
  const tuples = (stateOf(config) === 'txid' ? [...addUp(pairs)] : pairs).map(([word, times], i): Word => {
    const task = config.mistakes.shuffleWords ? i % PARALLELISM : partitionOf(word, PARALLELISM, 'stream')
    const place = places[task] ?? 0
    places[task] = place + 1
    return { word, count: times, line, root, id: newId(env), task, source: own, place }
  })
  self.emitted = [...self.emitted.slice(-15), { id, tuples }]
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
  if (self.hosts[`count ${tuple.task}`] !== env.self) return
  if (self.failsNext) {
    self.failsNext = false
    if (!env.config.mistakes.unanchored) sendTo(self, 'acker', { type: 'Fail', root: tuple.root }, env)
    return
  }
  self.sums = { ...self.sums, [tuple.task]: (self.sums[tuple.task] ?? 0) + tuple.count }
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
function track(
  self: Worker,
  from: string,
  message: Of<'Ack' | 'Fail' | 'LineDone' | 'LineFailed'>,
  env: FlowEnv,
): void {
  const { root } = message
  const known: Tree = self.trees.get(root) ?? { xor: [0, 0], spout: null, failed: false, age: 0, acked: [] }
  const isFirst = message.type === 'Ack' && message.by === 'spout'
  // Storm's connections deliver nothing twice. Here, a second copy of the spout's id would cancel the first.
  if (isFirst && known.spout !== null) return
  const tree: Tree =
    message.type === 'Ack'
      ? {
          ...known,
          xor: xor(known.xor, message.xor),
          spout: isFirst ? from : known.spout,
          acked: [...known.acked, message.xor[1]],
        }
      : { ...known, failed: true }
  const isZero = tree.xor[0] === 0 && tree.xor[1] === 0
  self.trees.set(root, tree)
  if (tree.spout === null || !(isZero || tree.failed)) return
  self.trees.delete(root)
  if (isZero) env.note({ type: 'treeDone', root })
  env.send(tree.spout, { type: isZero ? 'LineDone' : 'LineFailed', root })
}
