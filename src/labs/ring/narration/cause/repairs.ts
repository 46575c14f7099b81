import { type Event, MOST_ROWS, names, type Noted, type ProcessId, valueRow, who } from '../../../../kit/index.ts'
import { NOTHING, type Version, type Versions } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { copyOn } from '../../view-model/cluster.ts'
import { hintsOf } from '../stand-ins.ts'
import { writeOf } from './exchange.ts'
import { drawHintFate } from './hints.ts'
import { type Asked, heldText, HUES, writeText } from './looks.ts'
import { includes } from './spread.ts'
import { drawMissedWrite } from './write.ts'

/* The steps by which a write reaches an owner that has missed it. Each drawing ends with that step. */

/** The latest recorded write of a key before an event whose version fits. */
function writeWhere({ trace }: Asked, key: string, before: Event<Ring>, fits: (version: Version) => boolean) {
  const wrote = trace.notes('wrote', { note: { key }, before }).findLast(({ note }) => fits(note.version))
  return writeOf(trace, key, wrote?.note.version)
}

export function drawReadRepair(asked: Asked, repair: Noted<Ring, 'repaired'>): void {
  const { trace, sketch } = asked
  const { process: coordinator, note } = repair
  const { key, servers: stale } = note
  const heard = trace.trips('ReplicaValue', { to: coordinator, message: { key }, arrivedBefore: repair })
  const sent = trace.trips('WriteReplica').filter((trip) => trip.message.repair && trace.isSameStep(trip.sent, repair))
  const request = (sent[0] ?? heard.at(-1))?.message.request
  const answers = heard.filter(({ message }) => message.request === request)
  const asks = trace.trips('ReadReplica', { from: coordinator, message: { request } })
  const own = copyOn(asks[0] ? trace.worldAfter(asks[0].sent) : trace.worldBefore(repair), coordinator, key)
  const held = new Map<ProcessId, Versions>(answers.map(({ from, message }) => [from, message.versions]))
  if (own !== null || stale.includes(coordinator)) held.set(coordinator, own ?? NOTHING)
  const isMissed = (version: Version) =>
    [...held.values()].some((one) => includes(one, version)) &&
    stale.some((id) => !includes(held.get(id) ?? null, version))
  const write = writeWhere(asked, key, repair, isMissed)
  sketch.ask(`Why does ${who(coordinator)} repair ${key} on ${names(stale)}?`)
  sketch.show(coordinator, ...stale)
  if (write) drawMissedWrite(asked, write, stale, repair, [coordinator])
  const reads = asks.filter(({ to }) => stale.includes(to))
  sketch.arrow(reads, 'read')
  const isDrawn = ({ from }: { from: ProcessId }) => stale.includes(from) || stale.includes(coordinator)
  for (const trip of answers.filter(isDrawn)) sketch.arrow(trip, heldText(trip.message.versions))
  for (const trip of sent) sketch.arrow(trip, `repair: ${heldText(trip.message.versions)}`, { hue: HUES.write })
  const old = stale.map((id) => `${who(id)} has answered ${heldText(held.get(id) ?? NOTHING)}`).join(', and ')
  const rowOf = ([id, versions]: [ProcessId, Versions]) =>
    stale.includes(id)
      ? valueRow(who(id), heldText(versions), 'struck')
      : valueRow(who(id), heldText(versions), 'decides', HUES.write)
  sketch.mark(repair, 'read repair', {
    shows: [...held].slice(-MOST_ROWS).map(rowOf),
    tell: `In a read, ${old}. ${write ? `That lacks ${writeText(write)}` : 'That lacks a version'}, so ${who(coordinator)} repairs ${stale[1] ? 'these copies' : 'that copy'}.`,
  })
}

export function drawAntiEntropy(asked: Asked, healed: Noted<Ring, 'healed'>): void {
  const { trace, sketch } = asked
  const { process: server, note } = healed
  const [key = ''] = note.keys
  const had = copyOn(trace.worldBefore(healed), server, key)
  const has = copyOn(trace.worldAfter(healed), server, key)
  const write = writeWhere(asked, key, healed, (version) => includes(has, version) && !includes(had, version))
  sketch.ask(`Why does ${who(server)} get ${key} from ${who(note.from)}?`)
  if (write) {
    drawMissedWrite(asked, write, [server], healed, [note.from])
    drawHintFate(asked, write, server, healed)
  }
  sketch.arrow(trace.broughtBy(healed), 'anti-entropy', { hue: HUES.write })
  sketch.mark(healed, 'catches up', {
    tell: `${who(server)} and ${who(note.from)} compare their copies (anti-entropy). ${who(server)} had ${heldText(had ?? NOTHING)}, and now has ${heldText(has ?? NOTHING)}.`,
  })
}

/** A server keeps a hint, or hears that the owner has stored it. */
export function drawHintStep(asked: Asked, step: Noted<Ring, 'keepsHint' | 'handedBack'>): void {
  const { trace, sketch } = asked
  const { process: keeper, note } = step
  const isKept = note.type === 'keepsHint'
  const key = isKept ? note.key : (note.keys[0] ?? '')
  const owner = isKept ? note.server : note.to
  const world = isKept ? trace.worldAfter(step) : trace.worldBefore(step)
  const hint = hintsOf(world, key).find((one) => one.keeper === keeper && one.owner === owner)
  const write = writeWhere(asked, key, step, (version) => includes(hint?.versions ?? null, version))
  sketch.ask(`Why does ${who(keeper)} ${isKept ? `keep a hint of ${key} for` : `hand ${key} back to`} ${who(owner)}?`)
  sketch.show(keeper, owner)
  if (write) drawMissedWrite(asked, write, [owner], step, [keeper])
  if (isKept)
    return sketch.mark(step, `keeps a hint for ${who(owner)}`, {
      tell: `${who(owner)} owns ${key}, and has not confirmed the write. So ${who(keeper)} keeps it as a hint.`,
    })
  const stored = trace.broughtBy(step)
  const parcel = trace.lastTrip('HandOff', { from: keeper, to: owner, arrivedBefore: stored?.sent.seq ?? 0 })
  if (write) drawHintFate(asked, write, owner, parcel?.sent ?? step)
  sketch.arrow(parcel, 'hinted handoff', { hue: HUES.write })
  sketch.arrow(stored, 'stored')
  sketch.mark(step, 'handed back', {
    verdict: 'fine',
    tell: `${who(keeper)} has kept a hint for ${who(owner)}, and reaches it again. ${who(owner)} confirms that it has stored ${key}.`,
  })
}
