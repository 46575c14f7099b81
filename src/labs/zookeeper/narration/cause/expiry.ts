import {
  castOf,
  type Event,
  type Holding,
  type Inquiry,
  isNote,
  type Noted,
  type ProcessId,
  type Trace,
  who,
  type World,
} from '../../../../kit/index.ts'
import { lockOf } from '../../protocol/client/state.ts'
import { sequenceOf } from '../../protocol/data/paths.ts'
import type { Zoo } from '../../types.ts'
import { clientState, holdersOf } from '../../view-model/states.ts'
import { shortPath } from '../words.ts'

type Expiry = Noted<Zoo, 'sessionExpired'>

export function holding(world: World<Zoo>, id: ProcessId): Holding | null {
  const self = clientState(world, id)
  const lock = self && lockOf(self)
  if (!lock?.node) return null
  if (lock.step !== 'holding') return { label: 'waits', kind: 'lacks' }
  const label = lock.purpose === 'lock' ? `has the lock, token ${sequenceOf(lock.node)}` : 'leads'
  return { label, hue: castOf(id).hue }
}

const wakeUpAfter = (trace: Trace<Zoo>, { seq, note }: Expiry) =>
  trace.firstNote('notified', { after: seq, note: { wakes: true, path: note.paths } })

/** The client that got the lock because this session ended. */
export function successorOf(trace: Trace<Zoo>, expiry: Expiry): Noted<Zoo, 'acquired'> | undefined {
  const woken = wakeUpAfter(trace, expiry)
  const next = woken && trace.firstNote(['acquired', 'queued'], { process: woken.process, after: woken })
  return isNote(next, 'acquired') ? next : undefined
}

/** The expired session that let the owner of this znode get the lock. */
export const expiryBehind = (trace: Trace<Zoo>, node: string | null | undefined): Expiry | undefined =>
  node ? trace.notes('sessionExpired').findLast((one) => successorOf(trace, one)?.note.node === node) : undefined

/** A client that had given this session up before the leader ended it, and the server that fell silent. */
function drawGivingUp({ trace, sketch }: Inquiry<Zoo>, { seq, note }: Expiry): string | undefined {
  const { client, paths } = note
  const gaveUp = trace
    .notes('expired', { before: seq })
    .find((one) => paths.some((path) => one.note.held && path.endsWith(one.note.held)))
  const left = gaveUp && trace.lastNote('disconnected', { process: client, before: gaveUp })
  if (!gaveUp || !left?.note.silent) return undefined
  sketch.faultBetween(client, left.note.server, trace.worldAfter(left))
  sketch.mark(gaveUp, `${who(left.note.server)} is silent: gives up`)
  return `${who(client)} heard nothing from ${who(left.note.server)}, and gave up`
}

/** The fault that kept a client's heartbeats from the leader. Returns whether there is one. */
function drawSilence(inquiry: Inquiry<Zoo>, expiry: Expiry, heard: Event<Zoo>): boolean {
  const { trace, sketch } = inquiry
  const { process: leader, note } = expiry
  const { client } = note
  const name = who(client)
  const stop = trace.event(trace.worldAfter(expiry).stopOf(client))
  if (stop) return sketch.fault(stop, { on: client, tell: `${name} sends no heartbeats.` })
  const server = clientState(trace.worldAfter(heard), client)?.server
  const lost = trace.trips().find((trip) => {
    const isOnWay = (trip.from === client && trip.to !== 'store') || (trip.from === server && trip.to === leader)
    return isOnWay && trip.sent.seq > heard.seq && trip.sent.seq < expiry.seq && sketch.obstacle(trip) !== ''
  })
  if (lost === undefined) return drawGivingUp(inquiry, expiry) !== undefined
  const tell = `${name}’s heartbeats do not reach the leader`
  if (lost.message.type === 'Heartbeat') sketch.arrow(lost, 'heartbeat')
  if (lost.message.type === 'PING') sketch.arrow(lost, `${name} is alive`)
  if (!sketch.fault(lost, { on: lost.fate === 'down' ? lost.to : lost.from, tell: `${tell}.` }))
    sketch.mark(lost.sent, '', { tell: `${tell}, because ${sketch.obstacle(lost)}.` })
  return true
}

/** The silence that ended a session, and the others that ended with it. Returns whether its cause is known. */
export function drawExpiry(inquiry: Inquiry<Zoo>, expiry: Expiry): boolean {
  const { trace, sketch } = inquiry
  const { process: leader, note } = expiry
  const { client, paths } = note
  const name = who(client)
  const heard = trace.events('delivered', { process: leader }).findLast((one) => one.at <= expiry.at - note.silentFor)
  if (heard === undefined || !drawSilence(inquiry, expiry, heard)) return false
  sketch.ask(`Why does ${name}’s session expire?`)
  sketch.bars(holding)
  sketch.show(client, leader)
  sketch.cast(leader, { role: 'leader' })
  sketch.wait(leader, heard, expiry, `hears nothing of ${name} for ${sketch.between(heard, expiry)}`)
  const [path] = paths
  const znode = path === undefined ? '' : sequenceOf(path) === null ? shortPath(path) : `${name}’s znode`
  const others = trace.notes('sessionExpired').filter((one) => one !== expiry && trace.isSameStep(one, expiry))
  const also = others.map((one) => {
    const reason = drawGivingUp(inquiry, one)
    return ` ${who(one.note.client)}’s session expires too${reason ? `: ${reason}` : ''}.`
  })
  const isNew = trace.firstNote('leading', { process: leader, sameStepAs: heard }) !== undefined
  const looking = trace.lastNote('looking', { process: leader, before: heard })
  // A new leader starts every session's timeout again.
  if (isNew && looking) sketch.faultBetween(leader, looking.note.leader, trace.worldAfter(looking))
  sketch.mark(expiry, `${name}’s session expires`, {
    tell: `The ${isNew ? 'new ' : ''}leader ${who(leader)} ends ${name}’s silent session${znode && `, and deletes ${znode}`}.${also.join('')}`,
  })
  return true
}

/** How the lock passed on after a session expired. Returns the next holder's gain, if it is drawn. */
export function drawHandover(inquiry: Inquiry<Zoo>, expiry: Expiry): Noted<Zoo, 'acquired'> | undefined {
  const { trace, sketch } = inquiry
  const acquired = successorOf(trace, expiry)
  if (acquired === undefined || !drawExpiry(inquiry, expiry)) return undefined
  const next = who(acquired.process)
  const woken = wakeUpAfter(trace, expiry)
  const event = woken && trace.broughtBy(woken)
  const commit = trace.firstTrip('COMMIT', { to: event?.from, message: { zxid: woken?.note.zxid } })
  const isLock = acquired.note.purpose === 'lock'
  sketch.ask(`Why does ${next} ${isLock ? 'get the lock' : 'take over'} only now?`)
  sketch.arrow(commit, 'deleted')
  sketch.arrow(event, 'watch: deleted')
  const tell = `${next} now has the lowest number, and ${isLock ? 'gets the lock' : 'leads'}.`
  sketch.mark(acquired, 'first in line', { tell })
  return acquired
}

/** The handover, and the time in which the old holder does not know of it. */
export function drawRivals(inquiry: Inquiry<Zoo>, expiry: Expiry): void {
  const { trace, sketch } = inquiry
  const { client } = expiry.note
  const acquired = drawHandover(inquiry, expiry)
  if (!acquired || !holdersOf(trace.worldAfter(acquired), acquired.note.path).includes(client)) return
  const isLock = acquired.note.purpose === 'lock'
  const later = { process: client, after: acquired }
  const learns = trace.firstNote(['suspended', 'expired', 'released'], later) ?? trace.firstEvent('crashed', later)
  const label = isLock ? 'both believe they hold it' : 'two leaders'
  sketch.ask(`Why do both ${who(client)} and ${who(acquired.process)} ${isLock ? 'hold the lock' : 'lead'}?`)
  sketch.mark(acquired, '', { tell: `${who(client)} does not know.` })
  sketch.shade([client, acquired.process], acquired, learns ?? trace.end, label, 'allowed')
}

/** A write by a client that has lost the lock to a later writer. */
export function drawLateWrite(inquiry: Inquiry<Zoo>, late: Noted<Zoo, 'stored'>): void {
  const { trace, sketch } = inquiry
  const { by, verdict, number, newest } = late.note
  const expiry = trace
    .notes('sessionExpired', { before: late })
    .findLast(({ note }) => note.paths.some((path) => sequenceOf(path) === number))
  const newer = trace.firstNote('stored', { note: { by: newest.by, number: newest.number } })
  if (verdict === 'accepted' || !expiry || !newer || successorOf(trace, expiry)?.process !== newest.by) return
  drawRivals(inquiry, expiry)
  if (sketch.question === null) return
  for (const write of [newer, late])
    sketch.arrow(trace.broughtBy(write), `write, token ${write.note.number}`, { hue: castOf(write.note.by).hue })
  const isRefused = verdict === 'refused'
  sketch.ask(`Why does the file ${isRefused ? 'refuse' : 'take'} ${who(by)}’s late write?`)
  sketch.mark(late, `${isRefused ? 'refused' : 'taken'}: token ${number} < ${newest.number}`, {
    verdict: isRefused ? 'fine' : 'broken',
    tell: isRefused
      ? `The file has seen a higher fencing token, so it refuses ${who(by)}’s write.`
      : `The file does not check the fencing token, so ${who(by)} overwrites ${who(newest.by)}’s work.`,
  })
}
