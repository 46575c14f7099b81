import { castOf, type Event, isLostTrip, type ProcessId, type Trip, who, type World } from '../../../../kit/index.ts'
import { chatOf, stateOf } from '../../checks/states.ts'
import { SEQUENCER } from '../../protocol/config.ts'
import { linkTo } from '../../protocol/links.ts'
import { isSamePost, type Packet, type Post } from '../../protocol/messages.ts'
import { hasNumber } from '../../protocol/number-set.ts'
import type { Broadcast } from '../../types.ts'
import { lacks } from '../../view-model/observe.ts'
import { author, COIN_HUE, coins, MARKER_HUE, shortQuote } from '../labels.ts'
import type { ChatSketch } from './chat-sketch.ts'

interface Debt {
  from: ProcessId
  to: ProcessId
  type?: string | undefined
}

const nameOf = (packet: Packet): string =>
  'post' in packet ? shortQuote(packet.post) : packet.type === 'Payment' ? coins(packet.amount) : 'the marker'

const hueOf = (packet: Packet): number =>
  'post' in packet ? castOf(packet.post.sender).hue : packet.type === 'Payment' ? COIN_HUE : MARKER_HUE

/** A packet that its receiver still lacks, and what keeps it away. False if the link has none. */
export function drawOwed(chat: ChatSketch, { from, to, type }: Debt, until = chat.trace.end): boolean {
  const { trace, sketch } = chat
  const world = trace.worldAfter(until)
  const sender = stateOf(world, from)
  const owed = sender ? linkTo(sender, to).unacknowledged.filter((one) => lacks(world, from, to, one)) : []
  const packet = owed.find((one) => one.type === type) ?? owed[0]
  if (packet === undefined) return false
  const name = nameOf(packet)
  const tries = trace.trips(packet.type, { from, to, message: { seq: packet.seq }, sentUntil: until })
  sketch.ask(
    packet.type === 'Submit'
      ? `Why can nobody deliver ${name}?`
      : `Why has ${who(to)} not got ${name}${packet.type === 'Post' ? '' : ` from ${who(from)}`}?`,
  )
  sketch.show(from, to)
  drawOrigin(chat, { from, to }, packet)
  const [first, ...again] = tries
  sketch.arrow(first, name.replace('the ', ''), { hue: hueOf(packet) })
  sketch.arrow(again, 'again', { hue: hueOf(packet) })
  const block = drawBlock(chat, { from, to }, world)
  const isDropped = world.config.mistakes.neverResend && first !== undefined && tries.every(isLostTrip)
  if (block === '' || isDropped) chat.drawLoss(first)
  if (isDropped) drawNoResend(chat, first, until)
  const isUnrelayed = block !== '' && packet.type === 'Post' && drawNoRelay(chat, packet.post, until)
  const next = isDropped
    ? 'Nobody sends it again.'
    : block
      ? `${who(from)} keeps it on disk, but ${block}.`
      : tries.at(-1)?.fate === 'flying' || first === undefined
        ? 'It is on its way.'
        : `${who(from)} repeats it until it is acknowledged.`
  sketch.mark(until, NEEDS[packet.type], {
    on: to,
    verdict: isDropped || isUnrelayed ? 'broken' : block ? 'allowed' : null,
    tell: `${who(to)} lacks ${name}. ${next}${packet.type === 'Marker' ? ' A snapshot needs a marker on every link.' : ''}`,
  })
  return true
}

const NEEDS = {
  Post: 'still missing',
  Submit: 'gives no number',
  Payment: 'not credited',
  Marker: 'waits for the marker',
}

function drawOrigin(chat: ChatSketch, { from, to }: Debt, packet: Packet): void {
  const { trace, sketch } = chat
  if ('post' in packet) {
    const { post } = packet
    const rule = ` Even ${who(from)} delivers it only when the sequencer has numbered it.`
    chat.drawWriting(post, `${author(post.sender)} writes ${shortQuote(post)}.${packet.type === 'Submit' ? rule : ''}`)
    if (post.sender !== from) chat.drawWay(post, from)
    return
  }
  const origin = trace
    .notes(['paid', 'recorded'], { process: from })
    .findLast(({ note }) =>
      note.type === 'paid'
        ? note.to === to && note.seq === packet.seq
        : packet.type === 'Marker' && note.recording.snapshot === packet.snapshot,
    )
  if (origin?.note.type === 'paid')
    sketch.mark(origin, `pays ${origin.note.amount}`, { tell: `${who(from)} pays ${nameOf(packet)} to ${who(to)}.` })
  else if (origin) sketch.mark(origin, 'records', { tell: `${who(from)} records its balance, and sends markers.` })
}

/** Draws what blocks a link, and returns it as a clause. The order is that of the headline. */
export function drawBlock({ trace, sketch }: ChatSketch, { from, to }: Debt, world: World<Broadcast>): string {
  const isFlying = world.flights().some((one) => one.from === from && one.to === to && one.message.type !== 'Ack')
  const causes = [
    { seq: world.stopOf(to), on: to, clause: `${who(to)} is ${world.status(to)}` },
    { seq: world.cutOf(from, to), on: to, clause: `the link from ${who(from)} to ${who(to)} is cut` },
    { seq: isFlying ? 0 : world.stopOf(from), on: from, clause: `${who(from)} is ${world.status(from)}` },
  ].filter(({ seq }) => seq > 0)
  const shown = causes.slice(0, 2)
  for (const { seq, on } of shown) sketch.fault(trace.event(seq), { on })
  return shown.map(({ clause }) => clause).join(', and ')
}

function drawNoResend({ trace, sketch }: ChatSketch, lost: Trip<Broadcast>, until: Event<Broadcast>): void {
  const timeout = trace.firstEvent('expired', {
    process: lost.from,
    timer: `resend ${lost.to}`,
    after: lost.sent,
    until,
  })
  sketch.mark(timeout ?? until, 'no resend: rule off', {
    on: lost.from,
    mistake: 'neverResend',
    tell: `No acknowledgement comes. ${who(lost.from)} should send it again, but that rule is off.`,
  })
}

/** With the mistake `neverRelay`: a server that has the message, and should have passed it on. False if none has. */
function drawNoRelay(chat: ChatSketch, post: Post, until: Event<Broadcast>): boolean {
  const { relay, mistakes } = chat.trace.worldAfter(until).config
  const arrived = chat.trace.notes('arrived').find(({ note }) => isSamePost(note.post, post))
  if (!relay || !mistakes.neverRelay || arrived === undefined) return false
  chat.drawWay(post, arrived.process)
  chat.sketch.mark(arrived, 'no relay: rule off', {
    mistake: 'neverRelay',
    tell: `${who(arrived.process)} gets it. It should pass it on to all, but that rule is off.`,
  })
  return true
}

/** Something that a server lacks: a packet that is owed to it, or a message that its disk has lost. False if nothing. */
export function drawLacking(chat: ChatSketch, id: ProcessId, until = chat.trace.end): boolean {
  const { trace, sketch } = chat
  const world = trace.worldAfter(until)
  const others = world.ids('server').filter((one) => one !== id)
  if (others.some((from) => drawOwed(chat, { from, to: id }, until))) return true
  const own = chatOf(world, id)
  const lost = trace
    .notes('shown', { process: id })
    .findLast(({ note: { post } }) => !hasNumber(own?.received[post.sender], post.number))
  const wipe = trace.lastEvent(['wiped', 'crashed'], { process: id, after: lost?.seq ?? Infinity })
  if (!lost || !wipe) return others.some((from) => drawOwed(chat, { from, to: SEQUENCER, type: 'Submit' }, until))
  const { post } = lost.note
  sketch.ask(`Why does ${who(id)} lack ${shortQuote(post)}?`)
  chat.drawWriting(post)
  chat.drawWay(post, id)
  sketch.mark(lost, 'delivers it', { tell: `${who(id)} delivers it, and acknowledges it.` })
  sketch.fault(wipe, { tell: 'The disk loses the message.' })
  const tell = 'A server repeats only what has not been acknowledged, so nobody sends it again.'
  sketch.mark(until, 'still missing', { on: id, verdict: 'allowed', tell })
  return true
}
