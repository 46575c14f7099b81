import { expect, it } from 'vitest'
import { must, seconds } from '../../../kit/index.ts'
import { Player } from '../../../tests/labs/free-play/player.testing.ts'
import { lab } from '../lab.ts'
import type { FlowView } from '../view-model/view-types.ts'

const open = (topic: string) =>
  Player.open(
    lab,
    must(
      lab.topics?.find(({ id }) => id === topic),
      topic,
    ),
  )

it('is stuck without any copy of a block, and the suggestion leads out', async () => {
  const player = await open('mapreduce')
  for (const id of ['w1', 'w2', 'w4']) player.press({ commands: [{ type: 'crash', process: id }] })
  player.wait(seconds(55))
  const { situation, offers } = player.look()
  expect(situation).toMatchObject({ state: 'stuck', text: 'The job is stuck: every copy of block 4 is down.' })
  expect(situation.why).toContain('w1 is down, w2 is down and w4 is down')
  player.press(must(offers[0], 'a suggestion'))
  player.wait(seconds(20))
  expect(player.look().situation.text).toMatch(/^Job 1 counted 12 words .* which is right/)
})

it('lists counts that add up to the total', async () => {
  const player = await open('mapreduce')
  player.wait(seconds(10))
  expect(player.look().context.events.at(-1)?.text).toMatch(
    /12 words .*: raven 3, ebony 2, my 2, sat 2, this 2, bird 1$/,
  )
})

it('counts down to the instant at which Nimbus moves a task', async () => {
  const player = await open('storm')
  player.press({ commands: [{ type: 'crash', process: 'w4' }] })
  player.wait(seconds(1))
  const { situation, context } = player.look()
  player.wait(seconds(10))
  expect(player.look().context.events.find(({ text }) => text.startsWith('Nimbus moves'))?.at).toBe(
    situation.waitsUntil,
  )
  expect(situation.waitsUntil).toBeGreaterThan(context.at)
})

it.each([
  ['storm', ['m1', 'w5'], 'w5 is down, and without Nimbus nobody moves its tasks.', 'Restart Nimbus'],
  ['lambda', ['m1', 'l1'], 'the log is down.', 'Restart the log'],
  ['lambda', ['m1', 'l1', 's1'], 'the store is down.', 'Restart the store'],
])('%s without %s repairs what its headline names', async (topic, ids, cause, repair) => {
  const player = await open(topic)
  for (const id of ids) player.press({ commands: [{ type: 'crash', process: id }] })
  player.wait(seconds(6))
  const { situation, offers } = player.look()
  expect([situation.text.split(': ')[1], offers[0]?.label]).toEqual([cause, repair])
})

it('does not call the words of an open line repeats when the spout crashes', async () => {
  const player = await open('storm')
  player.press({ commands: [{ type: 'crash', process: 'w5' }] })
  player.wait(seconds(4))
  player.press({ commands: [{ type: 'crash', process: 'w1' }] })
  const { jars, total } = player.look<FlowView>().view
  expect(total.count).toBeGreaterThan(0)
  expect(jars.filter(({ count, truth }) => count === 1 && truth === 0)).toEqual([])
})

it('promises nothing from the lineage while every worker is down', async () => {
  const player = await open('spark')
  player.wait(seconds(8))
  for (const id of ['w1', 'w2', 'w3', 'w4']) player.press({ commands: [{ type: 'crash', process: id }] })
  player.wait(seconds(8))
  const { situation, offers } = player.look()
  expect([situation.text, offers[0]?.label]).toEqual([
    'The lost partitions cannot be computed again: all 4 workers are down.',
    'Restart w1',
  ])
})

it('suggests exactly once after an overcount, which no restart undoes', async () => {
  const player = await open('storm')
  player.wait(seconds(1.5))
  player.press({ commands: [{ type: 'crash', process: 'w5' }] })
  player.wait(seconds(15))
  const { situation, offers } = player.look()
  expect(situation.text).toMatch(/is counted \d+ times|too many/)
  expect(offers.slice(0, 2).map(({ label }) => label)).toEqual(['Count exactly once', 'Restart w5'])
})
