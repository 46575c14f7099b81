import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { CONSISTENCY_MODELS, type ConsistencyModel, judgeModel } from './judge.ts'
import type { TextbookOperation as Operation } from './textbook-history.ts'

type Before = (a: Operation, b: Operation) => boolean

/** Tries every permutation, straight from the definition. With `isFixed`, only the given one. */
function hasOrder(
  left: readonly Operation[],
  before: Before,
  isFixed = false,
  values: Record<string, string> = {},
): boolean {
  if (left.length === 0) return true
  return left.slice(0, isFixed ? 1 : undefined).some((one) => {
    const now = values[one.key] ?? '0'
    if (left.some((other) => before(other, one))) return false
    if (one.type === 'cas' ? (now === one.expected) !== one.succeeded : one.type === 'read' && now !== one.value)
      return false
    const after = { ...values, [one.key]: one.type === 'cas' && !one.succeeded ? now : one.value }
    return hasOrder(
      left.filter((other) => other !== one),
      before,
      isFixed,
      after,
    )
  })
}

/** The orders that a model allows: one, or for causal consistency one for each choice of the reads' sources. */
function relations(all: readonly Operation[], model: ConsistencyModel): Before[] {
  const program: Before = (a, b) => a.process === b.process && all.indexOf(a) < all.indexOf(b)
  if (model === 'sequential') return [program]
  if (model === 'linearizable') return [(a, b) => program(a, b) || (a.time?.[1] ?? 0) < (b.time?.[0] ?? 0)]
  let direct = [program]
  for (const read of all.filter(({ type, value }) => type === 'read' && value !== '0')) {
    const writes = all.filter(({ type, key, value }) => type === 'write' && key === read.key && value === read.value)
    direct = direct.flatMap((known) =>
      writes.map(
        (write): Before =>
          (a, b) =>
            known(a, b) || (a === write && b === read),
      ),
    )
  }
  return direct.map((step) => (a, b) => {
    const reached = new Set(all.filter((one) => step(a, one)))
    for (const from of reached) for (const to of all) if (step(from, to)) reached.add(to)
    return reached.has(b)
  })
}

const drawn = fc.record({
  process: fc.constantFrom('A', 'B', 'C'),
  key: fc.constantFrom('x', 'x', 'y'),
  kind: fc.nat(20),
  pick: fc.nat(59),
  wait: fc.nat(3),
  length: fc.nat(6),
})

/** Reads return a value that is written somewhere, so that most verdicts depend on the order. */
const histories = fc.noBias(fc.array(drawn, { minLength: 4, maxLength: 9 })).map((all) => {
  const free: Record<string, number> = {}
  return all.map(({ process, key, kind, pick, wait, length }): Operation => {
    const start = (free[process] ?? 0) + wait
    free[process] = start + length
    const written = ['0', ...all.filter((one) => one.key === key && one.kind < 9).map((one) => String(one.pick % 4))]
    const seen = written[pick % written.length] as string
    const common = { process, key, time: [start, start + length] as const, value: String(pick % 4) }
    if (kind === 20) return { ...common, type: 'cas', expected: seen, succeeded: wait > 1 }
    return kind < 9 ? { ...common, type: 'write' } : { ...common, type: 'read', value: seen }
  })
})

it.each(CONSISTENCY_MODELS)(
  'agrees with brute force on what is %s, and gives true witnesses',
  async (model) => {
    const counts = { yes: 0, no: 0, unknown: 0, inapplicable: 0 }
    const agrees = fc.property(histories, (operations) => {
      const found = judgeModel({ operations, initial: {} }, model)
      counts[found.verdict]++
      if (found.verdict === 'inapplicable') return
      const viewOf = (process: string | null) =>
        operations.filter((one) => model !== 'causal' || one.type === 'write' || one.process === process)
      const fit = (views: Operation[][], isFixed: boolean) =>
        relations(operations, model).some((before) => views.every((view) => hasOrder(view, before, isFixed)))
      expect(found.verdict).toBe(fit(['A', 'B', 'C'].map(viewOf), false) ? 'yes' : 'no')
      if (found.verdict !== 'yes') return
      const views = found.orders.map(({ order }) => order.map((i) => operations[i] as Operation))
      expect(views.map((view) => new Set(view).size)).toEqual(found.orders.map(({ process }) => viewOf(process).length))
      expect(fit(views, true)).toBe(true)
    })
    await fc.assert(agrees, { numRuns: 10_000 })
    expect(Math.min(counts.yes, counts.no)).toBeGreaterThan(1000)
  },
  60_000,
)
