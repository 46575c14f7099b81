import { type Command, seconds, type Simulation } from '../../../kit/index.ts'
import type { FaultPlan, FaultRun } from '../../../kit/testing/fault-runs.ts'
import { lab } from '../lab.ts'
import { MERCHANT } from '../protocol/config.ts'
import { STRATEGIES } from '../protocol/state.ts'
import { type Chain, FLAWS } from '../types.ts'
import { allReceipts, followOneTip, nodeState, walletState } from '../view-model/states.ts'
import { WalletAudit } from './wallet-audit.testing.ts'
import { drawInOrder, drawnSetup } from '../../../kit/testing/setting-values.ts'

/**
 * Crashes, cuts, attackers and invalid blocks. After healing, all nodes must come to follow one tip. Harsh runs also
 * crash wallets and take payments back, and demand that a double spend and all payments come to an end.
 */
export const plan: FaultPlan<Chain> = {
  stream: 'faults',
  minCoverage: {
    'a reorganisation': { counter: 'reorganised', share: 0.5 },
    'a difficulty adjustment': { counter: 'retargeted', share: 0.5 },
    'a rejected block': { counter: 'rejected', share: 0.2 },
    'an undone payment': { counter: 'undone', share: 0.1 },
    'a secret block published': { counter: 'published', share: 0.03 },
  },
  harsh: { mayWipe: () => true, clockOffset: seconds(30), failedSeeds: [10, 11, 27, 32] },
  script({ seed, random, config, isHarsh }) {
    const audit = new WalletAudit()
    return {
      setup: drawnSetup(lab, {
        seed,
        servers: 3 + random.int(3),
        config: {
          ...drawInOrder(lab, random, ['topic', 'window', 'tieBreak', 'warpRule']),
          ...(isHarsh && { confirmations: random.pick([0, 1, 3]), power: random.pick([0, 70]) }),
          ...config,
        },
        workload: {},
      }),
      schedule: { from: seconds(5), until: seconds(200), gap: { min: seconds(3), max: seconds(20) } },
      odds: { restart: 0.25, resume: 0.3, mend: 0.35, crash: 0.42, pause: 0.46 },
      extraFault: (run, process, dice) =>
        isHarsh && random.chance(0.4) ? paymentFault(run) : attack(run, process, dice),
      ...(isHarsh && { observes: WalletAudit.events, observe: (event, run) => audit.observe(event, run.simulation) }),
      afterHealing: ({ simulation }) =>
        isHarsh
          ? (endDoubleSpend(simulation) ?? converge(simulation) ?? settlePayments(simulation) ?? audit.problem)
          : converge(simulation),
    }
  },
}

function attack({ simulation, random }: FaultRun<Chain>, process: string, dice: number): Command<Chain> | null {
  if (dice > 0.72 || simulation.status(process) !== 'up') return null
  if (dice < 0.54) return { type: 'act', process, action: { type: 'forge', flaw: random.pick(FLAWS) } }
  return { type: 'act', process, action: { type: 'strategy', strategy: random.pick(STRATEGIES) } }
}

const lastNode = (simulation: Simulation<Chain>): string => simulation.ids('server').at(-1) as string

function paymentFault({ simulation, random }: FaultRun<Chain>): Command<Chain> {
  const process = random.pick(simulation.ids('client'))
  if (simulation.status(process) === 'down') return { type: 'restart', process }
  return random.pick<Command<Chain>>([
    { type: 'crash', process },
    { type: 'invoke', client: 'c1', operation: { type: 'takeBack' } },
    { type: 'act', process: lastNode(simulation), action: { type: 'strategy', strategy: 'doubleSpend' } },
  ])
}

/** Advances until the condition holds, for at most 300 block intervals. */
function comesTrue(simulation: Simulation<Chain>, holds: () => boolean): boolean {
  const limit = simulation.now + seconds(3000)
  while (simulation.now < limit) {
    simulation.advanceTo(simulation.now + seconds(7))
    if (holds()) return true
  }
  return false
}

function makeHonest(simulation: Simulation<Chain>, nodes: readonly string[]): void {
  for (const process of nodes)
    simulation.apply({ type: 'act', process, action: { type: 'strategy', strategy: 'honest' } })
}

/** A double spender among honest nodes wins or gives up. */
function endDoubleSpend(simulation: Simulation<Chain>): string | null {
  makeHonest(simulation, simulation.ids('server').slice(0, -1))
  const hasEnded = () => nodeState(simulation, lastNode(simulation))?.strategy !== 'doubleSpend'
  return comesTrue(simulation, hasEnded) ? null : 'a double spend never ends'
}

function converge(simulation: Simulation<Chain>): string | null {
  makeHonest(simulation, simulation.ids('server'))
  simulation.advanceTo(simulation.now + seconds(33))
  return comesTrue(simulation, () => followOneTip(simulation)) ? null : 'the nodes still follow different tips'
}

/** Every open payment gets an answer, and the merchant ships for a new one. */
function settlePayments(simulation: Simulation<Chain>): string | null {
  simulation.apply({ type: 'invoke', client: 'c1', operation: { type: 'pay', amount: 1 } })
  const id = walletState(simulation, 'c1')?.last?.id ?? ''
  if (!comesTrue(simulation, () => walletState(simulation, MERCHANT)?.receipts.get(id)?.shipped === true))
    return 'the merchant never ships for a new payment'
  const isAnswered = () => allReceipts(simulation).every(({ operation }) => operation === null)
  return comesTrue(simulation, isAnswered) ? null : 'a payment is never answered'
}
