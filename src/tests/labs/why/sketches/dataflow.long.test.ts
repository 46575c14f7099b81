import { expect, it } from 'vitest'
import { askHeadline } from '../asked.testing.ts'
import { linesOf, LOSS, played, SEEDS } from '../played.testing.ts'

it.each(SEEDS)('explains a count that is too high by a line that was replayed, with seed %i', async (seed) => {
  const player = await played('dataflow', 'storm', seed, [
    LOSS,
    25_000,
    { type: 'network', settings: { loss: 0 } },
    90_000,
  ])
  const { headline, context } = player.look()
  const line = /line (\d+)/.exec(linesOf(await askHeadline(player)).join(' '))?.[1]
  expect(headline.text).toMatch(/^Replays have counted \d+ words? too many/)
  expect(context.events.map(({ text }) => text)).toContainEqual(
    expect.stringContaining(`Line ${line} was not fully acked`),
  )
})
