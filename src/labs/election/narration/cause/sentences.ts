// Answers for which no diagram fits.
import {
  type Event,
  formatDuration,
  type Inquiry,
  names,
  type Noted,
  type ProcessId,
  type Requested,
  verb,
  who,
  type World,
} from '../../../../kit/index.ts'
import { MANAGER } from '../../protocol/config.ts'
import { candidateId, idOf, ringOf } from '../../protocol/ids.ts'
import type { Election } from '../../types.ts'
import { electionOf, leadersIn, lockOf, queueOf, serversThatAre } from '../../view-model/states.ts'

type OwnEvent = Event<Election> & { process: ProcessId }

const NEVER_AGAIN = 'A lost message is never sent again.'

/** Names the faults between a server and these others, and returns those that it can reach. */
const sayFaults = ({ sketch }: Inquiry<Election>, id: ProcessId, others: readonly ProcessId[], at?: World<Election>) =>
  others.filter((other) => !sketch.faultBetween(id, other, at))

/** Names the faults that stop messages on their way around, and returns whether there are any. */
const sayGaps = ({ sketch }: Inquiry<Election>, ring: readonly ProcessId[]): boolean =>
  ring.filter((id, i) => sketch.faultBetween(id, ring[(i + 1) % ring.length] ?? id)).length > 0

export function sayWrongAnswer(inquiry: Inquiry<Election>, { client, completed, wrong }: Requested<Election>): void {
  const { trace, sketch } = inquiry
  const event = trace.event(wrong?.seq)
  if (!completed || !event || !('by' in completed.outcome)) return
  const { by } = completed.outcome
  const isLost = wrong?.verdict === 'lost'
  const question = isLost ? `Why is ${who(client)}’s saved write lost?` : `Why does ${who(client)} read an old value?`
  sketch.say(`${by} answers as leader, without asking any other server.`, completed)
  if (isLost && (event.type === 'wiped' || event.type === 'crashed'))
    return sketch.answer(question, [`${event.process} had the last copy, and its disk has not kept it.`], event)
  const then = trace.worldAfter(completed)
  sayFaults(inquiry, by, leadersIn(then), then)
  const text = isLost
    ? 'Another leader’s data replaces it: the highest id wins, not the newest data.'
    : `${by} has not heard of the newer write, which another leader saved.`
  sketch.answer(question, [text], event)
}

export function sayWon(inquiry: Inquiry<Election>, won: Noted<Election, 'won'>): void {
  const world = inquiry.trace.worldAfter(won)
  const id = won.process
  const { algorithm, mistakes, answerTimeout, skipDead } = world.config
  const answer = (...sentences: string[]) => inquiry.sketch.answer(`Why does ${id} win the election?`, sentences, won)
  if (algorithm === 'ring')
    return answer(
      `The id ${candidateId(id, world.config)} has gone all the way around the ring.`,
      mistakes.forwardEveryId
        ? 'With this mistake, that proves nothing: servers forward lower ids too.'
        : `A server with a higher id would have stopped it${skipDead ? ', unless that server was skipped' : ''}.`,
    )
  const higher = world.ids('server').slice(idOf(id))
  if (higher.length === 0) return answer(`${id} has the highest id, so it asks nobody.`)
  const asked = mistakes.askNextOnly ? higher.slice(0, 1) : higher
  sayFaults(inquiry, id, asked, world)
  answer(
    `${id} gets no “ok” from ${names(asked)} within ${formatDuration(answerTimeout)}. ${whySilent(world, id, higher.slice(asked.length))}`,
  )
}

function whySilent(world: World<Election>, id: ProcessId, unasked: readonly ProcessId[]): string {
  if (unasked.length > 0) return `With this mistake, it never asked ${names(unasked)}.`
  const { latency } = world.network
  return latency.type === 'constant' && 2 * latency.value >= world.config.answerTimeout
    ? `That is too short: a question and its answer take ${formatDuration(2 * latency.value)}.`
    : `${id} takes silence for a crash, although a cut or a pause is just as silent.`
}

export function sayNoLeader(inquiry: Inquiry<Election>, id: ProcessId): void {
  const { world } = inquiry.trace
  const { algorithm, skipDead, ringOrder } = world.config
  const answer = (...sentences: string[]) => inquiry.sketch.answer(`Why does ${id} know no leader?`, sentences)
  if (algorithm === 'bully') {
    sayFaults(inquiry, id, world.ids('server').slice(idOf(id)))
    const isAsking = electionOf(world, id) === 'asking'
    return answer(
      `${id} ${isAsking ? 'waits for an “ok” from a higher server' : 'got an “ok”, and waits for the winner'}.`,
    )
  }
  const rule = 'The highest id must pass every server, and then the news of its win.'
  if (!skipDead && sayGaps(inquiry, ringOf(world.ids('server'), ringOrder))) answer(rule)
  else if (world.flights().length > 0) answer(rule, 'Those messages are still under way.')
  else
    answer(`A message was lost. ${NEVER_AGAIN}`, 'Participants drop lower ids, so the highest server must start again.')
}

export function sayEntered({ trace, sketch }: Inquiry<Election>, entered: OwnEvent): void {
  const id = entered.process
  const { algorithm, mistakes, skipLock } = trace.world.config
  const answer = (...sentences: (string | false)[]) => sketch.answer(`Why can ${id} enter?`, sentences, entered)
  if (algorithm === 'central')
    answer(skipLock ? `${id} enters without asking.` : `${id} is first in ${MANAGER}’s queue, and gets the grant.`)
  else if (algorithm === 'token')
    answer(
      mistakes.newToken && 'n1 makes a new token after a timeout, so there may be several.',
      `A token reaches ${id} while it waits.`,
    )
  else
    answer(
      mistakes.noTieBreak && 'Without a tie-break, equal timestamps both get a reply.',
      mistakes.ignoreTimestamps && 'Clocks ignore received timestamps, so a later request can look earlier.',
      `Every other server has replied to ${id}.`,
    )
}

function deferredText(world: World<Election>, id: ProcessId, to: ProcessId): string {
  const { phase, stamp } = lockOf(world, id)
  const theirs = lockOf(world, to).stamp
  const order =
    stamp === theirs
      ? `both have timestamp ${stamp}, and the lower id goes first`
      : `its timestamp ${stamp} is below ${theirs}`
  return `${id} defers its reply until it leaves: ${phase === 'inside' ? 'it is inside' : order}.`
}

export function sayDeferred({ trace, sketch }: Inquiry<Election>, event: OwnEvent, to: ProcessId): void {
  const text = deferredText(trace.worldAfter(event), event.process, to)
  sketch.answer(`Why does ${event.process} not reply to ${to}?`, [text], event)
}

export function sayWaits(inquiry: Inquiry<Election>, id: ProcessId): void {
  const { algorithm } = inquiry.trace.world.config
  const sentencesOf = algorithm === 'token' ? forToken : algorithm === 'central' ? forGrant : forReplies
  inquiry.sketch.answer(`Why does ${id} wait for the lock?`, sentencesOf(inquiry, id))
}

function forToken(inquiry: Inquiry<Election>, id: ProcessId): string[] {
  const { world } = inquiry.trace
  const inside = serversThatAre(world, 'inside')
  const moves = world.flights().length > 0 ? 'it is on its way' : 'it has stopped'
  sayGaps(inquiry, world.ids('server'))
  return [`${id} needs the token, and ${inside.length > 0 ? `${verb(inside, 'has', 'have')} it` : moves}.`]
}

function forGrant(inquiry: Inquiry<Election>, id: ProcessId): (string | false)[] {
  const { world } = inquiry.trace
  const queue = queueOf(world, MANAGER)
  const ahead = queue.slice(0, Math.max(0, queue.indexOf(id)))
  const [head] = ahead
  const isLost =
    sayFaults(inquiry, MANAGER, [id, ...ahead]).length > ahead.length &&
    serversThatAre(world, 'inside').length === 0 &&
    world.flights().length === 0 &&
    world.processes.every((one) => world.unsynced(one.id) === 0)
  if (head === undefined)
    return [`${id} has no grant from ${MANAGER}.`, isLost && `Its request or its grant was lost. ${NEVER_AGAIN}`]
  const what = lockOf(world, head).phase === 'idle' ? `${head} has left, but its release` : `The grant for ${head}`
  return [`${verb(ahead, 'is', 'are')} before ${id} in the queue.`, isLost && `${what} was lost. ${NEVER_AGAIN}`]
}

function forReplies(inquiry: Inquiry<Election>, id: ProcessId): (string | false)[] {
  const { world } = inquiry.trace
  const { missing } = lockOf(world, id)
  const deferring = missing.filter((other) => lockOf(world, other).deferred.some(({ to }) => to === id))
  const reached = sayFaults(inquiry, id, missing)
  const isLost = world.flights().length === 0 && reached.some((other) => !deferring.includes(other))
  const cause = world.config.mistakes.forgetDeferred
    ? 'A server left without sending its deferred replies.'
    : NEVER_AGAIN
  return [
    `${id} needs a reply from every server, and has none from ${names(missing)}.`,
    deferring.map((other) => deferredText(world, other, id)).join(' '),
    isLost && cause,
  ]
}
