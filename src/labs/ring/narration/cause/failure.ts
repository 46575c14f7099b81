import {
  type Event,
  isLostTrip,
  names,
  plural,
  type ProcessId,
  type Requested,
  serverRow,
  siteOf,
  type StateRow,
  type Trip,
  verb,
  who,
  type World,
} from '../../../../kit/index.ts'
import { within } from '../../protocol/levels.ts'
import { countOf, distinct, heardBy } from '../../protocol/quorum.ts'
import type { Ring } from '../../types.ts'
import { serverState } from '../../view-model/cluster.ts'
import { inSite } from '../level-words.ts'
import { type Exchange, openAt } from './exchange.ts'
import { type Asked, castServers, HUES, inBrackets, quorumText } from './looks.ts'
import { drawEnds } from './write.ts'

/** A request without a quorum: whom it needed, and why they did not answer. */
export function drawFailure(asked: Asked, exchange: Exchange): void {
  const { trace, sketch } = asked
  const { request, key, owners, reply, coordinator, wrote } = exchange
  const isRead = request.what.type === 'get'
  const [id] = openAt(trace.worldAfter(exchange.begun ?? request.invoked), coordinator, request) ?? []
  const timeout = trace.firstEvent('expired', { timer: `request ${id}`, process: coordinator })
  const end = request.completed ?? trace.end
  const until = timeout && timeout.seq < end.seq ? timeout : end
  const world = until === trace.end && !request.completed ? trace.world : trace.worldBefore(until)
  const { question, label, ending } = wordsOf(exchange)
  sketch.ask(question)
  castServers(asked, { key, owners, exchanges: [exchange], write: wrote?.note.version })
  drawEnds(asked, exchange, { hasClient: true, ...(!isRead && { hue: HUES.write }) })
  const isAnswered = reply !== null && reply.message.type !== 'Refusal'
  if (owners.length === 0 && exchange.begun && coordinator) markEmptyRing(asked, coordinator, exchange.begun)
  else if (reply?.message.type === 'Refusal' && reply.message.unavailable) markUnavailable(asked, exchange, reply.sent)
  else if (!isAnswered && openAt(world, coordinator, request)) markShortfall(asked, exchange, world, until)
  else markSilence(asked, exchange, world, until)
  if (request.completed && !trace.broughtBy(request.completed))
    sketch.wait(request.client, request.invoked, end, `gives up after ${sketch.between(request.invoked, end)}`)
  sketch.mark(end, label, { on: request.client, tell: ending, verdict: request.completed && 'allowed' })
}

/** A request has failed only if its client was told that it had no effect. */
function wordsOf({ request: { client, what, completed }, wrote, key }: Exchange) {
  const name = who(client)
  const asked = `${name}’s ${{ get: 'read', put: 'write', delete: 'delete', find: 'search' }[what.type]} of ${key}`
  if (completed === null)
    return {
      question: `Why does ${asked} wait?`,
      label: 'still waits',
      ending: `${name} has no answer yet, and its timeout has not run out.`,
    }
  if (completed.outcome.type === 'failed' && what.type === 'get' && !completed.outcome.unavailable)
    return { question: `Why does ${asked} fail?`, label: 'failed', ending: `${name} is told that the read has failed.` }
  if (completed.outcome.type !== 'unknown')
    return { question: `Why is ${asked} refused?`, label: 'refused', ending: `${asked} is refused, and has no effect.` }
  if (what.type === 'get')
    return { question: `Why does ${asked} get no answer?`, label: 'no answer', ending: `${name} gives up waiting.` }
  const value = what.type === 'put' ? `${key} = ${what.value}` : 'the delete'
  const ending = wrote
    ? `${name} gets no confirmation. But ${who(wrote.process)} has accepted ${value}, and nobody undoes it.`
    : `${name} gets no confirmation, and cannot know whether ${value} took effect.`
  return { question: `Why is ${asked} not confirmed?`, label: 'not confirmed', ending }
}

/** The owners, of which the silent ones are hollow, and the running servers that cannot help. */
function ownersCard(exchange: Exchange, world: World<Ring>, silent: readonly ProcessId[]): StateRow[] {
  const { owners, coming, standIns, config } = exchange
  const all = distinct([...owners, ...(coming ?? [])])
  const idle = world.ids('server').filter((id) => world.status(id) === 'up' && ![...all, ...standIns].includes(id))
  const lookOf = (id: ProcessId) => silent.includes(id) && 'struck'
  if (config.layout === 'replicas') return []
  return [
    serverRow(owners[1] ? 'owners' : 'owner', distinct(owners), lookOf),
    serverRow('next', all.length > distinct(owners).length ? (coming ?? []) : [], lookOf),
    serverRow('stand-ins', standIns, lookOf),
    serverRow('up, not owners', idle, 'lacks'),
  ].filter(({ cells }) => cells.length > 0)
}

const TIMEOUTS = ['clientTimeout', 'requestTimeout', 'readTimeout']

const timeoutChange = (trace: Asked['trace'], before: number) =>
  trace
    .events('commanded', { before })
    .findLast(({ command }) => command.type === 'configure' && TIMEOUTS.some((name) => name in command.config))

/** Why these messages have not arrived, as a clause. Makes the step of the faults behind it. */
function blame(asked: Asked, trips: readonly Trip<Ring>[], world: World<Ring>, more: Event<Ring>[] = []): string {
  const { trace, sketch } = asked
  const receivers = distinct(trips.map(({ to }) => to))
  const asleep = receivers.filter((id) => world.has(id) && /paused|stalled/.test(world.status(id)))
  sketch.fault([...trips.filter(isLostTrip), ...asleep.map((id) => trace.event(world.stopOf(id))), ...more])
  const isSlow = !trips.some(isLostTrip) && asleep.length + more.length === 0
  if (isSlow) sketch.fault(timeoutChange(trace, trips[0]?.sent.seq ?? 0))
  const sleeps = asleep[0] && `${verb(asleep, 'is', 'are')} ${world.status(asleep[0])}`
  return [sketch.obstacle(trips), sleeps].filter(Boolean).join(', and ')
}

/** The wipes of the servers that are to own the key, and do not yet. */
const wipesOfJoiners = (trace: Asked['trace'], { owners, coming }: Exchange, begun: Event<Ring>) =>
  distinct(coming ?? [])
    .filter((id) => !owners.includes(id))
    .flatMap((id) => trace.lastEvent('wiped', { process: id, before: begun }) ?? [])

/** The coordinator has asked the replicas, and too few have answered. */
function markShortfall(asked: Asked, exchange: Exchange, world: World<Ring>, until: Event<Ring>): void {
  const { trace, sketch } = asked
  const { request, key, begun, owners } = exchange
  const [id, open] = openAt(world, exchange.coordinator, request) ?? []
  const on = exchange.coordinator
  if (!open || !begun || on === null) return
  const isRead = open.type === 'get'
  const repair = isRead ? open.repair : null
  const repairs = repair && trace.trips('WriteReplica', { from: on, message: { request: id } })
  const heard = repair?.holders ?? heardBy(open)
  const counted = isRead
    ? { ...open, answers: new Map([...open.answers].filter(([one]) => heard.includes(one))) }
    : open
  const { quotas } = countOf(counted, { labVersion: world.labVersion, config: world.configOf(on) }, (one) =>
    siteOf(world, one),
  )
  const short = quotas.find(({ got, need }) => got < need) ?? quotas[0]
  if (short === undefined) return
  const targets = distinct([...exchange.sent.map(({ to }) => to), ...owners])
  const silent = targets.filter(
    (one) => !heard.includes(one) && within(short, [one], (server) => siteOf(world, server))[0],
  )
  const isDrawn = (one: ProcessId) => silent.includes(one) || (short.site === undefined && heard.includes(one))
  const sent = exchange.sent.filter(({ to, sent: { seq } }) => isDrawn(to) && seq < until.seq)
  const answers = exchange.answers.filter(({ from, sent: { seq } }) => isDrawn(from) && seq < until.seq)
  for (const trip of sent) sketch.arrow(trip, isRead ? 'read' : 'copy', { hue: isRead ? null : HUES.write })
  for (const trip of answers) sketch.arrow(trip, isRead ? 'my value' : 'stored')
  sketch.arrow(repairs, 'read repair')
  const stuck = [...sent, ...(repairs ?? []), ...answers].filter(
    ({ from, to }) => silent.includes(from) || silent.includes(to),
  )
  const unexplained = silent.filter(
    (one) => !stuck.some((trip) => isLostTrip(trip) && [trip.from, trip.to].includes(one)),
  )
  const wipes = isRead && owners.length < short.need ? wipesOfJoiners(trace, exchange, begun) : []
  const reason = blame(asked, stuck, world, [...trace.faultsAround(world, on, unexplained), ...wipes])
  const slow = request.completed ? 'the answers take too long' : 'the answers are still on their way'
  const asks = repair
    ? `The answers differ, so ${who(on)} must first repair ${names(repair.sentTo)}`
    : `${who(on)} asks the ${targets[1] ? 'owners' : 'owner'} of ${key}`
  sketch.mark(begun, '', { on, tell: `${asks}, but ${reason || slow}.` })
  if (!reason && request.completed && until !== request.completed)
    sketch.wait(on, begun, until, `times out after ${sketch.between(begun, until)}`)
  const shows = ownersCard(exchange, world, reason || request.completed ? silent : [])
  const heirs = silent.filter((one) => exchange.coming?.includes(one) && !owners.includes(one))
  if (heirs[0] && heard.filter((one) => owners.includes(one)).length > short.got)
    return sketch.mark(until, 'next owner must confirm too', {
      on,
      shows,
      tell: `While the ring changes, a write needs ${quorumText(exchange)} of the old owners and of the new ones. ${verb(heirs, 'has', 'have')} not confirmed it.`,
    })
  const site = inSite(world, short)
  const noun = repair ? 'up-to-date copy' : isRead ? 'answer' : 'confirmation'
  const needs = plural(short.need, noun, repair ? 'up-to-date copies' : `${noun}s`)
  const idle = shows.some(({ name }) => name.startsWith('up')) && !exchange.standIns[0] ? ' Only owners count.' : ''
  const wiped = wipes.map(({ process }) => process).toSorted()
  const rejoining = wiped[0] ? ` After a wipe, ${verb(wiped, 'answers', 'answer')} no reads while joining again.` : ''
  sketch.mark(until, `${short.got} ${isRead ? 'answered' : 'confirmed'}, needs ${short.need}${site}`, {
    on,
    shows,
    tell: `${who(on)} needs ${needs}${site}${inBrackets(quorumText(exchange))}, and has ${short.got}.${rejoining || idle}`,
  })
}

/** A server that has just started with an empty disk knows no members, and so no owners. */
function markEmptyRing({ trace, sketch }: Asked, server: ProcessId, begun: Event<Ring>): void {
  sketch.fault(trace.lastEvent('wiped', { process: server, before: begun }))
  sketch.mark(begun, 'knows no owner', {
    on: server,
    tell: `${who(server)} has started with an empty disk and knows no full member yet, so it has nobody to ask.`,
  })
}

/** With a level, a coordinator refuses at once if too few owners seem up. */
function markUnavailable({ trace, sketch }: Asked, exchange: Exchange, refused: Event<Ring>): void {
  const { owners, coming, reply } = exchange
  if (reply?.message.type !== 'Refusal' || !reply.message.unavailable) return
  const { unavailable } = reply.message
  const world = trace.worldAfter(refused)
  const needed = within(unavailable, distinct([...owners, ...(coming ?? [])]), (id) => siteOf(world, id))
  const down = needed.filter((id) => serverState(world, reply.from)?.suspects.has(id))
  const suspicions = down.flatMap(
    (server) => trace.lastNote('suspects', { process: reply.from, note: { server }, before: refused }) ?? [],
  )
  const obstacles = trace.faultsAround(world, reply.from, down)
  sketch.show(...down)
  sketch.fault(obstacles[0] ? obstacles : suspicions.map((one) => trace.trigger(one)), { on: down[0] ?? reply.from })
  const { level, need, alive } = unavailable
  const site = inSite(world, unavailable)
  const counts = down[0]
    ? `${who(reply.from)} has not heard from ${names(down)}, and counts ${down[1] ? 'them' : 'it'} as down. `
    : ''
  sketch.mark(refused, `${level} needs ${need}${site}, ${alive} up`, {
    shows: [serverRow(`owners${site}`, needed, (id) => down.includes(id) && 'struck')],
    tell: `${counts}${level} needs ${plural(need, 'owner')}${site}, and ${alive} ${alive === 1 ? 'seems' : 'seem'} up, so it asks nobody.`,
  })
}

/** The request has not reached a coordinator that still works on it, or the reply has not reached the client. */
function markSilence(asked: Asked, exchange: Exchange, world: World<Ring>, until: Event<Ring>): void {
  const { trace, sketch } = asked
  const { request, reply, begun, coordinator, key, config } = exchange
  const client = who(request.client)
  const crash = !reply && begun && trace.firstEvent('crashed', { process: coordinator, after: begun, before: until })
  const trips = reply ? [reply] : exchange.asked
  const reason = blame(asked, trips, world, crash ? [crash] : [])
  const [first, ...passed] = exchange.asked
  const slow = request.completed ? 'it takes too long' : 'it is still on its way'
  if (reply?.message.type === 'Refusal' && reply.fate === 'arrived')
    return sketch.mark(reply.sent, 'refuses', { tell: `${who(reply.from)} refuses: ${reply.message.why}.` })
  if (reply)
    return sketch.mark(reply.sent, '', { tell: `${who(reply.from)} answers ${client}, but ${reason || slow}.` })
  if (crash)
    return sketch.mark(crash, 'forgets the request', {
      tell: `${who(crash.process)} had not answered yet, and forgets the request.`,
    })
  const [forward] = passed
  if (!forward) {
    const tell = `${client} asks only ${who(first?.to)}, but ${reason || (first?.fate === 'arrived' ? 'it has not answered' : slow)}.`
    return sketch.mark(request.invoked, `asks only ${who(first?.to)}`, { tell })
  }
  const tried = distinct(passed.map(({ to }) => to))
  const role = config.layout === 'replicas' ? 'is not the leader' : `does not own ${key}`
  sketch.mark(forward.sent, config.layout === 'replicas' ? 'only the leader writes' : 'only an owner can store it', {
    shows: ownersCard(exchange, world, reason ? tried : []),
    tell: `${who(forward.from)} ${role}, so it passes the write on to ${names(tried)}. But ${reason || slow}.`,
  })
}

/** A search by value waits for every server. */
export function drawSearch(asked: Asked, { id, client, invoked, completed }: Requested<Ring>): void {
  const { trace, sketch } = asked
  const trips = trace.trips(['Find', 'Found'], { message: { operation: id } })
  const end = completed ?? trace.end
  const isFound = completed?.outcome.type === 'found'
  for (const trip of trips) sketch.arrow(trip, trip.from === client ? 'search' : 'my matches')
  const reason = isFound ? '' : blame(asked, trips, trace.worldAfter(end))
  sketch.ask(
    `Why does ${who(client)}’s search ${isFound ? 'go to every server' : completed ? 'get no answer' : 'wait'}?`,
  )
  sketch.mark(invoked, 'no key: asks all', { tell: 'A search by value names no key, so any server may have a match.' })
  const tell = isFound
    ? 'It ends when all have answered.'
    : `It needs every answer, but ${reason || 'some have not come'}.`
  sketch.mark(end, isFound ? 'has all answers' : 'needs all answers', { on: client, tell })
}
