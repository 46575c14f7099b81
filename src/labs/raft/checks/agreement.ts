import { plural, type ProcessId, who, type World } from '../../../kit/index.ts'
import { shownText } from '../narration/labels.ts'
import type { ServerState } from '../protocol/state.ts'
import { apply, copyStore } from '../protocol/store.ts'
import type { Raft } from '../types.ts'
import { firstDifference } from '../view-model/log-view.ts'
import { serverState } from '../view-model/observe.ts'

/** The first reason why the logs do not agree, or null. The cheapest tests come first. */
export function disagreement(world: World<Raft>): string | null {
  const ids = world.ids('server')
  const down = ids.find((id) => serverState(world, id) === null)
  if (down !== undefined) return `${who(down)} is down, and all servers must be up`
  const [first = '', ...others] = ids
  const lengthOf = (id: ProcessId) => serverState(world, id)?.log.length ?? 0
  const odd = others.find((id) => lengthOf(id) !== lengthOf(first))
  if (odd !== undefined)
    return `${who(first)} has ${plural(lengthOf(first), 'entry', 'entries')}, but ${who(odd)} has ${lengthOf(odd)}`
  return conflicts(world)[0] ?? null
}

/** How the running servers differ from the one that has compacted the least. */
export function conflicts(world: World<Raft>, ids = world.ids('server')): string[] {
  const [base, ...others] = ids
    .flatMap((id) => {
      const state = serverState(world, id)
      return state === null ? [] : { id, state }
    })
    .toSorted((a, b) => a.state.log.first - b.state.log.first)
  if (base === undefined) return []
  return others.flatMap(({ id, state }) => {
    const pair = firstDifference(base.state.log, state.log)
    if (pair !== null) {
      const [ours, theirs] = pair.map(({ command, term }) => `“${shownText(command)}” of term ${term}`)
      const other = ours === theirs ? 'another request' : theirs
      return `entry ${pair[0].index} is ${ours} on ${who(base.id)}, but ${other} on ${who(id)}`
    }
    const isCompacted = state.log.first > 0 && state.log.length === base.state.log.length
    return isCompacted && finalData(state, world) !== finalData(base.state, world)
      ? `${who(id)}’s snapshot holds other data than ${who(base.id)} has`
      : []
  })
}

/** Compacted entries can only be compared by the data that the whole log leads to. */
function finalData({ store, log, lastApplied }: ServerState, { config }: World<Raft>): number {
  const data = copyStore(store)
  for (const entry of log.slice(lastApplied)) apply(data, entry, { config, now: () => 0 })
  return data.digest
}
