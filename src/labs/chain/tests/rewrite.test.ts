import { expect, it } from 'vitest'
import { must } from '../../../base/assert.ts'
import { seconds } from '../../../base/units.ts'
import { labAt } from '../../../features/definition/versions.ts'
import { defaultSetup } from '../../../features/definition/setup.ts'
import { Simulation } from '../../../kernel/simulation.ts'
import { lab } from '../lab.ts'
import { ancestor } from '../protocol/block.ts'
import type { Action, Chain } from '../types.ts'
import { observe } from '../view-model/observe.ts'
import { nodeState } from '../view-model/states.ts'

const state = (run: Simulation<Chain>, id: string) => must(nodeState(run, id), id)
const act = (run: Simulation<Chain>, action: Action) => run.apply({ type: 'act', process: 'n1', action })
const wait = (run: Simulation<Chain>, time: number) => run.advanceTo(run.now + seconds(time))
const firstAmount = (run: Simulation<Chain>, id: string) => ancestor(state(run, id).tip, 1).block.payments[0]?.amount

/** n1 has changed the payment under two more blocks, and has been told to mine its copy again. */
function forged(power: number, version = lab.version): Simulation<Chain> {
  const setup = defaultSetup(lab, 3, 3, { ...lab.defaults.config, topic: 'work', powers: `n1 ${power}` })
  const run = new Simulation<Chain>(labAt(lab, version), { setup, commands: [] })
  run.apply({ type: 'invoke', client: 'c1', operation: { type: 'pay', amount: 10 } })
  while (state(run, 'n1').tip.block.height < 3) wait(run, 0.1)
  act(run, { type: 'edit', height: 1 })
  act(run, { type: 'remine' })
  return run
}

it('repairs a block try by try, while the public chain pulls away', () => {
  const run = forged(20)
  expect(observe(run).edited).toEqual({ by: 'n1', broken: 3, tries: 0 })
  wait(run, 100)
  const { edited, branches } = observe(run)
  // A fifth of 256 tries in 10 s.
  expect(edited?.tries).toBeCloseTo(512, -2)
  expect(branches[0]?.length).toBeGreaterThan((branches[1]?.length ?? 0) + 2)
  expect(firstAmount(run, 'n2')).toBe(10)
})

it('rewrites the past with most of the hash power', () => {
  const run = forged(80)
  while (state(run, 'n1').rework !== null && run.now < seconds(300)) wait(run, 1)
  wait(run, 1)
  expect(firstAmount(run, 'n2')).toBe(1)
  expect(observe(run).branches.map(({ state: one }) => one)).toEqual(['abandoned', 'followed'])
})

it('drops the copy when the node mines honestly again', () => {
  const run = forged(20)
  act(run, { type: 'strategy', strategy: 'honest' })
  expect([observe(run).edited, state(run, 'n1').rework]).toEqual([null, null])
})

it('repairs one block at once in version 1', () => {
  expect(observe(forged(20, '1')).edited).toEqual({ by: 'n1', broken: 2, tries: null })
})
