import { diskLies, type World } from '../../../../kit/index.ts'
import { recover } from '../../protocol/database/database.ts'
import { emptyHistory, type History } from '../../protocol/database/history.ts'
import type { DatabaseDurable } from '../../protocol/database/state.ts'
import type { Stamp, Store } from '../../protocol/database/store/types.ts'
import { since2 } from '../../legacy/versions.ts'
import type { Transactions } from '../../types.ts'
import { databaseState } from './states.ts'

/**
 * The database as it is shown. A commit counts when it is on disk, because a crash takes it back until then. A database
 * that is down has the rows that it will recover.
 */
export function savedDatabase(world: World<Transactions>): { store: Store; history: History } {
  const state = databaseState(world)
  if (state && (world.unsynced('db') === 0 || diskLies(world, 'db') || !since2.followsPostgres(world))) return state
  const disk = recover(world.durable('db') as DatabaseDurable | null, world).store
  if (state === null) return { store: disk, history: emptyHistory([]) }
  const { store, history } = state
  const isSaving = (stamp: Stamp | null): stamp is Stamp => (stamp?.commit ?? 0) > disk.commits
  const savers = store.tuples.flatMap(({ xmin, xmax }) => [xmin, xmax].filter(isSaving).map(({ by }) => by))
  const tuples = store.tuples.map((tuple) => ({
    ...tuple,
    ...(isSaving(tuple.xmin) && { xmin: { ...tuple.xmin, commit: null } }),
    ...(isSaving(tuple.xmax) && { xmax: { ...tuple.xmax, commit: null } }),
  }))
  // A commit removes the versions that it has replaced, if nobody reads them.
  const replaced = disk.tuples.filter(({ id }) => !tuples.some((one) => one.id === id))
  const transactions = history.transactions.map((one) =>
    savers.includes(one.id) ? { ...one, state: 'running' as const } : one,
  )
  return { store: { ...store, tuples: [...replaced, ...tuples] }, history: { ...history, transactions } }
}
