import { expect, it } from 'vitest'
import { badNews } from '../../../../features/outcome/result.ts'
import { loadOutcomeParts, outcomeOf } from '../../../../engine/outcome/outcome.ts'
import { askHeadline } from '../asked.testing.ts'
import { linesOf, played, SEEDS } from '../played.testing.ts'

it.each(SEEDS)('explains the army that attacks alone, and counts that as bad news, with seed %i', async (seed) => {
  const player = await played('generals', 'two-generals', seed, ['add-message', 5000])
  expect(linesOf(await askHeadline(player))[0]).toBe('Why does Blue attack alone?')
  const news = badNews(outcomeOf(player.timeline, await loadOutcomeParts(player.timeline.lab)))
  expect(news.map(({ says }) => says)).toEqual(['Blue attacks alone'])
})

it.each(SEEDS)('draws the alert that the headline names, with seed %i', async (seed) => {
  const player = await played('generals', 'monitors', seed, ['cut-cable', 20_000])
  const [, monitor, server] = /^(m\d) says that (s\d) is down/.exec(player.look().headline.text) ?? []
  expect(linesOf(await askHeadline(player))[0]).toBe(`Why does ${monitor} report ${server} as down?`)
})
