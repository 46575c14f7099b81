import { readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { Readable } from 'node:stream'
import { describe, expect, it } from 'vitest'
import { netsplit, netsplitWith, scratch } from './netsplit.testing.ts'

const { folder, file } = scratch()
const scenario = (fields: object): string =>
  JSON.stringify({ format: 1, lab: 'raft', title: 'T', seed: 1, until: '10ms', ...fields })
const nested = (depth: number): string => `${'('.repeat(depth)}n1 is up${')'.repeat(depth)}`
const many = <T>(length: number, item: T): T[] => Array.from({ length }, () => item)

async function refusal(...args: string[]): Promise<string> {
  const { status, stdout, stderr } = await netsplit(...args)
  expect([status, stdout]).toEqual([2, ''])
  return stderr.trimEnd().replaceAll(folder + sep, '')
}

describe('a limit', () => {
  const TOO_DEEP = 'expected at most 500 levels of parentheses and “not”, found more'

  it.each([
    ['expect[0]', { expect: [nested(1_500)] }, TOO_DEEP],
    ['expect[0]', { expect: [`${'('.repeat(1_500)}always n1 is up${')'.repeat(1_500)}`] }, TOO_DEEP],
    ['expect[0]', { expect: [`${'not '.repeat(2_000)}n1 is up`] }, TOO_DEEP],
    ['script[0].when', { script: [{ when: nested(501) }] }, TOO_DEEP],
    [
      'script[0].do',
      { script: [{ at: '1ms', do: many(1_001, { heal: 'all' }) }] },
      'expected at most 1,000 commands, found 1,001',
    ],
    ['script[0].do[0]', { script: [{ at: '1ms', do: ['heal'] }] }, 'expected an object, found "heal"'],
    ['script', { script: many(10_001, { at: '1ms' }) }, 'expected at most 10,000 parts, found 10,001'],
    ['title', { title: 'x'.repeat(10_001) }, 'expected at most 10,000 characters, found 10,001'],
  ])('of %s is named with what was found (%#)', async (field, fields, message) => {
    const text = await refusal('run', file('limit.json', scenario(fields)))
    expect(text.replace(/^limit\.json:\d+:\d+ /, '')).toBe(`${field}: ${message}`)
  })

  const json = (items: number, item: string): string => `[${`${item},`.repeat(items - 1)}${item}]`

  it.each([
    ['run', 'keywords', '"format": 1, "lab": "raft"'],
    ['run', 'commands', '"netsplit": "run", "format": 1'],
    ['run', 'sides', '"format": 1'],
    ['site', 'weeks', '"netsplit": "course", "format": 2'],
    ['grade --assignment', 'tasks', '"netsplit": "assignment", "format": 3'],
    ['grade --exercise', 'tests', '"format": 1'],
  ])('makes %s refuse millions of %s without reading to their end', async (command, field, head) => {
    const [name = '', option] = command.split(' ')
    const refusalOf = (path: string) => refusal(name, ...(option === undefined ? [] : [folder, option]), path)
    // The file is cut off, which a reader would report if it got that far.
    const text = `{${head}, "${field}": ${json(6_000_000, '{}').slice(0, -1)}`
    expect(await refusalOf(file('long.json', text))).toMatch(
      new RegExp(String.raw`^long\.json:1:\d+ ${field}: expected fewer items, found more than 100,000$`),
    )
    const yaml = `${head.replaceAll(', ', '\n').replaceAll('"', '')}\n${field}:\n${'- {}\n'.repeat(3_000_000)}[`
    expect(await refusalOf(file('long.yaml', yaml))).toContain('expected at most 100,000 words of YAML')
  })

  it.each([
    ['0', '3,000,000 values'],
    ['{}', '1,000,000 lists and objects'],
  ])('holds for many shorter lists of %s', async (item, limit) => {
    const text = `{"keywords": ${json(40, json(100_000, item))}}`
    expect(await refusal('run', file('wide.json', text))).toContain(`expected at most ${limit} in a file, found more`)
  })

  it('holds for the lines of a trace', async () => {
    const text = `{"netsplit":"trace","format":1,"run":{}}\n${'0\n'.repeat(1_000_001)}`
    expect(await refusal('run', file('long.ndjson', text))).toBe(
      'long.ndjson: expected at most 1,000,000 events, found more lines',
    )
  })

  it('allows 500 parentheses, and a deeper file does not stop the others or the report', async () => {
    const files = [
      file('deep.json', scenario({ expect: [nested(1_500)] })),
      file('fine.json', scenario({ expect: [nested(500)] })),
    ]
    const { status, stdout } = await netsplit('check', ...files, '--junit', join(folder, 'out.xml'))
    expect([status, stdout]).toEqual([2, expect.stringMatching(/fine\.json +1 +1 +0/)])
    expect(readFileSync(join(folder, 'out.xml'), 'utf8')).toContain('failures="0" errors="1"')
  })

  it.each([
    ['a scenario', scenario({})],
    ['a saved run', '{"netsplit": "run"}'],
  ])('of the size of %s gives the exact size', async (kind, text) => {
    expect(await refusal('run', file('large.json', text.padEnd(20_000_001)))).toBe(
      `large.json: expected ${kind} of at most 20 MB, found 20,000,001 bytes`,
    )
  })

  it('stops reading an endless standard input', async () => {
    const chunk = Buffer.alloc(1_000_000, '0 :invoke :read nil\n')
    let chunks = 0
    const read = (): void => {
      chunks++
      endless.push(chunk)
    }
    const endless = new Readable({ read })
    expect(await netsplitWith({ stdin: () => endless }, 'history', '-')).toEqual({
      status: 2,
      stdout: '',
      stderr: 'standard input: expected at most 200 MB, found more and stopped reading\n',
    })
    expect(chunks).toBeLessThan(210)
  })
})

describe('an option that does not apply', () => {
  const run = {
    netsplit: 'run',
    format: 1,
    engine: '1',
    lab: 'ping',
    labVersion: '2',
    setup: { seed: 1 },
    moment: { at: 0, steps: 0 },
  }
  const saved = file('a.run.json', JSON.stringify(run))
  const program = file('echo.js', 'server({})')

  it.each([
    [['run', saved, '--seed', '5'], '--seed does not apply to a.run.json: a saved run has its own seed and settings'],
    [
      ['run', saved, '--config', 'none'],
      '--config does not apply to a.run.json: a saved run has its own seed and settings',
    ],
    [['check', saved, '--seeds', '1..2'], '--seeds does not apply to a.run.json: a saved run has its own seed'],
    [
      ['run', program, '--exercise', 'echo', '--config', 'none'],
      '--config does not apply to echo.js: a program takes its settings from the exercise',
    ],
    [
      ['run', 'kafka/kip-101', '--config', 'a', '--config', 'b'],
      '--config: expected one file, found several; put the settings into one',
    ],
    [['hunt', 'ping', '--trust'], '--trust: expected a program (.js), found “ping”'],
  ])('is refused (%#)', async (args, message) => {
    const { status, stderr } = await netsplit(...args)
    expect([status, stderr.replaceAll(folder + sep, '')]).toEqual([2, `${message}\n`])
  })
})

describe('a history in JSON', () => {
  const event = (type: string, key: string | undefined): string =>
    JSON.stringify({ type, f: 'write', process: 0, key, value: 1 })
  const events = `[\n${event('invoke', 'x')},\n${event('ok', 'x')}\n]`

  it.each([
    [undefined, 'x', 'expected no key, as the call in line 2 has, found the key “x”'],
    ['y', 'x', 'expected the key “y”, as the call in line 2 has, found the key “x”'],
  ])('is refused if a call has the key %s and its answer %s', async (call, answer, message) => {
    const path = file('keys.json', `[\n${event('invoke', call)},\n${event('ok', answer)}\n]`)
    expect(await refusal('history', path)).toBe(`keys.json:3: ${message}; give a call and its answer the same key`)
  })

  it.each([
    ['a comment above', `// from "Tuesday"\n${events}`],
    [
      'comments inside, and a trailing comma',
      events.replace('[', '/* a\nb */ [ // c').replace('"f"', '/* d */ "f"').replace('\n]', ',\n]'),
    ],
    ['a code fence', `\`\`\`json\n${events}\n\`\`\`\n`],
    ['an answer without its key', `[${event('invoke', 'http://x')}, ${event('ok', undefined)}]`],
  ])('may have %s', async (_, text) => {
    const path = file('commented.json', text)
    const { status, stdout } = await netsplit('history', path, '--json')
    expect([status, JSON.parse(stdout)]).toMatchObject([0, { verdict: 'ok', partitions: [{ order: [0] }] }])
    expect(await refusal('run', path)).toContain('found a history')
  })
})
