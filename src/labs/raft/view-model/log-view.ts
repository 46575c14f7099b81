import { firstWhere, getOrInsert, type ProcessId, startOf, type World } from '../../../kit/index.ts'
import type { Entry, EntryLog } from '../protocol/log/entry.ts'
import { decode } from '../protocol/snapshots/snapshot-value.ts'
import type { Start } from '../protocol/start.ts'
import type { ServerState } from '../protocol/state.ts'
import type { Command } from '../protocol/store.ts'
import type { Raft } from '../types.ts'
import type { EntryView, RaftView, SnapshotView } from './view-types.ts'

const MOST_VALUES = 3

export function kindOf({ index, term, command: { type } }: Entry, world: World<Raft>): EntryView['kind'] {
  if (type !== 'noop') return type === 'get' ? 'read' : type === 'config' ? type : 'write'
  const logs = Object.values(startOf<Start>(world.config)?.logs ?? {})
  return logs.some((log) => log[index - 1] === term) ? 'given' : 'noop'
}

export function awaitedBy({ client, serial }: Entry, world: World<Raft>): ProcessId | null {
  const state = world.has(client) ? world.state(client) : null
  return state?.kind === 'client' && state.current?.serial === serial ? client : null
}

const valuesBySnapshot = new WeakMap<object, SnapshotView['values']>()

export function snapshotOf(of: Pick<ServerState, 'snapshot'> | null, log: EntryLog): SnapshotView | null {
  if (!of?.snapshot) return null
  const { index, term, data } = of.snapshot
  const values = getOrInsert(valuesBySnapshot, of.snapshot, () => [...decode(data).store.values].slice(0, MOST_VALUES))
  return { index, term, compactedTo: log.first, values }
}

export function highestWritten(world: World<Raft>, recent: readonly Entry[]): RaftView['highest'] {
  if (world.workload !== null) return []
  const asked = world.processes.flatMap(({ id }): readonly ({ command: Command } | undefined)[] => {
    const state = world.state(id)
    if (state?.kind !== 'client') return state?.erased?.writes ?? []
    return [state.current, state.ended, ...state.waiting].map((one) => one?.what)
  })
  const highest = new Map<string, number>()
  for (const { command } of [...recent, ...asked.filter((one) => one !== undefined)])
    if (command.type === 'put' && Number.isSafeInteger(Number(command.value) + 1))
      highest.set(command.key, Math.max(highest.get(command.key) ?? 0, Number(command.value)))
  return [...highest]
}

/** The first index after all snapshots at which the logs differ. By Log Matching they differ at every later one too. */
export function forkOf(logs: readonly EntryLog[]): number | null {
  const longest = Math.max(0, ...logs.map(({ length }) => length))
  const first = Math.max(0, ...logs.map((log) => log.first)) + 1
  const differ = (index: number) => logs.some((log) => log.at(index - 1)?.term !== logs[0]?.at(index - 1)?.term)
  const fork = firstWhere(first, longest + 1, differ)
  return fork > longest ? null : fork
}

/** The first two entries of one index that differ. After a lost disk, equal terms do not imply equal entries. */
export function firstDifference(a: EntryLog, b: EntryLog): [Entry, Entry] | null {
  for (let position = a.sharedPrefix(b); ; position++) {
    const ours = a.at(position)
    const theirs = b.at(position)
    if (ours === undefined || theirs === undefined) return null
    if (ours.digest !== theirs.digest) return [ours, theirs]
  }
}

/** The first index with different entries that Raft does not repair: they have one term, or both are committed. */
export function clashOf(logs: readonly EntryLog[], commits: readonly number[]): number | null {
  const indexes = logs.flatMap((log, i) =>
    logs.slice(0, i).flatMap((other, j) => {
      const [a, b] = firstDifference(log, other) ?? []
      return a && (a.term === b?.term || a.index <= Math.min(commits[i] ?? 0, commits[j] ?? 0)) ? a.index : []
    }),
  )
  return indexes.length > 0 ? Math.min(...indexes) : null
}
