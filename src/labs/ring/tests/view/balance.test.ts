import { expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { ms } from '../../../../base/units.ts'
import { tokenRing } from '../../protocol/partition/token-ring.ts'
import { balancesOf, SAMPLE, takenBy } from '../../view-model/table/balance.ts'
import { quietRing } from '../quiet-ring.testing.ts'

it.each([0, 7])('counts a leaver’s keys as the library’s token ring does, with seed %i', (seed) => {
  const ring = quietRing(4, { tokens: 64, hash: 'md5', placementSeed: seed })
  ring.world.apply({ type: 'act', process: 'n2', action: { type: 'leave' } })
  ring.wait(ms(10))
  const view = ring.view()
  const rings = [must(view.change?.circle, 'the former ring'), must(view.coming, 'the ring')] as const
  const balances = balancesOf(rings, view, ring.world.config)
  const all = view.servers.map(({ id }) => id)
  const counts = (ids: string[], tokens: number) => {
    const library = tokenRing(ids, { tokens, seed, hash: 'md5' })
    const owners = SAMPLE.map((key) => library.owner(key))
    return all.map((id) => owners.filter((owner) => owner === id).length)
  }
  expect(balances.map(({ tokens }) => tokens)).toEqual([64, 1])
  for (const { tokens, loads } of balances) {
    expect(loads.map(({ keys }) => keys)).toEqual(counts(['n1', 'n3', 'n4'], tokens ?? 0))
    expect(loads.map((load) => load.keys + load.gave - takenBy(load))).toEqual(counts(all, tokens ?? 0))
  }
  expect(balances.map(({ loads }) => loads.filter(takenBy).length)).toEqual([3, 1])
})
