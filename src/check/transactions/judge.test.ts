import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { LEVELS } from './graph.ts'
import { judgeTransactions } from './judge.ts'
import { isOverLists, type Step } from './transaction.ts'
import { brokenBy, transactions } from './transactions.testing.ts'
import { anyHistory, isSerial, serialHistory } from './serial.testing.ts'

describe('a history of transactions', () => {
  // The weakest level that excludes it stands first.
  it.each([
    ['read-uncommitted', 'G0', ['x+1 y+1', 'x+2 y+2', 'x?12 y?21']],
    ['read-uncommitted', 'G0', ['x=1 x:2 x=3', 'x:1 x=2']],
    ['read-uncommitted', 'G0', ['x=1 y:1 y=2', 'y=1 x:1 x=2']],
    ['read-uncommitted', 'G0', ['x:2 x=1', 'x:1 x=2']],
    ['read-committed', 'G1b', ['x=1 x=3', 'x:1 x=2']],
    ['read-uncommitted', 'duplicate-elements', ['x+1', 'x?11']],
    ['read-uncommitted', 'garbage-read', ['x+1', 'x?17']],
    ['read-uncommitted', 'garbage-read', ['x=1', 'x:5', 'x:6']],
    ['read-committed', 'G1a', ['x+1!', 'x?1']],
    ['read-committed', 'G1a', ['x=1!', 'x:1']],
    ['read-committed', 'G1b', ['x+1 x+2', 'x?1']],
    ['read-committed', 'G1b', ['x=1 x=2', 'x:1']],
    ['read-committed', 'G1c', ['x+1 y?1', 'y+1 x?1']],
    ['read-committed', 'G1c', ['x=1 y:1', 'y=1 x:1']],
    ['read-committed', 'internal', ['x+1 x?']],
    ['read-committed', 'internal', ['x=1 x:2', 'x=2']],
    ['read-committed', 'future-read', ['x?1 x+1']],
    ['read-committed', 'future-read', ['x:1 x=1']],
    ['read-committed', 'incompatible-order', ['x+1', 'x+2', 'x?12', 'x?21']],
    ['repeatable-read', 'G-single', ['x+1 y+1', 'x?1 y?']],
    ['repeatable-read', 'G-single', ['x? x+1', 'x? x+2', 'x?12']],
    ['repeatable-read', 'G-single', ['x=1 y=1', 'x:1 y:']],
    ['repeatable-read', 'lost-update', ['x: x=1', 'x: x=2']],
    ['repeatable-read', 'G-nonadjacent', ['x+1', 'y+1', 'x?1 y?', 'x? y?1']],
    ['repeatable-read', 'G2-item', ['x? y+1', 'y? x+1']],
    ['repeatable-read', 'G2-item', ['x: y=1', 'y: x=1']],
    ['strict-serializable', 'G-single-realtime', ['x+1', 'x?']],
    ['strict-serializable', 'G-single-realtime', ['x=1', 'x:']],
    [null, null, ['x+1~', 'x?1', 'x?1 x+2', 'x?12']],
    [null, null, ['x:0 x=1', 'x:1']],
  ])('%s is broken by %s', (weakest, name, texts) => {
    const all = transactions(...texts)
    const { findings, levels } = judgeTransactions(all)
    const first = levels.find((level) => level.brokenBy !== null)
    expect([first?.level ?? null, findings[first?.brokenBy ?? -1]?.name ?? null]).toEqual([weakest, name])
  })

  it('keeps snapshot isolation with write skew, and not with a lost update', () => {
    expect(brokenBy(transactions('x? y+1', 'y? x+1'), 'snapshot-isolation')).toBe(null)
    expect(brokenBy(transactions('x: x=1', 'x: x=2'), 'snapshot-isolation')).toBe('lost-update')
    expect(brokenBy(transactions('x? x+1', 'x? x+2'), 'snapshot-isolation')).toBe('lost-update')
  })

  it('lists the values that it takes to be initial', () => {
    expect(judgeTransactions(transactions('x=1', 'x:3 y:')).assumed).toEqual([{ key: 'x', value: 3 }])
    expect(judgeTransactions(transactions('x+1', 'x?71 y?')).assumed).toEqual([{ key: 'x', value: [7] }])
  })

  it('reports no anomaly that a first value of 0 would explain', () => {
    const verdictOf = (...texts: string[]) => judgeTransactions(transactions(...texts)).levels.at(-1)?.verdict
    expect(verdictOf('x:0 x=1', 'x:1 x=0')).toBe('unknown')
    expect(verdictOf('x:0 x=0')).toBe('ok')
    expect(verdictOf('x=0', 'x:0')).toBe('ok')
    expect(verdictOf('x: x=2', 'x:0 x=1', 'x:1 x=0')).toBe('illegal')
  })

  it('has no verdict if it has too many dependencies to follow', () => {
    const texts = [...Array.from({ length: 2_100 }, () => 'x?'), ...Array.from({ length: 110 }, () => 'x+1')]
    const why = (all: readonly string[]) => judgeTransactions(transactions(...all)).levels.at(-1)?.why
    expect([why(texts.slice(0, 2_101)), why(texts)]).toEqual([null, expect.stringContaining('Too many writes')])
  })

  it('proves each edge of a cycle', () => {
    const [finding] = judgeTransactions(transactions('x+1 y+1', 'x?1 y?')).findings
    expect(finding).toMatchObject({
      common: 'read skew',
      edges: [
        { from: 'T1', to: 'T2', kind: 'wr', why: 'T2 read x = [1], with T1’s 1' },
        { from: 'T2', to: 'T1', kind: 'rw', why: 'T2 read y = nothing, without T1’s 1' },
      ],
    })
  })

  it('orders versions by a read between two writes', () => {
    const { findings, unordered } = judgeTransactions(transactions('x=1 x:2 x=3', 'x:1 x=2'))
    expect(findings[0]?.edges.map(({ why }) => why)).toEqual([
      'T2’s x = 2 is newer than T1’s 1',
      'T1’s x = 3 is newer than T2’s 2',
    ])
    expect(unordered.serializable).toEqual([])
  })

  it('says which registers have versions in no known order, and knows more if real time counts', () => {
    const { unordered } = judgeTransactions(transactions('x=1', 'x=2', 'x:2 x=3'))
    expect(unordered).toEqual({
      serializable: [{ key: 'x', versions: 3, pair: [2, 1] }],
      session: [{ key: 'x', versions: 3, pair: [2, 1] }],
      strict: [],
    })
  })
})

describe('a verdict', () => {
  it('finds nothing where transactions took effect one by one', async () => {
    await fc.assert(
      fc.property(serialHistory, (all) => {
        expect(LEVELS.map((level) => brokenBy(all, level))).toEqual(LEVELS.map(() => null))
      }),
      { numRuns: 100 },
    )
  })

  it('is right or unknown where registers get the same value several times', async () => {
    const seen = { ok: 0, illegal: 0, unknown: 0 }
    const ofRegisters = anyHistory.filter((all) => !isOverLists(all))
    await fc.assert(
      fc.property(ofRegisters, fc.integer({ min: 1, max: 3 }), (distinct, values) => {
        const fold = (step: Step): Step => ({ ...step, value: step.value && 1 + (Number(step.value) % values) })
        const all = distinct.map((one) => ({ ...one, steps: one.steps.map(fold) }))
        const { levels, unordered } = judgeTransactions(all)
        const { verdict } = levels.find(({ level }) => level === 'serializable') ?? expect.fail('no such level')
        if (verdict === 'illegal') expect(isSerial(all, false)).toBe(false)
        if (verdict === 'ok' && unordered.serializable.length === 0) expect(isSerial(all, false)).toBe(true)
        seen[verdict]++
      }),
      { numRuns: 600 },
    )
    expect(Math.min(...Object.values(seen))).toBeGreaterThan(10)
  })

  it('agrees with a search through all serial orders', async () => {
    const seen = { ok: 0, broken: 0, strict: 0 }
    await fc.assert(
      fc.property(anyHistory, (all) => {
        const { unordered, repeated } = judgeTransactions(all)
        for (const isStrict of [false, true]) {
          const found = brokenBy(all, isStrict ? 'strict-serializable' : 'serializable')
          const open = isStrict ? unordered.strict : unordered.serializable
          const serial = isSerial(all, isStrict)
          if (found !== null) expect(serial).toBe(false)
          else if (open.length === 0 && repeated.length === 0) expect(serial).toBe(true)
          seen[found === null ? 'ok' : isStrict ? 'strict' : 'broken']++
        }
      }),
      { numRuns: 400 },
    )
    expect(Math.min(...Object.values(seen))).toBeGreaterThan(25)
  })
})
