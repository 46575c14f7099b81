import { expect, it } from 'vitest'
import { Random, stream } from '../../../base/random.ts'
import { ms, seconds } from '../../../base/units.ts'
import { afterMove, type Member } from '../protocol/store/view.ts'
import { diskOf } from '../view-model/cluster.ts'
import { ownersHoldAllKeys } from '../view-model/key-view.ts'
import { quietRing } from './quiet-ring.testing.ts'

/** Twenty keys, and no repair that could hide a missing handover. */
function stocked(n: number, version?: string) {
  const config = { n, r: 1, w: 1, tokens: 1, antiEntropyInterval: 0, readRepair: false, gossipInterval: ms(100) }
  const run = quietRing(4, config, version)
  for (let i = 0; i < 20; i++)
    run.world.apply({ type: 'invoke', client: 'c1', operation: { type: 'put', key: `k${i}`, value: '1' } })
  run.wait(ms(200))
  const move = (process: string, to: number) => {
    const [token = 0] = afterMove(diskOf(run.world, process)?.view[process] as Member).tokens
    run.world.apply({ type: 'act', process, action: { type: 'moveToken', token, to } })
  }
  const across = (id: string) => ((run.tokens(id)[0] ?? 0) + 2147483648) >>> 0
  return { ...run, move, across }
}

it.each([1, 2])('keeps every key with its %d owners at every moment of a move', (n) => {
  const run = stocked(n)
  const to = run.across('n2')
  run.move('n2', to)
  for (let i = 0; i < 100; i++) {
    run.wait(ms(10))
    expect(ownersHoldAllKeys(run.world)).toBe(true)
  }
  expect(run.tokens('n2')).toEqual([to])
})

it('leaves the keys behind in version 4', () => {
  const run = stocked(1, '4')
  run.move('n2', run.across('n2'))
  run.wait(seconds(2))
  expect(ownersHoldAllKeys(run.world)).toBe(false)
})

it('finishes a move after a crash', () => {
  const run = stocked(1)
  const to = run.across('n2')
  run.move('n2', to)
  run.wait(ms(410))
  run.world.apply({ type: 'crash', process: 'n2' })
  run.world.apply({ type: 'restart', process: 'n2' })
  run.wait(seconds(2))
  expect([run.tokens('n2'), ownersHoldAllKeys(run.world)]).toEqual([[to], true])
})

it.each([1, 2, 3, 4, 5, 6])('loses no key when moves and a join overlap (seed %d)', (seed) => {
  const run = stocked(1)
  const random = new Random(stream(seed, 'moves'))
  run.world.apply({ type: 'join', process: { id: 'n5', role: 'server' } })
  for (let i = 0; i < 6; i++) {
    run.move(random.pick(run.servers()), random.int(4294967296))
    run.wait(random.pick([0, ms(20), ms(200), ms(420)]))
  }
  run.wait(seconds(2))
  expect([run.refused, run.violations(), ownersHoldAllKeys(run.world)]).toEqual([[], [], true])
})
