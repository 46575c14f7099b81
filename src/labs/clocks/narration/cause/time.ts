import {
  bySeq,
  type Event,
  type Noted,
  type ProcessId,
  SECOND,
  type StateRow,
  type Trip,
  valueRow,
  who,
} from '../../../../kit/index.ts'
import { isChained } from '../../protocol/config.ts'
import { ERA } from '../../protocol/ntp/time-keeping.ts'
import type { Clocks } from '../../types.ts'
import { boundOf, dialOf, friendState, hardwareAhead, watchAhead } from '../../view-model/observe.ts'
import { errorText, isOff, signedError, spanText } from '../../view-model/times.ts'
import { type Asked, drawClockFault } from './parts.ts'

type Sampled = Noted<Clocks, 'sampled'>

/** A card has room for this many servers. */
const MOST_SERVERS = 4

/** Why a friend's clock is as wrong as it is: what has happened since its last correction, or else that correction. */
export function drawTime(asked: Asked, id: ProcessId): void {
  const { trace, sketch } = asked
  const { world, end } = trace
  const name = who(id)
  const isWrong = isOff(watchAhead(world, id), dialOf(world))
  const update = trace.lastNote(['corrected', 'noMajority'], { process: id })
  const since = update?.seq ?? 0
  sketch.show(id, ...world.ids('time').slice(-1))
  const crash = trace.lastEvent('crashed', { process: id, after: since })
  const isSet = drawClockFault(asked, [id], end, since)
  if (crash && update) {
    if (!isSet) drawClockFault(asked, [id], end)
    sketch.fault(crash, { tell: 'NTP’s correction was only in memory, so it is lost.' })
    sketch.mark(crash, 'correction lost')
  }
  const obstacle = drawBlockage(asked, id, since)
  if (update && !crash && !isSet && obstacle === '') return drawUpdate(asked, update)
  sketch.ask(isWrong ? `Why is ${name}’s clock wrong?` : `Why does ${name} get no time?`)
  if (update && !crash) {
    const left = errorText(watchAhead(trace.worldAfter(update), id), dialOf(world))
    sketch.mark(update, `last reply: ${left}`, { tell: `After the last reply, ${name}’s clock is ${left}.` })
  }
  sketch.mark(end, 'no reply yet', {
    on: id,
    verdict: isWrong ? 'allowed' : null,
    tell: `A clock learns its error only from a time server’s reply. ${obstacle ? `None comes, because ${obstacle}.` : `${name} has had none since.`}`,
  })
}

/** Draws what keeps the time from a friend, and returns it as a clause. Empty if nothing does. */
function drawBlockage({ trace, sketch }: Asked, id: ProcessId, since: number): string {
  const { world } = trace
  const servers = world.ids('time')
  const links = servers.map((server, i) => [isChained(world.config) ? (servers[i + 1] ?? id) : id, server] as const)
  const blocked = links.filter(([a, b]) => world.status(b) !== 'up' || world.isCut(a, b) || world.isCut(b, a))
  const lost = trace
    .trips(['TimeRequest', 'TimeReply'], { sentAfter: since, isLost: true })
    .filter((trip) => [trip.from, trip.to].includes(id))
  const [link] = isChained(world.config) || blocked.length === links.length ? blocked : []
  sketch.arrow(link || blocked.length === 0 ? lost.slice(-1) : [], lost.at(-1)?.from === id ? 'what time?' : 'the time')
  if (blocked.length === 0) sketch.fault(lost.at(-1))
  if (link === undefined) return blocked.length === 0 ? sketch.obstacle(lost.slice(-1)) : ''
  const [client, server] = link
  sketch.show(client, server)
  sketch.faultBetween(client, server)
  const status = world.status(server)
  return status === 'up' ? `${who(client)} is cut off from ${who(server)}` : `${who(server)} is ${status}`
}

/** The replies from which a friend has set its clock, or has found no majority. */
export function drawUpdate(asked: Asked, update: Noted<Clocks, 'corrected' | 'noMajority'>): void {
  const { trace, sketch } = asked
  const id = update.process
  const world = trace.worldAfter(update)
  const dial = dialOf(world)
  const time = friendState(world, id)?.time
  if (!time?.estimate) return
  const { sources, liars } = time.estimate
  const isFirstOnly = world.config.mistakes.firstServerBelieved && Object.keys(time.samples).length > 1
  const samples = Object.keys(time.samples)
    .toSorted()
    .flatMap((server) => {
      const used = sources.find((one) => one.server === server)?.ahead
      const own = trace.notes('sampled', { process: id, note: { server }, before: update })
      return own.findLast(({ note }) => note.sample.ahead === used) ?? own.at(-1) ?? []
    })
  const error = hardwareAhead(world, id) + time.correction.to
  const wrong = world.ids('time').filter((server) => isOff(hardwareAhead(world, server), dial))
  drawClockFault(asked, wrong, (samples[0] && trace.broughtBy(samples[0])?.sent) ?? update)
  sketch.ask(`Why is ${who(id)}’s clock ${isOff(error, dial) ? 'wrong' : 'right only within a bound'}?`)
  const [only] = samples
  if (samples.length === 1 && only) drawExchange(asked, only)
  else for (const one of samples.slice(0, MOST_SERVERS)) sketch.arrow(trace.broughtBy(one), 'the time')
  const shows = samples.length > 1 ? replyRows(asked, samples, liars) : []
  if (update.note.type === 'noMajority') {
    sketch.ask(`Why does ${who(id)} not set the clock?`)
    const tell = 'Each reply gives a span for the true time. No majority of these spans overlaps.'
    return sketch.mark(update, 'no majority', { verdict: 'allowed', tell, shows })
  }
  const result = `That leaves it ${errorText(error, dial)}, with a bound of ${spanText(boundOf(world, id) ?? 0, dial)}.`
  const how = isFirstOnly
    ? 'should follow the majority, but believes the first server'
    : samples.length > 1
      ? `follows the majority${liars[0] ? `, and ignores ${liars.map((one) => who(one)).join(' and ')}` : ''}`
      : 'sets the clock by it'
  sketch.mark(update, isFirstOnly ? 'believes the first: rule off' : `ends ${errorText(error, dial)}`, {
    verdict: isFirstOnly ? 'broken' : isOff(error, dial) ? 'allowed' : 'fine',
    tell: `${who(id)} ${how}. ${result}`,
    shows: shows[0] && shows,
    mistake: isFirstOnly && 'firstServerBelieved',
  })
}

/** How far each reply is from the true time. */
function replyRows({ trace }: Asked, samples: readonly Sampled[], liars: readonly ProcessId[]): StateRow[] {
  const isLiar = ({ note }: Sampled) => Number(liars.includes(note.server))
  const shown = samples.length > MOST_SERVERS ? samples.toSorted((a, b) => isLiar(b) - isLiar(a)) : samples
  return shown.slice(0, MOST_SERVERS).map((one) => {
    const world = trace.worldAfter(one)
    const error = signedError(one.note.sample.ahead + hardwareAhead(world, one.process), dialOf(world))
    return valueRow(who(one.note.server), error, isLiar(one) ? 'struck' : undefined)
  })
}

/** One request and its reply: how long each way took, and what the friend assumes. */
export function drawExchange({ trace, sketch }: Asked, sampled: Sampled): void {
  const { process: id, note } = sampled
  const reply = trace.broughtBy(sampled)
  const request = trace.lastTrip('TimeRequest', {
    from: id,
    to: note.server,
    message: { t0: note.sample.t0 },
    arrivedBefore: sampled,
  })
  if (!request?.end || !reply?.end) return
  const { config } = trace.world
  const dial = dialOf(trace.world)
  const took = ({ sent, end }: Trip<Clocks>) => spanText((end?.at ?? 0) - sent.at, dial)
  const slowed = [request, reply]
    .flatMap(({ from, to, sent }) =>
      trace.events('commanded', { command: { type: 'link', link: { from, to } }, before: sent }),
    )
    .toSorted(bySeq)
    .findLast(({ command }) => command.type === 'link' && 'latency' in command.settings)
  if (slowed && took(request) !== took(reply) && sketch.fault(slowed, { on: id }))
    sketch.mark(slowed, 'link changed', { on: id })
  sketch.arrow(request, `request: ${took(request)}`)
  sketch.arrow(reply, `reply: ${took(reply)}`)
  const trip = spanText(note.sample.delay, dial)
  sketch.mark(request.sent, 'asks', {
    tell: `${who(id)} asks for the time. It can time the round trip, ${trip}, but not each way.`,
  })
  const stamps = [note.sample.t0, note.sample.t1, note.sample.t2, note.sample.t3]
  if (config.mistakes.plainSeconds && Math.max(...stamps) - Math.min(...stamps) > ERA / 2)
    return drawWrap(sketch, sampled, stamps)
  const isIgnored = config.mistakes.wayBackIgnored
  const assumed = spanText(isIgnored ? 0 : note.sample.delay / 2, dial)
  sketch.mark(sampled, isIgnored ? 'adds nothing: rule off' : '', {
    tell: isIgnored
      ? `${who(id)} should add half of the round trip to the server’s time, but that rule is off.`
      : `It takes the reply for half of that, ${assumed}. The reply took ${took(reply)}.`,
    shows: [valueRow('reply took', took(reply), 'decides'), valueRow('assumed', assumed)],
    mistake: isIgnored && 'wayBackIgnored',
  })
}

function drawWrap(sketch: Asked['sketch'], sampled: Event<Clocks>, stamps: readonly number[]): void {
  const seconds = (stamp: number) => `${Math.floor(stamp / SECOND)} s`
  sketch.mark(sampled, 'no wrap-around: rule off', {
    mistake: 'plainSeconds',
    tell: 'The 32 bits of seconds have wrapped around. The difference should wrap too, but that rule is off.',
    shows: [
      valueRow('before the wrap', seconds(Math.max(...stamps))),
      valueRow('after it', seconds(Math.min(...stamps)), 'decides'),
    ],
  })
}
