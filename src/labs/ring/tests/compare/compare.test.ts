import { expect, test } from 'vitest'
import { keySet } from '../../studies/compare/keys.ts'
import { KINDS } from '../../studies/compare/kinds.ts'
import { of, OPTIONS, run } from './compare.testing.ts'

const USUAL = run({})

test('every request has a server, whatever the rule', () => {
  for (const result of USUAL.results) {
    expect(result.loads.reduce((a, b) => a + b)).toBe(40_000)
    expect(result.ideal.reduce((a, b) => a + b)).toBeCloseTo(40_000)
  }
})

test('the rules that hash each key evenly vary as keys at random do, within a factor of two', () => {
  const { results } = USUAL
  for (const kind of ['modulo', 'jump', 'rendezvous'] as const) {
    const { variation, expectedVariation } = of(results, kind)
    expect(variation / (expectedVariation ?? 0)).toBeGreaterThan(0.5)
    expect(variation / (expectedVariation ?? 0)).toBeLessThan(2)
  }
})

test('a join moves an even share under jump and rendezvous, and none of it needlessly; under modulo nine tenths', () => {
  const { results } = USUAL
  for (const kind of ['jump', 'rendezvous'] as const) {
    const { joinMoves, evenShare } = of(results, kind)
    expect(joinMoves.ok && joinMoves.value.all / evenShare).toBeCloseTo(1, 1)
    expect(joinMoves.ok && joinMoves.value.needless).toBe(0)
  }
  const { joinMoves } = of(results, 'modulo')
  expect(joinMoves.ok && joinMoves.value.all).toBeGreaterThan(0.85)
  expect(joinMoves.ok && joinMoves.value.needless).toBeGreaterThan(0.75)
})

test('no rule moves less than it must: what the newcomer gets, and what the leaver had', () => {
  const { results } = run({ servers: [{ name: 'a', weight: 3 }, { name: 'b' }, { name: 'c' }] })
  for (const { kind, joinMoves, leaveMoves, loads, evenShare } of results) {
    if (kind === 'bounded') continue
    if (leaveMoves.ok) {
      expect(leaveMoves.value.all - leaveMoves.value.needless).toBeCloseTo((loads[2] as number) / 40_000)
    }
    expect(joinMoves.ok && joinMoves.value.all - joinMoves.value.needless).toBeGreaterThan(0)
    expect(evenShare).toBeCloseTo(KINDS[kind].weighs ? 1 / 6 : 1 / 4)
  }
})

test('when one in the middle leaves, only its keys move where the rule can do it, and jump says why it cannot', () => {
  const { results } = run({ leaves: 'middle' })
  for (const kind of ['ring', 'ketama', 'rendezvous'] as const) {
    const { leaver, leaveMoves, loads } = of(results, kind)
    expect(leaver).toBe('n5')
    expect(leaveMoves).toEqual({ ok: true, value: { all: (loads[4] as number) / 40_000, needless: 0 } })
  }
  const { leaveMoves } = of(results, 'jump')
  expect(leaveMoves.ok ? '' : leaveMoves.error).toContain('can only remove its last bucket, n10')
})

test('bounded loads keep the peak at their bound, where the ring alone goes over it', () => {
  const { results } = run({ options: { ...OPTIONS, tokens: 4 } })
  expect(of(results, 'ring').peak).toBeGreaterThan(1.2)
  expect(of(results, 'bounded').peak).toBeLessThanOrEqual(1.1 + 10 / 40_000)
})

test('Zipf makes few keys hot: the first of a hundred has the share that its weight gives it', () => {
  const keys = keySet({ type: 'zipf', count: 50_000, distinct: 100, exponent: 1, seed: 1 })
  const harmonic = Array.from({ length: 100 }, (_, i) => 1 / (i + 1)).reduce((a, b) => a + b)
  expect((keys.requests[0] as number) / 50_000).toBeCloseTo(1 / harmonic, 2)
  expect(keys.requests.reduce((a, b) => a + b)).toBe(50_000)
})

test('progress never goes back and names what is being done', () => {
  const { progress } = run({ keys: { type: 'uniform', count: 100_000 }, kinds: ['ring', 'jump'] })
  expect(progress.length).toBeGreaterThan(20)
  for (const [i, { done }] of progress.entries()) expect(done).toBeGreaterThanOrEqual(progress[i - 1]?.done ?? 0)
  expect(progress.at(-1)?.done).toBeLessThanOrEqual(1)
  expect(progress.at(-1)?.doing).toBe('Jump: a server leaves')
})

test('lookups are timed by the clock that is handed in, and not without one', () => {
  let now = 0
  expect(run({ kinds: ['ring'] }, () => (now += 1)).results[0]?.lookup).toBeGreaterThan(0)
  expect(run({ kinds: ['ring'] }).results[0]?.lookup).toBe(null)
})

test('keys that cannot be are refused with the field’s name', () => {
  expect(() => run({ keys: { type: 'uniform', count: 0 } })).toThrow('count: expected a whole number from 1')
  expect(() => run({ keys: { type: 'list', keys: [] } })).toThrow('keys: expected')
  expect(() => run({ keys: { type: 'zipf', count: 5, distinct: 5, exponent: -1, seed: 0 } })).toThrow('exponent:')
})
