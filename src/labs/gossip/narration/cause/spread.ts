import {
  castName,
  type Event,
  type Holding,
  isLostTrip,
  type Noted,
  type ProcessId,
  type Trace,
  type Trip,
  who,
  type World,
} from '../../../../kit/index.ts'
import { isGossiping } from '../../protocol/rumours.ts'
import { stampOf, valueIn } from '../../protocol/stamps.ts'
import type { Gossip } from '../../types.ts'
import { carries } from '../../view-model/trails.ts'
import { numbered } from '../../view-model/words.ts'
import { type Asked, BLUE, PINK } from './parts.ts'

/** A piece of news, up to the end of the answer. */
export interface Spread {
  rumour: string
  /** In quotation marks. */
  text: string
  told: Noted<Gossip, 'tells'>
  /** The messages that carry it. */
  copies: readonly Trip<Gossip>[]
}

export const knows = (world: World<Gossip>, id: ProcessId, rumour: string): boolean =>
  world.state(id)?.rumours.has(rumour) === true

export function spreads(world: World<Gossip>, id: ProcessId, rumour: string): boolean {
  const state = world.state(id)
  return state !== null && isGossiping(state, rumour)
}

export function textOf(trace: Trace<Gossip>, rumour: string): string {
  const same = trace.notes('tells').filter(({ note }) => valueIn(note.rumour) === valueIn(rumour))
  const place = same.findIndex(({ note }) => note.rumour === rumour)
  return `“${numbered(valueIn(rumour), Math.max(0, place))}”`
}

/** Undefined if the news began before the recording. */
export function spreadOf({ trace, until }: Asked, rumour: string): Spread | undefined {
  const told = trace.firstNote('tells', { note: { rumour } })
  const copies = trace.trips().filter(({ message, sent }) => sent.seq < until.seq && carries(message, rumour))
  return told && { rumour, text: textOf(trace, rumour), told, copies }
}

/** `Ada writes “deploy” at g1`. */
export function startText(trace: Trace<Gossip>, { told, text }: Spread): string {
  const acted = trace.event(told.seq - 1)
  const client = acted?.type === 'acted' && acted.action.type === 'write' ? acted.action.client : undefined
  return client ? `${castName(client)} writes ${text} at ${who(told.process)}` : `${who(told.process)} gets ${text}`
}

/** Bars with the value that the stage shows on each server. */
export const valuesOf =
  (trace: Trace<Gossip>, { rumour, text }: Spread, target?: ProcessId) =>
  (world: World<Gossip>, id: ProcessId): Holding | null => {
    const held = stampOf(rumour) === null ? null : world.state(id)?.newestWrite
    if (held && held !== rumour) return { label: `has ${textOf(trace, held)}`, hue: PINK }
    if (!knows(world, id, rumour)) return id === target ? { label: `lacks ${text}`, kind: 'lacks' } : null
    if (target === undefined || id === target) return { label: `has ${text}`, hue: BLUE }
    return spreads(world, id, rumour) ? { label: `spreads ${text}`, hue: BLUE } : { label: 'has stopped telling' }
  }

/** The messages by which a server heard the news before an event, from the first. */
export function pathTo(trace: Trace<Gossip>, rumour: string, server: ProcessId, before: number): Trip<Gossip>[] {
  const path: Trip<Gossip>[] = []
  const hopTo = (id: ProcessId, seq: number) => {
    const note = trace.lastNote('hears', { process: id, note: { rumour }, before: seq })
    return note === undefined ? null : trace.broughtBy(note)
  }
  for (let hop = hopTo(server, before); hop !== null; hop = hopTo(hop.from, hop.sent.seq)) path.unshift(hop)
  return path
}

/** Whether it was sent in an exchange of whole states. */
export const isAntiEntropy = ({ sent }: Trip<Gossip>): boolean => sent.type === 'sent' && sent.channel === 'stream'

export const hopLabel =
  ({ text }: Spread) =>
  (hop: Trip<Gossip>): string =>
    isAntiEntropy(hop) ? 'anti-entropy' : text

export type Hindrance = 'crashed' | 'paused' | 'stalled' | 'new' | 'cut'

/** Draws the stop, late start or partition that kept the news from a server until `end`, if there was one. */
export function drawHindrance(asked: Asked, spread: Spread, target: ProcessId, end: Event<Gossip>): Hindrance | null {
  const { trace, sketch } = asked
  const { rumour, told } = spread
  const stop = trace.lastEvent(['crashed', 'paused', 'stalled'], { process: target, before: end })
  const start = trace.lastEvent(['started', 'resumed'], { process: target, before: end })
  const isStopped = stop && (!start || start.seq < stop.seq || start.seq > told.seq)
  if (isStopped) {
    const hadIt = stop.type === 'crashed' && knows(trace.worldBefore(stop), target, rumour)
    sketch.fault(stop, { tell: hadIt && `It kept ${spread.text} only in memory.` })
    if (hadIt) sketch.mark(stop, 'only in memory: forgets it')
    return stop.type
  }
  if (start && start.seq > told.seq) {
    sketch.fault(start, { on: target })
    sketch.mark(start, 'starts empty')
    return 'new'
  }
  const { cut, world } = cutBefore(trace, spread, target, end)
  if (world.ids('server').every((id) => !knows(world, id, rumour) || world.isCut(id, target))) {
    sketch.fault(cut, { on: target })
    return 'cut'
  }
  return null
}

/** The last cut between the news and a server, and the state when both the cut and the news were there. */
export function cutBefore(trace: Trace<Gossip>, { told }: Spread, target: ProcessId, end: Event<Gossip>) {
  const cut = trace
    .events('cut', { before: end })
    .findLast(({ links }) => links.some(({ from, to }) => from === told.process && to === target))
  return { cut, world: trace.worldAfter(cut && cut.seq > told.seq ? cut : told) }
}

/** The lost copies for a server from one sender: one that is drawn already, if there is one. */
export function missedBy({ copies }: Spread, target: ProcessId, known: readonly ProcessId[], before: number) {
  const lost = copies.filter((trip) => trip.to === target && isLostTrip(trip) && trip.sent.seq < before)
  const sender = (lost.find(({ from }) => known.includes(from)) ?? lost[0])?.from
  return lost.filter(({ from }) => from === sender)
}
