import { expect, it } from 'vitest'
import { must } from '../../../base/assert.ts'
import { seconds } from '../../../base/units.ts'
import { Player } from '../../../tests/labs/free-play/player.testing.ts'
import { lab } from '../lab.ts'

it('quotes the words that were typed at one place', async () => {
  const topic = lab.topics?.find(({ id }) => id === 'text')
  const player = await Player.open(lab, must(topic, 'the topic'))
  // Go offline, type on both sides, and merge.
  for (let i = 0; i < 4; i++) {
    player.press(must(player.look().offers[0], 'a suggestion'))
    player.wait(seconds(2))
  }
  expect(player.look().situation.why).toMatch(/^Ben’s “with cake” and Ada’s “at noon” were typed at the same place/)
})
