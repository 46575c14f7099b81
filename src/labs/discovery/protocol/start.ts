import type { Env } from '../../../kernel/types.ts'
import type { Discovery } from '../types.ts'
import { type Catalog, rowOf } from './catalog.ts'
import { addressOf } from './rules.ts'

/** Whether the run begins with its first instances registered and passing. */
export const isWarm = ({ config }: Env<Discovery>): boolean => config.registration === 'agent' && !config.coldStart

export function initialCatalog(env: Env<Discovery>): Catalog {
  const rows = isWarm(env) ? env.founders('instance').map((id) => rowOf(id, addressOf(id, 0), 'passing')) : []
  return { index: 1, fooIndex: 1, rows, keys: {}, leases: {}, lostMachines: [], syncs: {}, snapshot: null, restores: 0 }
}
