import { type Micros, seconds } from '../../../base/units.ts'
import { Simulation } from '../../../kernel/simulation.ts'
import type { Lab } from '../../../lab/definition/definition.ts'
import { defaultSetup } from '../../../lab/definition/setup.ts'
import type { StudyProgress } from '../../../lab/definition/study.ts'
import type { ChainConfig } from '../protocol/config.ts'
import type { Chain } from '../types.ts'
import { nodeState } from '../view-model/states.ts'
import { TRIALS } from './odds.ts'

/** A run with a constant delay, an instant disk and, unless the settings say otherwise, a fixed difficulty. */
export function trial(
  lab: Lab<Chain>,
  seed: number,
  nodes: number,
  config: Partial<ChainConfig>,
  delay: Micros = 1000,
): Simulation<Chain> {
  const setup = defaultSetup(lab, seed, nodes, { ...lab.defaults.config, window: 1_000_000, ...config })
  const network = { ...setup.network, latency: { type: 'constant', value: delay } as const }
  const disk = { sync: { type: 'constant', value: 0 } as const, lying: false }
  return new Simulation<Chain>(lab, { setup: { ...setup, network, disk }, commands: [] })
}

/** Plays one double spend of n3 to its end. Returns whether the merchant's payment was replaced. */
export function doubleSpend(lab: Lab<Chain>, seed: number, power: number, confirmations: number): boolean {
  const run = trial(lab, seed, 3, { power, confirmations })
  run.apply({ type: 'act', process: 'n3', action: { type: 'strategy', strategy: 'doubleSpend' } })
  while (nodeState(run, 'n3')?.strategy === 'doubleSpend') run.advanceTo(run.now + seconds(10))
  // An attacker that has given up has published nothing.
  const self = nodeState(run, 'n3')
  return self?.disk.blocks.slice().some(({ payments }) => payments.some(({ id }) => id === 'n3p1x')) ?? false
}

/** Measures the share of successful double spends for 1 to `most` confirmations. */
export const attacks = (lab: Lab<Chain>) =>
  function* ({ power, most }: { power: number; most: number }): Generator<StudyProgress, number[]> {
    if (!(power >= 1 && power <= 90 && most >= 1 && most <= 10))
      throw new RangeError('expected a power from 1 to 90, and at most 10 confirmations')
    const shares: number[] = []
    for (let depth = 1; depth <= most; depth++) {
      let won = 0
      for (let i = 0; i < TRIALS; i++) {
        if (doubleSpend(lab, depth * TRIALS + i, power, depth)) won++
        if (i % 20 === 0) yield { done: (depth - 1 + i / TRIALS) / most, doing: 'Playing double spends' }
      }
      shares.push(won / TRIALS)
    }
    return shares
  }
