import { type ProcessId, seconds, type World } from '../../../kit/index.ts'
import { canTalk, type SituationCheck } from '../../../kit/testing/situation-check.ts'
import { quorumVote } from '../protocol/quorum.ts'
import type { Raft } from '../types.ts'
import { menu } from '../view-model/menu.ts'
import { serverState } from '../view-model/observe.ts'
import { clusterAt, newestCluster } from './monitors/memory.ts'
import { writingLeaders } from './takes-writes.ts'

/** Whether it votes or leads, and can talk to a quorum of its configuration. */
function isQuorate(world: World<Raft>, id: ProcessId): boolean {
  const state = serverState(world, id)
  if (state === null) return false
  const { voters, outgoing } = state.config
  const takesPart = state.role === 'leader' || [...voters, ...outgoing].includes(id)
  return takesPart && quorumVote(voters, outgoing, (other) => canTalk(world, id, other)) === 'won'
}

/** Whether all that it can talk to have logged its removal, and it has not. None of them will vote for it. */
function isOusted(world: World<Raft>, id: ProcessId): boolean {
  const own = serverState(world, id)?.log.length ?? 0
  const others = world
    .ids('server')
    .flatMap((one) => (one !== id && canTalk(world, id, one) && serverState(world, one)) || [])
  return others.length > 0 && others.every(({ config, log }) => !config.voters.includes(id) && log.length > own)
}

const WITHOUT_MAJORITY = ['too-few-up', 'no-majority']

export const check: SituationCheck<Raft> = {
  menu,
  breaking: { wipe: 'Raft relies on each server keeping its term, its vote and its log.' },
  patience: () => seconds(6),
  contradiction({ id = '', text }, world) {
    const servers = world.ids('server')
    const newest = newestCluster(world)?.id ?? 0
    const quorate = servers.filter((one) => clusterAt(world, one) === newest && isQuorate(world, one))
    const leaders = writingLeaders(world)
    if (
      leaders.some((one) => clusterAt(world, one) === newest) &&
      leaders.some((one) => clusterAt(world, one) < newest) &&
      id !== 'two-clusters'
    )
      return 'it hides that two clusters take writes'
    const isSilent = id === 'old-servers-run' && !text.includes('no majority')
    const saysNone = WITHOUT_MAJORITY.includes(id) || text.includes('new cluster has no majority')
    if (saysNone ? quorate.some((one) => !isOusted(world, one)) : quorate.length === 0 && !isSilent)
      return 'it is wrong about whether a server reaches a majority'
    const [, leader, term] = /(n\d+) leads term (\d+)/.exec(text) ?? []
    const leading = serverState(world, leader ?? servers[0] ?? '')
    if (leader !== undefined && (leading?.role !== 'leader' || leading.currentTerm !== Number(term)))
      return `${leader} does not lead term ${term}`
    const [, key, value] = /(\w+) = (\w+) is committed/.exec(text) ?? []
    const holders = servers.filter((one) => {
      const { log, snapshot } = world.durable(one) ?? {}
      const isLogged = log
        ?.slice()
        .some(({ command }) => command.type === 'put' && command.key === key && command.value === value)
      return isLogged === true || Boolean(snapshot)
    })
    return key === undefined || holders.length > 0 ? null : `no disk has ${key} = ${value}`
  },
}
