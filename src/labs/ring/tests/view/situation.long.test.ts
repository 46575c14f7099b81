import { expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { ms, seconds } from '../../../../base/units.ts'
import { LaneReplay } from '../../../../engine/diagram/lane-replay.ts'
import { loadOutcomeParts, outcomeOf } from '../../../../engine/outcome/outcome.ts'
import { findControl } from '../../../../features/controls/find-control.ts'
import type { AnyLab } from '../../../../features/definition/definition.ts'
import { cutOff } from '../../../../kit/index.ts'
import { Player } from '../../../../tests/labs/free-play/player.testing.ts'
import { askHeadline } from '../../../../tests/labs/why/asked.testing.ts'
import { lab } from '../../lab.ts'
import type { RingConfig } from '../../protocol/config.ts'
import { isOverwritten } from '../../view-model/focus.ts'
import { observe } from '../../view-model/observe.ts'
import { failuresText } from '../../view-model/shards/load.ts'
import { actionOf } from '../../view-model/focus.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { quietRing } from '../quiet-ring.testing.ts'

/** A topic's sandbox. Each move returns the headline a while later. */
async function sandbox(topic = 'hashing') {
  const any = lab as AnyLab
  const player = await Player.open(any, any.topics?.find(({ id }) => id === topic) as never)
  const after = (time: number) => {
    player.wait(time)
    return player.look().situation.text
  }
  const press = (id: string, inputs = {}, time = ms(200)) => {
    player.press({ inputs })
    const { controls, offers } = player.look()
    expect(player.press(findControl([...controls, ...offers], id) as never)).toEqual([])
    return after(time)
  }
  const cut = (...side: string[]) => {
    player.press(cutOff(side, player.look().context.world))
    return after(ms(1))
  }
  const phases = () => player.look().situation.phases?.map(({ text }) => text)
  const why = async () => (await askHeadline(player))?.steps.map(({ text }) => text).join(' ')
  return { player, after, press, cut, phases, why }
}

it('tells what each side of a cut can do, and that the copies agree soon after the heal', async () => {
  const { press, cut, after } = await sandbox()
  expect(after(0)).toBe('The key “tina” hashes to 5. Clockwise from there, n5, n2 and n4 store it.')
  expect(cut('n3', 'n4')).toBe('The network is cut into 2 sides. Only n1’s side can read and write tina.')
  expect(press('write', { client: 'c2' })).toBe('Ben’s tina = Paris is saved: n2 and n5 confirmed it.')
  expect(press('read', { client: 'c1' }, ms(50))).toBe('Ada’s read needs 2 answers, and n4 can get only 1.')
  expect(after(ms(150))).toBe('Ada’s read failed: 2 owners of tina must answer, and only 1 did.')
  expect(press('heal', {}, ms(1))).toBe('n4 has missed a write.')
  expect(after(ms(200))).toBe('All 3 copies agree: tina = Paris.')
})

it('calls a read that has waited in vain timed out, and nowhere refused', async () => {
  const { player, press, cut, why } = await sandbox()
  cut('n3', 'n4')
  press('read', { client: 'c1' })
  const { timeline } = player
  const { call, return: end, outcome } = must(timeline.chronicle.history.records.at(-1), 'the read')
  expect(outcome).toEqual({ type: 'failed', why: '1 of 2 answers in time' })
  expect(must(end, 'its end') - call).toBeGreaterThan((timeline.world.config as RingConfig).requestTimeout)
  const results = outcomeOf(timeline, await loadOutcomeParts(lab as AnyLab)).map(({ says }) => says)
  expect(results).toContain('Ada’s read of “tina” times out')
  const { situation, context } = player.look()
  const lanes = must(new LaneReplay(timeline, call, timeline.reached).goOn(Infinity), 'the lanes')
  expect(lanes.messages.find(({ type }) => type === 'Refusal')?.label).toBe('failed')
  const phases = situation.phases ?? []
  const lines = [situation, ...phases, ...context.events].map(({ text }) => text)
  expect([...results, ...lines, await why()].join('\n')).not.toMatch(/refus/i)
})

it('says that both sides can read if R is 1, and names only running servers', async () => {
  const { player, press, cut, after } = await sandbox()
  cut('n3', 'n4')
  press('r=1')
  player.press({ commands: [{ type: 'crash', process: 'n1' }] })
  expect(after(0)).toBe('The network is cut, and n1 is down. Both sides can read tina; only n2’s side can write it.')
})

it('follows the key that the user chooses after a write', async () => {
  const { player, press, after, phases } = await sandbox()
  expect(press('write', { key: 'plum' })).toMatch(/^Ada’s plum = .* is saved/)
  player.press({ inputs: { followed: 'alice', dismissed: actionOf(player.look<RingLabView>().view) } })
  expect(after(0)).toMatch(/^The key “alice” hashes to/)
  expect(phases()).toEqual([])
})

it('tells all that a leaver hands over', async () => {
  const { player, after, phases } = await sandbox()
  const held = player.look<RingLabView>().view.servers.find(({ id }) => id === 'n4')?.keys
  player.press({ commands: [{ type: 'act', process: 'n4', action: { type: 'leave' } }] })
  expect(after(ms(400))).toMatch(/^n4 has left\. \d+ of 42 copies moved, to n/)
  expect(phases()?.join()).toContain(`n4 hands over ${held} copies`)
})

it('says which of two conflicting writes wins, and why', async () => {
  const { press, cut } = await sandbox()
  cut('n3', 'n4')
  press('write', { client: 'c1', value: 'Oslo' })
  press('write', { client: 'c2', value: 'Lima' })
  expect(press('heal', {}, ms(1))).toBe(
    'Lima and Oslo are in conflict. Lima has the later timestamp, and the later one wins.',
  )
})

it('lets a newcomer halve the longest arc of a lopsided ring', async () => {
  const { press, phases } = await sandbox()
  expect(press('add-server', {}, ms(400))).toMatch(/^n6 has joined\. 6 of 42 copies moved, from n/)
  expect(phases()).toEqual([
    'You added n6 at 43',
    'n6 tells the others',
    'n6 gets 6 copies',
    'it takes hashes 23 to 43 from n4',
  ])
  expect(press('tokens=256')).toMatch(/^Largest share: 21 % with one position each/)
})

it('blames no other key for a read, of a key that nobody stores', async () => {
  const { press, cut, phases } = await sandbox()
  cut('n3', 'n4')
  press('write', { client: 'c1', value: 'Oslo' })
  press('write', { client: 'c2', value: 'Lima' })
  press('heal', {}, ms(1))
  press('read', { key: 'nope' })
  expect(phases()).toEqual(['Ben asks n2', '2 answered, 2 needed', 'answer to Ben'])
})

it('starts lopsided, evens out with virtual nodes, and finds its old positions again', async () => {
  const { press, player } = await sandbox()
  expect(press('tokens=64')).toBe('Largest share: 41 % with one position each, 23 % with 64.')
  expect(player.look().situation.causes?.at(-1)?.text).toBe('a new run with the same servers and values')
  expect(press('tokens=1')).toBe('With one position each, the largest share is 41 %.')
  expect(press('read')).toMatch(/^Ada reads tina = Rome/)
})

it('says that a writer had not read, and lets the user choose how to merge', async () => {
  const { press } = await sandbox()
  press('siblings')
  expect(press('write', { client: 'c2' })).toMatch(/^Ben wrote without having read Rome/)
  expect(press('Keep Rome')).toMatch(/^Ben’s tina = Rome is saved/)
  expect(press('read', { client: 'c1' })).toMatch(/^Ada reads tina = Rome:/)
})

it('explains siblings and last write wins each by its own rule', async () => {
  const { press } = await sandbox()
  expect(press('siblings')).toMatch(/are now both kept, as siblings\.$/)
  expect(press('siblings')).toMatch(/the later timestamp now wins\.$/)
})

it.each([false, true])('says who keeps a hint (sloppy: %s)', async (isSloppy) => {
  const { press, cut, why } = await sandbox()
  if (isSloppy) press('sloppy')
  cut('n4')
  press('write', { client: 'c2' })
  expect(press('heal', {}, ms(1))).toBe('n4 has missed a write.')
  expect(await why()).toMatch(/n\d keeps a hint for it/)
})

it('suggests a read only by a client whose server runs', async () => {
  const { player, press, after } = await sandbox('copies')
  const fault = (type: 'crash' | 'restart', process: string) => player.press({ commands: [{ type, process }] })
  fault('crash', 'n3')
  press('write', {}, seconds(1))
  fault('crash', 'n1')
  fault('restart', 'n3')
  after(ms(1))
  expect(press('Read it now')).toBe('Ben reads alice = Paris: n2 and n3 answered.')
})

it('counts requests only while the numbers stand still', async () => {
  const { press, after } = await sandbox('shards')
  expect(after(seconds(1))).toBe('n2 serves 18 of 24 requests: a hot shard.')
  expect(press('rush')).toBe('n2 has 18 of 24 keys, and far more than its share of the requests: a hot shard.')
})

it('cures the hot shard with hashes, and tells why a read got no answer', async () => {
  const { player, press, after, why } = await sandbox('shards')
  after(seconds(1))
  expect(press('layout=ring', {}, seconds(2))).toBe('Hashes spread the work: at most, n2 serves 9 of 24 requests.')
  for (const process of ['n1', 'n2']) player.press({ commands: [{ type: 'crash', process }] })
  press('read', { key: 'tom' }, seconds(3))
  expect(await why()).toMatch(/Ada asks only n1, but n1 is down\. Ada gives up waiting\.$/)
})

it('names the keys that crashed and unreachable shards take away', async () => {
  const { player, after, cut } = await sandbox('shards')
  player.press({ commands: [{ type: 'crash', process: 'n2' }] })
  expect(after(ms(1))).toBe('n2 is down. Unavailable: 18 of 24 keys (G–M).')
  expect(cut('n3')).toBe('n2 is down, and Ada cannot reach n3. Unavailable to Ada: 21 of 24 keys (G–Z).')
})

it('counts reads and writes by letter and by server, for scripts that read the view', async () => {
  const { player, press, after } = await sandbox('shards')
  after(seconds(1))
  press('read', { key: 'tom' })
  const { sent, servers } = player.look<RingLabView>().view
  expect(sent[Number.parseInt('t', 36)]).toEqual({ reads: 1, writes: 1 })
  expect(servers[2]).toMatchObject({ reads: 1, writes: 3 })
})

it('counts the keys that a cut takes from Ada in a rush', async () => {
  const { press, cut } = await sandbox('shards')
  press('layout=ring', {}, seconds(1))
  press('rush')
  expect(cut('n1')).toMatch(/to Ada: 18 of 24 keys\.$/)
})

it('puts a failed write on the pile of the replicas’ leader', async () => {
  const { player, press } = await sandbox('shards')
  press('layout=replicas', {}, seconds(1))
  player.press({ commands: [{ type: 'crash', process: 'n1' }] })
  press('write', { key: 'tom', value: 'tea' }, seconds(3))
  expect(player.look<RingLabView>().view.recent.at(-1)?.missed).toBe('n1')
})

it('compares all shards over the same requests after a crash', async () => {
  const { player, press, after } = await sandbox('shards')
  player.press({ commands: [{ type: 'crash', process: 'n3' }] })
  press('read', { key: 'tom' }, seconds(3))
  player.press({ commands: [{ type: 'restart', process: 'n3' }] })
  expect(after(ms(100))).toBe('n2 serves 18 of 25 requests: a hot shard.')
  expect(press('layout=ring')).toBe('Hashes spread the work: at most, n2 serves 10 of 25 requests.')
})

it('still calls a shard hot whose requests failed while it was down', async () => {
  const { player, press, after } = await sandbox('shards')
  player.press({ commands: [{ type: 'crash', process: 'n2' }] })
  press('rush', {}, seconds(4))
  player.press({ commands: [{ type: 'restart', process: 'n2' }] })
  expect(after(ms(1))).toMatch(/^n2 has 18 of 24 keys.*a hot shard/)
})

it('loses no write when a hashed shard is cut off in a rush', async () => {
  const { player, press, after, cut } = await sandbox('shards')
  press('layout=ring')
  press('rush', {}, seconds(3))
  cut('n1')
  after(seconds(3))
  press('heal', {}, seconds(2))
  expect(player.look().context.answers.filter(({ verdict }) => verdict === 'lost')).toEqual([])
})

it('calls no write lost that a simultaneous one overtakes at the only copy', async () => {
  const { player, press, after } = await sandbox('shards')
  press('layout=ring')
  press('write', { key: 'tom', value: 'tea', via: 'n1', client: 'c1' }, ms(1))
  press('write', { key: 'tom', value: 'chai', via: 'n2', client: 'c2' })
  after(ms(100))
  const { events, answers } = player.look().context
  expect(events.some(({ details }) => details?.type === 'overruled')).toBe(true)
  expect(answers.filter(({ verdict }) => verdict === 'lost')).toEqual([])
})

it('tells a Chord lookup hop by hop, under one headline', async () => {
  const { press, after, phases } = await sandbox('chord')
  expect(press('lookup', {}, ms(1))).toMatch(/^n\d+ looks for key/)
  const hops = Number(/after (\d+) hop/.exec(after(seconds(1)))?.[1])
  expect(phases()?.map((text) => text.split(' ')[1])).toEqual([...Array(hops).fill('asks'), 'names', 'to'])
})

/** Three copies on three servers, of which n3 is cut off. */
function split(config: Partial<RingConfig>) {
  const ring = quietRing(3, { n: 3, sloppyQuorum: false, antiEntropyInterval: 0, ...config })
  const links = ['n1', 'n2'].flatMap((id) => [
    { from: id, to: 'n3' },
    { from: 'n3', to: id },
  ])
  ring.world.apply({ type: 'cut', links })
  return { ...ring, links, view: () => observe(ring.world, {}) }
}

it('knows when read repair has replaced a confirmed write in every copy', () => {
  const ring = split({ r: 1, w: 1, versions: 'lastWrite', readRepair: true })
  const isGone = () => {
    const receipt = ring.view().clients.find(({ id }) => id === 'c1')?.receipt
    return receipt && isOverwritten(ring.view(), receipt)
  }
  ring.write('drink', 'mocha', 'n1')
  ring.world.apply({
    type: 'invoke',
    client: 'c2',
    operation: { type: 'put', key: 'drink', value: 'cocoa', via: 'n3' },
  })
  ring.wait(seconds(1))
  expect(isGone()).toBe(false)
  ring.world.apply({ type: 'mend', links: ring.links })
  ring.read('drink', 'n3')
  expect(isGone()).toBe(true)
})

it('does not praise hashes while one pile is well over the even share', async () => {
  const { player, press, after } = await sandbox('shards')
  press('layout=ring', {}, seconds(2))
  const key = player.look<RingLabView>().view.keys.find(({ owners }) => owners[0] === 'n2')?.key
  for (let i = 0; i < 2; i++) press('read', { key })
  for (const type of ['pause', 'resume'] as const) player.press({ commands: [{ type, process: 'n3' }] })
  expect(after(ms(100))).toBe('Even with hashes, the work is uneven: n2 serves 11 of 26 requests.')
})

it('counts the failed reads of replicas apart from the failed writes on the leader’s pile', () => {
  const failed = [true, true, false].map((isWrite) => ({ key: 'tom', isWrite, servers: [], missed: null }))
  expect([failed, failed.slice(2)].map(failuresText)).toEqual(['2 writes and 1 read', '1 read'])
})

it('neither counts on a wiped replica, nor says that the user has added it', async () => {
  const { player, press, after, phases } = await sandbox('shards')
  const order = (type: 'crash' | 'wipe' | 'restart', process: string) => {
    player.press({ commands: [{ type, process }] })
    return after(ms(10))
  }
  press('layout=replicas', {}, seconds(1))
  expect(order('crash', 'n1')).toMatch(/The replicas still have their copies\.$/)
  order('crash', 'n2')
  expect(order('wipe', 'n2')).toBe('n2’s disk was wiped. The leader n1 is down, so nobody can write. n2 is down.')
  order('restart', 'n2')
  expect(phases()?.[0]).toBe('You restarted n2')
})

it('does not say that a Chord lookup has found a crashed node’s key', async () => {
  const { player, press } = await sandbox('chord')
  for (const process of ['n41', 'n47']) player.press({ commands: [{ type: 'crash', process }] })
  press('lookup', {}, seconds(1))
  expect(press('lookup', { id: '37' }, seconds(1))).toMatch(
    /^n41 is down, so n58 is now responsible for key 37\. n2’s lookup took/,
  )
})
