import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import { ETCD_002, jepsenEdn, jepsenLog } from '../../check/formats/etcd-histories.testing.ts'
import { netsplit, scratch } from '../tests/netsplit.testing.ts'

const { folder, file } = scratch()
let printed = ''

beforeEach(() => {
  printed = ''
})

/** Runs the command, adds its output to `printed`, and throws its message if the input is bad. */
async function history(files: readonly string[], options: Record<string, string | true>): Promise<number> {
  const flags = Object.entries(options).map(([name, value]) => (value === true ? `--${name}` : `--${name}=${value}`))
  const { status, stdout, stderr } = await netsplit('history', ...files, ...flags)
  printed += stdout
  if (status === 2) throw new Error(stderr)
  return status
}

describe('netsplit history', () => {
  it.each(['level', 'model'])('says that a file is empty before it judges --%s', async (option) => {
    await expect(history([file('case.txt', '')], { [option]: 'sequential' })).rejects.toThrow(/empty/)
  })

  it('says on standard error what it assumed about typed rows', async () => {
    const { status, stderr } = await netsplit('history', file('case.txt', 'P1: W(x)1\np1: R(x)0\n'))
    expect([status, stderr]).toEqual([1, expect.stringContaining('p1 and P1 are one process')])
  })

  it('judges typed rows by each model, and exits by the chosen one', async () => {
    const rows = [file('rows.txt', 'P1: W(x)1 R(x)2\nP2: W(x)2 R(x)1\n')]
    expect([await history(rows, {}), await history(rows, { level: 'causal' })]).toEqual([1, 0])
    expect(printed).toContain('P2 sees W(x)2, W(x)1, R(x)1.')
    await expect(history(rows, { level: 'serializable' })).rejects.toThrow('--level: expected linearizable')
  })

  it('judges a history, names the operation that cannot be placed, and exits with 1', async () => {
    const status = await history([file('bad.log', jepsenLog('0iw1 0ow1 1ir 1or2'))], { model: 'register' })
    expect(printed).toContain('2 operations by 2 clients')
    expect(printed).toContain('and cannot take in\n  lines 3–4    process 1    read · 2\n\nnot linearizable')
    expect(status).toBe(1)
  })

  it('says which level it keeps, and by which lines the next is broken', async () => {
    await history([file('back.log', jepsenLog('0iw1 0ow1 0iw2 0ow2 1ir 1or2 1ir 1or1'))], {})
    expect(printed).toContain('strongest level that it keeps: read-your-writes, monotonic-writes, writes-follow-reads')
    expect(printed).toMatch(
      /monotonic-reads +no +lines 5–6 and 7–8: p1: read · 2, and later it went back: p1: read · 1\./,
    )
    expect(printed).toMatch(/causal +no +as monotonic-reads\n/)
  })

  it('gives one object with --json, also of numbers that JSON cannot hold', async () => {
    expect(await history([file('good.log', jepsenLog(ETCD_002))], { json: true })).toBe(0)
    expect(JSON.parse(printed)).toMatchObject({ model: 'cas-register', verdict: 'ok', partitions: [{ key: null }] })
    printed = ''
    await history([file('long.edn', jepsenEdn('0iw1 0ow1', '9007199254740993'))], { json: true })
    expect(JSON.parse(printed)).toMatchObject({ partitions: [{ key: '9007199254740993' }] })
  })

  it('reads UTF-16, as Windows writes it', async () => {
    const path = join(folder, 'wide.log')
    writeFileSync(path, Buffer.from(`\uFEFF${jepsenLog('0iw1 0ow1 1ir 1or1').replaceAll('\n', '\r\n')}`, 'utf16le'))
    expect(await history([path], {})).toBe(0)
    expect(printed).toContain('2 operations by 2 clients')
  })

  it('says which first value it takes for granted, and takes another', async () => {
    const path = file('zero.log', jepsenLog('0ir 0or0 1ic03 1oc03 0ir 0or3'))
    expect(await history([path], {})).toBe(0)
    expect(printed).toContain(
      'The first value is taken to be 0, which a client sees before anybody writes (lines 1–2).',
    )
    expect(await history([path], { initial: 'nil' })).toBe(1)
    expect(await history([path], { initial: '0' })).toBe(0)
    expect(printed).toContain('The first value is 0.\n')
    await expect(history([path], { initial: '0', model: 'mutex' })).rejects.toThrow('--initial')
  })

  it('shows the bad keys of many, and not thousands of lines', async () => {
    const events = Array.from({ length: 2_000 }, (_, i) => jepsenEdn('0iw1 0ow1 0ir 0or1', String(i)))
    events.push(jepsenEdn('0iw1 0ow1 0ir 0or2', '"bad one"'))
    expect(await history([file('many.edn', events.join('\n'))], {})).toBe(1)
    expect(printed).toMatch(/^bad one +not linearizable +2 +at most 1$/m)
    expect(printed.split('\n').length).toBeLessThan(100)
    expect(printed).toContain('… and 1961 more keys')
  })

  it('judges transactions at a level, and draws what breaks it', async () => {
    const event = (process: number, type: string, value: string): string =>
      `{:type ${type}, :f :txn, :process ${process}, :value ${value}}`
    const skew = [
      event(0, ':invoke', '[[:r 1 nil] [:append 2 7]]'),
      event(1, ':invoke', '[[:r 2 nil] [:append 1 8]]'),
      event(0, ':ok', '[[:r 1 []] [:append 2 7]]'),
      event(1, ':ok', '[[:r 2 []] [:append 1 8]]'),
    ]
    const path = file('skew.edn', skew.join('\n'))
    expect(await history([path], {})).toBe(1)
    expect(printed).toContain('not serializable: G2-item, write skew')
    expect(printed).toContain('  T1 ─rw 1→ T2\n  ↑         │\n  └──rw 2───┘\n')
    expect(printed).toContain('T1 -rw-> T2  T1 read 1 = nothing, without T2’s 8')
    expect(await history([path], { level: 'snapshot-isolation' })).toBe(0)
    printed = ''
    expect(await history([path], { level: 'Snapshot isolation', json: true })).toBe(0)
    expect(JSON.parse(printed)).toMatchObject({ verdict: 'ok', findings: [{ name: 'G2-item' }] })
    await expect(history([path], { level: 'acid' })).rejects.toThrow('--level: expected read-uncommitted')
    await expect(history([path], { model: 'register' })).rejects.toThrow('--model')
    const single = file('single.log', jepsenLog('0iw1 0ow1'))
    await expect(history([single], { level: 'serializable' })).rejects.toThrow('--level')
  })

  it('says in a sentence what is wrong', async () => {
    const path = file('odd.log', 'INFO  jepsen.util - 0 :ok :read 1')
    await expect(history([path], {})).rejects.toThrow(`${path}:1: expected a call (:invoke) of process 0 first`)
    await expect(history([file('good.log', jepsenLog(ETCD_002))], { model: 'queue' })).rejects.toThrow('--model')
    await expect(history([`${path}.no`], {})).rejects.toThrow('found none')
    await expect(history([], {})).rejects.toThrow('expected one FILE')
    const latin = join(folder, 'latin.log')
    writeFileSync(latin, Buffer.from('0 :invoke :write "\u00e9"\n', 'latin1'))
    await expect(history([latin], {})).rejects.toThrow('is not UTF-8')
  })
})
