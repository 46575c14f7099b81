import {
  between,
  causeOf,
  earlier,
  type Event,
  type Explainer,
  formatDuration,
  headOf,
  names,
  type Origin,
  type Past,
  type ProcessId,
  type Reason,
  type Sentence,
  type Subject,
  verb,
  type WhyNot,
  type World,
} from '../../../kit/index.ts'
import { beliefOf, isLive } from '../view-model/beliefs.ts'
import type { Gossip } from '../types.ts'
import { draw } from './cause/draw.ts'
import { acquaintance, explainUnheardGossip, explainStrangers, resurrection } from './why-apart.ts'
import { timeoutOf, watchersOf } from '../protocol/heartbeats.ts'

/** *Why?* for gossip: explains a server's beliefs and what it has not learned yet. */
export const explainer: Explainer<Gossip> = {
  draw,
  standing(world, id) {
    const [suspect] = world.state(id)?.suspicions.keys() ?? []
    return suspect === undefined ? null : beliefIn(world, id, suspect)
  },
  item: beliefIn,
  beside(event, past) {
    const head = isNews(event) ? headOf(past, event) : null
    return head?.type === 'delivered' ? [head.seq] : []
  },
  onward,
  reason: explainTimeout,
  rule,
  whyNot,
}

/** Explains a healed network whose halves have forgotten each other. */
function rule(event: Event<Gossip>, world: World<Gossip>): WhyNot | null {
  if (event.type !== 'commanded' || event.command.type !== 'mend' || world.config.detector !== 'swim') return null
  const [apart] = world.ids('server').flatMap((id) => explainStrangers(world, id))
  return apart ?? null
}

/** Explains a suspicion timeout from the start of the suspicion, because each confirmation resets the timer. */
function explainTimeout(event: Event<Gossip>, past: Past<Gossip>): Sentence | null {
  if (event.type !== 'expired' || !event.timer.startsWith('suspect ')) return null
  const node = event.timer.slice('suspect '.length)
  const begun = earlier(
    past,
    event,
    (it) => it.type === 'noted' && it.note.type === 'suspects' && it.note.node === node,
  )
  if (begun === null) return null
  const text = `${event.process} had suspected ${node} for ${formatDuration(event.at - begun.at)}, and no refutation had come`
  return { text, about: [event.process, node], tone: 'plain' }
}

const isNews = (event: Event<Gossip>): boolean =>
  event.type === 'noted' &&
  (event.note.type === 'believes' || event.note.type === 'suspects' || event.note.type === 'confirms')

/** Traces an update back to how its sender learned it, and a suspicion timeout back to the start of the suspicion. */
function onward(event: Event<Gossip>, past: Past<Gossip>): number | null {
  if (event.type === 'expired' && event.timer.startsWith('suspect ')) {
    const node = event.timer.slice('suspect '.length)
    return earlier(past, event, (it) => isTurn(it, node))?.seq ?? null
  }
  const head = isNews(event) ? headOf(past, event) : null
  const sent = head?.type === 'delivered' ? past.event(causeOf(head, 'message') ?? 0) : null
  if (sent === null || event.type !== 'noted' || !('node' in event.note)) return null
  const { node } = event.note
  return earlier(past, sent, (it) => isTurn(it, node))?.seq ?? null
}

/** Why `id` believes what it believes of `other`. */
function beliefIn(world: World<Gossip>, id: ProcessId, other: ProcessId): Origin<Gossip> | null {
  const belief = beliefOf(world, id, other)
  if (belief === 'unknown' || id === other) return null
  if (belief === 'alive' && !hasChanged(world, id, other)) return null
  return { question: `Why does ${id} believe that ${other} is ${belief}?`, turn: (event) => isTurn(event, other) }
}

const hasChanged = (world: World<Gossip>, id: ProcessId, other: ProcessId): boolean =>
  (world.state(id)?.members.get(other)?.since ?? 0) > 0

function isTurn(event: Event<Gossip>, other: ProcessId): boolean {
  if (event.type !== 'noted') return false
  const { note } = event
  return (note.type === 'believes' || note.type === 'suspects' || note.type === 'declares') && note.node === other
}

function whyNot(world: World<Gossip>, subject: Subject): readonly WhyNot[] {
  if (world.config.detector !== 'swim') return subject.type === 'process' ? explainWatchers(world, subject.process) : []
  if (subject.type === 'item') return explainBelief(world, subject.process, subject.name)
  if (subject.type !== 'process' || !world.has(subject.process)) return []
  return world.status(subject.process) === 'up'
    ? [...explainStrangers(world, subject.process), ...explainAccusation(world, subject.process)]
    : explainUnnoticedCrash(world, subject.process)
}

function explainWatchers(world: World<Gossip>, id: ProcessId): WhyNot[] {
  const watchers = watchersOf(id, world.ids('server'), world.config)
  const timeouts = new Set(watchers.map((one) => formatDuration(timeoutOf(id, one, world.config))))
  const time = [...timeouts].join(' or ')
  const how =
    world.config.detector === 'gossip'
      ? `Gossip carries its counter to ${names(watchers)}. Each that runs notices when it has not risen for ${time}.`
      : `Its heartbeats go to ${names(watchers)}. A watcher that runs notices after ${time} of silence, and tells nobody.`
  const text = watchers.length === 0 ? `Nobody: ${id} sends no heartbeats.` : how
  return [{ question: `Who can notice a crash of ${id}?`, reasons: [{ text, about: [id] }] }]
}

/** Explains why some servers have not noticed that `id` is down. */
function explainUnnoticedCrash(world: World<Gossip>, id: ProcessId): WhyNot[] {
  const live = world.ids('server').filter((it) => it !== id && isLive(world, it))
  const unaware = live.filter((it) => beliefOf(world, it, id) === 'alive')
  if (unaware.length === 0) return []
  const question = `Why do not all know that ${id} is ${world.status(id)}?`
  return [
    { question, reasons: [count(unaware, live, id), ...unaware.slice(0, 1).flatMap((it) => detection(world, it, id))] },
  ]
}

const count = (unaware: readonly ProcessId[], live: readonly ProcessId[], id: ProcessId): Reason => ({
  text:
    unaware.length <= 6
      ? `${verb(unaware, 'takes', 'take')} it for alive still.`
      : `${unaware.length} of ${live.length} take it for alive still.`,
  about: [id, ...unaware.slice(0, 6)],
})

function explainBelief(world: World<Gossip>, id: ProcessId, other: ProcessId): WhyNot[] {
  if (!world.has(id) || !world.has(other) || id === other) return []
  const belief = beliefOf(world, id, other)
  const status = world.status(other)
  if (belief === 'alive' && status !== 'up') {
    const question = `Why does ${id} not know that ${other} is ${status}?`
    return [{ question, reasons: detection(world, id, other) }]
  }
  if (belief === 'suspect') {
    return [{ question: `Why has ${id} not declared ${other} dead?`, reasons: patience(world, id, other) }]
  }
  if (!isLive(world, id) || !isLive(world, other)) return []
  if (belief === 'dead') {
    return [{ question: `Why does ${id} not take ${other} for alive?`, reasons: resurrection(world, id, other) }]
  }
  if (belief === 'unknown') {
    return [{ question: `Why does ${id} not know ${other}?`, reasons: acquaintance(world, id, other) }]
  }
  return []
}

/** How `id` can detect the failure: by its own probes or through gossip. */
function detection(world: World<Gossip>, id: ProcessId, other: ProcessId): Reason[] {
  const state = world.state(id)
  const config = world.configOf(id)
  const others = Math.max(1, (state?.members.known ?? 2) - 1)
  const found = world
    .ids('server')
    .filter((it) => isLive(world, it) && ['suspect', 'dead'].includes(beliefOf(world, it, other)))
  const told: Reason =
    found.length === 0
      ? { text: `Nobody has found it yet, so nobody says so.`, about: [other] }
      : {
          text: `${verb(found.slice(0, 6), 'knows', 'know')}, and the news has not reached ${id}.`,
          about: [id, ...found.slice(0, 6)],
        }
  if (state?.probe?.target === other) {
    return [{ text: `${id} is probing ${other} now and waits for its answer.`, about: [id, other] }, told]
  }
  const most = formatDuration((2 * others - 1) * config.probeInterval)
  const text = `${id} probes one server every ${formatDuration(config.probeInterval)}, in a drawn order: its turn comes within ${most} (SWIM §4.3).`
  return [{ text, about: [id, other] }, told, ...found.slice(0, 1).flatMap((it) => between(world, it, id) ?? [])]
}

/** How long a suspect still has to refute. */
function patience(world: World<Gossip>, id: ProcessId, other: ProcessId): Reason[] {
  const suspicion = world.state(id)?.suspicions.get(other)
  const timer = world.timers(id).find((it) => it.timer === `suspect ${other}`)
  if (suspicion === undefined || timer === undefined) return []
  const left = formatDuration(Math.max(0, timer.dueAt - world.now))
  const { confirmations, hopedFor, from } = suspicion
  const heard = hopedFor === 0 ? '' : ` ${confirmations} of ${hopedFor} hoped-for confirmations have shortened that.`
  return [
    { text: `${other} has ${left} left to refute it.${heard}`, about: [id, other] },
    { text: `So far ${names(from)} ${from.length === 1 ? 'says' : 'say'} so.`, about: [...from] },
  ]
}

/** Explains why others believe a running server suspect or dead. */
function explainAccusation(world: World<Gossip>, id: ProcessId): WhyNot[] {
  const live = world.ids('server').filter((it) => it !== id && isLive(world, it))
  const against = live.filter((it) => ['suspect', 'dead'].includes(beliefOf(world, it, id)))
  const [first] = against
  if (first === undefined) return []
  const who = against.length <= 6 ? verb(against, 'does', 'do') : `${against.length} of ${live.length} do`
  const obstacle = between(world, first, id)
  const text = `${who} not: ${id} must hear of it, and refute it with a higher incarnation (SWIM §4.2).`
  return [
    {
      question: `Why do not all take ${id} for alive?`,
      reasons: [
        { text, about: [id, ...against.slice(0, 6)] },
        ...(obstacle === null ? explainUnheardGossip(world, id) : [obstacle]),
      ],
    },
  ]
}
