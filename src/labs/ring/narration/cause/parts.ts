import {
  type Event,
  type Holding,
  type Inquiry,
  isLostTrip,
  names,
  type ProcessId,
  type Trip,
  verb,
  who,
  type World,
} from '../../../../kit/index.ts'
import { acksNeeded, answersNeeded } from '../../protocol/config.ts'
import { levelOf } from '../../protocol/levels.ts'
import { type Dot, sameDot, type Versions } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { copyOn } from '../../view-model/cluster.ts'
import { values, valuesText } from '../labels.ts'
import { hintsOf } from '../stand-ins.ts'
import type { Exchange } from './exchange.ts'

/** The colours of the write in question, of a rival, and of both as siblings. Older values are grey. */
export const HUES = { write: 1, rival: 4, both: 7 }

export const includes = ({ siblings }: Versions, dot: Dot | undefined): boolean =>
  dot !== undefined && siblings.some((version) => sameDot(version.dot, dot))

/** What each server has of a key: its copy, or a hint. */
export function holdingOf(key: string, write?: Dot, rival?: Dot) {
  const hueOf = (versions: Versions) =>
    includes(versions, rival)
      ? includes(versions, write)
        ? HUES.both
        : HUES.rival
      : includes(versions, write)
        ? HUES.write
        : null
  return (world: World<Ring>, id: ProcessId): Holding | null => {
    if (!world.ids('server').includes(id)) return null
    const copy = copyOn(world, id, key)
    const hint = hintsOf(world, key).find(({ keeper }) => keeper === id)
    if (copy === null && hint !== undefined)
      return {
        label: `hint for ${who(hint.owner)}: ${valuesText(hint.versions)}`,
        hue: hueOf(hint.versions),
        kind: 'holds',
      }
    if (copy === null) return { label: `no ${key}`, hue: null, kind: 'lacks' }
    const text = valuesText(copy)
    return { label: text === 'none' ? `${key} deleted` : `${key} = ${text}`, hue: hueOf(copy), kind: 'holds' }
  }
}

export const textOf = ({ request: { what }, key }: Exchange): string =>
  what.type === 'put' ? `${key} = ${what.value}` : what.type === 'delete' ? `delete ${key}` : `read ${key}`

/** ` (W = 2)`, as the setting was at that time. Empty where quorums are not set. */
export function quorumText({ trace }: Inquiry<Ring>, { begun, request }: Exchange): string {
  const { config } = trace.worldAfter(begun ?? request.invoked)
  if (config.layout !== 'ring') return ''
  return request.what.type === 'get'
    ? ` (R = ${levelOf(config, 'r') || answersNeeded(config)})`
    : ` (W = ${levelOf(config, 'w') || acksNeeded(config)})`
}

/** The name of a consistency level is too long for a label. */
const brief = (rule: string): string => (/\d/.test(rule) ? rule : '')

/** How much of a request is drawn. Without its client, the coordinator's lane gets the client's marks. */
export interface Detail {
  hasClient: boolean
  hue?: number
}

/** The client's request and the reply. Returns where its result is marked. */
export function drawEnds(
  { trace, sketch }: Inquiry<Ring>,
  exchange: Exchange,
  { hasClient, hue }: Detail,
): { event: Event<Ring>; on: ProcessId } {
  const { request, asked, reply, coordinator } = exchange
  const { client, completed, verdict } = request
  if (!hasClient && coordinator !== null && reply !== null) return { event: reply.sent, on: reply.from }
  const outcome = completed?.outcome
  for (const trip of asked)
    sketch.arrow(trip, trip.from === client ? textOf(exchange) : 'passes it on', { hue: hue ?? null })
  const isGood = outcome?.type === 'written' || outcome?.type === 'read'
  const label =
    outcome?.type === 'read'
      ? values(outcome.values)
      : reply?.message.type === 'Refusal'
        ? reply.message.maybe
          ? 'timed out'
          : 'refused'
        : reply?.message.type === 'GetReply'
          ? valuesText(reply.message.versions)
          : 'saved'
  sketch.arrow(reply, label, { verdict: isGood ? (outcome.type === 'read' && verdict) || 'fine' : null })
  return { event: completed ?? trace.end, on: client }
}

/** A write's copies. Those that were confirmed in time are outlined, in place of their acks. */
export function drawWrite(inquiry: Inquiry<Ring>, write: Exchange, detail: Detail, note = ''): void {
  const { sketch } = inquiry
  const { request, sent, quorum, begun, reply } = write
  const hue = detail.hue ?? HUES.write
  const { event, on } = drawEnds(inquiry, write, { ...detail, hue })
  for (const trip of sent) {
    const owner = trip.message.type === 'WriteReplica' ? trip.message.hintFor : null
    sketch.arrow(trip, owner === null ? 'copy' : `hint for ${who(owner)}`, { hue })
  }
  if (begun === null || reply === null || quorum.length === 0) return
  const rule = quorumText(inquiry, write)
  sketch.outline(quorum, begun, reply.sent, `confirmed${brief(rule)}`)
  const obstacle = sketch.obstacle(sent)
  const missed =
    obstacle === ''
      ? ''
      : ` ${sent.filter(isLostTrip).length > 1 ? 'Copies are' : 'A copy is'} lost, because ${obstacle}.`
  const tell = `${who(request.client)}’s ${textOf(write)} is saved once ${verb(quorum, 'has', 'have')} it${rule}.${note || missed}`
  sketch.mark(event, detail.hasClient ? 'saved' : `saves ${textOf(write)}`, { on, verdict: 'fine', tell })
}

/** A read, with what each replica in its quorum answered. */
export function drawRead(inquiry: Inquiry<Ring>, read: Exchange, detail: Detail, write: Dot | undefined): void {
  const { sketch } = inquiry
  const { request, answers, quorum, begun, reply } = read
  const outcome = request.completed?.outcome
  const { event, on } = drawEnds(inquiry, read, detail)
  if (outcome?.type !== 'read' || begun === null || reply === null) return
  for (const { from, message, ...rest } of answers.filter((trip) => quorum.includes(trip.from))) {
    if (message.type !== 'ReplicaValue') continue
    const text = valuesText(message.versions)
    sketch.arrow({ from, message, ...rest }, text === 'none' ? 'nothing' : text, {
      hue: includes(message.versions, write) ? HUES.write : null,
    })
  }
  const rule = quorumText(inquiry, read)
  const value = values(outcome.values)
  sketch.outline(quorum, begun, reply.sent, `answered${brief(rule)}`)
  const found =
    includes(outcome.versions, write) || write === undefined
      ? ''
      : `, which ${quorum.length > 1 ? 'do' : 'does'} not have that write`
  const tell = `${who(request.client)}’s read hears ${found && 'only '}from ${names(quorum)}${rule}${found}. It returns ${value}.`
  const reads = on === request.client ? 'reads' : `${who(request.client)} reads`
  sketch.mark(event, `${reads} ${value}${request.wrong ? ': stale' : ''}`, {
    on,
    verdict: request.verdict ?? 'fine',
    tell,
  })
}

interface Delivery {
  trip: Trip<Ring>
  how: string
}

/** The first message after the write's own that brought it to this server: a repair, a hint or anti-entropy. */
export function catchUpOf(inquiry: Inquiry<Ring>, write: Exchange, server: ProcessId): Delivery | null {
  const found = deliveryOf(inquiry, write.key, write.wrote?.note.version.dot, server, write.wrote?.seq ?? 0)
  return server === write.coordinator || write.sent.some(({ sent }) => sent === found?.trip.sent) ? null : found
}

/** The first message since an event that brought a version to this server. */
export function deliveryOf(
  { trace }: Inquiry<Ring>,
  key: string,
  dot: Dot | undefined,
  server: ProcessId,
  since: number,
): Delivery | null {
  const repair = trace
    .notes('repaired')
    .find(
      ({ process, note, seq }) =>
        process === server && seq > since && note.key === key && note.servers.includes(server),
    )
  const [trip] = trace
    .trips('WriteReplica', 'HandOff', 'Exchange', 'ReplicaValue')
    .filter(({ to, fate, message, sent, arrival }) => {
      if (to !== server || fate !== 'arrived' || sent.seq < since) return false
      // A coordinator repairs its own copy from the answers to its read.
      if (message.type === 'ReplicaValue')
        return message.key === key && arrival < (repair?.seq ?? 0) && includes(message.versions, dot)
      const items = message.type === 'WriteReplica' ? [message] : message.items
      return items.some((item) => item.key === key && includes(item.versions, dot))
    })
    .map((one) => ({ ...one, stored: one.message.type === 'ReplicaValue' ? (repair?.seq ?? 0) : one.arrival }))
    .toSorted((a, b) => a.stored - b.stored || b.arrival - a.arrival)
  return trip === undefined ? null : { trip, how: howOf(trip.message) }
}

function howOf(message: Ring['message']): string {
  if (message.type === 'HandOff') return message.why === 'hint' ? 'hinted handoff' : 'moving keys'
  if (message.type === 'Exchange') return 'anti-entropy'
  return message.type === 'WriteReplica' && !message.repair ? 'a later write' : 'read repair'
}
