import type { Holding, ProcessId, Trace, World } from '../../../../kit/index.ts'
import type { Entry } from '../../protocol/log/entry.ts'
import type { Raft } from '../../types.ts'
import { termHue } from '../../view-model/term-hue.ts'
import { clipped, entryWords, has, stateIn } from './lookups.ts'

type Bars = (world: World<Raft>, id: ProcessId) => Holding | null

export const leading: Bars = (world, id) => {
  const state = stateIn(world, id)
  if (state?.role !== 'leader') return null
  return { label: `leads term ${state.currentTerm}`, hue: termHue(state.currentTerm), kind: 'leads' }
}

/** Each server's term. A long climb between two of these terms shares one bar. */
export const terms =
  (...named: number[]): Bars =>
  (world, id) => {
    const term = stateIn(world, id)?.currentTerm
    if (term === undefined) return null
    const below = Math.max(...named.filter((one) => one <= term))
    const above = Math.min(...named.filter((one) => one >= term))
    const isShared = Number.isFinite(above - below) && above - below > (below === Math.min(...named) ? 3 : 2)
    const label = isShared ? `terms ${below + 1} to ${above - 1}` : `term ${term}`
    return leading(world, id) ?? { label, hue: isShared ? null : termHue(term) }
  }

/** Who leads, and whose log has the entry. */
export function holders(trace: Trace<Raft>, entry: Entry): Bars {
  const label = `has ${entryWords(trace, entry)}`
  return (world, id) => {
    const role = leading(world, id)
    if (role !== null || stateIn(world, id) === null || !has(world, id, entry)) return role
    return { label, hue: termHue(entry.term) }
  }
}

export function valueWords(world: World<Raft>, id: ProcessId, key: string): string {
  const value = stateIn(world, id)?.store.values.get(key)
  return value === undefined ? `no ${key}` : clipped(`${key} = ${value}`)
}

/** Who leads, and the value in each other state machine. */
export const values =
  (key: string): Bars =>
  (world, id) => {
    const state = stateIn(world, id)
    if (state === null) return null
    const kind = state.store.values.has(key) ? 'holds' : 'lacks'
    return leading(world, id) ?? { label: valueWords(world, id, key), kind }
  }
