import { formatDuration, type Micros } from '../../../base/units.ts'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes, ProcessId } from '../../../kernel/types.ts'
import type { AnyRun } from '../../messages.ts'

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
