import { expect, it } from 'vitest'
import { ask, askHeadline } from '../asked.testing.ts'
import { cutOff, linesOf, play, played, SEEDS } from '../played.testing.ts'

it.each(SEEDS)('explains two leaders, and after healing only the one that is left, with seed %i', async (seed) => {
  const player = await played('election', 'bully', seed, [])
  const cut = cutOff(player, 'n1', 'n2')
  const lines = linesOf(await askHeadline(play(player, [cut, 20_000])))
  expect(lines[0]).toBe('Why do both n2 and n5 lead?')
  expect(lines).toContainEqual(expect.stringMatching(/^You cut /))
  const healed = linesOf(await askHeadline(play(player, [{ ...cut, type: 'mend' }, 20_000])))
  expect(healed.join(' ')).not.toMatch(/both|n2 leads/)
})

it.each(SEEDS)('does not answer a question about a follower with its leader’s win, with seed %i', async (seed) => {
  const player = await played('election', 'bully', seed, [{ type: 'crash', process: 'n5' }, 20_000])
  expect(linesOf(await askHeadline(player)).slice(0, 2)).toEqual(['Why does n4 become the leader?', 'You crashed n5.'])
  expect(linesOf(await ask(player.timeline, { type: 'process', process: 'n1' }))).toEqual([])
})
