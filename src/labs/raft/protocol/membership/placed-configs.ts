import type { ProcessId } from '../../../../kit/index.ts'
import type { Entry, EntryLog } from '../log/entry.ts'
import type { ClusterConfig } from './conf-change.ts'
import { membersOf } from './config-entry.ts'

/** A configuration and its log index; 0 for the initial configuration. */
export interface PlacedConfig {
  readonly index: number
  readonly config: ClusterConfig
  /** For each server that has been removed up to here, the entry that did so last. */
  readonly removals?: Readonly<Record<ProcessId, Pick<Entry, 'index' | 'term'>>> | undefined
}

/** The configuration of the entry that follows `before`. */
export function placeAfter(before: PlacedConfig, { index, term }: Entry, config: ClusterConfig): PlacedConfig {
  const members = membersOf(config)
  const removed = membersOf(before.config).filter((id) => !members.includes(id))
  if (removed.length === 0) return { index, config, removals: before.removals }
  const removals = { ...before.removals, ...Object.fromEntries(removed.map((id) => [id, { index, term }])) }
  return { index, config, removals }
}

/** `first` and all later configurations in the log. */
export function placedConfigs(log: EntryLog | null, first: PlacedConfig): readonly PlacedConfig[] {
  const configs = [first]
  for (let index = Math.max(first.index, log?.first ?? 0) + 1; index <= (log?.length ?? 0); index++) {
    const entry = log?.at(index - 1)
    if (entry?.command.type === 'config')
      configs.push(placeAfter(configs.at(-1) as PlacedConfig, entry, entry.command.config))
  }
  return configs
}
