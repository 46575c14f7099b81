import { expect, it } from 'vitest'
import { Random, stream } from '../../../../base/random.ts'
import { type FaultPlan, faultRun, type FaultRun } from '../../../../kit/testing/fault-runs.ts'
import { plan } from '../../checks/fault-plan.testing.ts'
import { lab } from '../../lab.ts'
import type { ConfigChange } from '../../protocol/membership/conf-change.ts'
import { membersOf } from '../../protocol/membership/config-entry.ts'
import { ETCD_RULES } from '../../scripting/etcd.ts'
import type { Raft } from '../../types.ts'
import { currentLeader, serverState } from '../../view-model/observe.ts'

/**
 * Removes a member, or wipes the servers whose removal is committed. Then it adds one of them again, unless it has first
 * crashed every member that knows of the commit.
 */
function replaceMembers({ simulation, count }: FaultRun<Raft>, random: Random): void {
  const process = currentLeader(simulation)
  const leader = process === null ? null : serverState(simulation, process)
  const last = leader?.configs.at(-1)
  if (process === null || !leader || !last || last.index > leader.commitIndex) return
  const servers = simulation.ids('server')
  // A later leader may have added a server again, and count on its disk.
  if (servers.some((id) => (simulation.durable(id)?.currentTerm ?? 0) > leader.currentTerm)) return
  const change = (one: ConfigChange) =>
    simulation.apply({ type: 'act', process, action: { type: 'changeConfig', op: 'simple', changes: [one] } })
  const removed = servers.filter((id) => last.removals?.[id] && !membersOf(last.config).includes(id))
  if (removed.length === 0 || random.chance(0.4)) {
    if (last.config.voters.length > 2) change({ type: 'remove', id: random.pick(last.config.voters) })
    return
  }
  const informed = servers.filter((id) => (serverState(simulation, id)?.commitIndex ?? 0) >= last.index)
  const crashed = random.chance(0.3) ? informed : []
  for (const id of crashed) simulation.apply({ type: 'crash', process: id })
  for (const id of removed) {
    for (const type of ['crash', 'wipe', 'restart'] as const) simulation.apply({ type, process: id })
    if (serverState(simulation, id)?.identity?.index !== last.removals?.[id]?.index) count('old identity')
  }
  for (const id of crashed) simulation.apply({ type: 'restart', process: id })
  if (crashed.length > 0) count('forgotten commit')
  else change({ type: 'addVoter', id: random.pick(removed) })
  if (removed.length > 1) count('several newcomers')
}

const withReplacements: FaultPlan<Raft> = {
  ...plan,
  script(draw) {
    const script = plan.script(draw)
    const random = new Random(stream(draw.seed, 'replacements'))
    return {
      ...script,
      injectFaults(run) {
        replaceMembers(run, random)
        script.injectFaults?.(run)
      },
    }
  },
}

const SEEDS = Array.from({ length: 100 }, (_, i) => i + 1)

it.each([
  ['random settings', {}],
  ['the rules of etcd', ETCD_RULES],
])('members are replaced safely under random faults, with %s', (_, config) => {
  const runs = SEEDS.map((seed) => faultRun(lab, withReplacements, seed, { config }))
  expect(runs.flatMap(({ seed, failure }) => (failure === null ? [] : `seed ${seed}: ${failure}`))).toEqual([])
  const seedsWith = (counter: string) => runs.filter(({ counts }) => counts[counter]).map(({ seed }) => seed)
  expect(seedsWith('old identity')).toEqual([])
  for (const counter of ['several newcomers', 'forgotten commit'])
    expect(seedsWith(counter).length).toBeGreaterThan(SEEDS.length / 10)
})
