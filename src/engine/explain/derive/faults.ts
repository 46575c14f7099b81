import { causeOf } from '../../../features/narration/explain.ts'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes, Link, LinkSettings, ProcessId } from '../../../kernel/types.ts'
import type { AnyEvent } from '../../messages.ts'
import type { AnyTrip } from './interval.ts'
import type { Commanded, RunRecord } from './record.ts'
import { draw, type Found } from './task.ts'

/* The user's commands as causes. */

type Fits = (command: Command<LabTypes>) => boolean

/** A loss or a timeout names the crash or cut behind it, and that names its command. */
export function commandBehind(record: RunRecord, event: AnyEvent | null): Commanded | null {
  if (event === null || event.type === 'commanded') return event
  const behind = commandBehind(record, record.event(causeOf(event, 'command') ?? causeOf(event, 'omission')))
  // A newcomer only takes on a cut that was there.
  const isInherited = event.type === 'cut' && behind?.command.type === 'join'
  return isInherited ? record.lastCommand(event.seq, ({ type }) => type === 'cut') : behind
}

/** The process that a command hits. For a cut, that is the one at an end of all its links. */
function victimOf(command: Command<LabTypes>, near: ProcessId): ProcessId {
  if (command.type === 'join') return command.process.id
  if (command.type !== 'cut') return ('process' in command && command.process) || near
  const ends = command.links.slice(0, 1).flatMap(({ from, to }) => [from, to])
  return [near, ...ends].find((id) => command.links.every(({ from, to }) => from === id || to === id)) ?? near
}

/** One step for these commands, at the earliest. It is on their victim's lane, or else on that of `near`. */
export function* faultStep(
  cost: number,
  commands: readonly (Commanded | null | undefined)[],
  { near, more = '' }: { near: ProcessId; more?: string },
): Generator<Found> {
  const all = [...new Set(commands)].filter((one) => one != null).toSorted((a, b) => a.seq - b.seq)
  const [event] = all
  if (event === undefined) return
  const { command } = event
  const places = all.map(({ index }) => index)
  const victim = victimOf(command, near)
  yield draw(cost, { steps: [{ kind: 'fault', event, on: victim, label: '', tell: more, commands: places }] })
}

const hasLink = (links: readonly Link[], from: ProcessId, to: ProcessId): boolean =>
  links.some((link) => link.from === from && link.to === to)

export const toProcess =
  (id: ProcessId, ...types: Command<LabTypes>['type'][]): Fits =>
  (command) =>
    types.includes(command.type) && 'process' in command && command.process === id

/** A fault, and its repair if it has had one. */
export interface Spell {
  begun: Commanded
  ended: Commanded | null
}

function spellOf(record: RunRecord, begins: Fits, ends: Fits, from: number, to: number): Spell | null {
  const begun = record.lastCommand(to, begins)
  const repair = begun && record.lastCommand(to, ends)
  const ended = begun && repair && repair.seq > begun.seq ? repair : null
  return begun && (ended?.seq ?? Infinity) > from ? { begun, ended } : null
}

/** The latest cut of a link that lasted into a stretch of events. */
export const cutDuring = (record: RunRecord, a: ProcessId, b: ProcessId, from: number, to: number): Spell | null =>
  spellOf(
    record,
    (command) => command.type === 'cut' && hasLink(command.links, a, b),
    (command) => command.type === 'mend' && hasLink(command.links, a, b),
    from,
    to,
  )

/** The latest crash or pause of a process that lasted into a stretch of events. */
export const stopDuring = (record: RunRecord, id: ProcessId, from: number, to: number): Spell | null =>
  spellOf(record, toProcess(id, 'crash', 'pause', 'stall'), toProcess(id, 'restart', 'resume'), from, to)

/** The command that keeps a process away from another one at an event. */
export function obstacleAt(record: RunRecord, id: ProcessId, from: ProcessId, seq: number): Commanded | null {
  const cut = id === from ? null : (cutDuring(record, from, id, seq, seq) ?? cutDuring(record, id, from, seq, seq))
  return (stopDuring(record, id, seq, seq) ?? cut)?.begun ?? null
}

/** The latest command that changed one of these settings for a message's link. */
function linkChange(record: RunRecord, trip: AnyTrip, ...settings: (keyof LinkSettings)[]): Commanded | null {
  return record.lastCommand(trip.sent.seq, (command) => {
    if (command.type !== 'network' && command.type !== 'link') return false
    const isOwn = command.type === 'network' || hasLink([command.link, ...(command.also ?? [])], trip.from, trip.to)
    return isOwn && settings.some((name) => name in command.settings)
  })
}

/** The command that lost a message, or that made it late for an event. */
export function commandAgainst(record: RunRecord, trip: AnyTrip, seq: number): Commanded | null {
  const { fate, end, sent, to } = trip
  if (fate === 'loss') return linkChange(record, trip, 'loss')
  if (fate !== 'arrived' && fate !== 'flying') return commandBehind(record, end)
  return (
    stopDuring(record, to, sent.seq, seq)?.begun ??
    record.lastCommand(seq, (command) => command.type === 'message' && 'id' in sent && command.id === sent.id) ??
    record.lastCommand(seq, toProcess(to, 'slow')) ??
    linkChange(record, trip, 'latency', 'bandwidth', 'hold')
  )
}
