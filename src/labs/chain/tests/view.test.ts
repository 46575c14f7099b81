import { expect, it } from 'vitest'
import { seconds } from '../../../base/units.ts'
import type { Simulation } from '../../../kernel/simulation.ts'
import { lab } from '../lab.ts'
import { doubleSpend, trial } from '../studies/attacks.ts'
import { overtakes, SAFE, safeDepth } from '../studies/odds.ts'
import type { Chain } from '../types.ts'
import { observe } from '../view-model/observe.ts'
import { depthsOf } from '../view/mine/branches.ts'
import { periodsOf } from '../view/sheets/periods.ts'

const LINKS = [
  { from: 'n1', to: 'n2' },
  { from: 'n2', to: 'n1' },
]
const wait = (run: Simulation<Chain>, time: number) => run.advanceTo(run.now + seconds(time))

function split(first: number, second: number, pays = false): Simulation<Chain> {
  const run = trial(lab, 1, 2, { hashrate: 0 })
  run.apply({ type: 'cut', links: LINKS })
  if (pays) {
    run.apply({ type: 'invoke', client: 'c1', operation: { type: 'pay', amount: 10 } })
    wait(run, 1)
  }
  for (const process of [...Array(first).fill('n1'), ...Array(second).fill('n2')] as string[]) {
    run.apply({ type: 'fire', process, timer: 'mine' })
    wait(run, 1)
  }
  return run
}

it('shows every block of both branches, and keeps their order after healing', () => {
  const run = split(4, 11)
  const lengths = () => observe(run).branches.map(({ blocks, state }) => `${blocks.length} ${state}`)
  expect(lengths()).toEqual(['4 followed', '11 followed'])
  run.apply({ type: 'mend', links: LINKS })
  wait(run, 31)
  expect(lengths()).toEqual(['4 abandoned', '11 followed'])
  expect(observe(run).nodes.map(({ branch }) => branch)).toEqual([1, 1])
})

it('draws very long branches in groups that add up to their length and work', () => {
  for (const { blocks, length, work } of observe(split(227, 1258)).branches) {
    expect(blocks.length).toBeLessThanOrEqual(81)
    expect(blocks.reduce((sum, { span }) => sum + span, 0)).toBe(length)
    expect(blocks.reduce((sum, block) => sum + block.span * block.work, 0)).toBeCloseTo(work)
  }
})

it('counts confirmations from the payment’s own block in a branch of groups', () => {
  expect(depthsOf(observe(split(67, 111, true)))).toMatchObject([{ holder: { height: 1 }, tip: 67 }])
})

it.each([0.05, 0.1, 0.3, 0.45])('finds the first depth with odds below 0.1 %% for a share of %f', (share) => {
  const depth = safeDepth(share) ?? 0
  expect([depth - 1, depth].map((one) => overtakes(share, one).ahead < SAFE)).toEqual([false, true])
})

it('shows whole periods of the difficulty, whose times explain the next target', () => {
  const run = trial(lab, 1, 2, { hashrate: 0, window: 4 })
  for (let blocks = 0; blocks < 9; blocks++) {
    wait(run, 5)
    run.apply({ type: 'fire', process: 'n1', timer: 'mine' })
  }
  expect(periodsOf(observe(run))).toEqual([
    { seconds: 15, target: 1, times: [0, 5, 10, 15] },
    { seconds: 15, target: expect.closeTo(15 / 40) as number, times: [0, 5, 10, 15] },
  ])
})

it('finds no safe depth against half of the power', () => expect(safeDepth(0.5)).toBeNull())

it('seats the nodes that reject the heaviest tip on a branch of their own', () => {
  const run = trial(lab, 1, 5, { hashrate: 0, mistakes: { ...lab.defaults.config.mistakes, headersOnly: true } })
  run.apply({ type: 'act', process: 'n1', action: { type: 'forge', flaw: 'version' } })
  wait(run, 1)
  expect(observe(run).nodes.map(({ branch }) => branch)).toEqual([0, 0, 0, 1, 1])
})

it('shows an edit as one broken link, and leaves the later blocks as they were mined', () => {
  const run = trial(lab, 1, 2, { topic: 'work' })
  while (observe(run).height < 3) wait(run, 1)
  wait(run, 1)
  run.apply({ type: 'act', process: 'n1', action: { type: 'edit', height: 1 } })
  const [own = [], copy = []] = observe(run).branches.map(({ blocks }) =>
    blocks.map(({ id, parent }) => ({ id, parent })),
  )
  expect(copy[0]?.id).not.toBe(copy[1]?.parent)
  expect(copy.slice(1)).toEqual(own.slice(1))
})

it.each([10, 70])('records the lead of an attacker with %i %% of the power', (power) => {
  const { leads, isStolen } = doubleSpend(lab, 1, power, 3)
  expect([leads[0], isStolen, (leads.at(-1)?.[1] ?? 0) > 0]).toEqual([[0, 0], power > 50, power > 50])
})
