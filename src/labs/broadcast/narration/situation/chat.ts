import {
  castName,
  crashOf,
  cutOff,
  type Headline,
  headlines,
  listOf,
  obstacle,
  repairs,
  subjects,
  type SuggestionContext,
  type WorldView,
} from '../../../../kit/index.ts'
import { ORDER_NAMES, SEQUENCER } from '../../protocol/config.ts'
import { slowLink } from '../../view-model/requests.ts'
import type { ChatView, Owed } from '../../view-model/view-types.ts'
import { awaitedText, shortQuote } from '../labels.ts'
import { asks, asksAnomaly, asksOwed, asksValues, withDifferentValues } from '../subjects.ts'
import { blockOf, progress } from './links.ts'

const PROMISES = {
  none: 'Each server delivers a message as soon as it arrives.',
  fifo: 'Each server keeps the order of each sender.',
  causal: 'Each server delivers a message only after its causes.',
  total: 'All servers deliver in the order in which n1 numbers the messages.',
}

export function ofChat(view: ChatView, { world }: SuggestionContext): Headline {
  const { servers, order, anomaly, slow, relay, valuesDiffer } = view
  const told = tell(view, world)
  const mends = repairs(world, told.about)
  const cure = anomaly?.cure ?? (valuesDiffer ? 'total' : order)
  const isMissing = servers.some(({ pending }) => pending.some(({ kind }) => kind === 'missing'))
  const last = servers.at(-1)?.id ?? ''
  return {
    ...told,
    suggestions: [
      ...(told.state === 'stuck' ? mends : []),
      cure !== order &&
        told.state !== 'broken' && { control: `order=${cure}`, label: `Replay in ${ORDER_NAMES[cure]} order` },
      isMissing && !relay && { control: 'relay', label: 'Replay with relaying' },
      slow.length === 0 && servers.length > 2 && { label: 'Slow down n1 → n3', commands: [slowLink('n1', 'n3')] },
      { control: 'ask' },
      order === 'total' && servers[0]?.status === 'up' && crashOf(SEQUENCER, 'Crash the sequencer'),
      { control: 'race' },
      ...mends,
      world.cuts.length === 0 && cutOff([last], world),
    ],
  }
}

function tell(view: ChatView, world: WorldView): Headline {
  const { servers, owed, anomaly } = view
  if (anomaly?.tone === 'bad') return headlines.broken(`${anomaly.text}.`, asksAnomaly(view))
  if (servers.every(({ status }) => status !== 'up'))
    return headlines.allStopped('Chats and unacknowledged messages are safe on disk.')
  const [held] = servers.flatMap(({ id, status, pending }) =>
    pending.flatMap((one) => (one.kind === 'held' && status === 'up' ? { id, ...one } : [])),
  )
  const holds = held && `${held.id} holds back ${shortQuote(held)} until ${awaitedText(held)} arrives`
  const lacks = ({ to, text, type }: Owed) =>
    `${type === 'Submit' ? 'The sequencer' : castName(to)} lacks ${shortQuote({ text })}`
  const moving = owed.find((one) => blockOf(one, world) === null)
  const text = `${holds ?? `${shortQuote(moving ?? { text: '' })} is on its way to the chats`}.`
  const subject = held ? asks('held', [held.id]) : null
  const now = progress(owed, world, { busy: headlines.busy(text, subject, { why: PROMISES[view.order] }), lacks })
  const wrong = disorder(view)
  if (now !== null) return now.state === 'busy' && wrong !== null && !held ? wrong : now
  const blocked = owed.find(({ type }) => type === 'Submit') ?? owed.find(({ to }) => to === held?.id) ?? owed[0]
  if (blocked === undefined) return withoutSequencer(view, world) ?? wrong ?? atRest(view, world)
  return stuck(blocked, blocked.to === held?.id ? holds : undefined, world)
}

function stuck(owed: Owed, holds: string | undefined, world: WorldView): Headline {
  const { from, to, type } = owed
  const cause = blockOf(owed, world)
  const blocked = (text: string, subject = asksOwed(owed)) => headlines.stuck(text, subject, { about: [to, from] })
  if (type === 'Submit') return blocked(`Nobody can deliver ${shortQuote(owed)}, which needs a number: ${cause}.`)
  if (holds) return blocked(`${holds}, but ${cause}.`, asks('held', [to]))
  return blocked(`${castName(to)} lacks ${shortQuote(owed)}: ${cause}.`)
}

/** A wrong order that the settings allow. */
function disorder(view: ChatView): Headline | null {
  const { anomaly, valuesDiffer } = view
  if (!valuesDiffer) return anomaly?.cure ? headlines.warning(`${anomaly.text}.`, asksAnomaly(view)) : null
  const values = withDifferentValues(view).map(({ id, value }) => `${value} at ${id}`)
  return headlines.warning(`The same commands in different orders: ${listOf(values, { max: 3 })}.`, asksValues(view))
}

/** Nothing waits yet, but under total order the next message would. */
function withoutSequencer({ servers, order }: ChatView, world: WorldView): Headline | null {
  if (order !== 'total') return null
  const rule = `Under total order, a server delivers a message only once ${SEQUENCER} has numbered it.`
  const status = servers[0]?.status
  if (status !== 'up') {
    const text = `The sequencer ${SEQUENCER} is ${status}, so nobody can deliver a new message.`
    const why = `${rule} Nobody takes over, so new messages wait at their writers until ${SEQUENCER} runs again.`
    return headlines.stuck(text, why, { isCertain: true, about: [SEQUENCER] })
  }
  const apart = servers.flatMap((one) => (one.status === 'up' && obstacle(world, one.id, SEQUENCER) ? one.id : []))
  if (apart.length === 0) return null
  return headlines.stuck(
    `The cut parts ${listOf(apart, { max: 3 })} from the sequencer ${SEQUENCER}, so only its side can go on chatting.`,
    `${rule} Beyond the cut, even a writer’s own message waits until the network is healed.`,
  )
}

function atRest({ servers, order, posted }: ChatView, { cuts }: WorldView): Headline {
  const behind = servers.find(({ delivered, status }) => status === 'up' && delivered < posted)
  if (behind) {
    const why =
      'A server repeats only what has not been acknowledged. A message that a disk has lost afterwards is gone.'
    const text = `${castName(behind.id)} lacks a message that nobody will send again.`
    return headlines.warning(text, subjects.process(behind.id), { isCertain: true, why })
  }
  const stopped = servers.flatMap(({ id, status }) => (status === 'up' ? [] : `${id} is ${status}`))
  const faults = [...(cuts.length > 0 ? ['the network is cut'] : []), ...stopped]
  const why = `${PROMISES[order]} A sender repeats each message until it is acknowledged, so a server catches up after a fault.`
  if (faults.length > 0)
    return headlines.calm(
      `No chat lacks a message, but ${listOf(faults, { max: 3 })}.`,
      'All messages were delivered before the fault. A new one reaches only the running servers on its writer’s side. Its sender keeps it on disk, and repeats it until the others are back.',
    )
  const alike = order === 'total' ? ', in the same order' : ''
  if (posted <= 1) return headlines.calm(PROMISES[order], why)
  return headlines.calm(`Every chat has all ${posted} messages${alike}.`, asks('delivered'), { why })
}
