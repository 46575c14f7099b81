import { expect, it } from 'vitest'
import { ms, seconds } from '../../../../base/units.ts'
import type { AnyLab } from '../../../../features/definition/definition.ts'
import { Player } from '../../../../tests/labs/free-play/player.testing.ts'
import { lab } from '../../lab.ts'
import type { GossipView } from '../../view-model/view-types.ts'

/** Stalls g3 for ten seconds, and returns what the page shows in each half second after that. */
async function afterStall(from: number) {
  const gossip: AnyLab = lab
  const player = await Player.open(gossip, gossip.topics?.[1] as never)
  player.timeline.seek(ms(from))
  player.press({ commands: [{ type: 'stall', process: 'g3' }] })
  player.wait(seconds(10))
  player.press({ commands: [{ type: 'resume', process: 'g3' }] })
  return Array.from({ length: 120 }, () => {
    player.wait(ms(500))
    return player.look<GossipView>()
  })
}

it('names the server that is back, and the one that has missed another’s refutation', async () => {
  const texts = (await afterStall(2_163)).map(({ headline }) => headline.text)
  expect(texts[5]).toBe('g3 is back. g5 is running, but g2 still holds it dead.')
  expect(texts.at(-1)).toBe('g3 is back, but it was wrongly declared dead meanwhile.')
})

it.each([2_163, 2_193, 2_500, 3_000])('calls no other server back, after a stall at %i ms', async (from) => {
  for (const { headline, view } of (await afterStall(from)).slice(2)) {
    expect(headline.text).not.toMatch(/g[^3] is back/)
    const target = view.servers.find(({ id }) => id === view.inquiry?.target)
    if (target?.deadTo) expect(headline.text).toMatch(/still (holds? it|believed) dead|is declared dead/)
  }
})
