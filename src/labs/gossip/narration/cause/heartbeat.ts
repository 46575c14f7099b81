import {
  formatDuration,
  isLostTrip,
  names,
  type Noted,
  type ProcessId,
  type Trip,
  valueRow,
  who,
} from '../../../../kit/index.ts'
import { timeoutOf, watchersOf } from '../../protocol/heartbeats.ts'
import type { Gossip } from '../../types.ts'
import { beliefOf } from '../../view-model/beliefs.ts'
import { drawSilence } from './faults.ts'
import type { Asked } from './parts.ts'

type Missed = Noted<Gossip, 'misses'>

/** Why `watcher`, or else the first watcher that still does, believes a server dead. Without one, who could notice. */
export function drawMissedHeartbeat(asked: Asked, node: ProcessId, watcher?: ProcessId): void {
  const { trace, sketch, world, until } = asked
  const all = trace.notes('misses', { note: { node }, until }).filter(({ process }) => process === (watcher ?? process))
  const isLatest = (one: Missed) => all.findLast(({ process }) => process === one.process) === one
  const missed = all.find((one) => isLatest(one) && (watcher || beliefOf(world, one.process, node) !== 'alive'))
  if (missed === undefined) return sayWhoWatches(asked, node)
  const status = trace.worldAfter(missed).status(node)
  sketch.ask(`Why does ${who(missed.process)} believe that ${who(node)} is dead?`)
  sketch.bars((_, id) => (id === node ? { label: 'running' } : null))
  sketch.show(node)
  const isCounted = world.config.detector === 'gossip'
  const reason = isCounted ? drawCounters(asked, missed) : drawBeats(asked, missed)
  sketch.mark(missed, `“${who(node)} is dead”`, {
    verdict: status === 'down' ? null : 'allowed',
    tell: `The timer runs out, because ${status === 'up' ? reason : `${who(node)} is ${status}`}.`,
  })
}

/** The last heartbeat that a watcher got, its wait, and what became of the next ones. Returns why none came. */
function drawBeats(asked: Asked, missed: Missed): string {
  const { trace, sketch } = asked
  const { process: waiter, note } = missed
  const link = { from: note.node, to: waiter }
  const heard = trace.lastTrip('Heartbeat', { ...link, arrivedBefore: missed })
  const later = trace.trips('Heartbeat', { ...link, sentAfter: heard?.sent, sentBefore: missed, arrivedAfter: missed })
  const late = later.find(({ fate }) => fate === 'arrived' || fate === 'flying')
  const hasFault = drawSilence(asked, { node: note.node, waiter, timeout: missed }, later)
  const crash = trace.event(trace.worldAfter(missed).stopOf(note.node))
  if (!hasFault || crash) sketch.toScale()
  sketch.arrow(later.filter(isLostTrip), 'heartbeat')
  sketch.arrow(late, 'heartbeat')
  if (heard?.end) {
    sketch.arrow(heard, `heartbeat: ${sketch.between(heard.sent, heard.end)}`)
    sketch.wait(waiter, heard.end, missed)
    sketch.mark(heard.end, '', { tell: `A heartbeat arrives, and ${who(waiter)} starts its timer again.` })
  }
  if (crash) sketch.shade([note.node, waiter], crash, missed, `unnoticed for ${sketch.between(crash, missed)}`)
  if (late?.end && late.fate === 'arrived') {
    sketch.shade([waiter], missed, late.end, `${sketch.between(missed, late.end)} late`, 'allowed')
    sketch.mark(late.end, '', { tell: `The heartbeat arrives ${sketch.between(missed, late.end)} too late.` })
  }
  return sketch.obstacle(later) || (late ? 'the next heartbeat is slow' : 'the next heartbeat is not sent in time')
}

/** The table that last raised a counter, and a later one that did not. Returns why none came. */
function drawCounters(asked: Asked, missed: Missed): string {
  const { trace, sketch } = asked
  const { process: waiter, note } = missed
  const world = trace.worldAfter(missed)
  const count = world.state(waiter)?.counters[note.node]?.count
  const countIn = ({ message }: Trip<Gossip, 'Counters'>) => message.rows.find(({ node }) => node === note.node)?.count
  const tables = trace.trips('Counters', { sentBefore: missed })
  const same = tables.filter((one) => one.to === waiter && one.arrival < missed.seq && countIn(one) === count)
  const [rise] = same
  const lost = trace.trips('Counters', { from: note.node, fate: 'cut', sentAfter: rise?.sent, sentBefore: missed })
  drawSilence(asked, { node: note.node, waiter, timeout: missed }, lost)
  sketch.arrow([rise, same.at(-1)], `${who(note.node)}: ${count}`)
  if (rise?.end) {
    sketch.wait(waiter, rise.end, missed, `no rise for ${sketch.between(rise.end, missed)}`)
    sketch.mark(rise.end, '', {
      tell: `The counter of ${who(note.node)} rises to ${count}, and ${who(waiter)} starts its timer.`,
    })
  }
  const own = world.state(note.node)?.counters[note.node]?.count
  if (own !== undefined && count !== undefined)
    sketch.mark(missed, '', {
      shows: [valueRow(`${who(waiter)} has`, count), valueRow(`${who(note.node)} is at`, own, 'lacks')],
    })
  return 'no table with a higher counter has come'
}

function sayWhoWatches({ sketch, world }: Asked, id: ProcessId): void {
  const watchers = watchersOf(id, world.ids('server'), world.config)
  const time = [...new Set(watchers.map((one) => formatDuration(timeoutOf(id, one, world.config))))].join(' or ')
  const how =
    world.config.detector === 'gossip'
      ? `Gossip carries its counter to ${names(watchers)}. Each that runs notices when it has not risen for ${time}.`
      : `Its heartbeats go to ${names(watchers)}. A watcher that runs notices after ${time} of silence, and tells nobody.`
  sketch.ask(`Why does nobody believe ${who(id)} dead?`)
  sketch.say(watchers.length === 0 ? `${who(id)} sends no heartbeats, so nobody misses it.` : how)
}
