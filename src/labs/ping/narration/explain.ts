import { type Event, type Explainer, type Inquiry, type Noted, type ProcessId, who } from '../../../kit/index.ts'
import type { Ping } from '../types.ts'
import { serverState } from '../view-model/observe.ts'

export const explainer: Explainer<Ping> = { draw }

/** Explains the subject of *Why?*: a broken property, a missed answer, or a server. Of any other, it asks nothing. */
function draw(inquiry: Inquiry<Ping>): void {
  const { trace, event, violation, process } = inquiry
  const missed = trace.notes('missed').findLast((one) => one === event || one.process === process)
  if (event !== null && violation !== null) drawDuplicate(inquiry, event)
  else if (missed !== undefined) drawMissed(inquiry, missed)
  else if (process !== null && trace.world.has(process)) sayWait(inquiry, process)
}

/** The order of events is not the reason here, so the answer is a sentence. */
function sayWait({ trace, sketch }: Inquiry<Ping>, id: ProcessId): void {
  const open = serverState(trace.world, id)?.open
  if (!open) return
  sketch.faultBetween(id, open.to)
  sketch.answer(`Why does ${who(id)} wait?`, [`${who(id)} has pinged ${who(open.to)}, and has no answer yet.`])
}

function drawMissed({ trace, sketch }: Inquiry<Ping>, missed: Noted<Ping, 'missed'>): void {
  const id = missed.process
  const ping = trace.lastTrip('Ping', { from: id, sentBefore: missed })
  if (ping === undefined) return
  const pong = trace.firstTrip('Pong', { message: { nonce: ping.message.nonce } })
  const obstacle = sketch.obstacle([ping, pong])
  sketch.ask(`Why does ${who(id)} miss an answer from ${who(ping.to)}?`)
  sketch.arrow(ping, 'ping')
  sketch.arrow(pong, 'pong')
  sketch.wait(id, ping.sent, missed)
  // A pause loses no message.
  if (obstacle === '') sketch.faultBetween(id, ping.to, trace.worldAfter(missed))
  else sketch.fault([ping, pong])
  sketch.mark(ping.sent, '', { tell: `${who(id)} pings ${who(ping.to)}${obstacle && `, but ${obstacle}`}.` })
  const tell = `${who(id)} sees only that no pong came in time. It cannot tell why.`
  sketch.mark(missed, 'no answer in time', { verdict: 'allowed', tell })
  if (pong?.fate === 'arrived' && pong.end && pong.arrival > missed.seq)
    sketch.mark(pong.end, 'too late', { tell: `The pong arrives ${sketch.between(missed, pong.end)} too late.` })
}

function drawDuplicate({ trace, sketch }: Inquiry<Ping>, broken: Event<Ping>): void {
  const pongs = trace.trips('Pong', { fate: 'arrived' })
  const second = pongs.find(({ end }) => trace.isSameStep(end, broken))
  const first = pongs.find(
    ({ message, arrival }) => message.nonce === second?.message.nonce && arrival < second.arrival,
  )
  if (!first?.end || !second?.end) return
  const id = first.to
  sketch.ask(`Why does ${who(id)} count two answers to one ping?`)
  sketch.bars((world, process) => {
    const label = `${serverState(world, process)?.answered} answers counted`
    return process === id ? { label } : null
  })
  for (const [i, pong] of [first, second].entries()) {
    const isCopy = i > 0 && pong.sent === first.sent
    sketch.arrow(trace.broughtBy(pong.sent), i > 0 ? 'the network’s copy of the ping' : 'ping')
    sketch.arrow(pong, isCopy ? 'the network’s copy of the pong' : 'pong')
  }
  sketch.mark(first.end, 'counts it', { tell: `${who(id)} gets the answer to its ping, and counts it.` })
  const tell = `The network has doubled a message, and ${who(id)} counts the same answer again.`
  sketch.mark(second.end, 'counts it again', { tell, mistake: 'countEveryPong' })
}
