import {
  constant,
  type Lab,
  type Micros,
  must,
  seconds,
  simulate,
  type Simulation,
  type StudyProgress,
} from '../../../kit/index.ts'
import type { ChainConfig } from '../protocol/config.ts'
import type { Chain } from '../types.ts'
import { nodeState } from '../view-model/states.ts'
import { type Race, RACES } from './odds.ts'

/** A run with a constant delay, an instant disk and, unless the settings say otherwise, a fixed difficulty. */
export function trial(
  lab: Lab<Chain>,
  seed: number,
  nodes: number,
  config: Partial<ChainConfig>,
  delay: Micros = 1000,
): Simulation<Chain> {
  const settings = { window: 1_000_000, ...config }
  return simulate(lab, { seed, servers: nodes, config: settings, latency: constant(delay), sync: constant(0) })
}

/** Plays one double spend of n3 to its end. */
export function doubleSpend(lab: Lab<Chain>, seed: number, power: number, confirmations: number): Race {
  const run = trial(lab, seed, 3, { power, confirmations })
  run.apply({ type: 'act', process: 'n3', action: { type: 'strategy', strategy: 'doubleSpend' } })
  const leads: Race['leads'] = []
  for (let self = nodeState(run, 'n3'); self?.strategy === 'doubleSpend'; self = nodeState(run, 'n3')) {
    const { height } = self.tip.block
    leads.push([height, (self.secret ?? self.tip).block.height - height])
    run.advanceTo(run.now + seconds(10))
  }
  const { disk, tip, left } = must(nodeState(run, 'n3'), 'the attacker')
  // An attacker that has given up has published nothing.
  const isStolen = disk.blocks.slice().some(({ payments }) => payments.some(({ id }) => id === 'n3p1x'))
  const kept = tip.block.height
  const dropped = left?.block.height ?? 0
  const [honest, secret] = isStolen ? [dropped, kept] : [kept, dropped]
  return { isStolen, honest, secret, leads: isStolen ? [...leads, [honest, secret - honest]] : leads }
}

/** Chosen for a typical sample in the lesson: with 30 % against six confirmations, 8 attacks win and 8.9 are expected. */
const SEED_OFFSET = 300

/** Plays `RACES` double spends, each with its own seed. */
export const races = (lab: Lab<Chain>) =>
  function* ({ power, confirmations }: { power: number; confirmations: number }): Generator<StudyProgress, Race[]> {
    if (!(power >= 1 && power <= 90 && confirmations >= 0 && confirmations <= 100))
      throw new RangeError('expected a hash power from 1 to 90 %, and at most 100 confirmations')
    const played: Race[] = []
    for (let seed = 1; seed <= RACES; seed++) {
      played.push(doubleSpend(lab, SEED_OFFSET + seed, power, confirmations))
      yield { done: seed / RACES, doing: 'Playing double spends', soFar: played }
    }
    return played
  }
