import {
  type Event,
  names,
  plural,
  type ProcessId,
  type StateRow,
  type Trip,
  valueRow,
  who,
} from '../../../../kit/index.ts'
import { newerWrite, stampOf } from '../../protocol/stamps.ts'
import type { Gossip } from '../../types.ts'
import { holdsBeliefs } from '../../view-model/beliefs.ts'
import { newestRumour } from '../../view-model/spread.ts'
import { readIn } from '../request-in.ts'
import { drawAbsence, drawLost } from './absence.ts'
import { drawLoss } from './faults.ts'
import { type Asked, BLUE, drawHops, liveIn } from './parts.ts'
import { drawRivals, stampRows } from './rivals.ts'
import {
  cutBefore,
  drawHindrance,
  hopLabel,
  isAntiEntropy,
  knows,
  missedBy,
  pathTo,
  type Spread,
  spreadOf,
  spreads,
  startText,
  textOf,
  valuesOf,
} from './spread.ts'

/** What has become of a piece of news, at one server or in the cluster. */
export function drawNews(asked: Asked, rumour: string, server?: ProcessId): void {
  const { trace, sketch, world } = asked
  const spread = spreadOf(asked, rumour)
  if (spread === undefined) return
  const servers = world.ids('server').filter((id) => holdsBeliefs(world.state(id)))
  const holders = servers.filter((id) => knows(world, id, rumour))
  if (holders.length === 0) return drawLost(asked, spread)
  const newest = newestRumour(world, server === undefined ? servers : [server]) ?? rumour
  if (stampOf(rumour) !== null && newest !== rumour && newerWrite(rumour, newest) === newest)
    return drawRivals(asked, rumour, server)
  const lacking = servers.filter((id) => !holders.includes(id))
  const isBlocked = (id: ProcessId) => world.status(id) !== 'up' || holders.every((one) => world.isCut(one, id))
  const isSpreading = liveIn(world).some((id) => spreads(world, id, rumour)) && !lacking.every(isBlocked)
  const heard = trace.notes('hears', { note: { rumour }, until: asked.until })
  const last = heard.findLast(({ process }) => holders.includes(process))?.process
  const missed = lacking.find((id) => !isBlocked(id)) ?? lacking[0]
  const target = server ?? (isSpreading ? (last ?? missed) : (missed ?? last)) ?? spread.told.process
  sketch.bars(valuesOf(trace, spread, target))
  if (!holders.includes(target)) return drawAbsence(asked, spread, target)
  const count = `${holders.length} of ${servers.length}`
  drawArrival(asked, spread, target, server === undefined ? count : null)
  if (server === undefined && last !== undefined)
    sketch.ask(`Why do ${lacking[0] ? count : 'all'} servers know ${spread.text}?`)
}

/** The hops by which news reached a server, and what held it up. `count` says how many servers know it by then. */
function drawArrival(asked: Asked, spread: Spread, target: ProcessId, count: string | null): void {
  const { trace, sketch, until } = asked
  const { text, told, rumour } = spread
  const path = pathTo(trace, rumour, target, until.seq + 1)
  const last = path.at(-1)
  sketch.ask(`Why does ${who(target)} know ${text}?`)
  sketch.show(told.process, target)
  const pulls = trace.worldAfter(told).config.rumourMode === 'pull'
  const rule = pulls ? 'Each server asks others at random for news' : 'Each server that knows it tells others at random'
  sketch.mark(told, `gets ${text}`, { tell: `${startText(trace, spread)}. ${rule}.` })
  if (!last?.end) return
  const hindrance = drawHindrance(asked, spread, target, last.end)
  const crossing = hindrance === 'cut' ? crossingOf(asked, spread, path) : undefined
  const drawn = crossing && !path.slice(-3).includes(crossing) ? [crossing, last] : path.slice(-3)
  drawHops(asked, path, drawn, hopLabel(spread))
  const known = [told.process, ...drawn.map(({ from }) => from)]
  const missed = missedBy(spread, target, known, last.sent.seq)
  if (known.includes(missed[0]?.from ?? '') || (hindrance === null && isAntiEntropy(last))) {
    if (hindrance === null) drawLoss(asked, missed, target)
    sketch.arrow(missed, text, { hue: BLUE })
  }
  if (crossing?.end && crossing !== last)
    sketch.mark(crossing.end, 'crosses over', {
      tell: `After the heal, ${who(crossing.to)} hears it from ${who(crossing.from)}${isAntiEntropy(crossing) ? ', by anti-entropy' : ''}.`,
    })
  const losses = count && hindrance === null ? drawPacketLoss(asked, spread, known) : []
  const between = path.slice(0, -1).map(({ to }) => to)
  const how = isAntiEntropy(last)
    ? `in an exchange of all news with ${who(last.from)} (anti-entropy)`
    : between.length > 0
      ? `by way of ${between.length > 4 ? plural(between.length, 'server') : names(between)}`
      : `from ${who(last.from)}`
  const old = stampOf(rumour) === null ? null : trace.worldBefore(last.end).state(target)?.newestWrite
  const time = sketch.between(told, last.end)
  sketch.mark(last.end, count ? `${count} know, after ${time}` : `hears it after ${time}`, {
    verdict: 'fine',
    tell: `${who(target)} hears it ${how}.${old ? ` Its timestamp beats that of ${textOf(trace, old)}.` : ''}`,
    shows: old ? stampRows(trace, rumour, old) : losses,
  })
}

/** The hop of a path that took a link which the cut had blocked. */
function crossingOf({ trace }: Asked, spread: Spread, path: readonly Trip<Gossip>[]): Trip<Gossip> | undefined {
  const last = path.at(-1)
  if (!last?.end) return undefined
  const { cut, world } = cutBefore(trace, spread, last.to, last.end)
  return path.find(
    ({ from, to, arrival }) => arrival > (cut?.seq ?? 0) && world.has(from) && world.has(to) && world.isCut(from, to),
  )
}

/** One copy that packet loss took, and a card that counts them all. Empty if it took none. */
function drawPacketLoss(asked: Asked, { copies, text }: Spread, known: readonly ProcessId[]): StateRow[] {
  const sent = copies.filter((trip) => !isAntiEntropy(trip))
  const lost = sent.filter(({ fate }) => fate === 'loss')
  const example = lost.find(({ from }) => known.includes(from)) ?? lost[0]
  if (example === undefined) return []
  drawLoss(asked, [example], example.from)
  asked.sketch.arrow(example, text, { hue: BLUE })
  return [valueRow('copies sent', sent.length), valueRow('lost', lost.length)]
}

/** Why a read got its answer. */
export function drawRead(asked: Asked, event: Event<Gossip>): void {
  const { trace, sketch } = asked
  const line = trace.told(event)
  const read = line && readIn(line)
  if (!read) return
  const { server, answer, missing } = read
  const latest = trace.lastNote('tells', { before: event })?.note.rumour
  const rumour = missing ?? (latest && stampOf(latest) !== null ? latest : (answer ?? latest))
  if (rumour && spreadOf(asked, rumour) === undefined) return
  if (rumour) drawNews(asked, rumour, server)
  const value = answer === null ? 'nothing' : textOf(trace, answer)
  const isOld = rumour !== undefined && rumour !== answer
  sketch.ask(`Why does ${who(server)} answer ${value}${isOld ? `, not ${textOf(trace, rumour)}` : ''}?`)
  sketch.mark(event, `answers ${value}`, {
    verdict: isOld ? 'allowed' : 'fine',
    tell: `${who(server)} answers from its own memory, and asks nobody.${rumour ? '' : ' Nobody has written anything.'}`,
  })
}
