import * as fc from 'fast-check'
import type { Edn } from '../formats/edn.ts'
import type { Step, Transaction } from './transaction.ts'
import { transaction } from './transactions.testing.ts'

type State = Map<string, Edn>

/** Applies a step to a serial store. */
function apply(state: State, { does, key, value }: Step): void {
  if (does === 'write') state.set(key, value)
  if (does === 'append') state.set(key, [...((state.get(key) as Edn[] | undefined) ?? []), value])
}

interface Schedule {
  isList: boolean
  steps: { isRead: boolean; key: string; stale: number }[][]
  outcomes: Transaction['outcome'][]
  order: number[]
}

const plan = (transactionsAtMost: number, stale: number): fc.Arbitrary<Schedule> => {
  const step = fc.record({ isRead: fc.boolean(), key: fc.constantFrom('x', 'y'), stale: fc.nat(stale) })
  return fc.record({
    isList: fc.boolean(),
    steps: fc.array(fc.array(step, { minLength: 1, maxLength: 3 }), { minLength: 1, maxLength: transactionsAtMost }),
    outcomes: fc.array(fc.constantFrom('committed', 'committed', 'committed', 'aborted', 'unknown'), {
      minLength: transactionsAtMost,
      maxLength: transactionsAtMost,
    }),
    order: fc.array(fc.nat(1000), { minLength: 3 * transactionsAtMost, maxLength: 3 * transactionsAtMost }),
  })
}

/**
 * Each transaction takes effect at one instant between its call and its end. Aborted and unknown ones may have no
 * effect.
 */
export const serialHistory: fc.Arbitrary<Transaction[]> = plan(8, 0).map(({ isList, steps, outcomes, order }) => {
  const moments = steps.flatMap((_, i) => {
    const [call, at, end] = [0, 1, 2].map((part) => order[3 * i + part] as number).toSorted((a, b) => a - b)
    return [
      { i, at: call as number, part: 0 },
      { i, at: at as number, part: 1 },
      { i, at: end as number, part: 2 },
    ]
  })
  moments.sort((a, b) => a.at - b.at || a.i - b.i || a.part - b.part)
  const place = (i: number, part: number): number => moments.findIndex((one) => one.i === i && one.part === part)
  const state: State = new Map()
  const done = new Map<number, Step[]>()
  let value = 0
  for (const { i, part } of moments) {
    if (part !== 1) continue
    const own = new Map(state)
    const taken = (steps[i] as Schedule['steps'][number]).map(({ isRead, key }): Step => {
      const did: Step = isRead
        ? { does: 'read', key, value: own.get(key) ?? null }
        : { does: isList ? 'append' : 'write', key, value: ++value }
      apply(own, did)
      return did
    })
    done.set(i, taken)
    const isLost = outcomes[i] === 'aborted' || (outcomes[i] === 'unknown' && value % 2 === 0)
    if (!isLost) for (const [key, now] of own) state.set(key, now)
  }
  return steps.map((_, i) => {
    const outcome = outcomes[i] as Transaction['outcome']
    const end = outcome === 'unknown' ? Infinity : place(i, 2)
    return transaction(done.get(i) as Step[], { outcome, call: place(i, 0), return: end })
  })
})

/**
 * Histories of a store that interleaves transactions and sometimes reads old versions. For lists, a final transaction
 * reads every key, so that the order of all appends is known.
 */
export const anyHistory: fc.Arbitrary<Transaction[]> = plan(4, 6).map(({ isList, steps, order }) => {
  const moments = steps.flatMap((list, i) => list.map((step, j) => ({ i, step, at: order[3 * i + j] as number, j })))
  moments.sort((a, b) => a.at - b.at || a.i - b.i || a.j - b.j)
  const versions = new Map<string, Edn[]>()
  const done = steps.map((): Step[] => [])
  const spans = steps.map(() => ({ call: Infinity, return: 0 }))
  for (const [at, { i, step }] of moments.entries()) {
    const { isRead, key, stale } = step
    const old = versions.get(key) ?? [null]
    const now = old.at(-1) ?? null
    const value = at + 1
    if (!isRead) versions.set(key, [...old, isList ? [...((now as Edn[] | null) ?? []), value] : value])
    const read = old.at(-1 - Math.max(0, stale - 4)) ?? null
    done[i]?.push(isRead ? { does: 'read', key, value: read } : { does: isList ? 'append' : 'write', key, value })
    const span = spans[i] as { call: number; return: number }
    span.call = Math.min(span.call, 2 * at)
    span.return = 2 * at + 1
  }
  const all = done.map((list, i) =>
    transaction(list, { outcome: 'committed', ...(spans[i] as (typeof spans)[number]) }),
  )
  if (!isList) return all
  const final = ['x', 'y'].map((key): Step => ({ does: 'read', key, value: versions.get(key)?.at(-1) ?? null }))
  return [...all, transaction(final, { outcome: 'committed', call: 1000, return: 1001 })]
})

/** Whether some serial order of the transactions explains every read. */
export function isSerial(all: readonly Transaction[], isStrict: boolean, state: State = new Map()): boolean {
  return (
    all.length === 0 ||
    all.some((one, i) => {
      const others = all.filter((_, j) => j !== i)
      if (isStrict && others.some((other) => other.return < one.call)) return false
      const next = new Map(state)
      const fits = one.steps.every((step) => {
        if (step.does === 'read') return JSON.stringify(next.get(step.key) ?? null) === JSON.stringify(step.value)
        apply(next, step)
        return true
      })
      return fits && isSerial(others, isStrict, next)
    })
  )
}
