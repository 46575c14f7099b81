import { expect, it } from 'vitest'
import { must } from '../../../base/assert.ts'
import { seconds } from '../../../base/units.ts'
import { findControl } from '../../../features/controls/find-control.ts'
import { acts, crashOf, cutOff } from '../../../kit/index.ts'
import { Player } from '../../../tests/labs/free-play/player.testing.ts'
import { lab } from '../lab.ts'
import { chaseOf, runningShare } from '../view-model/running-share.ts'
import type { ChainView } from '../view-model/view-types.ts'
import { layoutOf } from '../view/mine/layout.ts'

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
      'Ben has shipped, but the heavier branch lacks the payment. Not all nodes have that branch yet.',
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

const attacks = () => Player.open(lab as never, lab.topics?.find(({ id }) => id === 'attacks') as never)
const DOUBLE_SPEND = acts('n4', { type: 'strategy', strategy: 'doubleSpend' })

it('stands a cut-off miner at its own block, and counts the risk without it', async () => {
  const player = await attacks()
  player.wait(seconds(16))
  player.press(DOUBLE_SPEND)
  player.press(cutOff(['n1', 'n4'], player.look().context.world))
  player.wait(seconds(80))
  const { view, context, situation } = player.look<ChainView>()
  const { strays, nodes } = view
  expect(strays).toMatchObject({ ids: ['n1'], height: 3 })
  const seats = nodes.map(({ id, branch }) => [id, branch] as const)
  const cast = {
    seats,
    strays,
    from: 3,
    fork: 3,
    tips: [11, 5],
    top: 11,
    isReal: false,
    isSplit: false,
    hasStreet: true,
    hasBuyer: false,
  }
  const { spots, xOf } = layoutOf({ width: 1240, height: 476, narrow: false }, cast)
  expect(spots.get('n1')?.x).toBeLessThan(xOf(5))
  expect(runningShare(view, must(nodes[3], 'n4'), context.world)).toBe(0.39)
  expect(situation.text).toBe('Ben waits for the payment: it is only at n1 and n4, beyond the cut.')
})

it('follows a payment that Ben has never heard of', async () => {
  const player = await attacks()
  for (const id of ['n1', 'n2']) player.press(crashOf(id) as object)
  player.press(DOUBLE_SPEND)
  player.wait(seconds(30))
  const { view, situation } = player.look<ChainView>()
  expect(situation.text).toBe('Ben waits for the payment: his node n2 is down.')
  expect(view.branches[1]?.blocks.flatMap(({ payment }) => payment?.to ?? [])).toEqual(['n4'])
})

it('tells a double spend in two headlines, with its steps', async () => {
  const player = await attacks()
  player.press({ begin: { config: { power: 70 } } })
  player.press(DOUBLE_SPEND)
  const told = new Set<string>()
  for (let i = 0; i < 3000 && told.size < 2; i++) {
    told.add(player.look().situation.text)
    player.wait(seconds(0.2))
  }
  expect([...told]).toEqual([
    'n4 tries to undo its payment to Ben with a branch of its own.',
    'Ben has shipped, and n4 has the coin back.',
  ])
  expect(player.look().situation.phases?.map(({ text }) => text)).toEqual([
    'n4 pays',
    'Ben ships',
    'n4 publishes',
    'payment undone',
  ])
})

it('says how far an attacker has fallen behind, and counts the risk from there', async () => {
  const player = await attacks()
  player.press({ begin: { config: { power: 10 } } })
  player.press(DOUBLE_SPEND)
  player.wait(seconds(120))
  const { view, context, situation } = player.look<ChainView>()
  const { behind, odds } = must(chaseOf(view, must(view.nodes[3], 'n4'), context.world), 'a chase')
  expect(situation.text).toBe(`Ben has shipped, and is paid so far: n4’s branch is ${behind} blocks behind.`)
  expect(odds * 9 ** (behind + 1)).toBeCloseTo(1)
})

it('says that Ben has shipped during a cut', async () => {
  const player = await attacks()
  player.press({ begin: { config: { power: 10 } } })
  player.press(DOUBLE_SPEND)
  player.wait(seconds(6))
  player.press(cutOff(['n1', 'n4'], player.look().context.world))
  player.wait(seconds(120))
  expect(player.look().situation.text).toBe('Ben has shipped, and is paid so far on his side of the cut.')
})

it('does not draw a later fork as the double spend', async () => {
  const player = await attacks()
  for (let i = 0; i < 2; i++) player.press(player.look().offers[0] ?? {})
  player.wait(seconds(150))
  const [honest, other] = player.look<ChainView>().view.branches
  expect(other?.isAttackers).toBe(must(honest, 'a fork').blocks.some(({ payment }) => payment !== null))
})

it('lets Ben ship for an earlier payment while a newer one is on its way, and promises no publication', async () => {
  const player = await Player.open(lab as never, lab.topics?.find(({ id }) => id === 'attacks') as never)
  const control = (id: string) => must(findControl(player.look().controls, id), id)
  player.press(control('pay'))
  player.wait(seconds(3))
  player.press(control('double-spend'))
  expect(player.look().situation.phases?.at(-1)?.text).toBe('n4’s branch: 0 blocks against 0')
  expect(control('ship').disabled).toBeFalsy()
  expect(player.press(control('ship'))).toEqual([])
})
