import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { readHistoryFile } from '../formats/history-file.ts'
import { judgeTransactions } from './judge.ts'
import { caveats } from './report-words.ts'
import { anyHistory, isSerial, serialHistory } from './serial.testing.ts'
import type { Transaction } from './transaction.ts'
import { brokenBy, transactions } from './transactions.testing.ts'

/** `0:x+1` is the transaction `x+1` of process 0. */
const sessions = (...texts: string[]): Transaction[] =>
  transactions(...texts.map((text) => text.slice(2))).map((one, i) => ({ ...one, process: texts[i]?.[0] ?? '' }))

function fromEdn(...lines: string[]): Transaction[] {
  const read = readHistoryFile(lines.join('\n'), 'history.edn')
  if (!read.ok || !('transactions' in read.value)) throw new Error('expected transactions')
  return read.value.transactions
}

const txn = (process: number, asked: string, answered = asked): string[] => [
  `{:type :invoke, :f :txn, :process ${process}, :value [${asked}]}`,
  `{:type :ok, :f :txn, :process ${process}, :value [${answered}]}`,
]

describe('the order within a process', () => {
  it('shows a client that misses its own write', () => {
    const { findings, levels } = judgeTransactions(
      fromEdn(...txn(0, '[:append :k 1]'), ...txn(0, '[:r :k nil]', '[:r :k []]')),
    )
    expect(levels.filter((one) => one.brokenBy !== null).map(({ level }) => level)).toEqual([
      'strong-session-snapshot-isolation',
      'strong-session-serializable',
      'strict-serializable',
    ])
    expect(findings.at(-1)).toMatchObject({
      name: 'G-single-process',
      common: 'stale read within a session',
      edges: [
        { from: 'T1', to: 'T2', kind: 'process', why: 'process 0 ran T1 before T2' },
        { from: 'T2', to: 'T1', kind: 'rw', why: 'T2 read k = nothing, without T1’s 1' },
      ],
    })
  })

  it.each([
    ['strong-session-read-committed', 'G0-process', ['0:x+1', '0:x+2', '1:x?21']],
    ['strong-session-read-committed', 'G1c-process', ['0:x?1', '0:x+1']],
    ['strong-session-snapshot-isolation', 'G-single-process', ['0:x=1', '1:x:1', '1:y:', '1:x:']],
    ['strong-session-snapshot-isolation', 'cyclic-versions', ['0:x=1', '0:x=2', '0:x:1']],
    ['strong-session-serializable', 'G2-item-process', ['0:x+1', '0:y?', '1:y+1 z?', '2:z+1 x?']],
    ['strict-serializable', 'G-single-realtime', ['0:x+1', '1:x?']],
    [undefined, undefined, ['0:x+1~', '0:x?', '1:x?1']],
    [undefined, undefined, ['0:x+1!', '0:x?']],
  ])('breaks %s by %s', (weakest, name, texts) => {
    const { findings, levels } = judgeTransactions(sessions(...texts))
    const first = levels.find((level) => level.brokenBy !== null)
    expect([first?.level, findings[first?.brokenBy ?? -1]?.name]).toEqual([weakest, name])
  })

  it('does not count for transactions that name no process', () => {
    const all = fromEdn('{:type :ok, :value [[:append :k 1]]}', '{:type :ok, :value [[:r :k []]]}')
    expect(brokenBy(all, 'strong-session-serializable')).toBe(null)
  })

  /** Gives each transaction the first process that is free, and lists them by their calls as a file does. */
  function withProcesses(all: readonly Transaction[]): Transaction[] {
    const busyUntil: number[] = []
    return all
      .toSorted((a, b) => a.call - b.call)
      .map((one) => {
        const process = [...busyUntil, -1].findIndex((until) => until < one.call)
        busyUntil[process] = one.return
        return { ...one, process: String(process) }
      })
  }

  it('is kept by every serial history', async () => {
    await fc.assert(
      fc.property(serialHistory, (all) => {
        expect(judgeTransactions(withProcesses(all)).findings).toEqual([])
      }),
      { numRuns: 200 },
    )
  })

  it('agrees with a search through all serial orders that respect it', async () => {
    let onlyBySession = 0
    const property = fc.property(anyHistory, (drawn) => {
      const all = withProcesses(drawn)
      // Makes each process write a key of its own that its next transaction reads, which forces their order.
      const chained = all.map((one, i): Transaction => {
        const value = all.findLastIndex(({ process }, j) => j < i && process === one.process)
        const key = `p${one.process}`
        const steps = [
          { does: 'read', key, value: value === -1 ? null : value },
          { does: 'write', key, value: i },
        ] as const
        return { ...one, steps: [...one.steps, ...steps] }
      })
      const found = brokenBy(all, 'strong-session-serializable')
      const { unordered, repeated } = judgeTransactions(all)
      if (found !== null) expect(isSerial(chained, false)).toBe(false)
      else if (unordered.session.length === 0 && repeated.length === 0) expect(isSerial(chained, false)).toBe(true)
      if (found !== null && brokenBy(all) === null) onlyBySession++
    })
    await fc.assert(property, { numRuns: 1_000 })
    expect(onlyBySession).toBeGreaterThan(10)
  })
})

describe('an anomaly without a cycle', () => {
  it('names the transactions, values and lines of a register that went back', () => {
    const verdict = judgeTransactions(
      fromEdn(...txn(0, '[:w :k 1]'), ...txn(1, '[:w :k 2]'), ...txn(2, '[:r :k nil]', '[:r :k 1]')),
    )
    expect(verdict.findings).toMatchObject([
      {
        name: 'cyclic-versions',
        why: 'k went back to an earlier value. T1 wrote k = 1 (line 2), and after that T2 wrote k = 2 (line 3). T2 wrote k = 2 (line 4), and after that T3 read k = 1 (line 5).',
        transactions: [{ lines: [1, 2] }, { lines: [3, 4] }, { lines: [5, 6] }],
      },
    ])
    expect(caveats(verdict, 'strict-serializable')).toEqual([])
  })

  it('leaves out the writes in between', () => {
    const writes = Array.from({ length: 5_000 }, (_, i) => txn(i, `[:w :k ${i}]`)).flat()
    const [finding] = judgeTransactions(fromEdn(...writes, ...txn(0, '[:r :k 0]'))).findings
    expect(finding?.transactions.map(({ steps }) => steps[0])).toEqual(['write k = 0', 'write k = 4999', 'read k = 0'])
  })

  it.each([
    ['duplicate-elements', ['x+1', 'x?11'], [3]],
    ['garbage-read', ['x+1', 'x?17'], [3]],
    ['garbage-read', ['x=1', 'x:5', 'x:6'], [5, 3]],
    ['incompatible-order', ['x+1', 'x+2', 'x?12', 'x?21'], [5, 7]],
  ])('names the readers of %s', (name, texts, lines) => {
    const finding = judgeTransactions(transactions(...texts)).findings.find((one) => one.name === name)
    expect(finding?.transactions.map((one) => one.lines[0])).toEqual(lines)
  })
})
