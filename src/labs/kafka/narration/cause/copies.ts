import {
  type Inquiry,
  isLostTrip,
  names,
  type ProcessId,
  type Requested,
  who,
  type World,
} from '../../../../kit/index.ts'
import type { ProducerRecord } from '../../protocol/record.ts'
import type { Kafka } from '../../types.ts'
import { wordOf } from '../../view-model/names.ts'
import { replicaOf } from '../../view-model/world.ts'

/** A record that was sent once: its copies, and whether the acknowledgement waited for them. */
export function drawCopies({ trace, sketch }: Inquiry<Kafka>, request: Requested<Kafka>): void {
  const { what, client, invoked, completed } = request
  if (what.type !== 'send' || trace.world.config.transactions) return
  const isIt = ({ producer, value }: ProducerRecord) => producer === client && value === what.value
  const attempts = trace.trips('Produce', { sentAfter: invoked }).filter((trip) => trip.message.records.some(isIt))
  const [sent, ...retries] = attempts.filter(({ fate }) => fate === 'arrived')
  const reply = completed && trace.broughtBy(completed)
  if (!sent?.end || retries.length > 0) return
  if (completed && (completed.outcome.type !== 'ok' || !reply)) return
  const { partition, acks } = sent.message
  const leader = sent.to
  const has = (world: World<Kafka>, id: ProcessId) => [...(replicaOf(world, id, partition)?.log ?? [])].some(isIt)
  const then = trace.worldAfter(sent.end)
  const isWaiting = completed === null
  if (!has(then, leader) || has(trace.worldAfter(sent.sent), leader) || (isWaiting && acks !== 'all')) return
  const followers = then.ids('server').filter((id) => id !== leader && replicaOf(then, id, partition) !== null)
  const text = `“${wordOf(what.value)}”`
  const end = reply?.sent ?? trace.end
  const fetches = trace.trips(['Fetch', 'FetchReply'], { message: { partition }, sentAfter: sent.arrival })
  if (acks !== 'all' && (followers.length === 0 || followers.some((id) => has(trace.world, id)))) return
  sketch.bars((world, id) => {
    if (has(world, id)) return { label: `has ${text}`, hue: 1 }
    return followers.includes(id) ? { label: `lacks ${text}`, kind: 'lacks' } : null
  })
  sketch.arrow(sent, `${text}, acks=${acks}`, { hue: 1 })
  sketch.arrow(reply, 'ok', { verdict: 'fine' })
  sketch.show(...followers)
  for (const id of followers) {
    const own = fetches.filter(({ from, to }) => (from === id && to === leader) || (from === leader && to === id))
    const copy = own.find(({ message }) => message.type === 'FetchReply' && message.records.some(isIt))
    const next = own.find((trip) => trip.from === id && trip.sent.seq > (copy?.arrival ?? Infinity))
    if (copy) sketch.arrow(copy, 'copy', { hue: 1 })
    else sketch.arrow(own.find(isLostTrip), 'fetch')
    if (acks === 'all' && next && next.sent.seq < end.seq) sketch.arrow(next, 'I have it')
  }
  sketch.mark(completed, '', { tell: `The producer counts ${text} as written.` })
  if (acks === 'all') {
    const last = trace.worldAfter(end)
    const lacking = followers.filter((id) => !has(last, id))
    const missing = lacking.length > 0 ? ` It has not reached ${names(lacking)}.` : ''
    sketch.ask(isWaiting ? `Why is ${text} not acknowledged yet?` : `Why is ${text} acknowledged only now?`)
    const tell = `With acks=all, ${who(leader)} answers only when every in-sync replica has it.${missing}`
    return sketch.mark(end, isWaiting ? 'waits for its replicas' : 'all in sync have it', { on: leader, tell })
  }
  sketch.ask(`Why is ${text} acknowledged with only one copy?`)
  for (const id of followers) sketch.faultBetween(id, leader)
  sketch.mark(end, 'does not wait', { tell: `With acks=${acks}, ${who(leader)} answers before any follower has it.` })
  sketch.shade([leader, ...followers], end, trace.end, 'only one copy', 'allowed')
}
