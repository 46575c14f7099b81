import {
  bySeq,
  castName,
  castOf,
  hasMistake,
  type Inquiry,
  type Noted,
  plural,
  type ProcessId,
  who,
  type World,
} from '../../../../kit/index.ts'
import { isOversold, keysOf, savedBy, valueOf } from '../../checks/values.ts'
import { hasSeen, isSameId } from '../../protocol/ids.ts'
import type { Message } from '../../protocol/messages.ts'
import type { Crdt } from '../../types.ts'
import { mergeRule, OVERSOLD } from '../rules.ts'
import { idText, opsText, payload, quote, shortText, signed, totalsText } from '../words.ts'

type Updated = Noted<Crdt, 'updated'>

/** The diagram must be about this field or item, and about these devices. */
interface Wanted {
  key?: string | undefined
  devices?: readonly ProcessId[] | undefined
}

/** Two devices that each made updates before they had the other's, and what their merge makes of them. */
export function drawMerge(inquiry: Inquiry<Crdt>, { key, devices = [] }: Wanted): void {
  const { trace, sketch } = inquiry
  const sides = concurrentUpdates(inquiry, key)
  const lasts = sides.flatMap((side) => side.at(-1) ?? [])
  const [a, b] = lasts
  if (!a || !b || devices.some((id) => id !== a.process && id !== b.process)) return
  const { config } = trace.world
  sketch.people(a.process, b.process)
  sketch.bars((world, id) => {
    const label = `${savedBy(world, id).offline ? 'offline: ' : ''}${shownOn(world, id)}`
    return { label }
  })
  for (const [i, side] of sides.entries()) {
    const last = i === 0 ? a : b
    const deed = deedOf(side, config.tickets > 0)
    const tell = `${castName(last.process)} ${deed}${i === 0 ? '' : `, without having seen ${castName(a.process)}’s update`}.`
    sketch.mark(side[0] ?? last, deed, { tell })
  }
  const merges = [drawWay(inquiry, a, b.process), drawWay(inquiry, b, a.process)].flatMap((one) => one ?? [])
  const [early, late] = merges.toSorted(bySeq)
  sketch.shade([a.process, b.process], sides[1]?.[0] ?? b, early ?? trace.end, 'concurrent updates')
  if (!early || !late) {
    const isApart = shownOn(trace.world, a.process) !== shownOn(trace.world, b.process)
    if (!isApart) return
    sketch.faultBetween(a.process, b.process)
    const [behind, ahead] = early?.process === a.process ? [b, a] : [a, b]
    const tell = `${castName(ahead.process)}’s update has not reached ${who(behind.process)}.`
    sketch.mark(trace.end, 'not merged yet', { on: behind.process, tell })
    return sketch.ask(`Why do ${who(a.process)} and ${who(b.process)} differ?`)
  }
  const world = trace.worldAfter(late)
  const value = shownOn(world, late.process)
  const isSame = value === shownOn(world, early.process)
  const isMistaken = hasMistake(config)
  const verdict = isMistaken ? null : isOversold(world) ? 'allowed' : 'fine'
  const result = config.data === 'map' ? 'this entry' : value
  sketch.ask(`Why ${isSame ? 'do both laptops' : `does ${who(late.process)}`} end with ${result}?`)
  sketch.mark(early, 'merges', { tell: isOversold(world) ? OVERSOLD : mergeRule(config) })
  const tell = `${isSame ? 'Both show' : `${who(late.process)} shows`} ${value}.`
  sketch.mark(late, isOversold(world) ? 'both sales count' : ruleLabel(world, late.process), { verdict, tell })
}

export function shownOn(world: World<Crdt>, id: ProcessId): string {
  const saved = savedBy(world, id)
  const { data, tickets } = world.config
  const value = valueOf(saved, world.config)
  if (data === 'counter') return tickets > 0 ? `${signed(Number(value))} left` : `total ${signed(Number(value))}`
  if (value === '') return 'empty'
  return data === 'text' ? quote(value, 26) : shortText(value.replaceAll(/ \/ ([^,]*)/g, ' (conflict: $1)'), 34)
}

/** The rule that decides the merge, in a few words. */
export function ruleLabel(world: World<Crdt>, id: ProcessId): string {
  const { data, mistakes, removeIsFinal } = world.config
  const { writes, tags } = savedBy(world, id)
  if (data === 'counter') {
    if (mistakes.addOnMerge) return 'adds them again'
    if (mistakes.takeIncoming) return 'takes the incoming totals'
    if (mistakes.averageOnMerge) return 'takes the average'
    return mistakes.oneNumber ? 'keeps only the larger' : 'sums both counts'
  }
  if (data === 'text') return mistakes.sendPositions ? 'inserts by position' : 'places by id'
  if (data === 'map') return keysOf(writes).length < writes.length ? 'the greater id wins' : 'merges field by field'
  const isGone = (item: string) => tags.some((tag) => tag.item === item && tag.removed)
  const kept = tags.findLast(({ item, removed }) => !removed && isGone(item))
  return kept && !removeIsFinal ? `tag ${idText(kept.id)} was never removed` : 'unites the tags'
}

/** The updates of two devices, the earlier side first. Empty if the latest update, of `key` if given, followed all others. */
function concurrentUpdates({ trace }: Inquiry<Crdt>, key: string | undefined): Updated[][] {
  const keyOf = ({ note: { update } }: Updated) => ('key' in update ? update.key : 'item' in update && update.item)
  const updates = trace.notes('updated').filter((one) => key === undefined || keyOf(one) === key)
  const unseenBy = (update: Updated): Updated[] => {
    const { seen } = savedBy(trace.worldAfter(update), update.process)
    return updates.filter(({ process, note }) => process !== update.process && !hasSeen(seen, note.id))
  }
  const last = updates.at(-1)
  const unseen = last ? unseenBy(last) : []
  const other = unseen.at(-1)
  if (!last || !other) return []
  const theirs = unseen.filter(({ process }) => process === other.process)
  const ours = unseenBy(other).filter(({ process }) => process === last.process)
  return [theirs, ours].toSorted((x, y) => (x[0]?.seq ?? 0) - (y[0]?.seq ?? 0))
}

/** Draws how an update gets to a device, and returns its merge there. */
function drawWay({ trace, sketch }: Inquiry<Crdt>, { process: from, note: { id } }: Updated, to: ProcessId) {
  const has = (message: Message): boolean =>
    message.type === 'State'
      ? hasSeen(message.seen, id)
      : message.type === 'Operations' && message.ops.some((op) => isSameId(op.id, id))
  const carriers = trace.trips('State', 'Operations').filter(({ message }) => has(message))
  // An offline device ignores what arrives.
  const carrying = new Set<unknown>(carriers)
  const merges = trace.notes('merged').filter((one) => carrying.has(trace.broughtBy(one)))
  const merged = merges.flatMap((one) => trace.broughtBy(one) ?? [])
  const way = trace.way(merged, from, to)
  const labelOf = (message: Message): string => {
    if (message.type === 'Operations') return opsText(message.ops, true)
    const totals = message.type === 'State' ? totalsText(message.totals, trace.world.config.tickets > 0) : ''
    return totals || (payload(message) ?? 'state')
  }
  const look = { hue: castOf(from).hue }
  for (const trip of way) sketch.arrow(trip, labelOf(trip.message), look)
  const first = carriers.find((trip) => trip.from === from && trip.to === to)
  if (first && first.fate !== 'arrived' && first.sent.seq < (way.at(-1)?.arrival ?? Infinity))
    sketch.arrow(first, labelOf(first.message), look)
  return merges.find(({ process }) => process === to)
}

/** What a person does with these updates: `removes milk (tag 1A)`. */
export function deedOf(updates: readonly Updated[], isTicket: boolean): string {
  const notes = updates.map(({ note }) => note)
  const [{ update, id, removes } = { update: null }] = notes
  if (update?.type === 'count') {
    const sum = notes.reduce((all, one) => all + (one.update.type === 'count' ? one.update.by : 0), 0)
    return sum >= 0 ? `adds ${sum}` : isTicket ? `sells ${plural(-sum, 'ticket')}` : `subtracts ${-sum}`
  }
  if (update === null || notes.length > 1) return `makes ${plural(notes.length, 'update')}`
  switch (update.type) {
    case 'add':
      return `adds ${shortText(update.item, 14)} (tag ${idText(id)})`
    case 'remove':
      return `removes ${shortText(update.item, 14)} (tag ${removes.map(idText).join(', ')})`
    case 'write':
      return `writes ${shortText(`${update.key} = ${update.value}`, 22)} (id ${idText(id)})`
    case 'delete':
      return `deletes ${shortText(update.key, 14)}`
    case 'edit':
      return update.insert === ''
        ? `deletes ${plural(update.remove, 'character')}`
        : `types ${quote(update.insert.trim() || update.insert, 16)}`
  }
}
