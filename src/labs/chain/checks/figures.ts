import { type FigureCheck, type Micros, ms, must, seconds, type Simulation } from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import { ancestor } from '../protocol/block.ts'
import type { ChainConfig } from '../protocol/config.ts'
import { doubleSpend, trial } from '../studies/attacks.ts'
import { overtakes, selfishShare } from '../studies/odds.ts'
import type { Chain } from '../types.ts'
import { minedBy, nodeState } from '../view-model/states.ts'

const first = (run: Simulation<Chain>) => must(nodeState(run, 'n1'), 'n1')
const ATTACKS = [
  [30, 1],
  [30, 3],
  [30, 6],
  [10, 1],
] as const
const SPAN = 3000

/** The selfish miner's share of the chain, and its blocks per interval. */
function selfish(seed: number, tieBreak: ChainConfig['tieBreak']): number[] {
  const run = trial(lab, seed, 2, { power: 40, tieBreak })
  run.apply({ type: 'act', process: 'n2', action: { type: 'strategy', strategy: 'selfish' } })
  run.advanceTo(seconds(10 * SPAN))
  const { tip } = first(run)
  return [minedBy(tip, 'n2') / tip.block.height, minedBy(tip, 'n2') / SPAN]
}

function meanInterval(seed: number): number[] {
  const run = trial(lab, seed, 2, { window: 20 })
  while (first(run).tip.block.height < 440) run.advanceTo(run.now + seconds(200))
  const timeAt = (height: number): number => ancestor(first(run).tip, height).block.time
  return [(timeAt(439) - timeAt(39)) / 400 / 10_000]
}

function staleShare(seed: number): number[] {
  const run = trial(lab, seed, 6, {}, ms(300))
  run.advanceTo(seconds(3000))
  return [1 - first(run).tip.block.height / first(run).disk.blocks.length]
}

/** The blocks per interval by which 50 honest miners lengthen the chain, if an attacker holds this share. */
function honestGrowth(seed: number, attacker: number, delay: Micros): number {
  const run = trial(lab, seed, 50, { spacing: seconds(1), hashrate: 100 * (1 - attacker) }, delay)
  run.advanceTo(seconds(300))
  return first(run).tip.block.height / 300
}

export const figureChecks: readonly FigureCheck[] = [
  {
    id: 'double-spend',
    title: 'How often a double spend succeeds',
    setup: 'A delay of 1 ms and a fixed difficulty. The attacker must get ahead, and gives up 20 blocks behind.',
    trials: { short: 100, long: 4000 },
    prepare: () => (seed) => ATTACKS.map(([power, depth]) => Number(doubleSpend(lab, seed, power, depth).isStolen)),
    source: 'Rosenfeld 2014, §4, for a lead of one block',
    unit: 'share',
    figures: ATTACKS.map(([power, depth]) => ({
      title: `${power} % against ${depth}`,
      published: overtakes(power / 100, depth).ahead,
    })),
  },
  {
    id: 'selfish',
    title: 'What selfish mining earns',
    setup: 'A selfish miner with 40 %, a delay of 1 ms and a fixed difficulty, for 3,000 intervals.',
    trials: { short: 10, long: 60 },
    prepare: () => (seed) => [...selfish(seed, 'first'), ...selfish(seed, 'random').slice(0, 1)],
    source: 'Eyal & Sirer 2014, equation 8',
    figures: [
      { title: 'Share of the chain, first seen wins', published: selfishShare(0.4, 0), unit: 'share' },
      { title: 'Blocks per interval; honestly 0.4', published: 0.341, unit: 'blocks', digits: 3 },
      { title: 'Share of the chain, random tie break', published: selfishShare(0.4, 0.5), unit: 'share' },
    ],
  },
  {
    id: 'interval',
    title: 'The mean block interval',
    setup: 'A window of 20 blocks, measured over 20 windows.',
    trials: { short: 20, long: 200 },
    prepare: () => meanInterval,
    source: 'The difficulty rule of Bitcoin Core',
    figures: [{ title: 'window / (window − 2)', published: 20 / 18, unit: 'intervals', digits: 3 }],
  },
  {
    id: 'limit',
    title: 'The share from which an attacker is sure to win',
    setup:
      'Fifty honest miners hold 1 − β and lose blocks to a constant delay. At the limit, their chain grows by only β blocks per interval, like the attacker’s.',
    trials: { short: 10, long: 20 },
    prepare: () => (seed) => [honestGrowth(seed, 0.488, ms(100)), honestGrowth(seed, 0.382, seconds(1))],
    source: 'Dembo and others 2020: β = (1 − β) / (1 + (1 − β) λΔ)',
    figures: [
      { title: 'An interval of ten delays', published: 0.488, unit: 'share' },
      { title: 'An interval of one delay', published: 0.382, unit: 'share' },
    ],
  },
  {
    id: 'stale',
    title: 'Stale blocks',
    setup: 'Six equal miners, a delay d of 300 ms and an interval T of 10 s.',
    trials: { short: 20, long: 100 },
    prepare: () => staleShare,
    source: 'A Poisson process, for small x',
    figures: [{ title: 'x / (1 + x), with x = (1 − 1/n) d / T', published: 0.025 / 1.025, unit: 'share' }],
  },
]
