import { expect, it } from 'vitest'
import { changeables } from '../../../app/compare/what-if/changeables.ts'
import { must } from '../../../base/assert.ts'
import type { Violation } from '../../../check/monitor.ts'
import { labsOnDisk } from '../../../cli/loaders.ts'
import { whatIfOf } from '../../../cli/what-if/library.ts'
import { contrastOf } from '../../../features/what-if/verdict.ts'
import { properties } from '../../../engine/outcome/common-results.ts'
import { CASES } from './cases.testing.ts'
import { played } from './twins.testing.ts'

const load = (id: string) => must(labsOnDisk()[id], 'a lab')()
const raft = await load('raft')
const ring = await load('ring')
const runOf = async (...how: Parameters<typeof played>) => (await played(...how)).timeline.run()
const END = 5_000_000

it('tells a stale read from the same read at another instant, and from none', async () => {
  const { moves } = must(CASES['a read on a cut-off leader'], 'a case')
  const before = moves.slice(0, -2)
  const read = moves.slice(-2)
  const stale = await runOf(raft, 'consensus', [{ type: 'configure', config: { readMode: 'dirty' } }, ...moves])
  const beside = async (rest: typeof moves) =>
    (await whatIfOf(raft, stale, END, { twin: await runOf(raft, 'consensus', [...before, ...rest]) })).sentence
  expect(await beside([50, ...read])).toContain('Ada reads x = 2')
  expect(await beside([])).toContain('Ada’s read of “x” is not made')
})

it('compares which rules break, in any order', () => {
  const broken = (...names: string[]) => properties(names.map((monitor) => ({ monitor, at: 1, seq: 1 }) as Violation))
  expect(contrastOf(broken('A'), broken('A', 'B'))?.sides[1].says).toBe('the properties “A” and “B” are broken')
  expect(contrastOf(broken('B', 'A'), broken('A', 'B', 'A'))).toBeUndefined()
})

const via = (id: string) =>
  ({ type: 'invoke', client: 'c1', operation: { via: id, command: { type: 'put', key: 'x', value: '1' } } }) as const
const move = (beside: string) => ({ type: 'move', process: 'c1', beside }) as const

it.each([via, move])('finds a stand-in for a server that an action names, or says that it cannot: %#', async (act) => {
  const caveatsOf = async (...ids: string[]) => {
    const run = await runOf(
      raft,
      'consensus',
      ids.flatMap((id) => [act(id), 300]),
    )
    return (await whatIfOf(raft, run, END, { change: { servers: 3 } })).caveats.join()
  }
  expect(await caveatsOf('n5')).toBe('n3 stands in for n5.')
  expect(await caveatsOf('n1', 'n2', 'n3', 'n5')).toMatch(/cannot be done: .*n5/)
})

it('neither offers nor accepts a change that does not fit the run', async () => {
  const sited = await runOf(ring, 'sites', [])
  const joined = await runOf(ring, 'hashing', must(CASES['a join'], 'a case').moves)
  const offersServers = (run: typeof sited) =>
    changeables(ring, run).some(({ fields }) => fields.some(({ id }) => id === 'servers'))
  expect([sited, joined, await runOf(ring, 'hashing', [])].map(offersServers)).toEqual([false, false, true])
  await expect(whatIfOf(ring, sited, END, { change: { racks: 2 } })).rejects.toThrow(/^racks: .*site/)
  for (const run of [sited, joined])
    await expect(whatIfOf(ring, run, END, { change: { servers: 7 } })).rejects.toThrow(/^servers: /)
})
