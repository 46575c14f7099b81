import { ms, type Process } from '../../../../kit/index.ts'
import { since2 } from '../../legacy/versions.ts'
import type { Flow, FlowEnv, Start } from '../../types.ts'
import { stateOf } from '../config.ts'
import type { Of, Word } from '../messages.ts'
import type { Durable, Log, Store } from '../state.ts'
import { corpusOf, wordsBetween } from '../text/corpus.ts'
import { addUp, commonestFirst, pairsOf, totalOf } from '../text/words.ts'
import { initialHosts } from './nimbus.ts'

const NO_VIEW = { job: 0, lines: 0, rows: [] }
const DONE_LINES_KEPT = 3

export function storeFrom(durable: Durable | null): Store {
  const { counts = [], txids = [], saved = 0, recent = [], batch = NO_VIEW } = durable?.kind === 'store' ? durable : {}
  return {
    kind: 'store',
    counts: new Map(counts),
    txids: new Map(txids),
    skipped: [],
    added: new Map(),
    replaced: null,
    saved,
    batch,
    recent: new Map(recent),
    spoutOn: null,
    unflushed: [],
  }
}

/** Keeps the counts and the spout's offset. In Lambda it is the serving layer, and `counts` is batch plus speed view. */
export const store: Process<Flow, Store> = {
  initialDisk: (env) => (since2.startsFromDisk(env) ? countedBefore(env) : null),

  start: (durable, env) => storeFrom(durable ?? (since2.startsFromDisk(env) ? null : countedBefore(env))),

  receive(self, from, message, env) {
    if (message.type === 'Load' || message.type === 'Save') self.spoutOn = from
    if (message.type === 'Add') add(self, from, message, env)
    else if (message.type === 'Load') env.send(from, { type: 'Offset', lines: self.saved })
    else if (message.type === 'Save') self.saved = Math.max(self.saved, message.lines)
    else if (message.type === 'BatchView') load(self, message, env)
    else if (message.type === 'Ask') answer(self, from, message, env)
  },

  expire: (self, _timer, env) => flush(self, env),

  copy: (self) => ({
    ...self,
    counts: new Map(self.counts),
    txids: new Map(self.txids),
    added: new Map([...self.added].map(([line, words]) => [line, new Map(words)])),
    recent: new Map(self.recent),
    unflushed: [...self.unflushed],
  }),
}

/** The counts of `countedLines`. */
function countedBefore(env: Start): Durable | null {
  if (stateOf(env.config) === 'memory' || env.config.system !== 'stream') return null
  const corpus = corpusOf(env)
  const saved = Math.min(env.config.countedLines, corpus.lines.length - 1)
  const counts = [...addUp(pairsOf(wordsBetween(corpus, 0, saved)))]
  return { kind: 'store', counts, txids: [], saved, batch: NO_VIEW, recent: [] }
}

function answer(self: Store, client: string, { request, word }: Of<'Ask'>, env: FlowEnv): void {
  const state = stateOf(env.config)
  if (state === 'memory' && since2.qualifiesAnswers(env)) {
    const spout = self.spoutOn ?? (initialHosts(env)['spout'] as string)
    return env.send(spout, { type: 'Query', client, request, word, done: self.saved, isRouted: false })
  }
  // A word's count may already include the line that is still open.
  const exact = state === 'txid' ? Math.max(self.saved, (self.txids.get(word) ?? -1) + 1) : self.batch.lines
  const count = self.counts.get(word) ?? 0
  const reply = { type: 'Answer', request, count, exact, of: corpusOf(env).lines.length } as const
  if (state === 'txid' || !since2.qualifiesAnswers(env)) return env.send(client, reply)
  if (env.config.system === 'stream') return env.send(client, { ...reply, done: self.saved })
  env.send(client, { ...reply, recent: count - totalOf(self.batch.rows.filter(([other]) => other === word)) })
}

/** Writes everything at once, and then confirms the increments. */
function flush(self: Store, env: FlowEnv): void {
  const { saved, batch } = self
  env.persist({
    kind: 'store',
    counts: [...self.counts],
    txids: [...self.txids],
    saved,
    batch,
    recent: [...self.recent],
  })
  for (const { to, tuple } of self.unflushed.splice(0)) env.send(to, { ...tuple, type: 'Added' })
}

function add(self: Store, from: string, tuple: Word, env: FlowEnv): void {
  const { word, count, line, root, task } = tuple
  const { system, mistakes } = env.config
  const last = self.txids.get(word) ?? -1
  const isApplied = stateOf(env.config) === 'txid' && (mistakes.anyOrder ? last === line : last >= line)
  const isInBatch = line < self.batch.lines && !mistakes.cutByClock
  if (isApplied) self.skipped = [...self.skipped.slice(-15), tuple]
  noteAdded(self, tuple, isApplied)
  if (!isApplied && !isInBatch) {
    addUp([[word, count]], self.counts)
    if (stateOf(env.config) === 'txid') self.txids.set(word, line)
    const key = `${line} ${word}`
    if (system === 'lambda')
      self.recent.set(key, { word, line, count: count + (self.recent.get(key)?.count ?? 0), at: env.now() })
  }
  env.note({ type: 'counted', word, line, root, task, count: self.counts.get(word) ?? 0 })
  if (self.unflushed.push({ to: from, tuple }) === 1) env.setTimer('flush', ms(30))
}

function noteAdded({ added, saved }: Store, { word, count, line }: Word, isRepeat: boolean): void {
  const words = added.get(line) ?? new Map<string, number>()
  if (!isRepeat || !words.has(word)) added.set(line, addUp([[word.toLowerCase(), count]], words))
  for (const old of added.keys()) if (old < saved - DONE_LINES_KEPT) added.delete(old)
}

/** A new batch view replaces the old one and the part of the speed view that it covers. */
function load(self: Store, { job, lines, startedAt, rows }: Of<'BatchView'>, env: FlowEnv): void {
  if (job <= self.batch.job) return
  self.replaced = { batch: self.batch, recent: new Map(self.recent) }
  self.batch = { job, lines, rows }
  self.counts = since2.addsRows(env) ? addUp(rows) : new Map(rows)
  for (const [key, { word, line, count, at }] of self.recent) {
    if (env.config.mistakes.cutByClock ? at < startedAt : line < lines) self.recent.delete(key)
    else addUp([[word, count]], self.counts)
  }
  env.note({ type: 'viewLoaded', lines, commonest: commonestFirst(self.counts).slice(0, 5) })
  flush(self, env)
}

/** Lambda's event log. It gains one line of the text at a time, and never changes an earlier one. */
export const log: Process<Flow, Log> = {
  start(durable, env) {
    env.setTimer('append', 1)
    return { kind: 'log', lines: durable?.kind === 'log' ? durable.lines : 0 }
  },
  receive(self, from, message, env) {
    if (message.type === 'Poll') env.send(from, { type: 'LogEnd', lines: self.lines })
  },
  expire(self, _timer, env) {
    if (self.lines >= corpusOf(env).lines.length) return
    env.persist({ kind: 'log', lines: ++self.lines })
    env.setTimer('append', env.config.lineEvery)
  },
  copy: (self) => ({ ...self }),
}
