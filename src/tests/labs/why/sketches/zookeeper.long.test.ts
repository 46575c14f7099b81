import { expect, it } from 'vitest'
import { ask, askHeadline } from '../asked.testing.ts'
import { cutOff, linesOf, play, played, SEEDS } from '../played.testing.ts'
import type { Player } from '../../free-play/player.testing.ts'

const askAbout = async ({ timeline }: Player, process: string) =>
  linesOf(await ask(timeline, { type: 'process', process }))

it.each(SEEDS)('names both faults, and each session that expired, with seed %i', async (seed) => {
  const player = await played('zookeeper', 'locks', seed, [{ type: 'crash', process: 'n3' }, 1500, 'cut-line'])
  for (const wait of [22_000, 60_000]) {
    const text = linesOf(await askHeadline(play(player, [wait]))).join('\n')
    const holder = /^(\w+) has the lock/.exec(player.look().headline.text)?.[1]
    const expired = player
      .look()
      .context.events.flatMap((one) => /^(\w+’s session) has expired/.exec(one.text)?.[1] ?? [])
    expect(expired).toContain('Ada’s session')
    expect(text).toMatch(new RegExp(`^Why does ${holder} get the lock`))
    expect(text).toContain('You crashed n3.')
    expect(text).toMatch(/You cut Ada/)
    for (const session of expired) expect(text.replace('silent ', '')).toContain(session)
  }
})

it('explains two holders, and a client that waits behind them', async () => {
  const player = await played('zookeeper', 'locks', 1, [{ type: 'pause', process: 'c1' }, 12_000])
  expect(linesOf(await askHeadline(player))[0]).toBe('Why do both Ada and Ben hold the lock?')
  expect((await askAbout(player, 'c1'))[0]).toBe('Why do both Ada and Ben hold the lock?')
  expect((await askAbout(player, 'c3'))[0]).toBe('Why does Cleo not get the lock?')
})

it('answers a question about a crashed client with its own session', async () => {
  const player = await played('zookeeper', 'locks', 1, [{ type: 'crash', process: 'c2' }, 12_000])
  expect((await askAbout(player, 'c2')).slice(0, 2)).toEqual([
    'Why does Ben’s session expire?',
    'You crashed Ben. Ben sends no heartbeats.',
  ])
})

it('explains a read only if it returned old data', async () => {
  const request = (client: string, operation: object) => ({ type: 'invoke', client, operation }) as const
  const write = (data: string) => request('c1', { type: 'write', path: '/a', data })
  const delay = { type: 'link', link: { from: 'n3', to: 'n2' }, settings: { hold: true } } as const
  const reads = ['c1', 'c2'].map((client) => request(client, { type: 'getData', path: '/a' }))
  const player = await played('zookeeper', 'znodes', 1, [write('1'), 1000, delay, write('2'), 1000, ...reads, 500])
  expect(await askAbout(player, 'c1')).toEqual([])
  expect((await askAbout(player, 'c2'))[0]).toBe('Why does Ben read an old value?')
  const copy = linesOf(await ask(player.timeline, { type: 'item', process: 'n2', name: '/a' }))
  expect(copy.join(' ')).toMatch(/^Why does n2 have .*= 1”.*= 2”.* n2 has applied the writes up to/)
})

it('says in one clause why three servers that are cut apart have no quorum', async () => {
  const player = await played('zookeeper', 'zab', 1, [])
  const { why } = play(player, [cutOff(player, 'n1'), cutOff(player, 'n2'), 500]).look().headline
  expect(why).toContain('but no 2 running servers can reach each other.')
})
