import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect, test } from '../../src/playwright/index.ts'

const failureOf = (check: Promise<unknown>): Promise<string> =>
  check.then(
    () => '',
    (error: Error) => error.message,
  )

test('open takes text, and fills in what a test need not say', async ({ lab }) => {
  const script = [{ at: '10ms', do: { crash: 'n2' } }]
  for (const given of [
    { lab: 'raft', script },
    JSON.stringify({ lab: 'raft', script }),
    'lab: raft\nscript: [{ at: 10ms, do: { crash: n2 } }]',
  ]) {
    expect(await lab.open(given)).toMatchObject({ lab: 'raft', seed: 1, atMs: 0 })
    await expect(lab).toSatisfy('n2 is down', { withinMs: 10 })
  }
  await expect(lab.open('lab: raft\nlab: ring')).rejects.toThrow('scenario:2:1')
  await expect(lab.open('raft/nothing')).rejects.toThrow('there is no scenario called "raft/nothing"')
})

test('verbs are read and refused as in a scenario @release', async ({ lab }) => {
  const refusal = await failureOf(lab.dispatch({ crash: 'leader' }))
  expect(refusal).toMatch(/crash: no process is “leader” at this moment$/)
  await expect(lab.dispatch({ wirte: 'x = 5' })).rejects.toThrow('unknown verb “wirte”; expected one of crash')
  await expect(lab.dispatch({ write: 'x = 5', as: 'w' })).rejects.toThrow('as: only a scenario names operations')
  await expect(lab.dispatch({ fire: 'n1 lunch' })).rejects.toThrow('fire: n1 has no timer called “lunch”')
  await expect(lab.dispatch({ workload: { rate: -1 } })).rejects.toThrow('workload.rate')
  expect((await lab.state()).commands).toEqual([])

  const { atMs } = await lab.runUntil('there is a leader')
  const written = await lab.write('x = 5')
  expect(written).toMatchObject({ status: 'ok', value: null, operation: 'c1#1' })
  expect((await lab.state()).atMs).toBeCloseTo(atMs + written.tookMs)
  expect(await lab.read('y')).toMatchObject({ status: 'ok', value: null, values: [] })
  await lab.dispatch({ isolate: 'n1' })
  expect(await lab.write('x = 6', { via: 'n1', limitMs: 20 })).toMatchObject({ status: 'waiting', tookMs: 20 })
  await lab.dispatch({ isolate: 'n2' })
  expect((await lab.write('x = 7', { via: 'n2' })).status).toBe('unknown')
})

test('each side of a comparison reads a verb in its own way @release', async ({ lab }) => {
  await lab.open('{ servers: 3, script: [], sides: [{ name: Raft, lab: raft }, { name: Ring, lab: ring }] }')
  await lab.advance(1_000)
  await lab.dispatch({ write: 'x = 5' })
  await expect(lab).toSatisfy('c1#1 returned ok', { withinMs: 2_000 })
  expect(await failureOf(expect(lab.side('Ring')).toSatisfy('n1 is down'))).toContain('Ring: “n1 is down” is false')
  await expect(lab.write('x = 6')).rejects.toThrow('a comparison has two answers')

  const sides = [
    { Paris: 2, Rome: ['db'] },
    { Paris: 1, Rome: ['db', 'spare'] },
  ].map((sites, i) => ({ name: `Plan ${i + 1}`, lab: 'raft', setup: { sites, roundTrips: '10ms' } }))
  await lab.open({ servers: 3, script: [], sides })
  await lab.dispatch({ crash: 'Paris' })
  await expect(lab).toSatisfy('Paris is down and Rome is up')
  await lab.restart('Paris')
  await lab.crash('db')
  await expect(lab).toSatisfy('Paris is up and db is down')
  await expect(lab.crash('spare')).rejects.toThrow('no process called spare; expected one of n1, n2, db')
})

test('a failure says what was found, and its command opens the moment @release', async ({ lab }, { attachments }) => {
  await lab.runUntil('entry 1 is committed everywhere')
  const away = (await lab.leader()) === 'n5' ? 'n4' : 'n5'
  await lab.dispatch({ isolate: away })
  await lab.write('x = 5')
  await expect(lab).not.toAgreeOn('logs')
  expect(attachments).toEqual([])

  const failure = await failureOf(expect(lab).toSatisfy('there is a leader and all logs agree', { withinMs: 100 }))
  expect(failure).toContain(`found\n  “there is a leader” is true\n  “all logs agree” is false\n`)
  expect(failure).toContain(`  ${away}: 1 entry (terms 1), 1 committed\n`)
  expect(failure).toMatch(new RegExp(`  cut: n1, n2, n3, n\\d \\| ${away}\\ncommands\\n.* cut .*\\n.*x.*5`))
  expect(attachments).toMatchObject([{ name: 'run.json', contentType: 'application/json' }])
  expect(await failureOf(lab.runUntil('n1 is down', { limitMs: 0 }))).toContain('“n1 is down” is false')

  const [fingerprint, file = ''] = [
    await lab.fingerprint(),
    /to open this moment, run\n.* serve (\S+)$/.exec(failure)?.[1],
  ]
  const server = spawn(process.execPath, ['--import', 'tsx', 'src/cli/main.ts', 'serve', file])
  try {
    const [printed] = (await once(server.stdout, 'data')) as [Buffer]
    await lab.visit(String(printed).split(' ')[0] as string)
    await expect.poll(() => lab.fingerprint()).toBe(fingerprint)
  } finally {
    server.kill()
  }
})

test('gossip writes, reads and reports in a released cluster too @release', async ({ lab }) => {
  await lab.visit('?lab=gossip&servers=6')
  await lab.seek(0)
  await lab.write('deploy', { via: 'g2' })
  expect([(await lab.read('g6')).value, (await lab.read('g2')).value]).toEqual([null, 'deploy'])
  await lab.crash('g3')
  await expect(lab.read('g3')).rejects.toThrow(/read: .*g3/)
  const { found } = await lab.findings('rumour deploy has reached everyone or all live servers agree')
  expect(found).toEqual([
    '“rumour deploy has reached everyone” is false',
    '“all live servers agree” is false',
    'g2: heard “deploy”',
    'g1, g4, g5, g6: not heard “deploy”',
    expect.stringMatching(/^g1, g2, g4, g5, g6: wrong: g3 is listed as alive in incarnation \d$/),
    'g3: down',
    'nothing is cut',
  ])
})

test('the ring reports the copies that differ @release', async ({ lab }) => {
  await lab.open({ lab: 'ring', servers: 3, setup: { config: { n: 3, r: 1, w: 1 } } })
  await lab.dispatch({ cut: 'n3 | others' })
  await lab.write('x = 5', { via: 'n1' })
  await lab.advance(100)
  const { found } = await lab.findings('all replicas agree and n3 holds x = 5 and c1#1 failed')
  expect(found).toContain('“n3 holds x = 5” is false; it is true of n1, n2')
  expect(found).toContain('n3: no copy of x')
  expect(found).toContainEqual(expect.stringMatching(/^c1#1 \(.*\) returned ok$/))
  expect(found).toContain('cut: n1, n2 | n3')
})
