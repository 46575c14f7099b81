import { type Holding, type Inquiry, type Noted, type ProcessId, who, type World } from '../../../../kit/index.ts'
import { MANAGER } from '../../protocol/config.ts'
import type { Election } from '../../types.ts'
import { lockOf, queueOf, serversThatAre } from '../../view-model/states.ts'

type Request = Noted<Election, 'requested'>

/** Why a server waits for the lock, or had to: who was before it, and which message is missing. */
export function drawWait(inquiry: Inquiry<Election>, server: ProcessId, before = Infinity): void {
  const { trace, sketch } = inquiry
  const asked = trace.lastNote('requested', { process: server, before })
  if (asked === undefined || serversThatAre(trace.world, 'inside').length > 1) return
  const entered = trace.firstNote('entered', { process: server, after: asked })
  const drawReason = trace.world.config.algorithm === 'central' ? drawQueue : drawReplies
  const missing = drawReason(inquiry, asked, entered?.seq ?? Infinity)
  if (missing === null) return
  const name = who(asked.process)
  sketch.ask(entered ? `Why did ${name} have to wait for the lock?` : `Why does ${name} wait for the lock?`)
  sketch.bars(holding)
  if (entered) return sketch.mark(entered, 'enters', { verdict: 'fine', tell: `${name} gets ${missing}, and enters.` })
  const tell = `${name} cannot enter without ${missing}.`
  sketch.mark(trace.end, `needs ${missing}`, { on: asked.process, tell })
}

function holding(world: World<Election>, id: ProcessId): Holding | null {
  const [holder] = queueOf(world, id)
  if (holder !== undefined) return { label: `lent to ${who(holder)}` }
  const { phase } = lockOf(world, id)
  if (phase === 'inside') return { label: 'has the lock', hue: 3 }
  return phase === 'waiting' ? { label: 'waits', kind: 'lacks' } : null
}

/** Ricart–Agrawala. Returns what the server has waited for, or null if nothing held it up. */
function drawReplies({ trace, sketch }: Inquiry<Election>, asked: Request, until: number): string | null {
  const { process: server, note } = asked
  const own = trace.trips(['Request', 'Reply'], { message: { stamp: note.stamp }, sentAfter: asked, sentBefore: until })
  const requests = own.filter(({ from, message }) => from === server && message.type === 'Request')
  const replies = own.filter(({ to, message }) => to === server && message.type === 'Reply')
  const lost = [...requests, ...replies].findLast((trip) => sketch.obstacle(trip) !== '')
  const replyOf = (id: ProcessId) => replies.find(({ from }) => from === id)?.arrival ?? Number.MAX_SAFE_INTEGER
  const deferred = trace
    .notes('deferred', { note: { to: server }, after: asked, before: until })
    .toSorted((a, b) => replyOf(b.process) - replyOf(a.process))[0]
  const blocker = lost ? (lost.from === server ? lost.to : lost.from) : deferred?.process
  if (blocker === undefined) return null
  sketch.show(server, blocker)
  sketch.arrow(requests, `may I? t = ${note.stamp}`)
  sketch.arrow(replies, 'yes')
  sketch.mark(asked, '', { tell: `${who(server)} needs a reply from every other server.` })
  sketch.fault(lost)
  if (lost?.end) sketch.mark(lost.end, '', { on: blocker, tell: `One reply never comes: ${sketch.obstacle(lost)}.` })
  else if (deferred !== undefined) {
    const { stamp } = lockOf(trace.worldAfter(deferred), blocker)
    const rival = trace.lastTrip('Request', { from: blocker, to: server, message: { stamp } })
    const order = stamp === note.stamp ? 'equal t, lower id' : `t = ${stamp} is lower`
    const reason = stamp === note.stamp ? 'the timestamps are equal and its id is lower' : 'its timestamp is lower'
    const { isInside } = deferred.note
    const consent = trace.trips('Reply').find(({ sent }) => trace.isSameStep(sent, rival?.end))
    if (!isInside) {
      sketch.arrow(rival, `may I? t = ${stamp}`)
      sketch.arrow(consent, 'yes')
    }
    sketch.mark(deferred, `${isInside ? 'inside' : order}: no reply`, {
      tell: `${who(blocker)} holds its reply back, because ${isInside ? 'it has the lock' : reason}.`,
    })
  }
  return `${who(blocker)}’s reply`
}

/** The central lock. Returns what the server has waited for, or null if nothing held it up. */
function drawQueue({ trace, sketch }: Inquiry<Election>, asked: Request, until: number): string | null {
  const { process: server } = asked
  const request = trace.firstTrip('Request', { from: server, sentAfter: asked })
  const grants = trace.trips('Grant', { sentBefore: until })
  const grant = grants.find(({ to, sent }) => to === server && sent.seq > asked.seq)
  const earlier = grants.findLast((one) => one !== grant)
  const queued = trace.firstNote('queued', { note: { server }, after: asked, before: until })
  const before = queued && earlier
  const release = trace.firstTrip('Release', { from: before?.to, sentAfter: before?.arrival })
  const lost = [request, grant, before, release].find((trip) => sketch.obstacle(trip) !== '')
  if (lost === undefined && queued === undefined) return null
  sketch.arrow(request, 'may I?')
  sketch.arrow([before, grant], 'granted')
  sketch.arrow(release, 'released')
  if (queued && before) {
    const tell = `${who(MANAGER)} grants the lock in order of arrival, and ${who(before.to)} asked first.`
    sketch.mark(queued, `queues ${who(server)}`, { tell })
  }
  sketch.fault(lost)
  if (lost?.end) {
    const tell = `${who(lost.from)}’s ${lost.message.type.toLowerCase()} is lost, because ${sketch.obstacle(lost)}. Nobody sends it again.`
    sketch.mark(lost.end, '', { on: lost.to, tell })
  }
  return 'a grant'
}
