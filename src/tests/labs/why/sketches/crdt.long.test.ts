import { expect, it } from 'vitest'
import { askHeadline } from '../asked.testing.ts'
import { linesOf, play, played, SEEDS } from '../played.testing.ts'

it.each(SEEDS)('draws the field in conflict, not a later update of another field, with seed %i', async (seed) => {
  const act = (process: string, action: { type: string; key?: string; value?: string }) =>
    ({ type: 'act', process, action }) as const
  const write = (process: string, key: string, value: string) => act(process, { type: 'write', key, value })
  const player = await played('crdt', 'map', seed, [act('n1', { type: 'offline' })])
  play(player, [write('n1', 'x', '1'), write('n2', 'x', '2'), 1000, act('n1', { type: 'online' }), 20_000])
  const text = linesOf(await askHeadline(play(player, [write('n1', 'y', '3'), 20_000]))).join('\n')
  expect(player.look().headline.text).toContain('as a conflict')
  expect(text).toMatch(/Ada writes x = 1.*\nBen writes x = 2/)
})
