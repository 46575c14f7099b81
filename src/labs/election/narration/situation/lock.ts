import {
  crashOf,
  type Headline,
  headlines,
  idsOf,
  listOf,
  phasesInOrder,
  repairs,
  subjects,
  type SuggestionContext,
  timerOf,
  type WorldView,
} from '../../../../kit/index.ts'
import type { ElectionConfig } from '../../protocol/config.ts'
import { hindrance, starts } from '../../view-model/controls.ts'
import type { ElectionView, Hop } from '../../view-model/view-types.ts'
import { all, costOf, few, obstacleBetween, unread, waitersIn } from './words.ts'
import { lockPhases } from './phases.ts'

const RULES: Record<string, string> = {
  central: 'The manager m1 grants the lock to one server at a time.',
  token: 'One token circles, also when nobody asks. Only its holder may enter.',
  ricartAgrawala: 'A server may enter once every other server has replied.',
}

export function ofLock(view: ElectionView, context: SuggestionContext): Headline {
  const { world, done } = context
  const { servers, holders, manager } = view
  const told = tell(view, world)
  const mends = repairs(world, told.about)
  const free = servers.filter((server) => hindrance(server) === null).map(({ id }) => id)
  const victim = holders[0] ?? manager?.id ?? free[Math.floor(free.length / 2)]
  return {
    ...told,
    phases: phasesInOrder(lockPhases(view, context, told.state === 'stuck'), ['before']),
    suggestions: [
      ...(told.state === 'stuck' ? mends : []),
      done.length > 0 &&
        mends.length === 0 &&
        holders[0] !== undefined &&
        crashOf(holders[0], `Crash ${holders[0]} inside`),
      done.length === 1 && mends.length === 0 && { control: 'start-all' },
      free[0] !== undefined && { label: `Let ${free[0]} ask`, commands: starts(view, free.slice(0, 1)) },
      ...mends,
      { control: 'start-all' },
      mends.length === 0 && victim !== undefined && crashOf(victim),
    ],
  }
}

function tell(view: ElectionView, world: WorldView): Headline {
  const { algorithm, holders, round, servers } = view
  const waiting = idsOf(waitersIn(view))
  const [why = '', waits] = [RULES[algorithm], waiting.length > 0 ? all(waiting, 'waits', 'wait') : null]
  if (holders.length > 1) {
    const text = `${few(holders)} are inside at the same time.`
    return view.blame === 'mistake' ? headlines.broken(text, why) : headlines.warning(text, why)
  }
  const turns = `${all(round.starters, 'has', 'have')} asked for the lock. One server at a time may enter.`
  const inside = servers.find(({ lock }) => lock.phase === 'inside')
  const leave = inside && timerOf(world, inside.id, 'leave')
  if (inside && leave)
    return headlines.waiting(turns, `${why} The holder leaves after a fixed time.`, { waitsUntil: leave.dueAt })
  if (inside)
    return headlines.stuck(
      `${inside.id} is ${inside.status}, but still holds the lock. ${waits ?? 'Nobody else can enter'}.`,
      `${why} Nobody has a timeout, because a silent holder may still be at work. It gives the lock up when it runs again.`,
      { isCertain: true, about: [inside.id] },
    )
  const halted = unread(view, world) ?? (round.isStuck ? inVain(view, waiting, world) : lostLock(view, world))
  if (halted !== null) return halted
  if (waits !== null || world.flights.some(({ type }) => type === 'Release')) return headlines.busy(turns, why)
  const stopped = world.processes.find(({ status }) => status !== 'up')
  if (stopped || world.cuts.length > 0) {
    const fault = stopped ? `${stopped.id} is ${stopped.status}` : 'the network is cut'
    const text = `The critical section is free, but ${fault}.`
    return headlines.calm(text, `${why} A message that is lost is never sent again.`)
  }
  if (!round.isOver || algorithm === 'token') return headlines.calm(why)
  return headlines.good(`The critical section is free again. That took ${costOf(view)}.`, why)
}

/** Servers wait, and nothing moves. A restart helps only if no message is lost. */
function inVain(view: ElectionView, waiting: readonly string[], world: WorldView): Headline {
  const { algorithm, round, servers } = view
  const why = `${RULES[algorithm]} No server has a timeout, and a lost message is never sent again.`
  const waits = all(waiting, 'waits', 'wait')
  const losses = round.hops.filter(({ fate }) => fate === 'lost')
  const lost =
    losses.findLast(({ type, from, to }) => waiting.includes(type === 'Request' ? from : to)) ?? losses.at(-1)
  const down = servers.find(({ status, lock }) => status === 'down' && (lock.hasToken || lock.deferred.length > 0))
  if (lost === undefined && down !== undefined)
    return headlines.stuck(`${waits} for ${down.id}, which is down.`, why, { about: [down.id] })
  const renewal = newToken(world)
  if (renewal !== null) return renewal
  // Neither a pause nor its sender's crash loses a message.
  const processes = world.processes.map((one) =>
    one.id === lost?.to && one.status === 'down' ? one : { ...one, status: 'up' as const },
  )
  const cause = lost && obstacleBetween({ ...world, processes }, lost.from, lost.to)
  const what = lost
    ? `${lost.from}’s ${lost.type.toLowerCase()} to ${lost.to} was lost`
    : 'a message that it needs will never come'
  return headlines.stuck(
    waiting.length > 1 && losses.length > 1
      ? `${waits} forever: ${lossesText(losses, world)}.`
      : `${waits} forever: ${what}${cause ? `, as ${cause}` : ''}.`,
    waiting.length > 1 ? null : subjects.headline('halted'),
    { isHopeless: true, why: `${why} So no restart and no healing helps.\n${lacksText(view)}`.trim() },
  )
}

/** The lost messages, after the faults that are still in their way. */
function lossesText(losses: readonly Hop[], { cuts, processes }: WorldView): string {
  const readers = [...new Set(losses.map(({ to }) => to))]
  const down = processes.flatMap(({ id, status }) => (status === 'down' && readers.includes(id) ? id : []))
  const isCut = losses.some((hop) => cuts.some(({ from, to }) => from === hop.from && to === hop.to))
  const faults = [
    ...(isCut ? ['the network is cut'] : []),
    ...(down.length > 0 ? [`${all(down, 'is', 'are')} down`] : []),
  ]
  const lost = `${losses.length} messages${readers.length === 1 ? ` to ${readers[0]}` : ''} were lost`
  return faults.length > 0 ? listOf([...faults, lost]) : `${lost}, and nobody sends them again`
}

/** Under Ricart–Agrawala, the replies that each waiting server lacks. */
function lacksText({ servers, algorithm }: ElectionView): string {
  if (algorithm !== 'ricartAgrawala') return ''
  const waiters = waitersIn({ servers })
  const lines = waiters.slice(0, 4).map(({ id, lock: { missing } }) => {
    const defer = servers.flatMap((one) => (one.lock.deferred.some(({ to }) => to === id) ? one.id : []))
    return `${id} has no reply from ${few(missing)}${defer.length > 0 ? ` (${all(defer, 'defers', 'defer')} it)` : ''}.`
  })
  const isTied = new Set(waiters.map(({ lock }) => lock.stamp)).size < waiters.length
  return `${lines.join(' ')}${isTied ? ' Of requests with equal timestamps, the lower id goes first.' : ''}`
}

/** The token or a release is lost, although nobody may be waiting yet. */
function lostLock({ algorithm, round, servers, manager }: ElectionView, world: WorldView): Headline | null {
  const why = `${RULES[algorithm]} A lost message is never sent again, and nobody has a timeout.`
  if (world.flights.length > 0 || world.processes.some(({ unsynced }) => unsynced > 0)) return null
  const lost = round.hops.findLast(({ fate }) => fate === 'lost')
  if (lost?.type === 'Token')
    return (
      newToken(world) ??
      headlines.stuck(
        `The token was lost on its way to ${lost.to}. Nobody can enter again.`,
        subjects.headline('halted'),
        { isHopeless: true, why },
      )
    )
  const holder = servers.find(({ id, lock }) => id === manager?.queue[0] && lock.phase === 'idle')
  if (holder === undefined || lost?.type !== 'Release') return null
  const text = `${holder.id}’s release was lost, so the manager never grants the lock again.`
  return headlines.stuck(text, why, { isHopeless: true })
}

function newToken(world: WorldView): Headline | null {
  const timer = (world.config as ElectionConfig).mistakes.newToken ? timerOf(world, 'n1', 'token') : undefined
  const why =
    'With this mistake, n1 takes a long silence for a lost token. If the token is only slow, there will be two.'
  return timer
    ? headlines.waiting('The token is lost. n1 will make a new one.', why, { waitsUntil: timer.dueAt })
    : null
}
