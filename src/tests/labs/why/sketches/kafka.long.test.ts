import { expect, it } from 'vitest'
import { ask, askHeadline } from '../asked.testing.ts'
import { cutOff, linesOf, LOSS, play, played, SEEDS } from '../played.testing.ts'

it.each(SEEDS)('blames acks=1 for a lost record, also under packet loss, with seed %i', async (seed) => {
  const player = await played('kafka', 'replication', seed, ['send', 1000])
  play(player, [cutOff(player, 'b1'), 100, LOSS, 100, 'send'])
  for (const wait of [20_000, 60_000]) {
    const lines = linesOf(await askHeadline(play(player, [wait])))
    expect(player.look().headline.text).toContain('lost')
    expect(lines[0]).toMatch(/^Why is the acknowledged “\w+” lost\?$/)
    expect(lines).toContain('You cut Broker 1 off.')
    expect(lines).toContainEqual(expect.stringMatching(/^With acks=1, Broker 1 acknowledges .* Only Broker 1 has it/))
  }
})

it.each(SEEDS)('draws the failover behind the present leader, with seed %i', async (seed) => {
  const player = await played('kafka', 'replication', seed, [{ type: 'crash', process: 'b1' }, 60_000])
  const lines = linesOf(await askHeadline(player))
  expect(lines.slice(0, 2)).toEqual(['Why does Broker 2 take over Partition 0?', 'You crashed Broker 1.'])
  expect(linesOf(await ask(player.timeline, { type: 'process', process: 'b3' }))).toEqual([])
})

it('says why a consumer stops at an open transaction', async () => {
  const { timeline } = await played('kafka', 'transactions', 1, ['begin', 500, 'send', 1000])
  const [question] = linesOf(await ask(timeline, { type: 'process', process: 'c1' }))
  expect(question).toMatch(/^Why does .* stop at offset 0 of Partition \d\?$/)
})
