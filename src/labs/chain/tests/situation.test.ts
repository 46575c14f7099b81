import { expect, it } from 'vitest'
import { seconds } from '../../../base/units.ts'
import { crashOf, cutOff } from '../../../kit/index.ts'
import { Player } from '../../../tests/labs/free-play/player.testing.ts'
import { lab } from '../lab.ts'
import type { ChainView } from '../view-model/view-types.ts'

it('says that an undone payment is mined again, with its new depth', async () => {
  const player = await Player.open(lab as never, lab.topics?.find(({ id }) => id === 'forks') as never)
  const follow = (label: string) => player.press(player.look().offers.find((one) => one.label === label) ?? {})
  follow('Cut n1 and n2 off')
  follow('Pay during the cut')
  player.wait(seconds(130))
  follow('Heal: is Ben still paid?')
  const told = new Set<string>()
  for (let i = 0; i < 90; i++) {
    told.add(player.look().situation.text.replace(/had \d+/, 'had N'))
    player.wait(seconds(1))
  }
  const undone = 'The payment had N confirmations, and a heavier branch undid it.'
  expect([...told]).toEqual(
    expect.arrayContaining([
      'Ben has shipped, but the heavier branch lacks the payment. n1 and n2 have not got that branch yet.',
      `${undone} It waits for a new block.`,
      `${undone} It is mined again, and has 1.`,
    ]),
  )
})

it('keeps the blocks of crashed nodes in view, and offers to restart one that has them', async () => {
  const player = await Player.open(lab as never, lab.topics?.find(({ id }) => id === 'work') as never)
  const view = () => player.look<ChainView>().view
  player.press(crashOf('n1') as object)
  player.wait(seconds(60))
  const { height } = view()
  for (const id of ['n2', 'n3', 'n4']) player.press(crashOf(id) as object)
  expect(view().height).toBe(height)
  player.press({ commands: [{ type: 'restart', process: 'n1' }] })
  expect(view().branches[1]).toMatchObject({ state: 'stored', height })
  expect(player.look().offers[0]?.label).toBe('Restart n2')
})

it('tells of a double spend that Ben cannot see', async () => {
  const player = await Player.open(lab as never, lab.topics?.find(({ id }) => id === 'attacks') as never)
  player.press(player.look().offers[0] ?? {})
  player.wait(seconds(30))
  player.press(cutOff(['n1', 'n2'], player.look().context.world))
  for (const id of ['n1', 'n2']) player.press(crashOf(id) as object)
  player.wait(seconds(120))
  expect(player.look().situation.text).toBe(
    'n4’s double spend is public and ahead, but Ben cannot see it: his node n2 is down.',
  )
  expect(player.look().offers[0]?.label).toBe('Restart n2')
})

it('tells of a cut beside an edited copy', async () => {
  const player = await Player.open(lab as never, lab.topics?.find(({ id }) => id === 'work') as never)
  player.press(player.look().offers[0] ?? {})
  player.press(cutOff(['n1', 'n2'], player.look().context.world))
  player.wait(seconds(1))
  expect(player.look().situation.text).toMatch(/The network is cut, and 2 sides mine on their own.$/)
  expect(player.look().situation.why).toMatch(/^n1 and n2 have 50.% of the power. n3 and n4 have 50/)
})

it('says that the risk of a crashed attacker applies only if it returns', async () => {
  const player = await Player.open(lab as never, lab.topics?.find(({ id }) => id === 'attacks') as never)
  for (const id of ['n4', 'n1']) player.press(crashOf(id) as object)
  expect(player.look().situation.why).toMatch(/n4 cannot attack while it is down. The risk applies if it returns/)
})

it('does not warn of a branch without the payment if both have it', async () => {
  const player = await Player.open(lab as never, lab.topics?.find(({ id }) => id === 'attacks') as never)
  player.press(player.look().offers[0] ?? {})
  player.wait(seconds(30))
  player.press(cutOff(['n1', 'n2'], player.look().context.world))
  player.wait(seconds(60))
  for (const id of ['n4', 'n1']) player.press(crashOf(id) as object)
  player.wait(seconds(40))
  expect(player.look().situation.why).toContain('Both branches have the payment')
})
