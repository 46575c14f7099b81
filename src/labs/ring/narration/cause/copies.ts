import { listOf, names, type ProcessId, verb, who } from '../../../../kit/index.ts'
import { isLastWrite } from '../../protocol/config.ts'
import { distinct } from '../../protocol/quorum.ts'
import { covers, merge, mergeLast, NOTHING, type Version } from '../../protocol/store/versions.ts'
import { copyOn } from '../../view-model/cluster.ts'
import { hintsOf } from '../stand-ins.ts'
import { drawOverruled, drawSiblings } from './conflict.ts'
import { isSame, placementIn, versionOf, type Write, writeOf } from './exchange.ts'
import { drawHintFate } from './hints.ts'
import { type Asked, heldText, valueText, writeText } from './looks.ts'
import { drawLoss, loserTo } from './loss.ts'
import { placementSteps } from './place.ts'
import { arrivalsOf, copiesOf, diskLossOf, firstAt, hasWrite, includes } from './spread.ts'
import { drawMissedWrite, drawSavedWrite, drawWay } from './write.ts'

/** The versions that a key will have once all its copies and hints have met. */
export function newestOf({ trace: { world } }: Asked, key: string): readonly Version[] {
  const all = copiesOf(world, key)
  return all.reduce((a, b) => (isLastWrite(world.config) ? mergeLast(a, b, world) : merge(a, b)), NOTHING).siblings
}

/** Why the owners of a key hold what they do, or why `server` does. */
export function drawCopies(asked: Asked, key: string, server?: ProcessId): void {
  const { trace } = asked
  const { world, end } = trace
  const { owners, coming } = placementIn(world, key)
  const newest = newestOf(asked, key)
  const writes = trace.notes('wrote', { note: { key } })
  const latest = writeOf(trace, key, writes.at(-1)?.note.version)
  if (server && !owners.includes(server) && !coming?.includes(server)) return drawNonOwner(asked, key, server)
  // The last write may have lost to a timestamp, to a wiped disk or to a value that came back.
  const isLost = latest && !newest.some((version) => isSame(version, versionOf(latest)))
  const servers = server ? [server] : distinct(owners).filter((id) => world.status(id) !== 'down')
  const lacks = (id: ProcessId, version: Version) => !includes(copyOn(world, id, key), version)
  const wanted = newest.findLast((version) => servers.some((id) => lacks(id, version)))
  const isErased = latest?.request.what.type === 'delete' && latest.config.mistakes.noTombstones
  if (isLost && (!wanted || isErased) && drawLoss(asked, latest, { end, server })) return
  const unaware = distinct(owners).filter((id) => copyOn(world, id, key) !== null)
  if (isErased) return unaware[0] ? drawBehind(asked, latest, unaware) : drawSavedWrite(asked, latest, end)
  const write = writeOf(trace, key, wanted ?? newest.at(-1))
  const behind = servers.filter((id) => wanted && lacks(id, wanted))
  const rival = write && rivalOf(asked, write, behind)
  if (rival) return drawOverruled(asked, rival, write, { end, server })
  if (wanted && write) return drawBehind(asked, write, behind)
  if (!wanted && newest.length > 1 && drawSiblings(asked, key, newest, { end, server })) return
  const loser = write && loserTo(asked, write, end)
  if (loser) return drawOverruled(asked, loser, write, { end, server })
  if (write) return drawCaughtUp(asked, write, servers)
  explainOwners(asked, key, server)
}

/** Under last write wins: a write on one of these servers that has not met the newest one. */
function rivalOf({ trace }: Asked, newest: Write, servers: readonly ProcessId[]): Write | undefined {
  const { world } = trace
  const { key } = newest
  const winners = copiesOf(world, key).filter((one) => includes(one, versionOf(newest)))
  const version = servers
    .flatMap((id) => copyOn(world, id, key)?.siblings ?? [])
    .find(({ dot }) => isLastWrite(world.config) && winners.every(({ clock }) => !covers(clock, dot)))
  return writeOf(trace, key, version)
}

/** Who owns a key and what they hold, without its history. */
export function explainOwners(asked: Asked, key: string, server: ProcessId | undefined): void {
  const { world } = asked.trace
  const owners = server ? [server] : distinct(placementIn(world, key).owners)
  const held = owners.map((id) => `${who(id)} has ${heldText(copyOn(world, id, key) ?? NOTHING)}`)
  asked.sketch.answer(`Why ${owners[1] ? 'do' : 'does'} ${names(owners)} own ${key}?`, [
    ...placementSteps(asked, key),
    `${listOf(held)}.`,
  ])
}

/** These owners lack a write: why they missed it, and why no repair has brought it. */
function drawBehind(asked: Asked, write: Write, behind: readonly ProcessId[]): void {
  const { trace, sketch } = asked
  const { world, end } = trace
  const { key } = write
  const [first = ''] = behind
  const version = versionOf(write)
  drawMissedWrite(asked, write, behind, end)
  drawHintFate(asked, write, first, end)
  const copy = copyOn(world, first, key)
  const has = copy === null ? `no ${key}` : heldText(copy)
  const lack = version.value === null && copy ? `still have the deleted ${key}` : `not have ${writeText(write)}`
  sketch.ask(`Why ${behind[1] ? 'do' : 'does'} ${names(behind)} ${lack}?`)
  const [label, reason, mistake] = delayOf(asked, write, first)
  sketch.mark(end, label, {
    on: first,
    verdict: mistake ? 'broken' : 'allowed',
    tell: `${who(first)} has ${has}. ${reason}`,
    mistake,
  })
}

/** Why a write has not been brought to an owner yet. */
function delayOf({ trace }: Asked, write: Write, server: ProcessId): [label: string, tell: string, mistake?: string] {
  const { world } = trace
  const { key, sent } = write
  const version = versionOf(write)
  const status = world.status(server)
  const holders = world.ids('server').filter((id) => hasWrite(world, id, write))
  const keeper = hintsOf(world, key).find((hint) => hint.owner === server && includes(hint.versions, version))?.keeper
  const waits = keeper ? ` ${who(keeper)} keeps a hint for it.` : ''
  if (holders.length === 0)
    return ['nothing tells it of the delete', 'Without a tombstone, nothing tells it of the delete.']
  if (status !== 'up') return [`still ${status}`, `It is ${status}, so no repair has reached it.${waits}`]
  if (sent.some(({ to, fate }) => to === server && fate === 'flying'))
    return ['the copy is on its way', 'Its copy is still on its way.']
  if (trace.faultsAround(world, server, holders).length === holders.length)
    return ['out of reach of repairs', `It cannot reach ${names(holders)}, so no repair has brought the write.${waits}`]
  if (keeper)
    return [`${who(keeper)} has a hint for it`, `${who(keeper)} keeps a hint for it, and has not handed it over yet.`]
  if (world.config.mistakes.noHealing) {
    const tell = 'The mistake turns off read repair and anti-entropy, so nothing has brought the write.'
    return ['all repair is off', tell, 'noHealing']
  }
  if (world.config.layout !== 'ring' || world.config.antiEntropyInterval > 0)
    return ['not repaired yet', 'A coordinator sends no message twice, and anti-entropy has not brought the write yet.']
  const read = world.config.readRepair ? 'no read or repair' : 'no repair'
  return [
    'no hint, anti-entropy is off',
    `Nobody has a hint for it, anti-entropy is off, and ${read} has brought the write.`,
  ]
}

/** How a write came to these servers, which all have it. */
function drawCaughtUp(asked: Asked, write: Write, holders: readonly ProcessId[]): void {
  const { trace, sketch } = asked
  const { end } = trace
  const { key, request, quorum } = write
  const arrivals = arrivalsOf(trace, write)
  const lasting = holders.flatMap((id) => {
    const first = firstAt(arrivals, id)
    const loss = first && diskLossOf(trace, write, first, end)
    return (loss ? firstAt(arrivals, id, loss.seq) : first) ?? []
  })
  const late = lasting.filter(({ how }) => how !== 'copy').toSorted((a, b) => a.event.seq - b.event.seq)
  const last = late.at(-1)
  const latecomers = late.map(({ server }) => server)
  const until = last?.event ?? end
  drawMissedWrite(asked, write, latecomers, until, holders)
  if (last) drawHintFate(asked, write, last.server, until)
  for (const arrival of late) drawWay(asked, arrivals, arrival)
  const isUnconfirmed = quorum.length === 0 && request.completed !== null
  if (last === undefined) {
    sketch.ask(
      `Why ${holders[1] ? 'do' : 'does'} ${names(holders)} have ${isUnconfirmed ? 'the unconfirmed ' : ''}${request.what.type === 'delete' ? `${isUnconfirmed ? '' : 'a '}tombstone of ${key}` : writeText(write)}?`,
    )
    const tell = `${verb(holders, 'owns', 'own')} ${key}, and no later write has replaced it.`
    return sketch.mark(end, `has ${valueText(versionOf(write))}`, { on: holders[0] ?? write.wrote.process, tell })
  }
  sketch.ask(
    isUnconfirmed
      ? `Why does ${writeText(write)} take effect, although it was not confirmed?`
      : `Why ${late[1] ? 'do' : 'does'} ${names(latecomers)} get ${writeText(write)} only later?`,
  )
  const ways = distinct(late.map(({ how }) => how)).join(' and ')
  sketch.mark(last.event, isUnconfirmed ? 'nobody undid it: it spreads' : 'catches up', {
    ...(isUnconfirmed && { verdict: 'allowed' }),
    tell: `${verb(latecomers, 'gets', 'get')} it later, by ${ways}.`,
  })
}

/** A server that does not own a key may keep a hint, or a copy from the time when it did. */
function drawNonOwner(asked: Asked, key: string, server: ProcessId): void {
  const { trace, sketch } = asked
  const { world, end } = trace
  const hint = hintsOf(world, key).find(({ keeper }) => keeper === server)
  const write = writeOf(trace, key, hint?.versions.siblings.at(-1))
  const copy = copyOn(world, server, key)
  if (!hint || !write) {
    const kept =
      copy &&
      `${who(server)} keeps ${heldText(copy)} from the time when it was an owner. Writes and repairs go only to the owners.`
    const hinted = hint && `${who(server)} only keeps ${heldText(hint.versions)} as a hint for ${who(hint.owner)}.`
    const question =
      hint || copy
        ? `Why does ${who(server)} have ${key}, which it does not own?`
        : `Why does ${who(server)} not store ${key}?`
    return sketch.answer(question, [...placementSteps(asked, key), hinted || kept])
  }
  drawMissedWrite(asked, write, [hint.owner], end, [server])
  sketch.ask(`Why does ${who(server)} keep a hint of ${key}?`)
  sketch.mark(end, `keeps it for ${who(hint.owner)}`, {
    on: server,
    tell: `${who(hint.owner)} owns ${key} and has not confirmed the write. ${who(server)} keeps it, and has not handed it over yet.`,
  })
}
