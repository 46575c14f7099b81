import { ms, type Random, seconds, type Setup, setupWith, uniform, type World } from '../../../kit/index.ts'
import type { FaultPlan } from '../../../kit/testing/fault-runs.ts'
import { lab } from '../lab.ts'
import { type BroadcastConfig, OPENING_BALANCE } from '../protocol/config.ts'
import type { Broadcast } from '../types.ts'
import { bankOf, chatOf, postedIn } from './states.ts'
import { drawConfig } from '../../../kit/testing/setting-values.ts'

/** Crashes, pauses, cuts, loss and slow disks. After healing, every message is delivered and every snapshot complete. */
export const plan: FaultPlan<Broadcast> = {
  stream: 'broadcast faults',
  harsh: { mayWipe: () => false },
  minCoverage: {
    'a message held back': { counter: 'held back', share: 0.3 },
    'a message numbered': { counter: 'numbered', share: 0.05 },
    'a payment recorded on a link': { counter: 'caught', share: 0.2 },
    'a repetition': { counter: 'resent', share: 0.9 },
    'unsynced writes lost': { counter: 'unsynced', share: 0.1 },
  },
  script: ({ seed, random, config }) => ({
    setup: drawSetup(seed, random, config),
    schedule: { from: ms(100), until: seconds(3), gap: { min: ms(50), max: ms(400) } },
    observe(event, { count }) {
      if (event.type === 'noted' && event.note.type === 'arrived' && event.note.waits) count('held back')
    },
    afterHealing({ simulation }) {
      simulation.advanceTo(simulation.now + seconds(10))
      return simulation.config.topic === 'order' ? chatProblem(simulation) : bankProblem(simulation)
    },
  }),
}

function drawSetup(seed: number, random: Random, change: Partial<BroadcastConfig>): Setup<Broadcast> {
  const config = { ...drawConfig(lab, seed), ...change }
  return setupWith(lab, {
    seed,
    config,
    servers: random.pick([2, 3, 3, 4, 4, 5, config.relay ? 4 : 8]),
    network: { loss: random.pick([0, 0.05, 0.2]), duplication: random.pick([0, 0.1]) },
    sync: uniform(0, ms(random.pick([2, 40]))),
    workload: { rate: 12 },
  })
}

function chatProblem(world: World<Broadcast>): string | null {
  const chats = world.ids('server').map((id) => chatOf(world, id))
  const posted = postedIn(world)
  if (chats.some((chat) => chat?.delivered !== posted)) return 'a server lacks a message after healing'
  const isSplit = world.config.order === 'total' && new Set(chats.map((chat) => JSON.stringify(chat?.lines))).size > 1
  return isSplit ? 'the servers have different chats under total order' : null
}

function bankProblem(world: World<Broadcast>): string | null {
  const banks = world.ids('server').map((id) => bankOf(world, id))
  if (banks.some((bank) => bank?.recordings.length !== 0)) return 'a snapshot is not complete after healing'
  const coins = banks.reduce((sum, bank) => sum + (bank?.balance ?? 0), 0)
  return coins === OPENING_BALANCE * banks.length ? null : `the servers hold ${coins} coins after healing`
}
