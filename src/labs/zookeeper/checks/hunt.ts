import { type HuntHints, ms, type Random, type ScriptCommand, seconds, type World } from '../../../kit/index.ts'
import { COUNTERS } from '../protocol/data/zxid.ts'
import type { Zoo } from '../types.ts'
import { holdersOf, leaderOf, leadersOf, serverState } from '../view-model/states.ts'

type Act = (random: Random, world: World<Zoo>) => ScriptCommand | null

const stopped = (world: World<Zoo>, role: string) => world.ids(role).filter((id) => world.status(id) !== 'up')
const revive = (world: World<Zoo>, id: string): ScriptCommand => ({
  [world.status(id) === 'down' ? 'restart' : 'resume']: id,
})

const moveClient: Act = (random, world) => ({
  moveTo: random.pick(world.ids('server')),
  client: random.pick(world.ids('client')),
})

/** Moves, stops and revives clients, and kills servers so that their connections close. */
const usualAct: Act = (random, world) => {
  const client = random.pick(world.ids('client'))
  if (world.status(client) !== 'up') return revive(world, client)
  if (random.chance(0.3)) return moveClient(random, world)
  return random.pick([{ crash: client }, { pause: client }, { kill: random.pick(world.ids('server')) }])
}

const pauseHolder: Act = (random, world) => {
  const [paused] = stopped(world, 'client')
  if (paused !== undefined) return random.chance(0.3) ? revive(world, paused) : null
  return holdersOf(world).map((id) => ({ pause: id }))[0] ?? null
}

const cutHolder: Act = (_random, world) =>
  holdersOf(world).map((id) => ({ cut: `${id} | ${world.ids('server').join(' ')}` }))[0] ?? null

/** Crashes a follower whose disk is behind, and otherwise keeps one server down. */
const crashWhileWriting: Act = (random, world) => {
  const servers = world.ids('server')
  const early = servers.find((id) => {
    const self = serverState(world, id)
    const disk = world.durable(id)
    return (
      self?.role.type === 'learner' &&
      disk?.kind === 'server' &&
      disk.currentEpoch === self.currentEpoch &&
      self.role.phase !== 'broadcast' &&
      world.unsynced(id) > 0
    )
  })
  if (early !== undefined) return { crash: early }
  return random.chance(0.08) ? { kill: random.pick(servers) } : null
}

/** Breaks a connection between a DIFF and NEWLEADER, and otherwise lets sessions expire while a follower is down. */
const interruptSync: Act = (random, world) => {
  const staged = world.ids('server').find((id) => {
    const role = serverState(world, id)?.role
    return role?.type === 'learner' && role.staged !== null
  })
  if (staged !== undefined) return { fire: `${staged} leaderSilent` }
  if (!random.chance(0.03)) return null
  const client = random.pick(world.ids('client'))
  const follower = world.ids('server').find((id) => id !== leaderOf(world)) ?? 'n1'
  return random.pick([{ kill: follower }, { closeSession: client }, { lock: '/lock', client }])
}

/** Parts the first leader from its followers but not from the clients, which then move between it and its successor. */
const moveToOldLeader: Act = (random, world) => {
  const leaders = leadersOf(world)
  if (leaders.length > 1) return { moveTo: random.pick(leaders), client: random.pick(world.ids('client')) }
  return leaders[0] === 'n3' ? { hold: `n3 > ${random.pick(['n1', 'n2'])}` } : null
}

const QUIET = { rate: 1 }

/** Hunts use short ticks, so that timeouts pass within a run. */
export const hints: HuntHints<Zoo> = {
  servers: [3, 3, 4, 5],
  config: (random) => ({
    tickTime: '200ms',
    sessionTimeout: random.pick(['1500ms', '3s']),
    holdTime: random.pick(['0ms', '300ms']),
    commitLogCount: random.pick([10, 500]),
    observers: random.pick([0, 0, 1]),
  }),
  act: usualAct,
  faultsFor: seconds(10),
  gap: ms(500),
  settles: { condition: 'all trees agree and all clients are connected', within: seconds(40) },
  afterHealing: (world) => [{ release: 'all' }, ...stopped(world, 'client').map((id) => revive(world, id))],
  mistakes: {
    noFencing: { faults: ['act'], act: pauseHolder, config: { sessionTimeout: '1500ms' }, workload: QUIET },
    carryOn: {
      faults: ['act'],
      act: cutHolder,
      config: { sessionTimeout: '3s', holdTime: '0ms' },
      gap: seconds(3),
      workload: QUIET,
    },
    watchParent: { faults: 'quiet', config: { holdTime: '300ms' } },
    noGuid: { faults: ['act'], act: moveClient, config: { holdTime: '100ms' }, gap: ms(150), workload: QUIET },
    epochBeforeData: {
      faults: ['act'],
      act: crashWhileWriting,
      servers: [3],
      config: { observers: 0 },
      disk: { sync: '60ms' },
      gap: ms(40),
      faultsFor: seconds(20),
    },
    electById: { faults: ['act', 'crash'], config: { observers: 0 } },
    halfIsEnough: { faults: ['cut'], servers: [4], config: { observers: 0 }, gap: seconds(2) },
    holeAfterDiff: {
      faults: ['crash'],
      servers: [5],
      config: { observers: 0, commitLogCount: 500 },
      faultsFor: seconds(20),
    },
    counterOverflow: { faults: ['crash'], config: { firstCounter: COUNTERS - 6 }, gap: seconds(2) },
    takeAnyClient: {
      faults: ['act'],
      act: moveToOldLeader,
      servers: [3],
      config: { tickTime: '4s', syncLimit: 1, observers: 0 },
      gap: ms(200),
      faultsFor: seconds(15),
      workload: { rate: 20, readShare: 0.8 },
    },
    notifyLate: { faults: 'quiet', workload: { rate: 20, keys: 1, readShare: 0.6 } },
    claimZxidEarly: {
      faults: ['act'],
      act: interruptSync,
      servers: [3],
      config: { observers: 0, commitLogCount: 500 },
      gap: ms(10),
      workload: QUIET,
    },
    wallClockSessions: {
      faults: ['act'],
      act: (_random, world) => ({ clock: `${leaderOf(world) ?? 'n1'} +60s` }),
      gap: seconds(2),
    },
  },
}
