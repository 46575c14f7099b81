import { expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { type AnyLab, cutOff, type Effect, ms } from '../../../../kit/index.ts'
import { Player } from '../../../../tests/labs/free-play/player.testing.ts'
import { findControl } from '../../../../features/controls/find-control.ts'
import { chooseRemarks } from '../../../../ui/stage/text/remarks.ts'
import { lab } from '../../lab.ts'
import { dropsOf } from '../../view-model/focus.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { cardsOf } from '../../view/picture/cards.ts'
import type { Drawn } from '../../view/picture/subject.ts'

it('shows a server’s copy above the write that it has replaced', async () => {
  const ring: AnyLab = lab
  const player = await Player.open(ring, ring.topics?.[1] as never)
  const look = () => player.look<RingLabView>()
  const play = (effect: Effect, time: number) => {
    expect(player.press(effect)).toEqual([])
    player.wait(ms(time))
  }
  const ask = (client: string, operation: object) =>
    play({ commands: [{ type: 'invoke', client, operation: { key: 'city', ...operation } }] }, 1_000)
  play({ commands: [{ type: 'configure', config: { w: 1, r: 1 } }] }, 100)
  play(cutOff(['n2'], look().context.world), 100)
  ask('c1', { type: 'put', value: 'Paris', via: 'n1' })
  ask('c2', { type: 'put', value: 'Oslo', via: 'n2' })
  play(findControl(look().controls, 'heal') as Effect, 8_000)
  ask('c1', { type: 'get' })

  const { view } = look()
  const chosen = must(
    view.keys.find(({ key }) => key === 'city'),
    'the key',
  )
  const beaten = must(dropsOf(chosen, view)[0], 'a replaced write')
  const subject = { view, chosen, beaten, isOneKey: true, loss: null, tokens: new Map(), sides: [], flights: [] }
  const drawn = { layout: { robot: 80 }, subject } as unknown as Drawn
  const server = must(
    view.servers.find(({ id }) => id === beaten.server),
    'its server',
  )
  const [card] = chooseRemarks(cardsOf(drawn, server, false, [], ''), null, 0)
  expect([card?.text[0], card?.below?.text[0]]).toEqual([
    expect.stringMatching(/^Oslo t=\d+$/),
    expect.stringMatching(/^✕ Paris t=\d+$/),
  ])
})
