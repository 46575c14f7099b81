import {
  between,
  blocked,
  type Explainer,
  formatDuration,
  names,
  type ProcessId,
  type Reason,
  verb,
  type WhyNot,
  type World,
} from '../../../kit/index.ts'
import { MANAGER } from '../protocol/config.ts'
import { candidateId, idOf, ringOf } from '../protocol/ids.ts'
import type { Election } from '../types.ts'
import { electionOf, leaderOf, leadersIn, lockOf, queueOf } from '../view-model/states.ts'
import { draw } from './cause/draw.ts'

type Run = World<Election>

const NEVER_AGAIN = 'A lost message is never sent again.'

export const explainer: Explainer<Election> = {
  draw,
  standing(world, id) {
    const leader = leaderOf(world, id)
    const isInside = lockOf(world, id).phase === 'inside'
    if (leader === null && !isInside) return null
    const type = isInside ? 'entered' : leader === id ? 'won' : 'follows'
    return {
      question: isInside ? `Why is ${id} inside?` : `Why does ${id} ${leader === id ? 'lead' : `follow ${leader}`}?`,
      turn: (event) => (event.type === 'noted' ? event.note.type === type : event.type === 'started'),
    }
  },

  rule(event, world) {
    if (event.type !== 'noted') return null
    const { process: id, note } = event
    if (note.type === 'won') return { question: `Why did ${id} win?`, reasons: whyWon(world, id) }
    if (note.type === 'entered') return { question: `Why could ${id} enter?`, reasons: whyEntered(world, id) }
    if (note.type !== 'deferred') return null
    return { question: `Why does ${id} not reply to ${note.to}?`, reasons: [whyDeferred(world, id, note.to)] }
  },

  whyNot(world, subject): readonly WhyNot[] {
    if (subject.type !== 'process' || !world.has(subject.process)) return []
    const id = subject.process
    if (lockOf(world, id).phase === 'waiting')
      return [{ question: `Why does ${id} wait?`, reasons: whyWaits(world, id) }]
    if (electionOf(world, id) !== null)
      return [{ question: `Why does ${id} know no leader?`, reasons: whyNoLeader(world, id) }]
    const leaders = leadersIn(world)
    if (leaders.length < 2 || !leaders.includes(id)) return []
    return [{ question: `Why do ${names(leaders)} lead together?`, reasons: whyWon(world, leaders[0] as ProcessId) }]
  },

  wrongAnswer({ asked: { outcome }, answer, event, world }) {
    if (!('by' in outcome)) return null
    const { by } = outcome
    if (answer.verdict === 'lost' && (event.type === 'wiped' || event.type === 'crashed'))
      return [{ text: `${event.process} had the last copy, and its disk has not kept it.`, about: world.ids('server') }]
    const others = world.ids('server').filter((id) => id !== by)
    const because = blocked(world, by, others).reasons.flatMap((reason) => reason.because ?? [])
    const text =
      answer.verdict === 'lost'
        ? 'Then another leader’s data replaced it: the highest id wins, not the newest data.'
        : 'It had not heard of the newer write, which another leader saved.'
    return [{ text: `${by} answered as leader, without asking any other server.`, about: [by], because }, { text }]
  },
}

function whyWon(world: Run, id: ProcessId): Reason[] {
  const { algorithm, mistakes, answerTimeout } = world.config
  if (algorithm === 'ring') {
    const rule = mistakes.forwardEveryId
      ? 'With this mistake, that proves nothing: servers forward lower ids too.'
      : `A server with a higher id would have stopped it${world.config.skipDead ? ', unless that server was skipped' : ''}.`
    return [
      { text: `The id ${candidateId(id, world.config)} went all the way around the ring.`, about: [id] },
      { text: rule },
    ]
  }
  const higher = world.ids('server').slice(idOf(id))
  if (higher.length === 0) return [{ text: `${id} has the highest id, so it asks nobody.`, about: [id] }]
  const asked = mistakes.askNextOnly ? higher.slice(0, 1) : higher
  return [
    { text: `${id} got no “ok” from ${names(asked)} within ${formatDuration(answerTimeout)}.`, about: [id, ...asked] },
    { text: whySilent(world, id, higher.slice(asked.length)) },
    ...blocked(world, id, asked).reasons,
  ]
}

function whySilent(world: Run, id: ProcessId, unasked: readonly ProcessId[]): string {
  if (unasked.length > 0) return `With this mistake, it never asked ${names(unasked)}.`
  const { latency } = world.network
  return latency.type === 'constant' && 2 * latency.value >= world.config.answerTimeout
    ? `That is too short: a question and its answer take ${formatDuration(2 * latency.value)}.`
    : `${id} takes silence for a crash, although a cut or a pause is just as silent.`
}

function whyNoLeader(world: Run, id: ProcessId): Reason[] {
  if (world.config.algorithm === 'bully') {
    const isAsking = electionOf(world, id) === 'asking'
    const text = isAsking ? 'waits for an “ok” from a higher server' : 'got an “ok”, and waits for the winner'
    return [{ text: `${id} ${text}.`, about: [id] }, ...blocked(world, id, world.ids('server').slice(idOf(id))).reasons]
  }
  const gaps = world.config.skipDead ? [] : gapsIn(world, ringOf(world.ids('server'), world.config.ringOrder))
  const rule = { text: 'The highest id must pass every server, and then the news of its win.' }
  if (gaps.length > 0) return [rule, ...gaps]
  if (world.flights().length > 0) return [rule, { text: 'Those messages are still under way.' }]
  return [
    { text: `A message was lost. ${NEVER_AGAIN}` },
    { text: 'Participants drop lower ids, so let the highest server start again.' },
  ]
}

/** What stops messages on their way around. */
function gapsIn(world: Run, ring: readonly ProcessId[]): Reason[] {
  const gaps = ring.flatMap((id, i) => between(world, id, ring[(i + 1) % ring.length] as ProcessId) ?? [])
  return gaps.filter(({ text }, i) => gaps.findIndex((other) => other.text === text) === i)
}

function whyEntered(world: Run, id: ProcessId): Reason[] {
  const { algorithm, mistakes } = world.config
  if (algorithm === 'central' && world.config.skipLock) return [{ text: `${id} entered without asking.`, about: [id] }]
  if (algorithm === 'central')
    return [{ text: `${id} was first in ${MANAGER}’s queue, and got the grant.`, about: [id] }]
  const text =
    algorithm === 'token' ? `A token reached ${id} while it waited.` : `Every other server has replied to ${id}.`
  const flaws = [
    algorithm === 'token' && mistakes.newToken && 'n1 makes a new token after a timeout, so there may be several.',
    algorithm !== 'token' && mistakes.noTieBreak && 'Without a tie-break, equal timestamps both get a reply.',
    algorithm !== 'token' &&
      mistakes.ignoreTimestamps &&
      'Clocks ignore received timestamps, so a later request can look earlier.',
  ]
  return [{ text, about: [id] }, ...flaws.flatMap((flaw) => (flaw === false ? [] : { text: flaw }))]
}

function whyDeferred(world: Run, id: ProcessId, to: ProcessId): Reason {
  const { phase, stamp } = lockOf(world, id)
  const theirs = lockOf(world, to).stamp
  const order =
    stamp === theirs
      ? `both have timestamp ${stamp}, and the lower id goes first`
      : `its timestamp ${stamp} is below ${theirs}`
  return {
    text: `${id} defers its reply until it leaves: ${phase === 'inside' ? 'it is inside' : order}.`,
    about: [id, to],
  }
}

function whyWaits(world: Run, id: ProcessId): Reason[] {
  const servers = world.ids('server')
  const inside = servers.filter((other) => lockOf(world, other).phase === 'inside')
  if (world.config.algorithm === 'token') {
    const where =
      inside.length > 0
        ? `${verb(inside, 'has', 'have')} it`
        : world.flights().length > 0
          ? 'it is on its way'
          : 'it has stopped'
    return [{ text: `${id} needs the token, and ${where}.`, about: [id, ...inside] }, ...gapsIn(world, servers)]
  }
  if (world.config.algorithm === 'central') {
    const queue = queueOf(world, MANAGER)
    const ahead = queue.slice(0, Math.max(0, queue.indexOf(id)))
    const text =
      ahead.length > 0
        ? `${verb(ahead, 'is', 'are')} before ${id} in the queue.`
        : `${id} has no grant from ${MANAGER}.`
    const { reasons } = blocked(world, MANAGER, [id, ...ahead])
    const [head] = ahead
    const isLost =
      reasons.length === 0 &&
      inside.length === 0 &&
      world.flights().length === 0 &&
      world.processes.every((one) => world.unsynced(one.id) === 0)
    const what =
      head === undefined
        ? 'Its request or its grant'
        : lockOf(world, head).phase === 'idle'
          ? `${head} has left, but its release`
          : `The grant for ${head}`
    return [
      { text, about: [id, ...ahead] },
      ...reasons,
      ...(isLost ? [{ text: `${what} was lost. ${NEVER_AGAIN}` }] : []),
    ]
  }
  const { missing } = lockOf(world, id)
  const deferring = missing.filter((other) => lockOf(world, other).deferred.some(({ to }) => to === id))
  const { reasons, free } = blocked(world, id, missing)
  const isLost =
    world.flights().length === 0 && world.status(id) === 'up' && free.some((other) => !deferring.includes(other))
  const cause = world.config.mistakes.forgetDeferred
    ? 'A server left without sending its deferred replies.'
    : NEVER_AGAIN
  return [
    { text: `${id} needs a reply from every server, and has none from ${names(missing)}.`, about: [id, ...missing] },
    ...reasons,
    ...deferring.map((other) => whyDeferred(world, other, id)),
    ...(isLost ? [{ text: cause }] : []),
  ]
}
