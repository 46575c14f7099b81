import { expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { ms } from '../../../../base/units.ts'
import { findControl } from '../../../../features/controls/find-control.ts'
import type { AnyLab } from '../../../../features/definition/definition.ts'
import { asks, cutOff, type Effect } from '../../../../kit/index.ts'
import { Player, sandboxesOf } from '../../../../tests/labs/free-play/player.testing.ts'
import { askHeadline } from '../../../../tests/labs/why/asked.testing.ts'
import { lab } from '../../lab.ts'
import { holdingOf, lossOf } from '../../view-model/focus.ts'
import { overlapVerdictOf, quorumsOf } from '../../view-model/table/quorums.ts'
import { storingServers } from '../../view-model/table/excerpt.ts'
import { arrivedOf } from '../../view-model/table/transfers.ts'
import { valuesText } from '../../view-model/standing.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { noQuorumText } from '../../view/table/cell-words.ts'

const order = (type: 'crash' | 'restart' | 'wipe', process: string): Effect => ({ commands: [{ type, process }] })

/** Each move returns the headline a while later. */
async function market(seed = 1) {
  const found = must(
    sandboxesOf(lab as AnyLab).find(({ id }) => id === 'ring market'),
    'the market',
  )
  const player = await Player.open(found.lab, found.topic, { seed })
  const play = (move: Effect | string, time = ms(600)) => {
    expect(
      player.press(typeof move === 'string' ? must(findControl(player.look().controls, move), move) : move),
    ).toEqual([])
    player.wait(time)
    return player.look().situation.text
  }
  return { player, play }
}

it('leads from a join through a crash and three copies to a stale read', async () => {
  const { player, play } = await market()
  const follow = (length: number) => Array.from({ length }, () => play(must(player.look().offers[0], 'a suggestion')))
  const tour = [...follow(4), play('n=3'), ...follow(11)]
  expect(tour.slice(0, 5)).toEqual([
    'n5 has joined. Only apples and mango moved, from n2. Modulo would move 8 keys.',
    'n5 is down. Nobody can reach the only copy of apples and mango.',
    'Ada’s read failed: only n5 stores mango, and n5 is down.',
    'n5 is back, with apples and mango still on its disk.',
    'Each key is now on the next 3 servers clockwise from its hash. Now W = 2 and R = 2.',
  ])
  expect(tour).toContain('Ada got the old 2kg. n3 and n2 confirmed the write, but the read used only n5.')
  expect(tour).toContain('All 3 copies agree: mango = 3kg.')
})

it('does not say that the keys of a crashed server have moved', async () => {
  const { play } = await market()
  play(order('crash', 'n4'))
  expect(play('remove-server=n4')).toBe('n4 was removed, and took the only copy of corn, orange and tomato with it.')
})

it('tells the outcome of a join that had to wait for a restart', async () => {
  const { play } = await market()
  play(order('crash', 'n1'))
  expect(play('add-server')).toBe('n5 cannot finish joining: n1 is down.')
  expect(play(order('restart', 'n1'))).toMatch(/^n5 has joined/)
})

it('counts the owners when the ring has too few servers for W', async () => {
  const { play } = await market()
  for (const move of ['n=3', 'remove-server=n1', 'remove-server=n2', 'remove-server=n3']) play(move)
  expect(play('write')).toBe('Ada’s write is not confirmed: 2 owners of mango must answer, and only 1 did.')
})

it.each([1, 2, 3])('leaves time to read an old copy, with seed %i', async (seed) => {
  const { play } = await market(seed)
  for (const move of ['n=3', order('crash', 'n2'), 'write']) play(move)
  expect(play(order('restart', 'n2'), ms(140))).toBe('n2 has missed a write.')
  expect(play({})).toBe('All 3 copies agree: mango = 2kg.')
})

it('tells a removal that strands keys while a join waits', async () => {
  const { play } = await market()
  for (const move of [order('crash', 'n2'), 'add-server', 'read']) play(move)
  expect(play('remove-server=n2')).toMatch(/^n2 was removed, and took the only copy of/)
})

it('does not credit a read with a conflict that was settled before it', async () => {
  const { player, play } = await market()
  const put = (client: string, via: string, value: string) => asks(client, { type: 'put', key: 'mango', value, via })
  for (const move of ['n=3', 'w=1', 'cut-clients', put('c2', 'n3', '3kg'), put('c1', 'n4', '4kg')]) play(move)
  play(
    must(
      player.look().offers.find(({ label }) => label.startsWith('Heal')),
      'Heal',
    ),
    ms(1500),
  )
  const { view } = player.look<RingLabView>()
  expect(view.keys.flatMap((key) => lossOf(key, view) ?? [])).toMatchObject([
    { lost: { value: '3kg' }, by: { value: '4kg' } },
  ])
  expect(play('read')).toMatch(/^Ada reads mango = 4kg: .* answered\.$/)
})

it('gives the modulo count that a check with the whole hashes finds', async () => {
  const { player, play } = await market()
  const hashes = player.look<RingLabView>().view.keys.map(({ place }) => place)
  for (let servers = 4; servers < 9; servers++) {
    const byHand = hashes.filter((hash) => hash % servers !== hash % (servers + 1)).length
    expect(play('add-server')).toContain(`Modulo would move ${byHand} keys.`)
  }
})

it('marks a write as unconfirmed until a later one is confirmed, whatever its client reads', async () => {
  const { player, play } = await market()
  const marks = () => {
    const { view } = player.look<RingLabView>()
    return view.keys.flatMap((key) => key.owners.flatMap((id) => holdingOf(key, id, view).lag ?? []))
  }
  for (const move of ['n=3', 'cut-clients', 'write']) play(move)
  expect(marks()).toEqual(['unconfirmed'])
  play('read')
  expect(marks()).toEqual(['unconfirmed'])
  play({ commands: [{ type: 'configure', config: { w: 1 } }] })
  play('write')
  expect(marks()).toEqual(['old', 'old'])
})

it('says that a failed write is not undone', async () => {
  const { player, play } = await market()
  for (const move of ['n=3', 'cut-clients', 'write']) play(move)
  const heal = must(
    player.look().offers.find(({ label }) => label.startsWith('Heal')),
    'Heal',
  )
  expect(play(heal, ms(1500))).toBe('All 3 copies agree: mango = 2kg. The unconfirmed write was not undone.')
  expect(play('read')).toBe('Ada reads mango = 2kg: the unconfirmed write was not undone.')
  play('write')
  expect(play('read')).toMatch(/answered\.$/)
})

it('promises nothing of a key that more copies cannot bring back', async () => {
  const { play } = await market()
  play(order('crash', 'n2'))
  expect(play('n=3')).not.toContain('can be read')
})

it('replays a change of the copies at its own instant', async () => {
  const { player, play } = await market()
  for (const move of ['add-server', 'n=3', 'siblings']) play(move)
  expect(player.look().view).toMatchObject({ n: 3, change: null })
  player.timeline.seek(ms(500))
  expect(player.look().view).toMatchObject({ n: 1 })
})

it('keeps the members and values for virtual nodes, and leaves the faults behind', async () => {
  const { player, play } = await market()
  for (const move of ['add-server', 'remove-server=n1', 'n=3', order('crash', 'n2'), 'write', 'cut-clients']) play(move)
  expect(play('tokens=64', 0)).toMatch(/^Largest share: \d+ % with one position each/)
  const { view, context } = player.look<RingLabView>()
  expect([view.keyCount, context.world.cuts]).toEqual([10, []])
  expect(view.servers.map(({ member }) => member)).toEqual(['left', 'normal', 'normal', 'normal', 'normal'])
  const copies = view.keys.find(({ key }) => key === 'mango')?.copies
  expect(copies?.map(({ versions }) => valuesText(versions))).toEqual(['2kg', '2kg', '2kg'])
})

it('names the new W and R while a join waits, and counts owners that have no copy yet', async () => {
  const { player, play } = await market()
  for (const move of [order('crash', 'n2'), 'add-server', 'n=2']) play(move)
  expect(player.look().situation.phases?.[0]?.text).toMatch(/W to 2/)
  expect(play('read')).toBe('Ada’s read failed: 2 owners of mango must answer, and only 1 did.')
})

it('keeps the route of a request, with each replica’s answer', async () => {
  const { player, play } = await market()
  for (const move of ['add-server', 'n=3', order('crash', 'n2'), 'write']) play(move)
  const legs = player.look<RingLabView>().view.route?.legs
  expect(legs?.map(({ from, to, answer }) => `${from} ${to} ${answer}`)).toEqual([
    'c1 n4 null',
    'n4 n5 null',
    'n5 n2 null',
    'n5 n3 stored',
  ])
})

it('blames the crashed owners for a failed write, and shows only what counted for the next read', async () => {
  const { player, play } = await market()
  for (const move of ['add-server', 'n=3', order('crash', 'n5'), 'write', order('crash', 'n2'), 'write']) play(move)
  const failed = player.look().situation.phases?.find(({ state }) => state === 'failed')
  expect(failed?.text).toMatch(/^no answer from n[25] and n[25]$/)
  for (const move of [order('restart', 'n5'), order('restart', 'n2'), 'read']) play(move, ms(1500))
  const { view } = player.look<RingLabView>()
  expect(view.route?.legs.filter(({ isLate }) => isLate)).toHaveLength(1)
  expect(view.keys.flatMap((key) => quorumsOf(key, view))).toMatchObject([{ type: 'read', values: ['3kg'] }])
})

it('does not say that a server stores a key that nobody wrote', async () => {
  const { play } = await market()
  play({ ...asks('c1', { type: 'get', key: '__proto__' }), inputs: { followed: '__proto__' } })
  expect(play({ commands: [{ type: 'network', settings: { loss: 0 } }] })).toMatch(/n2 owns it\.$/)
})

it('shortens a value between its characters', async () => {
  const { play } = await market()
  expect(play(asks('c1', { type: 'put', key: 'mango', value: '🥭'.repeat(8) }))).toContain('🥭… is saved')
})

it('tells a departure that leaves fewer servers than copies', async () => {
  const { play, player } = await market()
  for (const move of ['n=4', 'remove-server=n1']) play(move, ms(3000))
  expect(player.look().situation.phases?.at(-1)?.text).toBe('old copies dropped')
  expect(play('w=1')).toBe('N = 4 needs 4 servers, and the ring has 3.')
})

it('does not deny the leftover copy of a crashed server', async () => {
  const { play } = await market()
  play({ commands: [{ type: 'configure', config: { dropMoved: false } }] })
  for (const move of ['n=4', 'n=3']) play(move)
  expect(play(order('crash', 'n1'))).toBe('n1 is down, but does not own mango.')
})

it('explains the read of a key that is not among those in view', async () => {
  const { play, player } = await market()
  const keys = Array.from({ length: 210 }, (_, i) => `k${i}`)
  play({ commands: keys.flatMap((key) => asks('c1', { type: 'put', key, value: 'v' }).commands ?? []) })
  const shown = new Set(player.look<RingLabView>().view.keys.map(({ key }) => key))
  expect(play(asks('c1', { type: 'get', key: keys.find((key) => !shown.has(key)) }))).toContain('= v')
  expect((await askHeadline(player))?.question).toMatch(/^Why does Ada read /)
})

it.each([
  ['r=1', ' for a write', 'no write quorum'],
  ['w=1', ' for a read', 'no read quorum'],
  ['read', '', 'no quorum'],
])('says which quorum two crashes take away, after %s', async (control, lack, legend) => {
  const { player, play } = await market()
  for (const move of ['n=3', control, order('crash', 'n2')]) play(move)
  expect(play(order('crash', 'n3'))).toBe(`n2 and n3 are down. Too few owners of mango are up${lack}.`)
  expect(noQuorumText(player.look<RingLabView>().view)).toBe(legend)
})

it('compares W + R with the copies', async () => {
  const { play } = await market()
  play('n=3')
  expect(play('r=1')).toBe('W + R = 2 + 1 is not above the 3 copies, so a read can miss a saved write.')
  expect(play('w=3')).toBe(
    'W + R = 3 + 1 is above the 3 copies, so every read meets a server with the last saved write.',
  )
})

it('says when a few virtual nodes are no better than one', async () => {
  const { play } = await market()
  expect(play('tokens=4')).toMatch(/32 % with 4\.$/)
  expect(play('tokens=64')).toMatch(/28 % with 64\./)
})

it('suggests no write of a value that is stored already', async () => {
  const { player, play } = await market()
  play('n=3')
  player.press({ inputs: { value: '1kg' } })
  play('cut-clients')
  expect(player.look().offers[0]?.label).toMatch(/ write 2kg$/)
})

it('says that a join is stuck, and that a write needs the newcomer too', async () => {
  const { player, play } = await market()
  play('add-server', ms(60))
  expect(play(order('crash', 'n5'))).toBe('n5 is down, so its join is stuck. Writes of mango need both n5 and n2.')
  expect(play('write')).toBe(
    'Ada’s write is not confirmed: n2 stored it, but n5, the key’s next owner, did not answer.',
  )
  expect((await askHeadline(player))?.steps.at(-2)?.text).toContain('W = 1 of the old owners and of the new ones')
})

it('says why a newcomer waits for the crashed owner, though others have its keys', async () => {
  const { player, play } = await market()
  play('n=3')
  play('add-server', 0)
  expect(play(order('crash', 'n2'))).toBe('n5 cannot finish joining: n2 is down.')
  expect(JSON.stringify((await askHeadline(player))?.steps)).toContain('it waits for all answers')
})

it('warns that a higher W does not cover an earlier write', async () => {
  const { player, play } = await market()
  for (const move of ['n=3', 'w=1', 'r=1']) play(move)
  for (const move of [cutOff(['n2', 'n3'], player.look().context.world), 'write', 'w=2']) play(move)
  expect(play('r=2')).toBe(
    'W + R = 2 + 2 is above 3, but mango was last written with W = 1. n2 and n3 lack that write.',
  )
  expect(overlapVerdictOf(player.look<RingLabView>().view)).toBe('earlier')
  expect(play(asks('c2', { type: 'get', key: 'mango' }))).toMatch(
    /^Ben got the old 1kg\. n4 confirmed the write at W = 1,/,
  )
})

it('credits Ada with none of the first keys', async () => {
  const { player, play } = await market()
  for (const move of [order('crash', 'n1'), 'remove-server=n1']) play(move)
  expect(play({ ...asks('c1', { type: 'get', key: 'lime' }), inputs: { followed: 'lime' } })).toMatch(
    /^Ada found no lime: it is lost\.$/,
  )
  expect(player.look().situation.tells?.verdict).toBe('stale')
})

it('does not call a first key confirmed when its disk is wiped', async () => {
  const { player, play } = await market()
  play(order('crash', 'n4'))
  expect(play({ commands: [{ type: 'wipe', process: 'n4' }] })).toMatch(/^n4’s disk was wiped/)
  const lost = player.look().context.answers.filter(({ verdict }) => verdict === 'lost')
  expect(lost.map(({ note }) => note)).toEqual(Array(3).fill('No server has it'))
})

it('tells no lost write of Ada’s when a first value loses to a later timestamp', async () => {
  const { player, play } = await market()
  for (const move of [order('crash', 'n2'), 'n=3', 'w=1', 'write']) play(move)
  expect(play(order('restart', 'n2'), ms(2000))).toBe('All 3 copies agree: mango = 2kg. It is later than 1kg.')
  expect(player.timeline.ledger.lostWrites()).toEqual([])
})

it('names the value that has replaced a confirmed write', async () => {
  const { player, play } = await market()
  const put = (client: string, via: string, value: string) => asks(client, { type: 'put', key: 'mango', value, via })
  for (const move of ['n=3', 'w=1', 'cut-clients', put('c2', 'n3', '3kg'), put('c1', 'n4', '4kg')]) play(move)
  const heal: Effect = { commands: [{ type: 'mend', links: player.look().context.world.cuts }] }
  expect(play(heal, ms(1500))).toBe('All 3 copies agree: mango = 4kg. It is later than 3kg.')
  expect(player.look().context.answers.find(({ verdict }) => verdict === 'lost')?.text).toBe(
    'Ben was told that mango = 3kg was saved, but it is lost. 4kg has a later timestamp.',
  )
})

it('still names the keys of a removed server after a link has healed', async () => {
  const { play } = await market()
  const onLink = (type: 'cut' | 'mend'): Effect => ({ commands: [{ type, links: [{ from: 'n4', to: 'n1' }] }] })
  for (const move of [order('crash', 'n2'), onLink('cut'), 'remove-server=n2']) play(move)
  expect(play(onLink('mend'))).toMatch(/^n2 was removed, and took the only copy of/)
})

it('calls a delete a tombstone', async () => {
  const { play } = await market()
  expect(play('delete')).toBe('Ada has deleted mango: n2 stored a tombstone in its place.')
  expect(play('read')).toBe('Ada reads no value for mango: it is deleted, and the read found its tombstone.')
})

it('shows an answer after a click that came before it, and after one that has no headline', async () => {
  const { play } = await market()
  play('read', ms(1))
  expect(play(order('crash', 'n1'))).toBe('Ada reads mango = 1kg: n2 answered.')
  play('read')
  expect(play('read-repair')).toBe('Ada reads mango = 1kg: n2 answered.')
})

it('promises nothing while every message is lost, and blames the loss for a failure', async () => {
  const { play } = await market()
  for (const move of ['n=3', order('crash', 'n2')]) play(move)
  expect(play({ commands: [{ type: 'network', settings: { loss: 1 } }] })).toBe('n2 is down, and packet loss is 100 %.')
  expect(play('read')).toBe(
    'Ada’s read got no answer: a message from Ada to n4 was lost. n2 is down, and packet loss is 100 %.',
  )
})

it('does not return to an earlier join when a change of copies is taken back', async () => {
  const { player, play } = await market()
  for (const move of ['add-server', 'n=2', 'n=1']) play(move)
  expect(player.look<RingLabView>().view.change).toBeNull()
  play('n=2', 0)
  play('add-server')
  expect(player.look<RingLabView>().view.change?.server).toBe('n6')
})

it('with several copies, stays with a request through a cut, until a crash or a change of the ring', async () => {
  const { player, play } = await market()
  play('n=3')
  const subjects = ['write', 'cut-clients', order('crash', 'n1'), 'read', 'add-server'].map((move) => {
    play(move)
    return player.look<RingLabView>().view.activity.about
  })
  expect(subjects).toEqual(['request', 'request', 'keys', 'request', 'ring'])
})

it.each([
  [['tokens=64', 'remove-server=n2'], 'n2 has left. Its arcs go to n1, n3 and n4.'],
  [['n=3', order('crash', 'n1'), order('crash', 'n2')], 'mango has enough owners up, but 6 other keys do not.'],
  [[order('crash', 'n2'), 'n=3'], 'n2 is down, with the only copy of apples, aubergine and mango.'],
  [[order('crash', 'n1'), order('wipe', 'n1'), order('restart', 'n1')], 'after losing all that was on its disk.'],
])('tells what the followed key alone would hide (%#)', async (moves, text) => {
  const { play } = await market()
  expect(moves.map((move) => play(move)).at(-1)).toContain(text)
})

it('keeps calling a write lost that a slow clock has cost, also when it is read', async () => {
  const { player, play } = await market()
  play('n=3')
  play({ commands: [{ type: 'clock', process: 'n3', driftPpm: -500_000 }] }, ms(2000))
  for (const move of ['write', { inputs: { client: 'c2' } }]) play(move, ms(200))
  expect(play('write', ms(3000))).toBe(
    'Ben was told that mango = 3kg was saved, but it is lost. 2kg has a later timestamp.',
  )
  expect(player.look().headline.wrong?.verdict).toBe('lost')
  expect(play('read')).toBe('Ben got the old 2kg: the newer 3kg is lost, because its timestamp was earlier.')
})

it('does not call a write saved that a simultaneous one has replaced', async () => {
  const { play } = await market()
  play({ commands: [{ type: 'slow', process: 'n4', factor: 20 }] }, 0)
  play(asks('c1', { type: 'put', key: 'mango', value: '2kg', via: 'n4' }), ms(1))
  expect(play(asks('c2', { type: 'put', key: 'mango', value: '3kg', via: 'n2' }))).toBe(
    'Ben’s mango = 3kg was confirmed, but no server has it any more.',
  )
})

it('credits the survivors with a removed server’s copies, and compares no repair with modulo', async () => {
  const { player, play } = await market()
  for (const move of ['n=3', order('crash', 'n2')]) play(move)
  expect(play('remove-server=n2', 0)).toBe('n2 was removed. The other servers must restore 9 copies.')
  expect(play({}, ms(2000))).toBe('n2 was removed. The other servers have restored 9 copies from their own.')
  const { view } = player.look<RingLabView>()
  expect(view.change?.transfers.filter(({ from }) => from)).toEqual([])
  expect(view.change?.byModulo).toBeNull()
  expect(storingServers(view).map(({ id }) => id)).toEqual(['n1', 'n3', 'n4'])
  expect(player.look().offers.map(({ label }) => label)).not.toContain('Restart n2')
  expect(play('add-server')).toBe('n5 has joined. 9 of 30 copies moved, from n1, n3 and n4.')
})

it('says that a removed server’s copies stay missing without anti-entropy', async () => {
  const { play } = await market()
  for (const move of ['n=3', 'anti-entropy', order('crash', 'n2')]) play(move)
  expect(play('remove-server=n2')).toBe('n2 was removed, and 9 copies are missing. Anti-entropy is off.')
})

it('suggests removing the server that blocks a join, and counts only the copies that then travel', async () => {
  const { player, play } = await market()
  const view = () => player.look<RingLabView>().view
  for (const move of ['n=3', order('crash', 'n2'), 'add-server']) play(move)
  const before = view()
  const [offer] = player.look().offers
  expect([offer?.label, before.change?.byModulo]).toEqual(['Remove n2', null])
  expect(play(offer ?? {}, ms(2000))).toMatch(/^n2 was removed\. .* restored 4 copies.* n5 has joined\.$/)
  expect(before.servers.map(({ id, keys }) => keys + arrivedOf(view()).filter(({ to }) => to === id).length)).toEqual(
    view().servers.map(({ keys }) => keys),
  )
})

it('prefers a restart to a removal that loses keys, and keeps the lost keys in view', async () => {
  const { player, play } = await market()
  for (const move of [order('crash', 'n2'), 'add-server']) play(move)
  expect(player.look().offers[0]?.label).toBe('Restart n2')
  play('remove-server=n2')
  expect(player.look<RingLabView>().view.lost.map(({ key }) => key)).toEqual(['apples', 'aubergine', 'mango'])
})

it('says why modulo may move less', async () => {
  const { play } = await market()
  for (const move of ['remove-server=n2', 'remove-server=n1', 'n=2']) play(move)
  expect(play('add-server')).toMatch(/7 of 20 copies moved.* At this small size, modulo would move 6\.$/)
})

it('does not blame a cut alone for keys that a crash has put out of reach', async () => {
  const { player, play } = await market()
  play(order('crash', 'n2'))
  expect(play(cutOff(['n1'], player.look().context.world))).toMatch(/^The network is cut, and n2 is down\. Ada cannot/)
})
