import { describe, expect, it } from 'vitest'
import { seconds } from '../../../base/units.ts'
import { allKnowOneRing } from '../view-model/cluster.ts'
import { quietRing } from './quiet-ring.testing.ts'

describe('Who is in the ring', () => {
  it('a server that joins while clients write counts every key that it has', () => {
    const run = quietRing(4, { antiEntropyInterval: 0 })
    const keys = Array.from({ length: 8 }, (_, i) => `k${i}`)
    for (const key of keys) run.write(key, 'old', 'n1')
    run.world.apply({ type: 'join', process: { id: 'n5', role: 'server' } })
    run.wait(seconds(1))
    for (const key of keys)
      run.world.apply({ type: 'invoke', client: 'c1', operation: { type: 'put', key, value: 'new' } })
    run.wait(seconds(5))
    const held = keys.filter((key) => run.copy('n5', key) !== null).length
    expect(held).toBeGreaterThan(1)
    expect(run.notes).toContainEqual({ type: 'joined', keys: held })
    const [, first, more = 0] =
      /n5 has joined: it takes over (\d+) of \d+ keys(?:, .* of (\d+) more)?/.exec(run.told.join('\n')) ?? []
    expect(Number(first) + Number(more)).toBe(held)
  })

  it('all come to know one ring, though a server moved a token that nobody had heard of when it was taken out', () => {
    const run = quietRing(4, { gossipInterval: seconds(1) })
    const [token = 0] = run.tokens('n3')
    run.world.apply({ type: 'act', process: 'n3', action: { type: 'moveToken', token, to: 1 } })
    run.wait(5_000)
    run.world.apply({ type: 'crash', process: 'n3' })
    expect(run.tokens('n3')).not.toContain(1)
    run.world.apply({ type: 'act', process: 'n1', action: { type: 'remove', server: 'n3' } })
    run.world.apply({ type: 'restart', process: 'n3' })
    run.wait(seconds(20))
    expect(allKnowOneRing(run.world)).toBe(true)
    expect(run.member('n3')).toBe('left')
  })

  it.each([
    [{ type: 'moveToken', token: 'of n2', to: 5 }, /^n1 has no token at \d+$/],
    [{ type: 'remove', server: 'n1' }, /^another server has to take it out$/],
    [{ type: 'compareWith', server: 'n1' }, /^it is the same server$/],
  ] as const)('%o would do nothing, and is refused', (action, why) => {
    const run = quietRing(3, {})
    const command = action.type === 'moveToken' ? { ...action, token: run.tokens('n2')[0] as number } : action
    run.world.apply({ type: 'act', process: 'n1', action: command })
    expect(run.refused.at(-1)).toMatch(why)
  })

  it('a server that has left is not taken out again', () => {
    const run = quietRing(4, {})
    for (let i = 0; i < 2; i++)
      run.world.apply({ type: 'act', process: 'n1', action: { type: 'remove', server: 'n3' } })
    expect(run.refused).toEqual(['it has left already'])
  })
})
