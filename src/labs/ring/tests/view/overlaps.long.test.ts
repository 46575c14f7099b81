import { expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { findControl } from '../../../../features/controls/find-control.ts'
import { type AnyLab, asks, crashSite, cutOff, type Effect, ms, sidesOf } from '../../../../kit/index.ts'
import { Player, sandboxesOf } from '../../../../tests/labs/free-play/player.testing.ts'
import { lab } from '../../lab.ts'
import { act } from '../../view-model/act.ts'
import { actionOf, followedOf } from '../../view-model/focus.ts'
import { legsOnStage } from '../../view-model/sides.ts'
import { cellOf } from '../../view-model/table/cells.ts'
import { counterOf } from '../../view-model/table/counter.ts'
import { quorumsOf } from '../../view-model/table/quorums.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { cellWordings } from '../../view/table/cell-words.ts'

const order = (type: 'crash' | 'restart' | 'wipe' | 'pause', process: string): Effect => ({
  commands: [{ type, process }],
})

/** Each move returns what the page shows a while later. */
async function sandbox(name: string) {
  const found = must(
    sandboxesOf(lab as AnyLab).find(({ id }) => id === `ring ${name}`),
    name,
  )
  const player = await Player.open(found.lab, found.topic)
  return (move: Effect | string, time = ms(600)) => {
    const effect = typeof move === 'string' ? must(findControl(player.look().controls, move), move) : move
    expect(player.press(effect)).toEqual([])
    player.wait(time)
    const { view, context, situation, offers } = player.look<RingLabView>()
    const counter = counterOf(view)
    return {
      view,
      offers,
      world: context.world,
      text: situation.text,
      chips: situation.phases?.map(({ text }) => text),
      present: situation.phases?.find(({ state }) => state === 'now')?.text,
      followed: followedOf(view, context.inputs),
      counter: counter && `${counter.count} ${counter.state}`,
    }
  }
}

it('tells and counts two joins together, and a later one alone', async () => {
  const play = await sandbox('market')
  play('add-server', ms(30))
  expect(play('add-server', ms(1))).toMatchObject({ text: 'n5 and n6 are joining.', counter: '4 of 10 must move' })
  expect(play({})).toMatchObject({
    text: expect.stringMatching(/^n5 and n6 have joined\. 4 of 10 keys moved\./),
    counter: '4 of 10 moved',
    chips: expect.arrayContaining(['handover of 4 keys']),
  })
  expect(play('add-server').text).toMatch(/^n7 has joined/)
})

it('leaves out a removal that was lost with the server that began it', async () => {
  const play = await sandbox('market')
  const links = ['n1', 'n3', 'n4'].flatMap((id) => [
    { from: 'n2', to: id },
    { from: id, to: 'n2' },
  ])
  play({ commands: [{ type: 'cut', links }] }, 0)
  play('add-server')
  play({ commands: [act('n2', { type: 'remove', server: 'n3' })] }, 0)
  play('add-server', 0)
  expect(play(order('crash', 'n2')).view.change?.parts.map(({ server }) => server)).toEqual(['n5', 'n6'])
})

it('adds a server on one side of a cut', async () => {
  const play = await sandbox('market')
  const links = ['n2', 'n3', 'n4'].flatMap((id) => [
    { from: 'n1', to: id },
    { from: id, to: 'n1' },
  ])
  play({ commands: [{ type: 'cut', links }] })
  expect(sidesOf(play('add-server').world)).toEqual([['n1'], ['n2', 'n3', 'n4', 'n5']])
})

it('tells a join that ends during a request', async () => {
  const play = await sandbox('market')
  play('add-server', ms(30))
  expect(play('read').text).toBe('Ada reads mango = 1kg: n2 answered. n5 has joined.')
})

it('puts a lost key before who is up, until it is written again', async () => {
  const play = await sandbox('market')
  for (const move of [order('crash', 'n4'), 'remove-server=n4', asks('c1', { type: 'get', key: 'corn' }), 'n=3'])
    play(move)
  expect(play(order('crash', 'n3'))).toMatchObject({
    text: 'corn is lost: no owner has it. More copies cannot bring it back.',
    counter: '3 of 10 lost',
  })
  play(asks('c1', { type: 'put', key: 'corn', value: '1kg' }))
  expect(play(order('crash', 'n2')).text).toBe('orange and tomato are lost. n2 and n3 are down.')
})

it('announces a wipe, and keeps counting its keys', async () => {
  const play = await sandbox('market')
  play(order('crash', 'n4'))
  expect(play(order('wipe', 'n4')).text).toBe('n4’s disk was wiped. corn, orange and tomato are lost.')
  play(order('restart', 'n4'))
  expect(play('n=3').counter).toBe('3 of 10 lost')
})

it('follows a program’s request, until the user picks a key', async () => {
  const play = await sandbox('market')
  expect(play({}).followed).toBe('mango')
  const { view, followed } = play(asks('c1', { type: 'get', key: 'lime' }))
  expect(followed).toBe('lime')
  expect(play({ inputs: { followed: 'corn', dismissed: actionOf(view) } }).followed).toBe('corn')
  expect(play(asks('c1', { type: 'get', key: 'lime' })).followed).toBe('lime')
})

it('shows the hint of an owner, and its handover', async () => {
  const play = await sandbox('copies')
  for (const move of ['anti-entropy', order('crash', 'n3')]) play(move)
  const { view } = play('write')
  expect(cellWordings(cellOf(must(view.keys[0], 'a key'), 'n1', view, []))[0]).toBe('Paris + hint for n3')
  expect(play(order('restart', 'n3')).view.repairs).toEqual([{ from: 'n1', to: 'n3', keys: ['alice'], by: 'hint' }])
  expect(play('read').view.repairs).toEqual([])
})

it('tells that a delete has caught up while a read waited, and clears the crosses', async () => {
  const play = await sandbox('copies')
  for (const move of [cutOff(['n2'], play({}).world), 'delete']) play(move)
  const { cuts } = play(asks('c2', { type: 'get', key: 'alice' }), ms(40)).world
  const { text, view, world } = play({ commands: [{ type: 'mend', links: cuts }] })
  expect(text).toBe('Ben’s read failed. The delete has since reached n2.')
  expect(legsOnStage(must(view.route, 'a route'), world)).toMatchObject([{ from: 'c2', blocker: null }])
})

it('keeps the phases to the headline’s request, and to the counter', async () => {
  const play = await sandbox('copies')
  for (const move of ['w=1', 'r=1', cutOff(['n2'], play({}).world)]) play(move)
  play('delete', ms(40))
  const { chips, world } = play(asks('c2', { type: 'put', key: 'alice', value: 'Lima' }))
  expect(chips?.at(-1)).toBe('n2 kept the write for n1 and n3 (hints)')
  play({ commands: [{ type: 'mend', links: world.cuts }] })
  const left = play('remove-server=n2')
  expect([left.counter, left.chips?.filter((chip) => /copies/.test(chip))]).toEqual(['0 of 2 moved', []])
})

it('blames no write for the copies that a higher N lacks, and suggests nothing to a dead site', async () => {
  const play = await sandbox('sites')
  const texts = [play('n=5', 0), ...Array.from({ length: 12 }, () => play({}, ms(250)))].map(({ text }) => text)
  expect(texts[0]).toBe('2 new owners have no copy of mango yet.')
  expect(texts.join()).not.toContain('missed')
  play({ commands: crashSite(play({}).world, 0) })
  const { text, offers } = play(asks('c2', { type: 'put', key: 'mango', value: '2kg' }), ms(2000))
  expect(text).toContain('is saved')
  expect(offers.map(({ label }) => label).join()).not.toContain('Ada')
})

it('shows a blocked join that moves no key as waiting, and names each server that blocks it', async () => {
  const play = await sandbox('market')
  for (const move of [order('crash', 'n2'), order('pause', 'n3')]) play(move)
  expect(play({ commands: [{ type: 'join', process: { id: 'n6', role: 'server' } }] })).toMatchObject({
    text: 'n6 cannot finish joining: n2 is down, and n3 is paused.',
    counter: '0 of 10 moved',
    present: 'n6 waits for them',
  })
  play(order('crash', 'n1'))
  const { world } = play('remove-server=n1')
  expect(play(cutOff(['n4'], world)).text).toMatch(/^n6 cannot finish joining: .* banana, lime and pepper are lost\.$/)
})

it('ends a failed write with its failure, and drops the confirmations of the write that it replaced', async () => {
  const play = await sandbox('copies')
  const { world } = play('write')
  play(cutOff(['n1'], world))
  expect(play('write').chips?.slice(-2)).toEqual([expect.stringMatching(/hints/), expect.stringMatching(/^no answer/)])
  const { view } = play('read')
  expect(view.keys.flatMap((key) => quorumsOf(key, view)).filter(({ type }) => type === 'write')).toEqual([])
})

/** The words in one key's row, by server. */
function rowOf({ view }: { view: RingLabView }, name: string) {
  const key = must(
    view.keys.find((one) => one.key === name),
    name,
  )
  return Object.fromEntries(view.servers.map(({ id }) => [id, cellWordings(cellOf(key, id, view, []))[0]]))
}

it('calls no copy left over that a newcomer has got behind a cut', async () => {
  const play = await sandbox('market')
  play('n=3')
  play(cutOff(['n1', 'n4'], play(order('crash', 'n3')).world))
  play('add-server')
  const after = play('write')
  expect([rowOf(after, 'orange')['n5'], rowOf(after, 'lime')['n5']]).toEqual(['9kg', 'no copy yet'])
})

it('marks every unconfirmed write, also while its client waits', async () => {
  const play = await sandbox('market')
  const put = (key: string) => asks('c1', { type: 'put', key, value: 'new' })
  play(cutOff(['n4'], play('n=3').world))
  const row = { n2: '1kg', n3: '1kg', n4: 'new, unconfirmed' }
  expect(rowOf(play(put('mango'), ms(50)), 'mango')).toMatchObject(row)
  expect(rowOf(play(put('apples')), 'mango')).toMatchObject(row)
})

it('tells a removal that waits for a heal, and counts only the copies that were missing', async () => {
  const play = await sandbox('market')
  play('n=3')
  play(cutOff(['n4'], play(order('crash', 'n2')).world))
  play('write')
  const { text, counter, world } = play('remove-server=n2', ms(2000))
  expect([text, counter]).toEqual(['n2 was removed, and 3 copies are missing. n4 is cut off.', '6 of 9 restored'])
  expect(play({ commands: [{ type: 'mend', links: world.cuts }] }, ms(2000)).counter).toBe('All 9 restored')
})

it('names a cut link once, and draws all keys when the headline counts them after the heal', async () => {
  const play = await sandbox('market')
  const links = [
    { from: 'n2', to: 'n4' },
    { from: 'n4', to: 'n2' },
  ]
  play(order('crash', 'n1'))
  play({ commands: [{ type: 'cut', links }] })
  expect(play('write').text).toBe('Ada’s write is not confirmed: the link between n2 and n4 is cut. n1 is down.')
  const { view, counter } = play({ commands: [{ type: 'mend', links }] })
  expect([view.activity.about, counter]).toEqual(['keys', '3 of 10 out of reach'])
})
