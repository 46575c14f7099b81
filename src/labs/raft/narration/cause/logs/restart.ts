import { type Event, type Inquiry, plural, type ProcessId, type StateRow, who } from '../../../../../kit/index.ts'
import type { ServerState } from '../../../protocol/state.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { leading } from '../bars.ts'
import { faultsAround } from '../faults.ts'
import { clipped, leadersIn, stateIn } from '../lookups.ts'
import { MOST_LOOKS } from './copies.ts'

/** The data in a word or two. */
function dataWords({ store: { values } }: ServerState): string {
  const [only] = values
  if (only === undefined) return 'no data'
  return values.size > 1 ? plural(values.size, 'key') : clipped(`${only[0]} = ${only[1]}`)
}

function storageCard(before: ServerState, after: ServerState): StateRow[] {
  const kept = [`term ${after.currentTerm}`, plural(after.log.length, 'entry', 'entries')]
  const lost = [dataWords(before), `${before.commitIndex} committed`]
  return [
    { name: 'on disk', cells: kept.map((text) => ({ text, hue: termHue(after.currentTerm) })) },
    { name: 'in memory', cells: lost.map((text) => ({ text, look: 'struck' })) },
  ]
}

/**
 * What a server's last restart has kept and lost, and how its data has come back by the event `until`. False if it
 * has lost nothing that it had applied.
 */
export function drawRestart(inquiry: Inquiry<Raft>, id: ProcessId, until: Event<Raft>): boolean {
  const { trace, sketch } = inquiry
  const crash = trace.lastEvent('crashed', { process: id, until })
  const restored = trace.lastNote('restored', { process: id, until })
  if (!crash || !restored || restored.seq < crash.seq) return false
  const before = stateIn(trace.worldBefore(crash), id)
  const after = stateIn(trace.worldAfter(restored), id)
  if (!before || !after || after.lastApplied >= before.lastApplied || after.log.length < before.lastApplied)
    return false
  const world = trace.worldAfter(until)
  const now = stateIn(world, id)
  if (now === null) return false
  sketch.bars((then, one) => {
    const state = one === id ? stateIn(then, id) : null
    if (state === null) return leading(then, one)
    return { label: dataWords(state), kind: state.store.values.size > 0 ? 'holds' : 'lacks' }
  })
  const leaders = leadersIn(world).slice(0, 1)
  sketch.show(...leaders, id, ...(leaders.some((one) => one !== id) ? [] : leadersIn(trace.worldBefore(crash))))
  const lost = 'Its data and its commit index were only in memory.'
  if (!sketch.fault(crash, { tell: lost })) sketch.mark(crash, '', { tell: `${who(id)} stops. ${lost}` })
  sketch.mark(restored, 'restarts from its disk', {
    shows: storageCard(before, after),
    tell: `${who(id)} reads its term and its log from disk. The log does not say which entries are committed, so it applies none${after.lastApplied > 0 ? ' beyond its snapshot' : ''}.`,
  })
  const hadData = before.store.values.size > 0
  const beats = trace
    .trips('AppendEntries', { to: id, sentBefore: until })
    .filter(({ end }) => (end?.seq ?? Infinity) > restored.seq)
  if (now.lastApplied >= before.lastApplied) {
    const news = beats
      .filter(({ arrival, message }) => arrival <= until.seq && message.leaderCommit >= before.lastApplied)
      .slice(0, MOST_LOOKS)
      .find(({ end }) => end && (stateIn(trace.worldAfter(end), id)?.lastApplied ?? 0) >= before.lastApplied)
    sketch.ask(`Why does ${who(id)} ${hadData ? 'have its data back' : 'know again what is committed'}?`)
    sketch.arrow(news, `${news?.message.leaderCommit} committed`, { hue: termHue(now.currentTerm) })
    sketch.mark(news?.end ?? until, 'applies its log again', {
      on: id,
      verdict: 'fine',
      tell: `${who(id)} learns ${news ? `from ${who(news.from)} ` : ''}what is committed, and applies its log again.`,
    })
    return true
  }
  const lack = now.store.values.size === 0 ? 'empty' : 'behind'
  sketch.ask(hadData ? `Why is ${who(id)}’s data ${lack}?` : `Why does ${who(id)} not know what is committed?`)
  if (trace.isSameStep(restored, until)) return true
  sketch.fault(faultsAround(trace, world, id, leaders))
  sketch.arrow(beats.at(-1), beats.at(-1)?.message.entries[0] ? 'entries' : 'heartbeat')
  sketch.mark(until, 'has not learned the commit index', {
    on: id,
    tell: `No leader has confirmed to ${who(id)} that its entry ${before.lastApplied} is committed.`,
  })
  return true
}
