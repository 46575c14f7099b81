import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { xSync } from 'tinyexec'
import { describe, expect, it, test } from 'vitest'
import { solutionOf } from '../../../scripts/check/exercises.ts'
import { netsplit, netsplitWith, scratch } from '../tests/netsplit.testing.ts'

const root = join(import.meta.dirname, '../../..')
const { folder, file } = scratch()

/** Checks in this process, because its children could not load TypeScript. */
const checkArgs = (program: string, exercise: string): string[] => [
  'check',
  program,
  '--exercise',
  exercise,
  '--jobs',
  '1',
]
const check = (program: string, exercise: string, ...more: string[]) =>
  netsplit(...checkArgs(program, exercise), ...more)

test('the types for an editor fit the solutions, and find what is wrong', () => {
  const typeCheck = (...files: string[]) => {
    const options = '--ignoreConfig --noEmit --allowJs --checkJs --target es2023 --lib es2023 --moduleDetection force'
    const given = [
      ...options.split(' '),
      '--strict',
      'false',
      '--types',
      '',
      join(root, 'public/program.d.ts'),
      ...files,
    ]
    return xSync('tsc', given)
  }
  const solutions = join(root, 'src/labs/workbench/solutions')
  expect(typeCheck(...readdirSync(solutions).map((name) => join(solutions, name))).stdout).toBe('')
  const wrong = file('typed.js', 'server({ start: () => ({ n: 0 }), on: { go(self, m) { self.m = 1; replay(m) } } })')
  const { stdout } = typeCheck(wrong)
  expect(stdout).toContain("Property 'm' does not exist")
  expect(stdout).toContain("Cannot find name 'replay'")
})

const ECHO = file('echo.js', solutionOf('echo'))
const STRINGIFIES = file('bad.js', solutionOf('echo').replace('m.echo }', 'String(m.echo) }'))

interface Report {
  outcome: string
  tests: { name: string; runs: number; failed: { seed: number; told: string[] }[] }[]
}

describe('netsplit with a program', () => {
  it('checks it against the tests of an exercise, in words, as JSON and as JUnit', async () => {
    const passed = await check(ECHO, 'echo', '--seeds', '1..2')
    expect(passed).toMatchObject({ status: 0, stdout: expect.stringContaining('passed: 4 runs of 2 tests') })
    const junit = join(folder, 'junit.xml')
    const failed = await check(STRINGIFIES, 'echo', '--seeds', '1..2', '--junit', junit, '--json')
    expect(failed.status).toBe(1)
    const { tests, outcome } = JSON.parse(failed.stdout) as Report
    expect(outcome).toBe('failed')
    expect(tests[0]).toMatchObject({ name: 'No faults', failed: [{ seed: 1 }, { seed: 2 }] })
    expect(tests[0]?.failed[0]?.told).toContain('the shortest run that shows it, with 1 server:')
    expect(readFileSync(junit, 'utf8')).toContain('<testsuite name="No faults" tests="3" failures="2"')
  })

  it('stops a test at its first failing seed, with the same report in one process and in two', async () => {
    // It fails with few seeds, and its long timer loop makes the check outlast the time before child processes start.
    const code = `server({ start() { after('t', 1); return { bad: random(60) === 0 } }, timers: { t: () => after('t', 20) },
      on: { echo: (self, m) => reply(m, { echo: self.bad ? 0 : m.echo }) } })`
    const exercise = file('rare.yaml', 'exercise: echo\ntask: x\ntests: [{ title: A, faults: quiet, seeds: 1..99 }]')
    const args = ['check', file('rare.js', code), '--exercise', exercise, '--json', '--trust']
    const alone = (JSON.parse((await netsplit(...args, '--jobs', '1')).stdout) as Report).tests[0]
    expect(alone?.failed.map(({ seed }) => seed)).toEqual([alone?.runs])
    expect(alone?.runs).toBeGreaterThan(2)
    const command = ['--import', 'tsx', join(root, 'src/cli/main.ts'), ...args, '--jobs', '2']
    const { stdout, status } = spawnSync(process.execPath, command, { encoding: 'utf8', cwd: root })
    expect(status).toBe(1)
    expect((JSON.parse(stdout) as Report).tests[0]).toEqual({ ...alone, seconds: expect.any(Number) })
  })

  it('shows its progress in a terminal, and reports the finished runs after Ctrl-C', async () => {
    let interrupt = (): void => undefined
    const { status, stdout, stderr } = await netsplitWith(
      {
        isTerminal: true,
        err: () => interrupt(),
        onInterrupt: (listener) => ((interrupt = listener), () => undefined),
      },
      ...checkArgs(ECHO, 'echo'),
    )
    expect(stderr).toContain('1 of 30 runs, 0 failed; No faults')
    expect(stdout).toContain('interrupted: 1 run of 1 test done')
    expect(status).toBe(130)
  })

  it('names the cause of runaway growth without shrinking the run', async () => {
    const code = 'server({ on: { echo(self, m) {\n reply(m, { echo: m.echo, all: Array(60_000).fill(1) }) } } })'
    const { status, stdout } = await check(file('grows.js', code), 'echo')
    expect(status).toBe(1)
    expect(stdout).toMatch(/Message too large in n\d’s echo, line 2: .* field “all”/)
    expect(stdout).not.toContain('shortest run')
  })

  it('reports the run of a correct program as passed', async () => {
    const { status, stdout } = await netsplit('run', ECHO, '--exercise', 'echo', '--json')
    expect([status, JSON.parse(stdout)]).toMatchObject([0, { outcome: 'passed' }])
  })

  it('tells one run, and ends with 1 if it shows a violation', async () => {
    const bad = file('worse.js', 'server({ on: { echo(self, m) {\n self.none.x } } })')
    const told = await netsplit('run', bad, '--exercise', 'echo')
    expect(told).toMatchObject({ status: 1, stdout: expect.stringMatching(/TypeError in n\d’s echo, line 2/) })
  })

  it('takes a teacher’s exercise, and names what is wrong with it', async () => {
    const own = 'exercise: echo\ntask: x\nchecks: [Same Back]\ntests:\n  - { title: One, faults: quiet }'
    expect((await check(ECHO, file('own.yaml', own))).status).toBe(0)
    const wrong = file('wrong.yaml', 'exercise: echo\ntask: x\ntests:\n  - { title: One, faults: quiet, seeds: 9..1 }')
    expect((await check(ECHO, wrong)).stderr).toMatch(/wrong\.yaml:4:\d+ tests\[0\]\.seeds: expected/)
  })

  it.each([
    ['servers: 99', 'servers'],
    ['servers: []', 'servers'],
    ['setup: { config: { patients: 1s } }', 'setup.config'],
    ['  - { title: One, faults: cuts }', 'tests[1].title'],
    ['  - { title: Two, faults: cuts, seeds: 1..99999 }', 'tests[1].seeds'],
    ['  - { title: Two, faults: cuts, servers: 99 }', 'tests[1].servers'],
  ])('refuses an exercise with %s', async (line, field) => {
    const exercise = file('odd.yaml', `exercise: echo\ntask: x\ntests:\n  - { title: One, faults: quiet }\n${line}`)
    const { stderr } = await check(ECHO, exercise)
    expect(stderr).toContain('odd.yaml:5')
    expect(stderr).toContain(field)
  })

  it('reads files from Windows, and gives a teacher’s exercise the servers that its checks assume', async () => {
    const windows = (text: string): Buffer => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le')
    const exercise = file('wide.yaml', windows('exercise: exactly-once\ntask: x\ntests: [{ title: A, faults: quiet }]'))
    expect((await check(file('wide.js', windows(solutionOf('exactly-once'))), exercise)).status).toBe(0)
  })

  it('writes a JUnit report for a program that cannot be read', async () => {
    const junit = join(folder, 'unreadable.xml')
    await check(file('half.js', 'server({'), 'echo', '--junit', junit)
    expect(readFileSync(junit, 'utf8')).toContain('half.js:1: Unexpected token')
  })

  it('names the lines that are not in the language, a missing exercise, and data outside the state', async () => {
    const late = file('late.js', 'server({ on: {\n echo: () => setTimeout(() => 1, 5) } })')
    expect((await check(late, 'echo')).stderr).toMatch(/late\.js:2: setTimeout: after/)
    expect((await netsplit('check', late)).stderr).toContain('--exercise says what it is for')
    expect((await check(late, 'ecko')).stderr).toContain('ecko: expected an exercise')
    const leaky = 'const n = []\nserver({ on: { echo(s, m) { n.push(1); reply(m, { echo: m.echo, n: n.length }) } } })'
    expect((await check(file('leaky.js', leaky), 'echo')).stderr).toContain('outside its state')
  })
})

it.each([[[]], [['--trust']]])(
  'names the limit, with exit code 1, if a message is nested 200,000 deep %j',
  async (flags) => {
    const code = `server({ start() {
    let a = []
    if (me === 'n0') for (let i = 0; i < 200_000; i++) a = [a]
    send(me, { type: 'x', a })
    return {}
  } })`
    const { status, stdout, stderr } = await netsplit('run', file('deep.js', code), '--exercise', 'echo', ...flags)
    expect(stdout).toContain('n0’s start, line 4: send: the message is nested too deeply; the limit is 500 levels')
    expect([status, stderr]).toEqual([1, ''])
  },
)
