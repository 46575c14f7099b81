import { describe, expect, it } from 'vitest'
import { seconds } from '../../../base/units.ts'
import { faultRun } from '../../../kit/testing/fault-runs.ts'
import { plan } from '../checks/fault-plan.testing.ts'
import { lab } from '../lab.ts'
import { quietRing } from './quiet-ring.testing.ts'

it('lets a write stay with a former owner if N is lowered while the write is under way', () => {
  expect(faultRun(lab, plan, 857_803_683, {}).failure).toBeNull()
})

describe('a delete that stays with a former owner', () => {
  const UNREPAIRED = { r: 1, w: 1, sloppyQuorum: false, antiEntropyInterval: 0, streamCopies: true, dropMoved: false }

  it.each([
    ['is lost if the owner has the old value', true, ['1'], [null]],
    ['is not lost if the owner has no value', false, [], []],
  ])('%s', (_, ownerHasValue, values, lost) => {
    const run = quietRing(5, UNREPAIRED)
    const [owner, second] = run.owners('x')
    if (ownerHasValue) run.write('x', '1', second)
    run.world.apply({ type: 'crash', process: owner })
    if (!ownerHasValue) run.write('x', '1', second)
    run.world.apply({ type: 'invoke', client: 'c1', operation: { type: 'delete', key: 'x', via: second } })
    run.wait(seconds(1))
    run.world.apply({ type: 'configure', config: { n: 1 } })
    run.world.apply({ type: 'restart', process: owner })
    run.wait(seconds(5))
    expect(run.copy(second, 'x')?.siblings).toMatchObject([{ value: null }])
    expect(run.read('x', owner)).toMatchObject({ type: 'read', values })
    expect(run.lost()).toEqual(lost)
  })

  it('is no loss of the value that it replaced, if the owner has neither', () => {
    const run = quietRing(5, UNREPAIRED)
    const [owner, second, third] = run.owners('x')
    run.world.apply({ type: 'crash', process: owner })
    run.write('x', '1', second)
    run.world.apply({ type: 'crash', process: third })
    run.world.apply({ type: 'invoke', client: 'c1', operation: { type: 'delete', key: 'x', via: second } })
    run.wait(seconds(1))
    run.world.apply({ type: 'configure', config: { n: 1 } })
    for (const process of [owner, third]) run.world.apply({ type: 'restart', process })
    run.wait(seconds(5))
    expect(run.copy(third, 'x')?.siblings).toMatchObject([{ value: '1' }])
    expect(run.copy(second, 'x')?.siblings).toMatchObject([{ value: null }])
    expect(run.read('x', owner)).toMatchObject({ type: 'read', values: [] })
    expect(run.lost()).toEqual([])
  })

  it('raises no alarm in a fault run in which the owner has an older delete', () => {
    expect(faultRun(lab, plan, 1_034_721_766, {}).failure).toBeNull()
  })
})
