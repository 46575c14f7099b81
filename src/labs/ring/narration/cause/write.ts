import {
  type Event,
  hasSites,
  isLostTrip,
  names,
  type ProcessId,
  serverRow,
  type Trip,
  verb,
  who,
} from '../../../../kit/index.ts'
import { distinct } from '../../protocol/quorum.ts'
import type { Ring } from '../../types.ts'
import { type Exchange, placementIn, versionOf, type Write } from './exchange.ts'
import {
  type Asked,
  castServers,
  hasRoom,
  heldText,
  HUES,
  inBrackets,
  quorumText,
  requestText,
  whoseWrite,
  writeText,
} from './looks.ts'
import { type Arrival, arrivalsOf, changeOfOwners, diskLossOf, firstAt, ownsIn } from './spread.ts'

/** How much of a request is drawn. */
export interface Detail {
  /** Without its client, the coordinator's lane gets the client's marks. */
  hasClient: boolean
  hue?: number
}

/** The client's request and the reply. Returns where its result is marked. */
export function drawEnds({ trace, sketch }: Asked, exchange: Exchange, { hasClient, hue }: Detail) {
  const { request, asked, reply, coordinator } = exchange
  const event = request.completed ?? trace.end
  if (!hasClient && coordinator !== null) return { event, on: coordinator }
  for (const trip of asked)
    sketch.arrow(trip, trip.from === request.client ? requestText(exchange) : 'passes it on', { hue: hue ?? null })
  if (hasSites(trace.world) && request.completed && exchange.quorum.length > 0 && reply)
    sketch.wait(request.client, request.invoked, event)
  const message = reply?.message
  if (message?.type === 'Refusal')
    sketch.arrow(reply, message.unavailable ? 'unavailable' : exchange.sent.length > 0 ? 'timed out' : 'refused')
  else sketch.arrow(reply, message?.type === 'GetReply' ? heldText(message.versions) : 'saved')
  return { event, on: request.client }
}

/** The servers that a write is about: its owners, and the stand-ins that counted. */
export const serversOf = ({ wrote, sent, quorum, standIns }: Write): ProcessId[] =>
  distinct([wrote.process, ...quorum, ...sent.map(({ to }) => to).filter((id) => !standIns.includes(id))])

interface WriteDetail extends Detail {
  /** The servers whose copies are drawn. */
  servers: readonly ProcessId[]
  /** The last step of the explanation. */
  end: Event<Ring>
}

/** A write's copies, and what its client was told. Those that were confirmed in time are outlined. */
export function drawWrite(asked: Asked, write: Write, detail: WriteDetail): void {
  const { sketch } = asked
  const { request, wrote, quorum, reply, config } = write
  const hue = detail.hue ?? HUES.write
  const isAnswered = request.completed !== null && request.completed.seq <= detail.end.seq
  sketch.show(wrote.process, ...quorum.filter((id) => detail.servers.includes(id)))
  const { event, on } = drawEnds(asked, isAnswered ? write : { ...write, reply: null }, { ...detail, hue })
  const copy = request.what.type === 'delete' ? 'delete' : 'copy'
  for (const trip of write.sent.filter(({ to }) => detail.servers.includes(to)))
    sketch.arrow(trip, hintFor(trip) === null ? copy : `hint for ${who(hintFor(trip))}`, { hue })
  markMistakes(asked, write)
  const does = detail.hasClient ? '' : `${who(request.client)}: ${requestText(write)}`
  if (!isAnswered || reply === null || quorum.length === 0) {
    const fate = isAnswered ? 'is not confirmed, but nobody undoes it' : 'is still on its way to the other copies'
    sketch.mark(wrote, does, { tell: `${who(wrote.process)} stores ${whoseWrite(write)}. It ${fate}.` })
    return isAnswered ? sketch.mark(event, 'not confirmed', { on }) : undefined
  }
  const rule = inBrackets(quorumText(write))
  const saved = detail.hasClient ? event : reply.sent
  sketch.outline(quorum, wrote, reply.sent, `confirmed${rule}`)
  markStandIn(asked, write)
  const tell = `${whoseWrite(write)} is saved once ${verb(quorum, 'confirms', 'confirm')} it${rule}.`
  const mistake = config.mistakes.weakQuorum && 'weakQuorum'
  sketch.mark(request.completed === detail.end ? event : saved, detail.hasClient ? 'saved' : `${does}, saved`, {
    on,
    verdict: 'fine',
    tell: mistake ? `${tell} By mistake, each write and each read waits for only one server.` : tell,
    mistake,
  })
}

const hintFor = ({ message }: Trip<Ring>): ProcessId | null =>
  message.type === 'WriteReplica' ? message.hintFor : null

function markMistakes({ sketch }: Asked, { wrote, owners, config, key, request }: Write): void {
  const twice = owners.find((id, i) => owners.indexOf(id) < i)
  if (twice !== undefined)
    sketch.mark(wrote, `${who(twice)} counts twice`, {
      mistake: 'tokensNotServers',
      shows: [serverRow('owners', owners, (id) => id === twice && 'decides')],
      tell: `The mistake counts positions on the ring, not servers. Several of the next positions are ${who(twice)}’s, so its one disk counts for each.`,
    })
  if (config.mistakes.noTombstones && request.what.type === 'delete')
    sketch.mark(wrote, 'erases it, no tombstone', {
      mistake: 'noTombstones',
      tell: `Tombstones are off, so ${who(wrote.process)} erases ${key} and keeps no record of the delete.`,
    })
}

function markStandIn({ sketch }: Asked, { standIns, quorum, sent, wrote, key, config }: Write): void {
  const counted = standIns.filter((id) => quorum.includes(id))
  const hints = sent.filter((trip) => counted.includes(trip.to) && hintFor(trip) !== null && trip.fate === 'arrived')
  const [hint] = hints
  if (counted.length === 0) return
  const owners = counted.includes(wrote.process) ? [] : distinct(hints.flatMap((trip) => hintFor(trip) ?? []))
  const stands = `${verb(counted, 'does', 'do')} not own ${key}, and only ${counted[1] ? 'stand' : 'stands'} in`
  const tell = `${stands}${owners[0] ? ` for ${names(owners)}` : ''} (a sloppy quorum).`
  if (!hint?.end || !config.mistakes.dropHints) return sketch.mark(hint?.end ?? wrote, 'only stands in', { tell })
  sketch.mark(hint.end, 'confirms, but drops the hint', {
    mistake: 'dropHints',
    tell: `${tell} With this mistake, ${who(hint.to)} confirms the hint and stores nothing.`,
  })
}

/**
 * The faults because of which the write's own copies did not reach these servers, or did not stay there. Makes steps of
 * a lost disk and of a change of the owners. The caller makes the step of the returned faults.
 */
export function markGaps(asked: Asked, write: Write, servers: readonly ProcessId[], until: Event<Ring>) {
  const { trace, sketch } = asked
  const { key, wrote, owners, sent } = write
  const arrivals = arrivalsOf(trace, write).filter(({ event }) => event.seq <= until.seq)
  const faults: (Event<Ring> | Trip<Ring>)[] = []
  const losses: Event<Ring>[] = []
  for (const server of servers) {
    const arrival = firstAt(arrivals, server)
    const loss = arrival && diskLossOf(trace, write, arrival, until)
    const trip = sent.find(({ to }) => to === server)
    const change = !trip && !owners.includes(server) && changeOfOwners(trace, key, server, until)
    if (loss) losses.push(loss)
    else if (change) {
      const isOwner = ownsIn(trace.worldAfter(until), key, server)
      const tell = isOwner
        ? `That makes ${who(server)} an owner of ${key}, which it does not have yet.`
        : `So ${who(server)} stops being an owner of ${key}, and misses ${writeText(write)}.`
      sketch.fault(change, { on: server, tell })
      sketch.mark(change, isOwner ? 'becomes an owner' : 'stops being an owner', { on: server })
    } else if (trip && isLostTrip(trip)) faults.push(trip)
    else if (trip || owners.includes(server))
      faults.push(...trace.faultsAround(trace.worldAfter(trip?.sent ?? wrote), wrote.process, [server]))
  }
  sketch.fault(losses, { tell: `${losses[1] ? 'The copies are' : 'Its copy is'} gone.` })
  for (const loss of losses) if (loss.type === 'crashed') sketch.mark(loss, 'it was not on disk')
  return faults
}

/** A write, and the faults because of which the servers `behind` missed it. `others` also take part in what follows. */
export function drawMissedWrite(
  asked: Asked,
  write: Write,
  behind: readonly ProcessId[],
  end: Event<Ring>,
  others: readonly ProcessId[] = [],
): void {
  const { trace, sketch } = asked
  const { key, wrote, quorum } = write
  const servers = distinct([wrote.process, ...quorum, ...behind, ...others])
  const { owners } = placementIn(trace.worldAfter(end), key)
  castServers(asked, { key, owners, exchanges: [write], write: versionOf(write) })
  drawWrite(asked, write, { hasClient: hasRoom([write], servers), servers, end })
  sketch.show(...behind)
  sketch.fault(markGaps(asked, write, behind, end))
}

/** The messages by which a write reached a server after its own copies had gone out. */
export function drawWay(asked: Asked, arrivals: readonly Arrival[], last: Arrival, hue = HUES.write): void {
  const { trip, how } = last
  if (trip === null) return
  asked.sketch.arrow(trip, last.isHint && how === 'copy' ? `hint for ${who(hintFor(trip))}` : how, { hue })
  const earlier = arrivals.find(({ server, event }) => server === trip.from && event.seq < trip.sent.seq)
  if (earlier) drawWay(asked, arrivals, earlier, hue)
}

/** Why a write counts as saved, although some owners may lack it. */
export function drawSavedWrite(asked: Asked, write: Write, end: Event<Ring>): void {
  const { sketch } = asked
  const { key, wrote, owners, quorum, sent, config } = write
  const servers = serversOf(write)
  const absent = distinct(owners).filter((id) => !quorum.includes(id))
  const isSent = (id: ProcessId) => sent.some((trip) => trip.to === id && !isLostTrip(trip) && trip.end !== null)
  const missing = absent.filter((id) => !isSent(id))
  const faults = markGaps(asked, write, missing, wrote)
  castServers(asked, { key, owners, exchanges: [write], write: versionOf(write) })
  drawWrite(asked, write, { hasClient: hasRoom([write], distinct([...quorum, ...missing.slice(0, 1)])), servers, end })
  const without = sketch.fault([...faults, ...write.asked.filter(isLostTrip)]) && missing.length > 0
  sketch.ask(`Why is ${writeText(write)} saved${without ? ` without ${names(missing)}` : ''}?`)
  const belongs = config.layout === 'replicas' ? 'is copied to' : 'belongs on'
  const next = write.coming ? ` Its next owners, ${names(write.coming)}, need a quorum too.` : ''
  const isTombstone = versionOf(write).value === null && !config.mistakes.noTombstones
  const does = isTombstone ? 'writes a tombstone, which outranks the old copies of the value' : 'coordinates the write'
  sketch.mark(wrote, '', {
    tell: `${who(wrote.process)} ${does}. ${key} ${belongs} ${names(distinct(owners))}.${next}`,
  })
}
