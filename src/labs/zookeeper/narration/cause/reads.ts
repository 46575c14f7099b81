import {
  castOf,
  type Holding,
  type Inquiry,
  type Noted,
  type ProcessId,
  type Requested,
  shorten,
  type Trace,
  who,
  type World,
} from '../../../../kit/index.ts'
import { find } from '../../protocol/data/tree.ts'
import type { Zoo } from '../../types.ts'
import { serverState } from '../../view-model/states.ts'
import { changeBrief, resultText, shortPath } from '../words.ts'

type Commit = Noted<Zoo, 'committed'>

const changesOf = (trace: Trace<Zoo>, path: string): Commit[] =>
  trace.notes('committed').filter(({ note: { txn } }) => 'data' in txn.change && txn.change.path === path)

function copyOf(world: World<Zoo>, id: ProcessId, path: string): Holding | null {
  const self = serverState(world, id)
  const node = self && find(self.db.root, path)
  if (!node) return self && { label: `no ${shortPath(path)}`, kind: 'lacks' }
  return { label: `${shortPath(path)} = ${shorten(node.data || 'no data', 12)}`, hue: node.version + 1 }
}

/** A write on its way to the leader, and its commit on the way to `servers`. */
function drawWrite({ trace, sketch }: Inquiry<Zoo>, commit: Commit, servers: readonly ProcessId[]): void {
  const { txn } = commit.note
  const asked = trace.lastTrip('Request', { from: txn.client, arrivedBefore: commit })
  const origin = { client: txn.client, call: txn.call }
  const passed = trace.lastTrip('REQUEST', { message: { origin }, arrivedBefore: commit })
  sketch.arrow([asked, passed], changeBrief(txn), { hue: castOf(txn.client).hue })
  const commits = trace.trips('COMMIT', { message: { zxid: txn.zxid }, to: servers })
  sketch.arrow(commits, 'commit')
}

/** A read from a server that a committed write had not reached. Returns whether the request is one. */
export function drawStaleRead(inquiry: Inquiry<Zoo>, { what, client, completed, verdict }: Requested<Zoo>): boolean {
  const { trace, sketch } = inquiry
  const reply = completed && trace.broughtBy(completed)
  if (what.type !== 'getData' || !reply || completed.outcome.type === 'unknown') return false
  const { zxid } = completed.outcome
  const commit = changesOf(trace, what.path).findLast(({ seq, note }) => seq < reply.sent.seq && note.txn.zxid > zxid)
  if (commit === undefined || reply.message.type !== 'Reply') return false
  const { txn, acks } = commit.note
  const server = reply.from
  const value = resultText(completed.outcome)
  const news = trace.trips(['PROPOSAL', 'COMMIT', 'INFORM'], { to: server, arrivedAfter: reply.sent })
  const missed = news.find(({ message }) => ('txn' in message ? message.txn : message).zxid === txn.zxid)
  sketch.ask(`Why does ${who(client)} read an old value?`)
  sketch.bars((world, id) => copyOf(world, id, what.path))
  sketch.show(commit.process, server)
  sketch.cast(commit.process, { role: 'leader' })
  drawWrite(inquiry, commit, [])
  sketch.arrow(missed, `${changeBrief(txn)}${missed?.fate === 'arrived' ? ', too late' : ''}`)
  sketch.mark(commit, `committed by ${acks.length} servers`, {
    verdict: 'fine',
    tell: `The leader ${who(commit.process)} commits ${changeBrief(txn)}. It needs only a quorum, not ${who(server)}.`,
  })
  const asked = trace.lastTrip('Request', { from: client, arrivedBefore: reply.sent })
  const obstacle = sketch.obstacle(missed)
  sketch.arrow(asked, `get ${shortPath(what.path)}`)
  sketch.arrow(reply, value, { verdict: verdict ?? 'allowed' })
  sketch.mark(reply.sent, 'reads its own copy', {
    tell: `${who(server)} lacks the write${obstacle && `, because ${obstacle}`}. It answers without asking the leader.`,
  })
  const tell = `${who(client)} gets the old ${shortPath(what.path)} = ${value}.`
  sketch.mark(completed, 'old value', { verdict: verdict ?? 'allowed', tell })
  return true
}

/** A read after two changes, of which a watch reported only the first. Returns whether the request is one. */
export function drawMissedChange(inquiry: Inquiry<Zoo>, { what, client, invoked, completed }: Requested<Zoo>): boolean {
  const { trace, sketch } = inquiry
  if (what.type !== 'getData') return false
  const { path } = what
  const fired = trace.lastNote('notified', { process: client, note: { path } })
  const event = fired && trace.broughtBy(fired)
  const [set, next] = trace
    .requests()
    .filter((one) => one.client === client)
    .slice(-2)
  if (!event || set?.what.type !== 'getData' || !set.what.watch || next?.invoked !== invoked) return false
  const changes = changesOf(trace, path).filter(({ seq }) => seq > set.invoked.seq && seq < invoked.seq)
  const [first, second] = changes
  if (first === undefined || second === undefined || fired.seq < first.seq || fired.seq > invoked.seq) return false
  const server = event.from
  const asked = trace.firstTrip('Request', { from: client, sentAfter: set.invoked })
  sketch.ask(`Why does ${who(client)} get only one event?`)
  sketch.bars((world, id) => {
    if (id !== server) return id === first.process ? copyOf(world, id, path) : null
    const isSet = serverState(world, id)
      ?.clients.get(client)
      ?.watches.some((watch) => watch.path === path)
    return { label: isSet ? `${who(client)}’s watch is set` : 'no watch', kind: isSet ? 'holds' : 'lacks' }
  })
  sketch.arrow(asked, `get ${shortPath(path)}, watch`)
  for (const commit of [first, second]) drawWrite(inquiry, commit, [server])
  sketch.arrow(event, 'changed (no data)')
  sketch.mark(event.sent, 'fires once', { tell: `The first change fires the watch, and ${who(server)} removes it.` })
  const applied = trace.firstTrip('COMMIT', { to: server, message: { zxid: second.note.txn.zxid } })
  const tell = `No watch is left for the second change, ${changeBrief(second.note.txn)}.`
  sketch.mark(applied?.end ?? second, 'no event', { on: server, verdict: 'allowed', tell })
  if (completed?.outcome.type === 'ok')
    sketch.mark(completed, 'reads again', {
      tell: `${who(client)} reads again, and gets ${shortPath(path)} = ${resultText(completed.outcome)}.`,
    })
  return true
}
