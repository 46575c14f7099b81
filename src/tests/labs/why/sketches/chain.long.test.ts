import { expect, it } from 'vitest'
import { askHeadline } from '../asked.testing.ts'
import { cutOff, linesOf, LOSS, play, played, SEEDS } from '../played.testing.ts'

it.each(SEEDS)('explains a fork by its cut, and leaves out a crash that played no part, with seed %i', async (seed) => {
  const player = await played('chain', 'work', seed, [{ type: 'crash', process: 'n3' }, 100, LOSS, 100])
  const lines = linesOf(await askHeadline(play(player, [cutOff(player, 'n1'), 400_000])))
  expect(player.look().headline.text).toMatch(/^The nodes are on different branches/)
  expect(lines[0]).toMatch(/^Why (are there two blocks|does n\d not follow)/)
  expect(lines).toContain('You cut n1 off.')
  expect(lines.join(' ')).not.toContain('n3')
})

it.each(SEEDS)('claims no fork before a side of a cut has mined a block, with seed %i', async (seed) => {
  const player = await played('chain', 'work', seed, [{ type: 'crash', process: 'n3' }, 100, LOSS, 100])
  const { text, subject } = play(player, [cutOff(player, 'n1')]).look().headline
  expect(text).toMatch(/^The chain is at block \d+/)
  expect(subject).toBeNull()
})
