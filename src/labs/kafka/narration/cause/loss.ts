import {
  hasMistake,
  type Holding,
  type Inquiry,
  type Noted,
  names,
  type ProcessId,
  type Requested,
  who,
  type World,
} from '../../../../kit/index.ts'
import type { Kafka } from '../../types.ts'
import { replicaOf } from '../../view-model/world.ts'

/** The theme's blue for the record, and its violet for a leader without it. */
const HUES = { record: 1, leader: 7 }

/** An acknowledged record that was lost: who had it, and who became the leader without it. */
export function drawLoss({ trace, sketch }: Inquiry<Kafka>, request: Requested<Kafka>): void {
  const { what, completed } = request
  if (what.type !== 'send' || completed?.outcome.type !== 'ok') return
  const { value } = what
  const { partition } = completed.outcome
  const isIt = (record: { value: string }) => record.value === value
  const has = (world: World<Kafka>, id: ProcessId) => [...(replicaOf(world, id, partition)?.log ?? [])].some(isIt)
  const reply = trace.broughtBy(completed)
  const sent = trace
    .trips('Produce', { to: reply?.from, arrivedBefore: completed })
    .findLast(({ message }) => message.records.some(isIt))
  const led = trace
    .notes('leads', { after: request.invoked, note: { partition } })
    .find((one) => !has(trace.worldAfter(one), one.process))
  if (!reply || !sent?.end || led === undefined) return
  const text = `“${value}”`
  const leader = led.process
  const then = trace.worldAfter(reply.sent)
  const holders = then.processes.map(({ id }) => id).filter((id) => has(then, id))
  sketch.ask(`Why is the acknowledged ${text} lost?`)
  sketch.people(request.client)
  sketch.bars((world, id): Holding | null => {
    if (has(world, id)) return { label: `has ${text}`, hue: HUES.record }
    return id === leader ? { label: `has no ${text}`, kind: 'lacks' } : null
  })
  sketch.arrow(sent, `${text}, acks=${sent.message.acks}`, { hue: HUES.record })
  sketch.arrow(reply, 'ok', { verdict: 'fine' })
  const copy = trace.trips('FetchReply').find(({ to, message }) => to === leader && message.records.some(isIt))
  sketch.arrow(copy, copy?.fate === 'arrived' && copy.arrival > led.seq ? 'copy, too late' : 'copy', {
    hue: HUES.record,
  })
  const only =
    holders.length === 0 ? '' : holders.length > 1 ? ` ${names(holders)} have it.` : ` Only ${names(holders)} has it.`
  sketch.mark(completed, 'acknowledged', {
    verdict: 'fine',
    tell: `With acks=${sent.message.acks}, ${who(reply.from)} acknowledges ${text}.${only}`,
  })
  if (sent.message.acks === 'all') drawFalseTrust({ trace, sketch }, request, reply.from, led)
  const crash = trace.lastEvent('crashed', { process: holders, after: sent.arrival, before: led })
  if (crash !== undefined) {
    const disk = crash.process === leader ? ` before ${text} is on its disk` : ''
    sketch.mark(crash, '', { tell: `${who(crash.process)} crashes${disk}.` })
  } else {
    const fenced = trace.lastNote('fenced', { before: led, note: { broker: reply.from } })
    if (fenced) sketch.faultBetween(fenced.process, reply.from, trace.worldAfter(fenced))
  }
  sketch.mark(led, 'becomes the leader', { tell: `${who(leader)} becomes the leader, without ${text}.` })
  const cuts = trace.notes('cut').filter(({ seq, note }) => seq > led.seq && note.records.some(isIt))
  const cut = cuts.find(({ process }) => process === reply.from) ?? cuts[0]
  const { verdict, wrong } = request
  if (cut !== undefined) {
    sketch.arrow(trace.broughtBy(cut), 'your log differs from mine', { hue: HUES.leader })
    sketch.mark(cut, `drops ${text}`, { verdict, tell: `The leader’s log wins, so ${who(cut.process)} drops ${text}.` })
  }
  const lost = trace.event(wrong?.seq) ?? led
  if (cut !== undefined && cut.seq >= lost.seq) return
  const on = trace.isSameStep(lost, completed) ? request.client : leader
  sketch.mark(lost, `${text} is lost`, { on, verdict, tell: `Only the leader’s log counts, so ${text} is lost.` })
}

/** With acks=all: how a broker came to lead without the record, if a rule of replication has failed. */
function drawFalseTrust(
  { trace, sketch }: Pick<Inquiry<Kafka>, 'trace' | 'sketch'>,
  { what, invoked, completed }: Requested<Kafka>,
  oldLeader: ProcessId,
  led: Noted<Kafka, 'leads'>,
): void {
  if (!hasMistake(trace.world.config) || what.type !== 'send' || completed?.outcome.type !== 'ok') return
  const { process: leader } = led
  const { partition, offset } = completed.outcome
  const text = `“${what.value}”`
  const between = { note: { partition }, after: invoked, before: led }
  const cut = trace
    .notes('cut', { ...between, process: leader })
    .find(({ note }) => note.records.some(({ value }) => value === what.value))
  if (cut !== undefined)
    return sketch.mark(cut, `drops ${text}`, { tell: `${who(leader)} cuts its log too far, and drops ${text}.` })
  const proposal = trace.lastNote('proposes', between)
  if (proposal?.note.joins === leader)
    return sketch.mark(proposal, `adds ${who(leader)}`, {
      tell: `${who(proposal.process)} adds ${who(leader)} to the ISR, although it lacks ${text}.`,
    })
  if (proposal !== undefined && proposal.seq < completed.seq && !proposal.note.isr.includes(leader))
    return sketch.mark(proposal, 'stops waiting', {
      tell: `${who(proposal.process)} stops waiting for ${who(leader)} before the controller has agreed.`,
    })
  const fetch = trace.lastTrip('Fetch', {
    from: leader,
    to: oldLeader,
    message: { partition },
    arrivedBefore: completed,
  })
  if (fetch === undefined || offset === null || fetch.message.offset <= offset) return
  const held = replicaOf(trace.worldAfter(fetch.sent), leader, partition)?.log.at(offset)
  if (held !== undefined && held.value !== what.value) sketch.arrow(fetch, `“${held.value}” counts as ${text}`)
}
