import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Cut, CutHistory, CutMessage } from './cut-model.ts'
import { contentsOf, latestConsistent } from './judge.ts'

/** Each step is an event of one process. It may receive any earlier message to that process, even twice, and may send. */
const step = fc.record({ by: fc.nat(), hears: fc.option(fc.nat(), { freq: 3 }), to: fc.option(fc.nat(), { freq: 3 }) })

/** A history whose `values` are vector clocks, with the direct causes of each event. */
const computation = fc
  .tuple(fc.integer({ min: 1, max: 4 }), fc.array(step, { maxLength: 16, size: 'max' }))
  .map(([count, steps]) => {
    const zero = Array.from({ length: count }, () => 0)
    const events = zero.map((): { order: number; name: string; values: number[] }[] => [])
    const messages: CutMessage[] = []
    const causes = new Map<string, string[]>()
    for (const [order, { by, hears, to }] of steps.entries()) {
      const lane = by % count
      const own = events[lane] ?? []
      const number = own.length + 1
      const waiting = messages.filter((message) => message.to === lane)
      const heard = hears === null ? undefined : waiting[hears % waiting.length]
      const carried = heard === undefined ? zero : (events[heard.from]?.[heard.sent - 1]?.values ?? zero)
      const values = (own.at(-1)?.values ?? zero).map((n, i) => (i === lane ? number : Math.max(n, carried[i] ?? 0)))
      own.push({ order, name: '', values })
      causes.set(`${lane} ${number}`, [`${lane} ${number - 1}`, ...(heard ? [`${heard.from} ${heard.sent}`] : [])])
      if (heard?.received === null) heard.received = number
      else if (heard !== undefined) messages.push({ ...heard, received: number })
      if (to !== null) messages.push({ from: lane, to: to % count, sent: number, received: null, label: '', says: '' })
    }
    const lanes = events.map((own, i) => ({ id: `p${i}`, earlier: 0, values: zero, events: own }))
    return { history: { lanes, messages, cuts: [] } satisfies CutHistory, causes }
  })

const everyCut = ({ lanes }: CutHistory): Cut[] =>
  lanes.reduce<Cut[]>(
    (cuts, { events }) => cuts.flatMap((cut) => Array.from({ length: events.length + 1 }, (_, n) => [...cut, n])),
    [[]],
  )

const isConsistent = (history: CutHistory, cut: Cut): boolean => contentsOf(history, cut).orphans.length === 0

test('a cut is consistent exactly if it is closed under happened-before, and exactly if its vectors pass the test', async () => {
  const seen = new Set<boolean>()
  await fc.assert(
    fc.property(computation, ({ history, causes }) => {
      for (const cut of everyCut(history)) {
        const inside = new Set(
          cut.flatMap((count, lane) => Array.from({ length: count + 1 }, (_, n) => `${lane} ${n}`)),
        )
        const closure = new Set(inside)
        for (const event of closure) for (const cause of causes.get(event) ?? []) closure.add(cause)
        const vectors = contentsOf(history, cut).lanes.map(({ values }) => values)
        const passes = cut.every((count, lane) => Math.max(...vectors.map((one) => one[lane] ?? 0)) === count)
        const verdict = isConsistent(history, cut)
        seen.add(verdict)
        if (verdict !== (closure.size === inside.size) || verdict !== passes) return false
      }
      return true
    }),
  )
  expect(seen.size).toBe(2)
})

test('at every cut, sent − received = in flight − orphans', async () => {
  await fc.assert(
    fc.property(computation, ({ history }) =>
      everyCut(history).every((cut) => {
        const sent = history.messages.filter((one) => one.sent <= (cut[one.from] ?? 0))
        const received = history.messages.filter((one) => (one.received ?? Infinity) <= (cut[one.to] ?? 0))
        const { inFlight, orphans } = contentsOf(history, cut)
        return sent.length - received.length === inFlight.length - orphans.length
      }),
    ),
  )
})

test('the recovery line is the greatest consistent cut at or before a cut', async () => {
  await fc.assert(
    fc.property(computation, fc.nat(), ({ history }, pick) => {
      const cuts = everyCut(history)
      const cut = cuts[pick % cuts.length] ?? []
      const earlier = cuts.filter((one) => one.every((n, i) => n <= (cut[i] ?? 0)) && isConsistent(history, one))
      const greatest = cut.map((_, lane) => Math.max(...earlier.map((one) => one[lane] ?? 0)))
      expect(latestConsistent(history, cut)).toEqual(greatest)
    }),
  )
})
