import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { netsplit, netsplitWith, scratch } from '../tests/netsplit.testing.ts'

const { folder } = scratch()

function file(name: string, fields: object): void {
  const scenario = { format: 1, lab: 'raft', title: name, seed: 1, until: '500ms', ...fields }
  writeFileSync(join(folder, name), JSON.stringify(scenario))
}

it('a file that stops the engine fails, and the others run and are reported', async () => {
  // The message has a known type and none of its fields.
  const message = { type: 'ClientRequest' }
  const commands = ['n1', 'n2', 'n3', 'n4', 'n5'].map((to) => ({
    at: '900ms',
    command: { type: 'inject', from: 'c1', to, message },
  }))
  file('a.json', { commands, until: '1s' })
  file('b.json', { expect: ['there is a leader'] })
  const junit = join(folder, 'junit.xml')
  const { status, stdout } = await netsplit('check', folder, '--json', '--junit', junit, '--seeds', '1..2')
  const told = JSON.parse(stdout) as { scenarios: object[] }
  expect(status).toBe(1)
  expect(told.scenarios).toMatchObject([
    { runs: 2, passed: 0, failed: [{ seed: 1, why: [expect.stringMatching(/^the engine stopped: /)] }, { seed: 2 }] },
    { runs: 2, passed: 2, failed: [] },
  ])
  expect(readFileSync(junit, 'utf8')).toContain('b.json')
})

it('shows progress in a terminal, and after Ctrl-C reports the finished runs and exits with 130', async () => {
  const junit = join(scratch().folder, 'out.xml')
  let interrupt = (): void => {}
  let lines = 0
  const terminal = {
    isTerminal: true,
    onInterrupt: (listener: () => void) => {
      interrupt = listener
      return () => {}
    },
    err: () => void (++lines === 2 && interrupt()),
  }
  const args = ['check', 'ping/a-server-crashes', 'raft', '--seeds', '1..1000000', '--junit', junit]
  const { status, stdout, stderr } = await netsplitWith(terminal, ...args)
  expect(status).toBe(130)
  expect(stderr).toMatch(/file 1 of \d+, 0 failed; seed 1 of ping\/a-server-crashes/)
  const runs = Number(/^interrupted in file 1 of \d+: (\d+) runs? of 1 scenario done, 0 failed$/m.exec(stdout)?.[1])
  expect(runs).toBeGreaterThan(0)
  expect(readFileSync(junit, 'utf8')).toContain(
    `<testsuites name="netsplit" tests="${runs + 2}" failures="0" errors="1"`,
  )
})

const luck = { format: 1, lab: 'raft', title: 'Luck', seed: 1, until: '400ms', expect: ['n3 is leader'] }

it('runs a single --seed, and stops at --max-failures', async () => {
  const path = scratch().file('luck.json', JSON.stringify(luck))
  expect((await netsplit('check', path, '--seed', '2')).stdout).toMatch(/luck\.json: seed 2\n$/)
  const { status, stdout } = await netsplit('check', path, '--seeds', '1..1000000', '--max-failures', '2')
  expect(status).toBe(1)
  expect(stdout).toMatch(/stopped at --max-failures 2: 2 runs of 1 scenario done, 2 failed\n.*seeds 1, 2\n$/)
})

it('with --watch checks again after each save, also after one with errors', async () => {
  const { folder: watched, file: save } = scratch()
  save('a.json', JSON.stringify(luck))
  const saves = ['{', JSON.stringify({ ...luck, expect: ['there is a leader'] })]
  let interrupt = (): void => {}
  const io = {
    onInterrupt: (listener: () => void) => {
      interrupt = listener
      return () => {}
    },
    err: (text: string) => {
      if (!text.includes('Waiting for changes')) return
      const next = saves.shift()
      if (next === undefined) interrupt()
      else save('a.json', next)
    },
  }
  const { status, stdout } = await netsplitWith(io, 'check', watched, '--watch')
  expect(status).toBe(130)
  expect(stdout).toMatch(/failed: 1 of 1 run[^]*1 file could not be read[^]*passed: 1 run of 1 scenario\n$/)
})

it('does not pass while a file cannot be read, also in merged reports', async () => {
  const { folder: checked, file: save } = scratch()
  const reports = scratch().folder
  save('good.json', JSON.stringify({ ...luck, expect: ['there is a leader'] }))
  const cut = save('cut-short.json', '{ "format": 1,')
  const json = await netsplit('check', checked, '--jobs', '1', '--json', '--report', `${reports}/1.json`)
  expect([json.status, JSON.parse(json.stdout)]).toMatchObject([2, { outcome: 'failed', unreadable: [{ file: cut }] }])
  expect((await netsplit('merge-reports', reports)).stdout).toContain(
    `\nfailed: 1 file could not be read; 1 run of 1 scenario had no failure\n  ${cut}: could not be read\n`,
  )
})

it('rejects a control that the dock does not have at its stop, and leaves an old label unchecked', async () => {
  const own = scratch().folder
  const check = async (stop: string, answer = '') => {
    const path = join(own, 'story.yaml')
    const script = `script:\n  - { at: 1s, title: Now, pause: true, ${stop} }\n`
    writeFileSync(path, `format: 1\nlab: raft\ntitle: A story\nseed: 1\nuntil: 2s\n${script}${answer}`)
    const { status, stdout, stderr } = await netsplit('check', path)
    return { status, said: stdout + stderr }
  }
  expect(await check('control: crash')).toMatchObject({ status: 0 })
  expect(await check('button: No such button')).toMatchObject({ status: 0 })
  expect(await check('control: crush')).toEqual({
    status: 2,
    said: expect.stringMatching(
      /story\.yaml:7: control: expected a control .*\(client=VALUE, write, read, delete, crash, .*found “crush”/,
    ),
  })
  const answer = 'answers:\n  - { after: { control: read }, when: there is a leader, title: Done }\n'
  expect(await check('control: crash', answer)).toEqual({
    status: 2,
    said: expect.stringContaining('begins no new run'),
  })
})

it('warns of a misspelt name in a step’s inputs, and accepts a lab’s own', async () => {
  const path = join(scratch().folder, 'lesson.yaml')
  const step = '{ title: Now, words: Look., inputs: { folowed: mango, picture: ring, newcomer: "7" } }'
  writeFileSync(path, `format: 1\nlab: ring\ntitle: A lesson\nseed: 1\nuntil: 1s\nsteps:\n  - ${step}\n`)
  const { status, stderr } = await netsplit('check', path)
  expect(stderr.match(/steps\[.*/g)).toEqual(['steps[0].inputs: found “folowed”; did you mean followed?'])
  expect(status).toBe(0)
})
