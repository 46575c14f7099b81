import { type ProcessId, type Seen, shownBy, type World } from '../../../kit/index.ts'
import { keptPromises, type Promised, writesLacking } from '../checks/monitors/kept-promises.ts'
import { clusterAt, isQuorum, newestCluster } from '../checks/monitors/memory.ts'
import { since7 } from '../legacy/versions.ts'
import { entryAt } from '../protocol/log/entry.ts'
import { isVoter } from '../protocol/membership/config-entry.ts'
import { forceRefusal } from '../protocol/recovery/force.ts'
import { knownCommit, type ServerState } from '../protocol/state.ts'
import { type Command, commandText } from '../protocol/store.ts'
import type { Raft } from '../types.ts'
import type { RecoveryView, SurvivorView } from './view-types.ts'

const MOST_LISTED = 8

export function viewRecovery(world: World<Raft>, past: Partial<Seen> | undefined): RecoveryView {
  const newest = newestCluster(world)
  const { promised = [], givenUp = [], doomed = [], lateWrites = 0 } = shownBy(past, keptPromises) ?? {}
  const stateOf = (id: ProcessId) => world.state(id) as ServerState
  const ids = world.ids('server')
  const isNewcomer = (id: ProcessId) =>
    world.status(id) !== 'down' && stateOf(id).log.length === 0 && !isVoter(stateOf(id).config, id)
  const former = newest === null ? [] : ids.filter((id) => clusterAt(world, id) < newest.id && !isNewcomer(id))
  const up = ids.filter((id) => world.status(id) === 'up')
  const hasMajority = (id: ProcessId) =>
    !former.includes(id) &&
    (stateOf(id).role === 'leader' || isVoter(stateOf(id).config, id)) &&
    isQuorum(stateOf(id), (one) => up.includes(one) && !world.isCut(id, one) && !world.isCut(one, id))
  const view = {
    founder: newest?.founder ?? null,
    needsWipe: since7.hasStrictMembers(world),
    former,
    lost: past?.ledger?.().lostCount ?? 0,
    lateWrites,
    doomed: notReplaced(doomed).length,
    survivors: [],
  }
  if (up.some(hasMajority)) return view
  const { config, labVersion } = world
  const members = up.filter((id) => forceRefusal(stateOf(id), { self: id, config, labVersion }) === null)
  const gone = new Set(givenUp)
  const kept = [...promised].filter((one) => !gone.has(one))
  return {
    ...view,
    survivors: members.map((id) => lossAt(id, stateOf(id), kept)).toSorted((a, b) => a.count - b.count),
  }
}

function lossAt(founder: ProcessId, state: ServerState, promised: readonly Promised[]): SurvivorView {
  const forced = { id: Infinity, founder, since: knownCommit(state) + 1, parent: state.cluster }
  const lost = notReplaced(writesLacking(forced, promised))
  const latest = lost.slice(-MOST_LISTED).map(({ client, serial, index, write }) => {
    const entry = entryAt(state.log, index)
    return {
      client,
      serial,
      text: commandText(write as Command),
      isHeld: entry?.client === client && entry.serial === serial,
    }
  })
  return { id: founder, count: lost.length, latest }
}

/** A write that a later one has replaced cannot be lost any more. An append replaces nothing. */
function notReplaced(writes: readonly Promised[]): Promised[] {
  const keyOf = ({ write }: Promised) => (write && 'key' in write ? write.key : '')
  const last = new Map(writes.flatMap((one) => (one.write?.type === 'append' ? [] : [[keyOf(one), one.index]])))
  return writes.filter((one) => one.index >= (last.get(keyOf(one)) ?? 0))
}
