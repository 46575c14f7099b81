import { expect, it } from 'vitest'
import { act, fault, sandbox, stripOf } from '../../../../tests/labs/free-play/raft-sandbox.testing.ts'
import { noteOf } from '../../view/stage/notes.ts'

it('an undisturbed write has two headlines, and ends when the followers apply it', async () => {
  const { play, strip, look } = await sandbox()
  expect(play('write', 40)).toEqual(['Ada writes x = 1. The leader commits it once a majority confirms.'])
  expect(strip()).toBe('✓ n1 logs it › ▶ 1 confirmed, 3 needed › commit › answer Ada › followers apply it')
  expect(look().offers[0]?.label).toBe('Crash n1 now')
  expect(play({}, 200).slice(1)).toEqual(['Ada’s x = 1 is committed.'])
  expect(strip()).toBe('✓ n1 logs it › ✓ majority confirms › ✓ commit › ✓ answer Ada › ✓ followers apply it')
})

it.each([
  ['log', '✓ n5 points to n1 › ✓ n1 logs it › ✓ majority confirms › ✓ commit'],
  ['readIndex', '✓ n5 points to n1 › ✓ n1 asks if it leads › ✓ majority says yes › ✓ n1 reads its data'],
  ['followerRead', '✓ n5 asks n1 › ✓ n1 asks if it leads › ✓ majority says yes › ✓ n5 reads its data'],
  ['lease', '✓ n5 points to n1 › ✓ n1 checks its lease › ✓ n1 reads its data'],
  ['dirty', '✓ n5 reads its data'],
])('a read in the mode %s has two headlines and its own phases', async (mode, phases) => {
  const { play, strip } = await sandbox()
  play(`reads=${mode}`, 400)
  expect(play('read', 200, { client: 'c4' })).toEqual([
    expect.stringMatching(/^Ben reads x\./),
    expect.stringMatching(/^Ben read x:/),
  ])
  expect(strip()).toBe(`${phases} › ✓ answer Ben`)
})

it('says so when a read finds that the lease has run out', async () => {
  const { play, strip } = await sandbox()
  play('reads=lease', 150)
  play('read', 200, { client: 'c4' })
  expect(strip()).toContain('✓ no lease: n1 asks › ✓ majority says yes')
})

it('a workload has one headline and steady phases', async () => {
  const strips = new Set<string>()
  const { play, look } = await sandbox({}, ({ situation }) => strips.add(stripOf(situation)))
  const workload = { rate: 15, readShare: 0.4, keys: 3, distribution: 'uniform' } as const
  expect(play({ commands: [{ type: 'workload', workload }] }, 600)).toHaveLength(1)
  expect([strips.size, look().situation.isRoutine]).toEqual([1, true])
})

it('an election has two headlines, and so has the return of the old leader', async () => {
  const { play, strip } = await sandbox()
  expect(play(fault('crash', 'n1'), 600)).toEqual([
    'The leader n1 is down, so no heartbeats come. The others elect a new one.',
    'n5 leads term 2 without n1: 4 of 5 are still a majority.',
  ])
  expect(strip()).toBe('✓ You crashed n1 › ✓ n5 times out › ✓ 3 votes › ✓ n5 wins term 2')
  expect(play(fault('restart', 'n1'), 300)).toEqual(['n5 brings n1 up to date.', 'n5 leads term 2. All 5 logs agree.'])
  expect(strip()).toBe('✓ You restarted n1 › ✓ n1 is up to date')
})

it.each([
  [10, 'Ada retried at the new leader n5, and x = 1 is committed.'],
  [40, 'Ada’s x = 1 is committed: it survived in the log of the new leader n3.'],
])('says what became of a write whose leader crashed after %i ms', async (time, outcome) => {
  const { play } = await sandbox()
  play('write', time)
  expect(play(fault('crash', 'n1'), 700)).toEqual(['n1 is down, so Ada’s x = 1 depends on a new leader.', outcome])
})

it('tells the lost copy, the election and the new leader’s own entry that an inherited write meets', async () => {
  const strips: string[] = []
  const { play, look } = await sandbox({}, ({ situation }) => strips.push(stripOf(situation)))
  play('write', 10)
  for (let i = 0; i < 50 && look().view.servers[0]?.lastIndex === 1; i++) play({}, 5)
  play(fault('crash', 'n1'), 700)
  const all = strips.join('\n')
  expect(all).toMatch(/n1 logs it \(copy lost\).*▶ n\d saves its own vote › leader’s own entry first/)
  expect(all).toMatch(/▶ n\d commits own entry first › commit/)
  expect(all).not.toContain('0 votes')
})

it('a write on the minority’s side does not depend on the election', async () => {
  const { play, cut, strip } = await sandbox()
  play(cut('n1', 'n2'), 10)
  expect(play('write', 60)).toEqual(['Ada’s x = 1 cannot reach the majority, which elects a leader.'])
  expect(strip()).not.toContain('commit')
})

it('a heal tells the erasure, and then the retry that commits the write', async () => {
  const { play, cut, strip, look } = await sandbox()
  play(cut('n1', 'n2'), 900)
  expect(play('write', 160)).toEqual(['Ada’s x = 1 waits on a side without a majority.'])
  expect(look().situation.waitsUntil).toBeGreaterThan(look().context.at)
  expect(play('heal', 400)).toEqual([
    'n1 is back, and must follow n5.',
    'Ada’s x = 1 is erased at n1 and n2: n5 won term 2 without it. Ada tries again.',
    'The first copy was erased, but Ada retried: x = 1 is committed.',
  ])
  expect(strip()).toContain('✗ n2 erases Ada’s x = 1 › ✓ Ada retries at n5 › ✓ commit')
})

it('a joining server is not to be shut down, but a removed one is', async () => {
  const offered: string[] = []
  const { play, strip, look } = await sandbox({ servers: 3 }, ({ offers }) =>
    offered.push(...offers.map(({ label }) => label)),
  )
  expect(play('servers=4', 500)).toEqual([
    'n4 joins. It copies the log before it gets a vote.',
    'n4 has joined. n1 leads 4 voters, and a majority is 3.',
  ])
  expect(strip()).toBe('✓ n4 is a learner › ✓ copies the log › ✓ gets a vote › ✓ majority confirms › ✓ commit')
  expect(offered).not.toContain('Shut n4 down')
  expect(
    play(act('n1', { type: 'changeConfig', op: 'simple', changes: [{ type: 'remove', id: 'n3' }] }), 1_500),
  ).toEqual([
    'n3 leaves. That counts at once: a majority is 2 of 3.',
    'n3 has left. n1 leads 3 voters, and a majority is 2.',
    'n3 has left, but does not know it. Its elections disturb the others.',
  ])
  expect(look().offers[0]?.label).toBe('Shut n3 down')
})

it('a handover keeps its headline through the election', async () => {
  const { play } = await sandbox()
  expect(play(act('n1', { type: 'transfer', to: 'n2' }), 200)).toEqual([
    'n1 hands its leadership to n2.',
    'n1 has handed over. n2 leads term 2.',
  ])
})

it('the headline of a forced election holds before and after the leader steps down', async () => {
  const { play, cut, look } = await sandbox({ servers: 3 })
  play(cut('n3'), 10)
  play('write', 900)
  expect(play('heal', 150)).toEqual(['n3 has called an election, and n1 must yield to its higher term.'])
  expect(look().view.servers.map(({ role }) => role)).not.toContain('leader')
})

it('a removal counts at once, but not for a server that has missed it', async () => {
  const { play, cut, strip, look } = await sandbox()
  play('servers=4', 200)
  expect(play(cut('n1', 'n2'), 600)).toEqual(['No side has a majority, so nothing commits.'])
  expect(play('servers=3', 400)[0]).toBe('n4 leaves. That counts at once: a majority is 2 of 3.')
  expect(strip()).toBe('✓ n1 logs the change › ✓ counts at once: 2 of 3 needed › ✓ majority confirms › ✓ commit')
  const { view, context } = look()
  const note = view.servers.map((one) => noteOf(one, view, context.world, 1))[2]
  expect([note?.head[0], note?.line[0]]).toEqual(['1 of 4 votes', 'still counts n4'])
})

it('an open read hides neither the old leader’s return nor the erasure', async () => {
  const { play, cut } = await sandbox()
  play(cut('n1', 'n2'), 10)
  play('write', 900)
  play('write', 200, { client: 'c4' })
  play('read', 100, { client: 'c1' })
  expect(play('heal', 400)).toEqual([
    expect.stringMatching(/^n1 is back, and must follow n\d\.$/),
    expect.stringMatching(/^Ada’s x = 1 is erased at n1 and n2: n\d won term 2 without it\.$/),
    expect.stringMatching(/^Ada’s x = 1 is erased .* Ada read x = 2\./),
  ])
})

it('the phases follow the candidate that a majority has voted for, before the replies arrive', async () => {
  const { play, look, strip } = await sandbox({ servers: 7 })
  const votes = () => look().view.servers.filter(({ votedFor }) => votedFor === 'n3').length
  play('crash', 50)
  play(act('n3', { type: 'campaign' }), 10)
  play(act('n2', { type: 'campaign' }), 0)
  for (let i = 0; i < 20 && votes() < 4; i++) play({}, 5)
  expect(look().view.servers[1]).toMatchObject({ role: 'candidate', term: look().view.servers[2]?.term })
  expect(strip()).toContain('▶ n3: 1 vote, 4 needed')
})

it('a stranded write counts down to its client’s timeout, during the other side’s election and after it', async () => {
  const { play, cut, strip, look } = await sandbox()
  play(cut('n1', 'n2'), 10)
  play('write', 120)
  const { waitsUntil } = look().situation
  const phases = '✓ Ada asks › ✓ n1 logs it › ▶ 2 confirmed, 3 needed › answer Ada'
  expect(strip()).toBe(phases)
  expect(play({}, 400)).toEqual([expect.stringContaining('elects a leader'), expect.stringContaining('leads term 2')])
  expect([strip(), look().situation.waitsUntil]).toEqual([phases, waitsUntil])
  play({}, 400)
  expect(look().situation.phases?.at(-1)).toMatchObject({ text: 'Ada gives up', at: waitsUntil })
})

it('a single cut link leads to elections, until a server that reaches both ends leads', async () => {
  const { play } = await sandbox()
  const links = [
    { from: 'n1', to: 'n3' },
    { from: 'n3', to: 'n1' },
  ]
  const told = play({ commands: [{ type: 'cut', links }] }, 1_500)
  expect(told[0]).toBe('n3 cannot hear n1, so it calls an election.')
  expect(told.join(' ')).not.toContain('cut off')
  expect(told.at(-1)).toMatch(/^The link between n1 and n3 is cut, but the leader n[245] reaches both\.$/)
})

it('tells a write that the user did not ask for, and not the heartbeats', async () => {
  const { play } = await sandbox()
  const command = { type: 'put', key: 'x', value: '5' } as const
  expect(play(act('n1', { type: 'propose', command, client: 'c2', serial: 1 }), 30)).toEqual([
    'n1 copies Dev’s x = 5 to its followers, and commits it once a majority confirms.',
  ])
})

it('says that too few voters are up, while a removed server campaigns in vain', async () => {
  const { play } = await sandbox()
  for (const id of ['n4', 'n5']) play(fault('crash', id), 0)
  const told = play(act('n1', { type: 'changeConfig', op: 'simple', changes: [{ type: 'remove', id: 'n3' }] }), 900)
  expect(told.at(-1)).toMatch(/^Only 2 of 4 voters are up, and Raft needs 3/)
})

const BRIDGING_JOIN = {
  commands: [
    { type: 'join', process: { id: 'n6', role: 'server' } },
    { type: 'act', process: 'n6', action: { type: 'askToJoin', as: 'voter' } },
  ],
} as const

it('says that a server that joins no side of a cut reaches both', async () => {
  const { play, cut } = await sandbox()
  play(cut('n4', 'n5'), 20)
  expect(play(BRIDGING_JOIN, 600).join(' ')).toContain('n6 reaches both sides of the cut.')
})

it('expects no election from a follower that still hears its old leader', async () => {
  const { play, cut } = await sandbox()
  play(cut('n1', 'n2'), 900)
  const told = play(BRIDGING_JOIN, 600)
  expect(told.join(' ')).not.toContain('calls an election')
  expect(told.at(-1)).toBe('n6 has joined. n6 reaches both sides of the cut.')
})
