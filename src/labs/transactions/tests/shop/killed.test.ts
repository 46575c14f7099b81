import { expect, it } from 'vitest'
import { Timeline } from '../../../../engine/timeline/timeline.ts'
import { readScenario } from '../../../../files/scenario/scenario.ts'
import { type AnyLab, seconds } from '../../../../kit/index.ts'
import { lab } from '../../lab.ts'

async function storyOf(faults: object[]): Promise<string[]> {
  const read = await readScenario(
    { transactions: async () => lab as AnyLab },
    {
      format: 1,
      lab: 'transactions',
      title: 'Killed before the sync',
      seed: 1,
      setup: {
        network: { latency: '40ms' },
        config: { layout: 'shop', commit: 'twoPhase', guests: 0, payTime: '10ms', makeTime: '90ms' },
      },
      script: [{ at: '1ms', do: { order: 'latte', client: 'c1' } }, ...faults],
      until: '5s',
    },
  )
  if (!read.ok) throw new Error(read.error)
  const timeline = new Timeline(read.value.lab, read.value.scenario.run, { script: read.value.scenario.script })
  timeline.seek(seconds(5))
  return timeline.chronicle.stories.map(({ text }) => text)
}

const COMMITS = 'the coordinator commits'

it.each([
  ['kill', 'desk', { at: '623.6ms' }, COMMITS, 1],
  ['crash', 'desk', { at: '623.6ms' }, COMMITS, 0],
  ['kill', 'desk', { at: '640ms' }, COMMITS, 1],
  ['kill', 'stock', { when: 'stock votes' }, 'The stock is prepared', 1],
  ['crash', 'stock', { when: 'stock votes' }, 'The stock is prepared', 0],
])('reports a write once if it survives: %s %s %j', async (fault, id, moment, line, count) => {
  const story = await storyOf([
    { ...moment, do: { [fault]: id } },
    { at: '1s', do: { restart: id } },
  ])
  expect(story.filter((text) => text.includes(line))).toHaveLength(count)
})
