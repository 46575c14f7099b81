import {
  capitalize,
  castName,
  crashOf,
  cutOff,
  type Headline,
  listOf,
  obstacle,
  repairs,
  type Situation,
  type SuggestionContext,
  type WorldView,
} from '../../../../kit/index.ts'
import { SEQUENCER } from '../../protocol/config.ts'
import { slowLink } from '../../view-model/requests.ts'
import type { ChatView, Owed } from '../../view-model/view-types.ts'
import { awaitedText, ORDER_NAMES, shortQuote } from '../labels.ts'
import { blockOf, progress } from './links.ts'

const PROMISES = {
  none: 'Each server delivers a message as soon as it arrives.',
  fifo: 'Each server keeps the order of each sender.',
  causal: 'Each server delivers a message only after its causes.',
  total: 'All servers deliver in the order in which n1 numbers the messages.',
}

/** By the order that prevents it. */
const REASONS = {
  fifo: 'A message overtook an earlier one of the same sender. FIFO order would hold it back.',
  causal:
    'The later message took a faster way than its cause. Only causal order makes a server wait for everything that the sender had read.',
  total:
    'Neither message caused the other, and they reached the servers in different orders. Only total order makes all servers pick the same one.',
}

interface ChatHeadline extends Headline {
  tellsAnomaly?: boolean
}

export function ofChat(view: ChatView, { world }: SuggestionContext): Situation {
  const { servers, order, anomaly, slow, relay, valuesDiffer } = view
  const { tellsAnomaly, ...told } = tell(view, world)
  const mends = repairs(world, told.about)
  const cure = anomaly?.cure ?? (valuesDiffer ? 'total' : order)
  const isMissing = servers.some(({ pending }) => pending.some(({ kind }) => kind === 'missing'))
  const last = servers.at(-1)?.id ?? ''
  return {
    ...told,
    why: tellsAnomaly ? told.why : withMarkedLine(told, view),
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

/** A line that the chat marks is explained, also if the headline has graver news. */
function withMarkedLine({ why }: Headline, { anomaly, order }: ChatView): string | undefined {
  if (anomaly?.tone !== 'allowed' || anomaly.cure === 'total') return why
  const rule =
    order === 'total'
      ? 'Total order allows that: the sequencer numbers messages as they reach it.'
      : 'The chosen order allows that.'
  return `${why ?? ''}\nThe marked line: ${anomaly.text}. ${rule}`.trim()
}

function tell(view: ChatView, world: WorldView): ChatHeadline {
  const { servers, owed, anomaly } = view
  if (anomaly?.tone === 'bad') {
    const why = 'The chosen order rules this out, but a mistake is switched on. The chat marks the wrong line.'
    return { state: 'broken', text: `${anomaly.text}.`, why }
  }
  if (servers.every(({ status }) => status !== 'up'))
    return {
      state: 'stuck',
      isCertain: true,
      text: 'No server is running.',
      why: 'Chats and unacknowledged messages are safe on disk.',
    }
  const [held] = servers.flatMap(({ id, status, pending }) =>
    pending.flatMap((one) => (one.kind === 'held' && status === 'up' ? { id, ...one } : [])),
  )
  const holds = held && `${held.id} holds back ${shortQuote(held)} until ${awaitedText(held)} arrives`
  const lacks = ({ to, text, type }: Owed) =>
    `${type === 'Submit' ? 'The sequencer' : castName(to)} lacks ${shortQuote({ text })}`
  const moving = owed.find((one) => blockOf(one, world) === null)
  const text = `${holds ?? `${shortQuote(moving ?? { text: '' })} is on its way to the chats`}.`
  const now = progress(owed, world, { busy: { text, why: PROMISES[view.order] }, lacks })
  const wrong = disorder(view)
  if (now !== null) return now.state === 'busy' && wrong !== null && !held ? wrong : now
  const blocked = owed.find(({ type }) => type === 'Submit') ?? owed.find(({ to }) => to === held?.id) ?? owed[0]
  if (blocked === undefined) return withoutSequencer(view, world) ?? wrong ?? atRest(view, world)
  return stuck(view, blocked, blocked.to === held?.id ? holds : undefined, world)
}

function stuck({ relay }: ChatView, owed: Owed, holds: string | undefined, world: WorldView): ChatHeadline {
  const { from, to, type } = owed
  const cause = blockOf(owed, world)
  const about = [to, from]
  if (type === 'Submit') {
    const why = `Under total order even its writer delivers a message only once the sequencer n1 has numbered it. ${from} keeps it on disk, but cannot get it to n1 while ${cause}. No other server may number it.`
    return {
      state: 'stuck',
      about,
      text: `Nobody can deliver ${shortQuote(owed)}, which needs a number: ${cause}.`,
      why,
    }
  }
  const others = relay ? 'No other server can relay it either.' : 'Without relaying, no other server passes it on.'
  return {
    state: 'stuck',
    about,
    text: holds ? `${holds}, but ${cause}.` : `${castName(to)} lacks ${shortQuote(owed)}: ${cause}.`,
    why: `${from} keeps the message on disk, and repeats it until ${to} acknowledges it. That cannot happen while ${cause}. ${others}`,
  }
}

/** A wrong order that the settings allow. */
function disorder({ servers, order, anomaly, valuesDiffer, posted }: ChatView): ChatHeadline | null {
  const allowed =
    order === 'none'
      ? 'Without a delivery order, that is allowed.'
      : `${capitalize(ORDER_NAMES[order])} order allows that.`
  const why = `${REASONS[anomaly?.cure === 'fifo' || anomaly?.cure === 'causal' ? anomaly.cure : 'total']} ${allowed}`
  if (!valuesDiffer)
    return anomaly?.cure ? { state: 'calm', tone: 'allowed', text: `${anomaly.text}.`, why, tellsAnomaly: true } : null
  const complete = servers.filter(({ delivered }) => delivered === posted)
  const unlike = complete.filter(({ value }, i) => complete.findIndex((one) => one.value === value) === i)
  const values = listOf(
    unlike.map(({ id, value }) => `${value} at ${id}`),
    { max: 3 },
  )
  return { state: 'calm', tone: 'allowed', text: `The same commands in different orders: ${values}.`, why }
}

/** Nothing waits yet, but under total order the next message would. */
function withoutSequencer({ servers, order }: ChatView, world: WorldView): ChatHeadline | null {
  if (order !== 'total') return null
  const rule = `Under total order, a server delivers a message only once ${SEQUENCER} has numbered it.`
  const status = servers[0]?.status
  if (status !== 'up')
    return {
      state: 'stuck',
      isCertain: true,
      about: [SEQUENCER],
      text: `The sequencer ${SEQUENCER} is ${status}, so nobody can deliver a new message.`,
      why: `${rule} Nobody takes over, so new messages wait at their writers until ${SEQUENCER} runs again.`,
    }
  const apart = servers.flatMap((one) => (one.status === 'up' && obstacle(world, one.id, SEQUENCER) ? one.id : []))
  if (apart.length === 0) return null
  return {
    state: 'stuck',
    text: `The cut parts ${listOf(apart, { max: 3 })} from the sequencer ${SEQUENCER}, so only its side can go on chatting.`,
    why: `${rule} Beyond the cut, even a writer’s own message waits until the network is healed.`,
  }
}

function atRest({ servers, order, posted }: ChatView, { cuts }: WorldView): Headline {
  const behind = servers.find(({ delivered, status }) => status === 'up' && delivered < posted)
  if (behind) {
    const why =
      'A server repeats only what has not been acknowledged. A message that a disk has lost afterwards is gone.'
    return {
      state: 'calm',
      tone: 'allowed',
      isCertain: true,
      text: `${castName(behind.id)} lacks a message that nobody will send again.`,
      why,
    }
  }
  const stopped = servers.flatMap(({ id, status }) => (status === 'up' ? [] : `${id} is ${status}`))
  const faults = [...(cuts.length > 0 ? ['the network is cut'] : []), ...stopped]
  const why = `${PROMISES[order]} A sender repeats each message until it is acknowledged, so a server catches up after a fault.`
  if (faults.length > 0)
    return {
      state: 'calm',
      text: `No chat lacks a message, but ${listOf(faults, { max: 3 })}.`,
      why: 'All messages were delivered before the fault. A new one reaches only the running servers on its writer’s side. Its sender keeps it on disk, and repeats it until the others are back.',
    }
  const alike = order === 'total' ? ', in the same order' : ''
  return { state: 'calm', text: posted > 1 ? `Every chat has all ${posted} messages${alike}.` : PROMISES[order], why }
}
