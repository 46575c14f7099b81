import { describe, expect, it } from 'vitest'
import { ms } from '../../../base/units.ts'
import { isLater, mergeLast, NOTHING, type Version, write, writeLast } from '../protocol/store/versions.ts'
import { quietRing } from './quiet-ring.testing.ts'

const NOW = { labVersion: 4 }
const version = (value: string | null, by: string, stamp = 7): Version => ({ dot: { by, n: 1 }, value, stamp })

describe('Where the last write wins', () => {
  // apache/cassandra, Cells.resolveRegular.
  it.each([
    ['a tombstone, at equal stamps', version(null, 'n1'), version('z', 'n9')],
    ['the greater value, at equal stamps', version('b', 'n1'), version('a', 'n9')],
    ['the greater value by its bytes', version('\u{1f980}', 'n1'), version('\uff21', 'n9')],
    ['the later stamp before all else', version('a', 'n1', 8), version(null, 'n9', 7)],
    ['the later stamp, too, of a tombstone', version(null, 'n1', 8), version('z', 'n9', 7)],
  ])('the winner is %s', (_, winner, loser) => {
    expect([isLater(winner, loser, NOW), isLater(loser, winner, NOW)]).toEqual([true, false])
  })

  it('replicas agree in whatever order two writes of one instant reach them', () => {
    const a = write(NOTHING, {}, 'apple', 'n3', 7)
    const b = write(NOTHING, {}, 'pear', 'n1', 7)
    expect(mergeLast(a, b, NOW).siblings).toMatchObject([{ value: 'pear' }])
    expect(mergeLast(b, a, NOW)).toEqual(mergeLast(a, b, NOW))
    expect(writeLast(a, null, 'n3', 7, NOW).siblings).toMatchObject([{ value: null }])
  })

  it('two writes at one instant leave the greater value on all servers, whoever took it', () => {
    const run = quietRing(3, { versions: 'lastWrite', hints: 'next' })
    for (const [client, value] of [
      ['c1', 'pear'],
      ['c3', 'apple'],
    ] as const) {
      const operation = { type: 'put', key: 'x', value, via: client.replace('c', 'n') } as const
      run.world.apply({ type: 'invoke', client, operation })
    }
    run.wait(ms(500))
    expect(run.servers().map((id) => run.copy(id, 'x')?.siblings[0]?.value)).toEqual(['pear', 'pear', 'pear'])
    expect(run.told.join()).toContain('the stamps are equal, and pear is the greater value')
    expect(run.violations()).toEqual([])
  })

  // apache/cassandra, ClientState.getTimestamp.
  it('a coordinator whose clock is set back loses none of its own writes', () => {
    const run = quietRing(3, { versions: 'lastWrite' })
    run.write('x', 'first', 'n1')
    run.world.apply({ type: 'clock', process: 'n1', offset: -ms(2000) })
    run.write('x', 'second', 'n1')
    expect(run.read('x', 'n2')).toMatchObject({ values: ['second'] })
  })

  it('a write that loses at its own coordinator is told', () => {
    const run = quietRing(3, { versions: 'lastWrite' })
    run.world.apply({ type: 'clock', process: 'n1', offset: ms(5000) })
    run.write('x', 'first', 'n1')
    expect(run.write('x', 'second', 'n2')).toMatchObject({ type: 'written' })
    expect(run.told).toContain('n2 drops x = second: first has the later stamp, though second came after it')
  })
})
