import { expect, it } from 'vitest'
import { quietRing } from './quiet-ring.testing.ts'

it.each([
  ['5', true],
  ['4', false],
])('names the servers that get the write of a wiped coordinator (version %s)', (version, isNoted) => {
  const run = quietRing(3, {}, version)
  for (const type of ['crash', 'wipe', 'restart'] as const) run.world.apply({ type, process: 'n1' })
  run.write('x', '9', 'n1')
  expect(run.told).toContain('n1 writes x = 9, and waits to learn the key’s other owners')
  expect(/sends its write of x to n[23] and n[23]/.test(run.told.join())).toBe(isNoted)
})

it('names no receiver of the only copy', () => {
  const run = quietRing(1, { n: 1, r: 1, w: 1 })
  run.write('x', '1', 'n1')
  expect(run.told).toContain('n1 writes x = 1')
})

it('names the stand-in that gets a write in place of an owner', () => {
  const run = quietRing(4, { suspectFor: 9_000_000 })
  const [first, second, third] = run.owners('x')
  const other = run.servers().find((id) => !run.owners('x').includes(id))
  run.world.apply({ type: 'crash', process: third })
  for (const value of ['1', '2']) run.write('x', value, first)
  expect(run.told).toContain(`${first} writes x = 2 and sends it to ${second} and ${other} (for ${third})`)
})

it('names the owner that is down, though the client asked another server', () => {
  const run = quietRing(3, { n: 1, r: 1, w: 1, sloppyQuorum: false })
  const [owner] = run.owners('x')
  const other = run.servers().find((id) => id !== owner)
  run.world.apply({ type: 'crash', process: owner })
  run.write('x', '1', other ?? '')
  run.wait(run.world.config.clientTimeout)
  expect(run.told.join()).toContain(`no answer from ${other} in time; x belongs on ${owner}, which is down`)
})
