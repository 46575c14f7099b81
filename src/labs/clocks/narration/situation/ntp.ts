import {
  crashOf,
  type Headline,
  headlines,
  MS,
  obstacle,
  phasesInOrder,
  repairs,
  type SuggestionContext,
  timerOf,
  who,
  type WorldView,
} from '../../../../kit/index.ts'
import { type ClocksConfig, isChained } from '../../protocol/config.ts'
import { clockSettings } from '../../view-model/controls.ts'
import { errorText, isOff, spanText } from '../../view-model/times.ts'
import type { ClocksView, FriendView } from '../../view-model/view-types.ts'
import { obstacles } from '../../view-model/words.ts'
import { asks } from '../subjects.ts'
import { exchangePhases, isPolling } from './phases.ts'

const ASK = { control: 'ask-time' }

export function ofNtp(view: ClocksView, context: SuggestionContext): Headline {
  const { world, selected, done } = context
  const { friends, timeServers, dial } = view
  const friend = (friends.find(({ id }) => id === selected) ?? friends[0]) as FriendView
  const hasRestarted = done.some((one) => one.type === 'restart' && one.process === friend.id)
  const isReset = hasRestarted && friend.status === 'up' && friend.estimate === null && isOff(friend.ahead, dial)
  const error = errorText(friend.ahead, dial)
  const clock = isReset
    ? `The restart left ${who(friend.id)}’s clock ${error}`
    : `${who(friend.id)}’s clock is ${error}`
  const now = tell(view, friend, world, clock)
  const phases = phasesInOrder(exchangePhases(view, friend, context, isExchanging(friend, world)), ['ask'])
  const isRoutine = now.state !== 'waiting' && isPolling(friend, context)
  const told = { about: [friend.id], ...now, phases, isRoutine }
  const [server] = timeServers
  if (told.state === 'stuck' || server === undefined)
    return { ...told, suggestions: repairs(world, [friend.id, ...timeServers.map(({ id }) => id)]) }
  const [fast, , right] = clockSettings(server, dial)
  const [wrong] = clockSettings(friend, dial)
  const slow = told.state !== 'busy' && { control: 'ask-slowly', label: 'Send a slow request' }
  const isWrong = (ahead: number) => Math.abs(ahead) > 50 * MS
  return {
    ...told,
    suggestions: [
      (told.state === 'waiting' || (told.state === 'calm' && isWrong(friend.ahead - server.ahead))) && ASK,
      isWrong(server.ahead) && right && { label: 'Set the server right', commands: [right.command] },
      !done.some(({ type }) => type === 'link') && slow,
      !isWrong(server.ahead) && fast && { label: 'Set the server wrong', commands: [fast.command] },
      !isWrong(friend.ahead) && wrong && { label: `Make ${who(friend.id)}’s clock fast`, commands: [wrong.command] },
      slow,
      server.status === 'up' && crashOf(server.id),
    ],
  }
}

/** What keeps the time from this friend: an obstacle to every server, or one anywhere in a chain. */
export function blockage({ timeServers }: ClocksView, id: string, world: WorldView): string | null {
  const ids = timeServers.map((server) => server.id)
  if (isChained(world.config as ClocksConfig))
    return ids.map((one, i) => obstacle(world, ids[i + 1] ?? id, one)).find(Boolean) ?? null
  const all = ids.map((one) => obstacles(world, id, one))
  return all.includes(null) ? null : all.length === 1 ? (all[0] ?? null) : 'no time server is in reach'
}

const isExchanging = ({ id }: FriendView, { flights, processes }: WorldView): boolean =>
  flights.some(({ from, to }) => from === id || to === id) ||
  processes.some(({ timers }) => timers.some(({ timer }) => timer.startsWith('reply ')))

function tell(view: ClocksView, friend: FriendView, world: WorldView, clock: string): Headline {
  const { id, status, ahead, bound } = friend
  const name = who(id)
  const subject = asks('time', [], id)
  if (status !== 'up') {
    const why = 'The hardware clock runs on. NTP’s correction is only in memory, so a crash loses it.'
    return headlines.stuck(`${name} is ${status}, and cannot ask for the time.`, why, { isCertain: true })
  }
  const blocked = blockage(view, id, world)
  const effect = isChained(world.config as ClocksConfig) ? 'The chain is broken' : 'New requests fail'
  if (blocked !== null) return headlines.stuck(`${clock}. ${effect}: ${blocked}.`, subject)
  if (isExchanging(friend, world)) {
    const why = `${name} cannot see that error. The reply says the time at the server, and ${name} adds half of the round trip.`
    return headlines.busy(`${clock}. ${name} asks for the time.`, why)
  }
  const isOutside = view.timeServers.every((server) => Math.abs(ahead - server.ahead) > (bound ?? -1))
  const poll = timerOf(world, id, 'poll')
  const isLost = friend.asking.length === view.timeServers.length
  if (poll === undefined || !(isLost || isOutside) || friend.estimate?.low === null) return result(view, friend, clock)
  const text = `${clock}. ${isLost ? `No reply came, so ${name} asks again` : `${name} will find out`} at the next poll.`
  return headlines.waiting(text, subject, { waitsUntil: poll.dueAt })
}

/** What the latest reply has achieved. */
function result({ timeServers, dial }: ClocksView, friend: FriendView, clock: string): Headline {
  const { ahead, bound, estimate, exchanges } = friend
  const name = who(friend.id)
  const subject = asks('time', [], friend.id)
  if (estimate?.low === null)
    return headlines.warning(`The time servers disagree, so ${name} sets nothing. ${clock}.`, subject)
  if (bound === null) return headlines.calm(`${clock}. Without a reply, ${name} knows no error bound.`, subject)
  const span = spanText(bound, dial)
  if (Math.abs(ahead) > bound)
    return headlines.warning(`${clock}, but ${name} believes that it is within ${span}.`, subject)
  const [t0 = 0, t1 = 0, t2 = 0, t3 = 0] = exchanges[0]?.trueAt ?? []
  const there = t1 - t0
  const back = t3 - t2
  const isFooled = Math.abs(there - back) >= 20 * MS && Math.abs((there - back) / 2 - ahead) < 10 * MS
  if (isFooled && isOff(ahead, dial) && !isOff(timeServers[0]?.ahead ?? 0, dial)) {
    const text = `${clock}: the ${there > back ? 'slow' : 'quick'} request took ${spanText(there, dial)}, and the reply ${spanText(back, dial)}.`
    return headlines.warning(text, subject)
  }
  const tone = isOff(ahead, dial) ? 'plain' : 'good'
  return headlines.calm(`${clock}. ${name} only knows that it is within ${span}.`, subject, { tone })
}
