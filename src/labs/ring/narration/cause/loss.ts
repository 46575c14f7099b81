import { type Event, names, type ProcessId, serverRow, valueRow, verb, who } from '../../../../kit/index.ts'
import { isLastWrite } from '../../protocol/config.ts'
import { distinct } from '../../protocol/quorum.ts'
import { covers, isLater } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { commonView } from '../../view-model/cluster.ts'
import { viewKeys } from '../../view-model/key-view.ts'
import { keysText } from '../situation/words.ts'
import { drawOverruled, drawOverwritten, type Sequel } from './conflict.ts'
import { isSame, placementIn, versionOf, type Write, writeOf } from './exchange.ts'
import { drawLateCopy } from './late-copy.ts'
import { type Asked, castServers, hasRoom, HUES, valueText, writeText } from './looks.ts'
import {
  type Arrival,
  arrivalsOf,
  changeOfOwners,
  copiesOf,
  diskLossOf,
  firstAt,
  hasWrite,
  heldBy,
  lieOf,
} from './spread.ts'
import { drawWay, drawWrite, markGaps, serversOf } from './write.ts'

/** Why no read can find a write any more. False if nothing in the trace has taken it away. */
export function drawLoss(asked: Asked, write: Write, sequel: Sequel): boolean {
  if (write.request.what.type === 'delete' && write.config.mistakes.noTombstones)
    return drawComeback(asked, write, sequel)
  if (drawLateCopy(asked, write, sequel.end)) return true
  const winner = winnerOver(asked, write, sequel.end)
  if (winner) drawOverruled(asked, write, winner, sequel)
  return winner !== undefined || drawOverwritten(asked, write, sequel) || drawLostCopies(asked, write, sequel)
}

/** The latest write that has lost to this one by its timestamp alone. */
export function loserTo({ trace }: Asked, winner: Write, end: Event<Ring>): Write | undefined {
  const beaten = trace
    .notes('overruled', { until: end, note: { key: winner.key } })
    .findLast(({ note }) => isSame(note.by, versionOf(winner)))
  return writeOf(trace, winner.key, beaten?.note.lost)
}

/** The write whose later timestamp has beaten this one. */
function winnerOver({ trace }: Asked, write: Write, end: Event<Ring>): Write | undefined {
  const world = trace.worldAfter(end)
  const lost = versionOf(write)
  if (!isLastWrite(world.config)) return undefined
  const noted = trace.firstNote('overruled', { until: end, note: { key: write.key, lost: { stamp: lost.stamp } } })
  const held = copiesOf(world, write.key).flatMap(({ clock, siblings }) => (covers(clock, lost.dot) ? siblings : []))
  return writeOf(trace, write.key, noted?.note.by ?? held.find((version) => isLater(version, lost, world)))
}

/** How a server's copy stopped counting. */
interface Fate {
  server: ProcessId
  event: Event<Ring>
  label: string
}

function fateOf({ trace }: Asked, write: Write, arrival: Arrival, end: Event<Ring>): Fate[] {
  const { server } = arrival
  const loss = diskLossOf(trace, write, arrival, end)
  const removal = trace.firstNote('removed', { note: { server }, until: end, after: write.wrote })
  if (removal && removal.seq < (loss?.seq ?? Infinity))
    return [{ server, event: trace.trigger(removal), label: 'removed' }]
  if (loss?.type === 'wiped') return [{ server, event: loss, label: 'disk wiped' }]
  if (loss) return [{ server, event: loss, label: lieOf(trace, server, loss) ? 'its disk lied' : 'not on disk yet' }]
  const world = trace.worldAfter(end)
  const isStranded =
    !arrival.isHint && !placementIn(world, write.key).owners.includes(server) && hasWrite(world, server, write)
  const change = isStranded && changeOfOwners(trace, write.key, server, end)
  return change ? [{ server, event: change, label: 'stops being an owner' }] : []
}

function drawLostCopies(asked: Asked, write: Write, { end, read }: Sequel): boolean {
  const { trace, sketch } = asked
  const { key, request } = write
  const arrivals = arrivalsOf(trace, write).filter(({ event }) => event.seq <= end.seq)
  const firsts = arrivals.filter((one, i) => arrivals.findIndex(({ server }) => server === one.server) === i)
  const fates = firsts.flatMap((one) => fateOf(asked, write, one, end)).toSorted((a, b) => a.event.seq - b.event.seq)
  const last = fates.at(-1)
  if (last === undefined) return false
  const holders = fates.map(({ server }) => server)
  const missing = distinct(write.owners).filter((id) => !firsts.some(({ server }) => server === id))
  const exchanges = read ? [write, read] : [write]
  const servers = distinct([...serversOf(write), ...holders])
  const owners = read?.owners ?? placementIn(trace.worldBefore(last.event), key).owners
  castServers(asked, { key, owners, exchanges, write: versionOf(write) })
  drawWrite(asked, write, { hasClient: hasRoom(exchanges, [...servers, ...(read?.quorum ?? [])]), servers, end })
  const lies = fates.flatMap(({ server, event }) => (event.type === 'crashed' && lieOf(trace, server, event)) || [])
  sketch.fault([...lies, ...markGaps(asked, write, missing, write.wrote)])
  for (const one of firsts) if (holders.includes(one.server)) drawWay(asked, arrivals, one)
  for (const { server, event, label } of fates) sketch.mark(event, label, { on: server })
  for (const drop of trace.notes('droppedCopies', { process: servers, after: write.wrote, before: last.event }))
    if (drop.note.keys.includes(key)) sketch.mark(drop, 'drops its copy')
  const earlier = fates.slice(0, -1).map(({ event }) => event)
  sketch.fault(earlier, { on: holders[0] })
  const lie = last.event.type === 'crashed' ? 'The write was not on its disk yet. ' : ''
  const others = holders[1]
    ? `Only ${names(holders)} had ${writeText(write)}.`
    : `${verb(holders, 'had', 'had')} the only copy of ${writeText(write)}.`
  const tell = `${lie}${others}${read ? '' : alsoLost(asked, key, last)}`
  if (!sketch.fault(last.event, { on: last.server, tell })) sketch.mark(last.event, '', { on: last.server, tell })
  const saved = write.quorum.length > 0 && request.what.type === 'put' ? 'the saved ' : ''
  sketch.ask(`Why is ${saved}${writeText(write)} lost?`)
  const verdict = request.verdict ?? 'allowed'
  const shows = [serverRow('copies', holders, 'struck')]
  sketch.mark(last.event, `${last.label}: ${holders[1] ? 'last' : 'only'} copy`, { on: last.server, verdict, shows })
  if (!read && asked.headline === null && end.at > last.event.at)
    sketch.mark(end, 'lost', { on: last.server, tell: 'No owner has it any more.' })
  return true
}

/** Names the other keys that no other server had. */
function alsoLost({ trace }: Asked, key: string, { server, event }: Fate): string {
  const world = trace.worldBefore(event)
  const others = viewKeys(world, commonView(world)).filter(
    (one) => one.key !== key && one.copies.every((copy) => copy.server === server),
  )
  return others[0] ? ` The same goes for ${keysText(others)}.` : ''
}

/** A value from before a delete, and how it came back to the servers that had erased it. */
function returnsAfter({ trace }: Asked, deletion: Write, end: Event<Ring>, server: ProcessId | undefined) {
  const { key, wrote } = deletion
  const world = trace.worldAfter(end)
  const copies = arrivalsOf(trace, deletion).filter(({ how, isHint }) => how === 'copy' && !isHint)
  const held = distinct([server ?? [], world.ids('server')].flat()).flatMap((id) => heldBy(world, id, key))
  for (const version of distinct(held.flatMap(({ siblings }) => siblings))) {
    const old = version.value === null ? undefined : writeOf(trace, key, version)
    if (old === undefined || old.wrote.seq > wrote.seq) continue
    const arrivals = arrivalsOf(trace, old).filter(({ event }) => event.seq <= end.seq)
    const returns = distinct(copies.flatMap((copy) => firstAt(arrivals, copy.server, copy.event.seq) ?? []))
    if (returns[0]) return { old, returns: returns.toSorted((a, b) => a.event.seq - b.event.seq) }
  }
  return undefined
}

/** Without a tombstone, a repair takes the deleted value for a write that was missed. */
function drawComeback(asked: Asked, deletion: Write, { end, read, server }: Sequel): boolean {
  const { sketch } = asked
  const { key, wrote, owners } = deletion
  const { old, returns = [] } = returnsAfter(asked, deletion, end, server) ?? {}
  const [back] = returns
  if (!old || !back?.trip) return false
  const source = back.trip.from
  const value = valueText(versionOf(old))
  const exchanges = read ? [deletion, read] : [deletion]
  const servers = distinct([...serversOf(deletion), source])
  castServers(asked, { key, owners, exchanges, rival: versionOf(old) })
  drawWrite(asked, deletion, { hasClient: hasRoom(exchanges, servers), servers, end })
  sketch.fault(markGaps(asked, deletion, [source], wrote), { tell: `So ${who(source)} misses the delete.` })
  const isHint = back.trip.message.type === 'HandOff' && back.trip.message.why === 'hint'
  sketch.mark(wrote, isHint ? `its hint keeps ${value}` : `misses it, keeps ${value}`, {
    on: source,
    tell: isHint && `${who(source)} keeps ${value} as a hint, which no delete erases.`,
  })
  for (const { trip, how } of returns) sketch.arrow(trip, `${value}, by ${how}`, { hue: HUES.rival })
  const shown = returns.find((one) => one.server === server) ?? (read ? back : (returns.at(-1) ?? back))
  const { event, server: taker, trip } = shown
  const from = trip?.from ?? source
  sketch.ask(`Why is the deleted ${key} back?`)
  sketch.mark(event, 'looks like a missed write', {
    verdict: deletion.request.verdict ?? 'broken',
    shows: [valueRow(who(taker), 'no record', 'lacks'), valueRow(who(from), value, 'decides', HUES.rival)],
    tell: `${who(taker)} cannot tell a delete from a write that it missed, so it takes ${key} = ${versionOf(old).value} from ${who(from)}.`,
  })
  if (!read && !server && asked.headline === null && end.at > event.at)
    sketch.mark(end, '', { on: taker, tell: `The deleted ${value} is back.` })
  return true
}
