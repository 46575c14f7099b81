import { type Inquiry, type ProcessId, type Requested, who, type World } from '../../../../kit/index.ts'
import type { ProducerRecord } from '../../protocol/record.ts'
import type { Kafka } from '../../types.ts'
import { replicaOf } from '../../view-model/world.ts'

/** A record that reached a leader twice, because its producer got no acknowledgement for the first attempt. */
export function drawRetry({ trace, sketch }: Inquiry<Kafka>, request: Requested<Kafka>): void {
  const { what, client, invoked, completed } = request
  if (what.type !== 'send') return
  const attempts = trace.trips('Produce', { from: client, sentAfter: invoked })
  const record = attempts.flatMap(({ message }) => message.records).find(({ value }) => value === what.value)
  const isIt = (one: ProducerRecord) => one.producer === client && one.line === record?.line && one.value === what.value
  const [first, second] = attempts.filter(({ message, fate }) => fate === 'arrived' && message.records.some(isIt))
  if (!first?.end || !second?.end || first.sent === second.sent) return
  const { partition } = first.message
  const copies = (world: World<Kafka>, id: ProcessId) =>
    [...(replicaOf(world, id, partition)?.log ?? [])].filter(isIt).length
  const isTwice = copies(trace.worldAfter(second.end), second.to) > 1
  if (!isTwice && !trace.firstNote('repeated', { sameStepAs: second.end })) return
  const replyTo = ({ message }: typeof first) =>
    trace.firstTrip('ProduceReply', { to: client, sentAfter: invoked, message: { request: message.request } })
  const text = `“${what.value}”`
  const isNumbered = record?.sequence !== -1 && !trace.world.config.mistakes.noSequences
  const label = `${text}, ${isNumbered ? `number ${record?.sequence}` : 'no sequence number'}`
  const reply = replyTo(first)
  const obstacle = sketch.obstacle(reply)
  sketch.ask(`Why is ${text} stored ${isTwice ? 'twice' : 'only once'}?`)
  sketch.bars((world, id) => {
    const count = copies(world, id)
    return count === 0 ? null : { label: `has ${text}${count > 1 ? ' twice' : ''}`, hue: count }
  })
  sketch.arrow(first, label, { hue: 1 })
  sketch.arrow(reply, reply?.message.refusal ? 'error' : 'ok')
  sketch.arrow(second, label, { hue: 1 })
  sketch.arrow(replyTo(second), replyTo(second)?.message.refusal ? 'error' : 'ok')
  sketch.wait(client, first.sent, second.sent, `waits ${sketch.between(first.sent, second.sent)} for an ok`)
  sketch.mark(first.end, 'stores it', { tell: `${who(first.to)} stores ${text}.` })
  const tell = `The producer gets no acknowledgement${obstacle && `, because ${obstacle}`}. It sends ${text} again.`
  sketch.mark(second.sent, 'sends it again', { tell })
  sketch.mark(second.end, isTwice ? 'stores it again' : 'knows the number', {
    verdict: isTwice ? 'allowed' : 'fine',
    tell: `${who(second.to)} ${isTwice ? 'cannot tell the retry from a new record' : 'recognises the retry by its sequence number'}.`,
  })
  if (completed?.outcome.type === 'ok') sketch.mark(completed, '', { tell: 'The producer gets its acknowledgement.' })
  else if (completed) sketch.mark(completed, 'gives up', { tell: `The producer gives up on ${text}.` })
}
