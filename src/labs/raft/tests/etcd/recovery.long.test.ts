import { expect, it } from 'vitest'
import { Random, stream, toMs } from '../../../../kit/index.ts'
import { IS_EXHAUSTIVE } from '../../../../kit/testing/exhaustive.testing.ts'
import { userMove } from '../../checks/user-moves.testing.ts'
import { DEFAULT_CONFIG } from '../../protocol/config.ts'
import { observe } from '../../view-model/observe.ts'
import { Cluster } from '../cluster.testing.ts'
import { ETCD } from './etcd.testing.ts'

const SEEDS = Array.from({ length: IS_EXHAUSTIVE ? 300 : 16 }, (_, i) => i + 1)

/** The acknowledged writes that are in no session of this server, and that no later one replaces, by the clients' history. */
function missingAt(cluster: Cluster, id: string): number {
  const { events } = cluster
  const { sessions } = cluster.server(id).store
  const commands = new Map(
    events.flatMap((e) => (e.type === 'invoked' ? [[e.operation, e.what.command] as const] : [])),
  )
  const missing = events.flatMap((event) => {
    if (event.type !== 'completed' || event.outcome.type !== 'ok') return []
    const { result, served } = event.outcome
    if (result.type === 'value' || (result.type === 'swapped' && !result.swapped)) return []
    const isKept = Number(event.operation.split('#')[1]) <= (sessions.get(event.process)?.serial ?? 0)
    const command = commands.get(event.operation)
    return !isKept && command && 'key' in command ? { ...command, index: served.index } : []
  })
  return missing.filter(
    (one) => !missing.some(({ type, key, index }) => type !== 'append' && key === one.key && index > one.index),
  ).length
}

function disturb(cluster: Cluster, random: Random): void {
  const { sim, servers, leader } = cluster
  const process = random.pick(servers)
  const id = random.pick(servers)
  const links = servers.flatMap((from) => (from === process ? [] : { from, to: process }))
  const add = { type: 'changeConfig', op: 'simple', changes: [{ type: 'addVoter', id }] } as const
  cluster.ask(random.pick(sim.ids('client')), { type: 'put', key: `k${sim.seq}`, value: '1' })
  for (const command of userMove(random, sim, false)) sim.apply(command)
  sim.apply({ type: random.chance(0.15) ? 'crash' : 'restart', process })
  if (random.chance(0.3)) sim.apply(sim.cuts()[0] ? { type: 'mend', links: sim.cuts() } : { type: 'cut', links })
  if (leader !== null && random.chance(0.4)) {
    sim.apply({ type: 'restart', process: id })
    sim.apply({ type: 'act', process: leader, action: add })
  }
  cluster.run(random.pick([1, 60, 400, 1_200]))
}

/** Waits for longer than any monitor does. A workload would only make that slow. */
function idle(cluster: Cluster, random: Random): void {
  cluster.sim.apply({ type: 'workload', workload: null })
  cluster.run(toMs(cluster.sim.config.electionTimeoutMax) * (25 + random.int(10)))
}

it('random moves around forced recoveries break no property, and the first loses what was listed', () => {
  const seen = { lost: 0, expelled: 0, added: 0 }
  for (const seed of SEEDS) {
    const random = new Random(stream(seed, 'recovery'))
    const cluster = new Cluster(5, { seed, config: seed % 2 ? ETCD : DEFAULT_CONFIG }).run(2_500)
    const { sim, watch } = cluster
    const force = (process: string) => sim.apply({ type: 'act', process, action: { type: 'forceNewCluster' } })
    for (let i = 0; i < 10; i++) disturb(cluster, random)
    const id = random.pick(cluster.servers)
    for (const process of cluster.servers) sim.apply({ type: process === id ? 'restart' : 'crash', process })
    idle(cluster, random)
    // A replacement without peers has exited.
    if (cluster.notes('exitedAlone').some(({ process }) => process === id)) sim.apply({ type: 'restart', process: id })
    const [listed] = observe(sim, {}, { shown: (name) => watch.shown(name) }).recovery.survivors
    const isMajority = cluster.server(id).config.voters.join() === id
    force(id)
    if (!isMajority && cluster.notes('forcedCluster').length > 0)
      expect(listed, `seed ${seed}`).toMatchObject({ id, count: missingAt(cluster, id) })
    for (let i = 0; i < 30; i++) {
      disturb(cluster, random)
      if (random.chance(0.05)) idle(cluster, random)
      if (random.chance(0.05)) force(random.pick(cluster.servers))
    }
    idle(cluster, random)
    expect.soft(watch.violations, `seed ${seed}`).toEqual([])
    seen.lost += listed?.count ?? 0
    seen.expelled += cluster.notes('expelled').length
    seen.added += cluster.notes('startedEmpty').length
  }
  expect(Math.min(...Object.values(seen)), JSON.stringify(seen)).toBeGreaterThan(0)
})
