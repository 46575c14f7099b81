import { expect, it } from 'vitest'
import { askHeadline } from '../asked.testing.ts'
import { cutOff, linesOf, LOSS, play, played, SEEDS } from '../played.testing.ts'

it.each(SEEDS)('explains failed requests under several faults, with seed %i', async (seed) => {
  const player = await played('discovery', 'watch', seed, [{ type: 'crash', process: 'f1' }, 100])
  play(player, [cutOff(player, 'm2'), 100, LOSS])
  for (const wait of [10_000, 30_000]) {
    const [question, ...steps] = linesOf(await askHeadline(play(player, [wait])))
    expect(player.look().headline.text).toMatch(/^So far, \d+ of Ada’s \d+ requests failed/)
    expect(question).toBe('Why do Ada’s calls fail?')
    expect(steps).toContainEqual(expect.stringMatching(/^You .*crashed f1/))
    expect(steps).toContainEqual(expect.stringMatching(/^A call to f\d fails, because the (link|network)/))
  }
})

it.each(SEEDS)(
  'draws the address that the headline is about, long after it was dropped, with seed %i',
  async (seed) => {
    const player = await played('discovery', 'dns', seed, ['kill', 90_000])
    const id = /^(f\d)’s address was dropped/.exec(player.look().headline.text)?.[1]
    expect((await askHeadline(player))?.diagram?.question).toBe(`Why does Ada keep calling the dead ${id}?`)
  },
)
