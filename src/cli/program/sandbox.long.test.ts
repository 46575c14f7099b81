import * as fc from 'fast-check'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { attempt, exerciseOf, solutionOf } from '../../../scripts/check/exercises.ts'
import { must } from '../../base/assert.ts'
import { beginAttempt, runTest } from '../../engine/search/exercise.ts'
import { Simulation } from '../../kernel/simulation.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { defaultSetup } from '../../features/definition/setup.ts'
import type { ProgramBox, ProgramHost } from '../../features/program/running.ts'
import { lab } from '../../labs/workbench/lab.ts'
import { BadInput } from '../bad-input.ts'
import { sandbox } from './sandbox.ts'
import { trustedBox } from './trusted.ts'

const box = await sandbox()

describe('the sandbox', () => {
  it.each(['raft', 'register', 'exactly-once'] as const)(
    'runs %s to the same fingerprint as a trusted program',
    (name) => {
      const code = solutionOf(name)
      const config = { ...lab.defaults.config, exercise: name, code }
      const fingerprint = (open: AnyLab): string => {
        const setup = {
          ...defaultSetup<LabTypes>(open, 7, 3, config),
          workload: { ...lab.defaults.workload, rate: 20 },
        }
        const first = new Simulation<LabTypes>(open, { setup, commands: [] })
        first.advanceTo(2_000_000)
        const again = Simulation.from<LabTypes>(open, first.checkpoint())
        again.advanceTo(5_000_000)
        first.advanceTo(5_000_000)
        expect(again.fingerprint()).toBe(first.fingerprint())
        return again.fingerprint()
      }
      expect(fingerprint(lab.withPrograms?.(box) as AnyLab)).toBe(
        fingerprint(lab.withPrograms?.(trustedBox()) as AnyLab),
      )
    },
  )

  const broken = async (body: string, where = box): Promise<string | undefined> => {
    const code = `server({ on: { echo(self, m) {\n${body}\nreply(m, { echo: m.echo }) } } })`
    const begun = await beginAttempt(lab.withPrograms?.(where) as AnyLab, exerciseOf('echo'), code)
    if (!begun.ok) throw new Error(begun.error)
    const [test] = begun.value.exercise.tests
    return runTest(begun.value, test as never, 1).broken?.text
  }

  it('stops an endless loop at the same step as a trusted program', async () => {
    const endless = 'while (true) { try { self.n = 1 } catch { } }'
    const here = await broken(endless)
    const there = await attempt('echo', `server({ on: { echo(self, m) {\n${endless}\nreply(m, { echo: m.echo }) } } })`)
    expect(here).toBe(runTest(there, there.exercise.tests[0] as never, 1).broken?.text)
    expect(await broken('const f = () => f()\nf()')).toContain('calls are nested 400 deep')
    expect(await broken('')).toBeUndefined()
  })

  it('cannot run a string as code, and shares nothing among servers', async () => {
    const reach = "['constructor']"
    expect(await broken(`(() => 1)${reach}('return 1')()`)).toContain('TypeError')
    expect(await broken(`say(typeof [].at${reach}); [].concat${reach}.prototype`)).toContain('TypeError')
    expect(await broken('Object.getPrototypeOf([]).seen = 1')).toContain('TypeError')
    expect(await broken("const e = new Error('x'); e.name = 'Mine'; if (e.name !== 'Mine') throw e")).toBeUndefined()
  })

  it.each([
    ['in one handler', 'const a = []; for (let i = 0; i < 100; i++) a.push(new Array(1e6).fill(i))'],
    ['and catches the error', 'try { const a = []; for (;;) a.push("x".repeat(1e6)) } catch {}'],
    ['with its state', 'self.a = []; for (;;) self.a.push("x".repeat(1e6))'],
  ])('names its limit if a program fills the memory %s, and can go on', async (_name, body) => {
    const small = await sandbox(32)
    expect(await broken(body, small)).toMatch(/^Out of memory in n\d’s echo: the sandbox has 32 MB for all servers$/)
    expect(await broken('self.once ??= "x".repeat(2e6).length', small)).toBeUndefined()
  })

  it('has its memory back after `clear`', async () => {
    const small = await sandbox(32)
    for (let i = 0; i < 12; i++) {
      expect(await broken('self.a ??= "x".repeat(900_000)', small)).toBeUndefined()
      small.clear()
    }
  })
})

describe('the sandbox and a trusted program write the same JSON', () => {
  const trusted = trustedBox()
  const sendAndSave = (value: string): string => `server({ on: {
    send: (self, m) => send(me, { type: 'x', value: ${value} }), save: (self, m) => save(${value}), say: (self, m) => say(m.value) } })`

  function effects(where: ProgramBox, code: string, value: unknown = null): unknown[] {
    const done: unknown[] = []
    const host = {
      send: (_to, json) => done.push(json) > 0,
      save: (json) => void done.push(typeof json === 'string' ? json : json()),
      say: (text) => void done.push(text),
    } as ProgramHost
    const program = must(where(code), 'a valid program')(host, 'n0', ['n0'], [])
    program.begin()
    const self = must(program.start(null).self, 'a state')
    for (const type of ['send', 'save', 'say']) done.push(program.receive(self, JSON.stringify({ type, value })))
    return done
  }

  it('for any JSON value', async () => {
    const code = sendAndSave('m.value')
    const same = (value: unknown): void => {
      expect(effects(box, code, value)).toEqual(effects(trusted, code, value))
    }
    await fc.assert(fc.property(fc.jsonValue({ stringUnit: 'binary' }), same), { numRuns: 300 })
  })

  it('up to 500 levels in a message, and refuse more', () => {
    const nested = (innermost: string): string =>
      `server({ on: { send: () => send(me, { type: 'x', a: JSON.parse('[{"a":'.repeat(249) + '${innermost}' + '}]'.repeat(249)) }), save() {}, say() {} } })`
    for (const where of [box, trusted]) {
      expect(effects(where, nested('[]'))).toEqual([expect.stringContaining('{"a":[]}'), null, null, null])
      expect(effects(where, nested('[[]]'))[0]).toMatchObject({
        text: expect.stringContaining('the limit is 500 levels'),
      })
    }
  })

  it.each([
    'undefined',
    '[undefined, , NaN, -0, 1 / 0, 2 ** 31, -(2 ** 31), 0.1]',
    '({ b: undefined, z: 1, 7: 1, 2: 1, 4294967294: 1, "": 1 })',
    String.raw`["\0", "\ud800", "é€😀", "a".repeat(600) + "b".repeat(600)]`,
    'JSON.parse(\'{"__proto__":{"a":1}}\')',
    '((a) => [a, a])({ n: 1 })',
    '((a) => (a.push(a), a))([])',
    'Array(300).fill().reduce((inner) => [inner], 1)',
    '({ map: new Map([[1, new Set([2])]]) })',
    String.raw`['\\', '[{'.repeat(600), '"[', Array(600).fill([{}])]`,
    '[1n]',
    '[() => 1]',
    '[new Number(1), /a/]',
    '({ get a() { return 1 } })',
    'new (class { a = 1; toJSON() { return "mine" } })()',
    'Object.defineProperty(Object.create({ inherited: 1 }), "hidden", { value: 1 })',
  ])('for %s', (value) => {
    expect(effects(box, sendAndSave(value))).toEqual(effects(trusted, sendAndSave(value)))
  })
})

afterEach(() => void vi.unstubAllGlobals())

it('says so, with exit code 2, if the system refuses the sandbox its memory', async () => {
  vi.stubGlobal('WebAssembly', {
    Memory: function refuse() {
      throw new RangeError('WebAssembly.Memory(): could not allocate memory')
    },
  })
  // The command line keeps its first sandbox, so this starts one directly. `BadInput` means exit code 2.
  const failure: unknown = await sandbox().catch((error: unknown) => error)
  expect(failure).toBeInstanceOf(BadInput)
  expect((failure as BadInput).message).toMatch(/^the sandbox could not get its memory[^\n]*$/)
})
