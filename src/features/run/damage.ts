import { who } from '../../base/names.ts'
import { formatInstant, type Micros } from '../../base/units.ts'
import type { Violation } from '../../check/monitor.ts'
import type { TimedCommand } from '../../kernel/run.ts'
import type { LabTypes, ProcessId } from '../../kernel/types.ts'
import type { Sentence } from '../narration/sentence.ts'

/** The harm that remains after the system recovers, and the wipes that led to it. Every export shows it. */
export interface Damage {
  /** The number of lost writes. */
  lost: number
  /** The first violation of each property. */
  broken: readonly Violation[]
  wiped: readonly ProcessId[]
  /** In the lab's words. */
  other?: readonly string[]
}

export const NO_DAMAGE: Damage = { lost: 0, broken: [], wiped: [] }

interface Known {
  commands: readonly TimedCommand<LabTypes>[]
  stories: readonly (Pick<Sentence, 'kind' | 'command' | 'about' | 'damage'> & { seq: number; at: Micros })[]
  violations: readonly Violation[]
  lost: number
}

/** The first violation of each property, up to the event `seq`. */
export function firstViolations(violations: readonly Violation[], seq: number): Violation[] {
  const first = new Map<string, Violation>()
  for (const one of violations) if (one.seq <= seq && !first.has(one.monitor)) first.set(one.monitor, one)
  return [...first.values()]
}

/** The damage up to the event `seq`, at the instant `now`. */
export function damageOf({ commands, stories, violations, lost }: Known, seq: number, now: Micros): Damage {
  const isRefused = (line: Known['stories'][number]) =>
    stories.some((next) => next.kind === 'refusal' && next.seq === line.seq + 1)
  const wiped = commands.flatMap(({ at, command }) => {
    if (command.type !== 'wipe' || at > now) return []
    const lines = stories.filter(
      (line) => line.at === at && line.command === 'wipe' && line.about.includes(command.process),
    )
    // A long run drops its oldest lines.
    const isDone = lines.length === 0 ? at < now : lines.some((line) => line.seq <= seq && !isRefused(line))
    return isDone ? command.process : []
  })
  const other = [...new Set(stories.flatMap((line) => (line.seq <= seq && line.damage) || []))]
  return { lost, broken: firstViolations(violations, seq), wiped: [...new Set(wiped)], other }
}

/** The page's damage for a file: with the user's own names, or only with ids. */
export const forExport = (damage: Damage, hasNames: boolean): Damage => ({
  ...damage,
  broken: damage.broken.map((one) => ({ ...one, text: (hasNames && one.reported) || (one.withIds ?? one.text) })),
})

/** `2 writes lost, 6 properties broken, 3 disks wiped`, or empty. */
export function damageText({ lost, broken, wiped, other = [] }: Damage): string {
  const properties =
    broken.length > 1 ? `${broken.length} properties broken` : broken[0] && `Property “${broken[0].monitor}” broken`
  const disks = wiped.length > 0 && `${wiped.length} ${wiped.length > 1 ? 'disks' : 'disk'} wiped`
  const writes = lost > 0 && `${lost} acknowledged ${lost > 1 ? 'writes' : 'write'} lost`
  return [writes, ...other, properties, disks].filter(Boolean).join(', ')
}

export const brokenText = ({ at, monitor, text }: Violation): string =>
  `Property “${monitor}” broken at ${formatInstant(at)}: ${text}`

const MOST_NAMED = 9

export function wipedText({ wiped }: Damage): string {
  const names = wiped.slice(0, MOST_NAMED).map((id) => who(id))
  const more = wiped.length > MOST_NAMED ? ` and ${wiped.length - MOST_NAMED} more` : ''
  return wiped.length === 0 ? '' : `Wiped ${wiped.length > 1 ? 'disks' : 'disk'}: ${names.join(', ')}${more}.`
}
