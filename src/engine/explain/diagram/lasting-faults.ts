import { formatDuration, type Micros } from '../../../base/units.ts'
import { activeFaults } from '../../../features/situation/active-faults.ts'
import type { FaultKind } from '../../../features/situation/fault.ts'
import { asSentence } from '../../../features/situation/sentences.ts'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes, ProcessId } from '../../../kernel/types.ts'
import type { AnyEvent, AnyRun } from '../../messages.ts'
import type { Timeline } from '../../timeline/timeline.ts'
import { viewWorld } from '../../worker/world-view.ts'
import type { DraftArrow } from './draft.ts'
import type { Recording } from './recording.ts'

const SLOWING: ReadonlySet<FaultKind> = new Set(['delay', 'bandwidth', 'held', 'slow-disk', 'link'])

/**
 * What slows these processes or loses their messages. Packet loss counts only if it has hit one of the arrows, and a
 * slow disk only while its server runs.
 */
export function conditionsOf(
  timeline: Timeline,
  recording: Recording,
  { ids, arrows, last }: { ids: readonly ProcessId[]; arrows: readonly DraftArrow[]; last: AnyEvent },
): string[] {
  const faultsAt = (event: AnyEvent) =>
    activeFaults(timeline.lab, viewWorld(timeline.lab, recording.worldAfter(event), []), timeline.run(), event.at)
  const loss = arrows.findLast(({ trip }) => trip.fate === 'loss')?.trip.sent
  // A run that is set up with a slow network may slow single messages further, so its usual delay would mislead.
  const isSlowed = timeline
    .run()
    .commands.some(({ command }) => command.type === 'network' && 'latency' in command.settings)
  const all = [
    ...(loss === undefined ? [] : faultsAt(loss).filter(({ kind }) => kind === 'loss')),
    ...faultsAt(last).filter(({ kind }) => SLOWING.has(kind) && (kind !== 'delay' || isSlowed)),
  ]
  const world = recording.worldAfter(last)
  const isIdle = (id: ProcessId) => world.has(id) && world.status(id) === 'down'
  return all
    .filter(({ kind, about }) => kind !== 'slow-disk' || !about.some(isIdle))
    .filter(({ about, isFutile }) => isFutile !== true && about.every((id) => ids.includes(id)))
    .map(({ clause }) => asSentence(clause))
}

/** The faults of a process that no event shows, such as `slow clock`. They stand under its name. */
export function lastingFaults({ commands }: AnyRun, id: ProcessId, until: Micros): string {
  const faults = new Map<string, string>()
  for (const { at, command } of commands) {
    if (at > until || !('process' in command) || command.process !== id) continue
    for (const [kind, words] of wordsOf(command)) faults.set(kind, words)
  }
  return [...faults.values()].filter(Boolean).join(', ')
}

/** Empty words mean that the command ends that kind of fault. */
function* wordsOf(command: Command<LabTypes>): Generator<[kind: string, words: string]> {
  if (command.type === 'slow') yield ['slow', command.factor > 1 ? `${command.factor}× slower` : '']
  if (command.type === 'disk' && command.lying !== undefined) yield ['lying', command.lying ? 'lying disk' : '']
  if (command.type !== 'clock') return
  const { driftPpm, offset } = command
  if (driftPpm !== undefined) yield ['drift', driftPpm === 0 ? '' : `${driftPpm < 0 ? 'slow' : 'fast'} clock`]
  if (offset !== undefined)
    yield ['offset', offset === 0 ? '' : `clock ${offset < 0 ? '−' : '+'}${formatDuration(Math.abs(offset))}`]
}
