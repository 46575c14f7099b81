// What the chapters say about their charts.
import { describe, expect, it } from 'vitest'
import { survey, type SurveyOptions } from '../../../../index.ts'
import { meanLargestShare } from '../../surveys/largest-share.ts'

const rowsOf = async (name: string, options: SurveyOptions, last = 100) =>
  (await survey(`ring/${name}`, { ...options, seeds: { first: 1, last } })).rows

const SIZES = [2, 4, 8, 16]
const TOKENS = [1, 4, 16, 64, 256]

/** The measured means, divided by the predicted ones. */
const ratios = (rows: readonly { mean: number | null }[], predicted: readonly number[]): number[] =>
  rows.map(({ mean }, i) => Number(mean) / Number(predicted[i]))
const worstError = (all: readonly number[]): number => Math.max(...all.map((ratio) => Math.abs(ratio - 1)))

describe('the n-th server', () => {
  it('moves (n − 1)/n of the keys under modulo', async () => {
    const rows = await rowsOf('modulo', { vary: { servers: SIZES } }, 50)
    const predicted = SIZES.map((n) => (100 * (n - 1)) / n)
    expect(worstError(ratios(rows, predicted))).toBeLessThan(0.02)
  })

  it.each([1, 16])('moves 1/n of a ring on average, with %i virtual nodes', async (tokens) => {
    const rows = await rowsOf('join', { vary: { servers: SIZES }, set: { tokens } }, 1000)
    const predicted = SIZES.map((n) => 100 / n)
    expect(worstError(ratios(rows, predicted))).toBeLessThan(0.1)
  })

  it('misses its fair share by about 1/√v of it', async () => {
    const rows = await rowsOf('join', { vary: { tokens: TOKENS }, set: { servers: 16 } }, 400)
    const deviations = rows.map(({ runs }) =>
      Math.sqrt(runs.reduce((sum, { value }) => sum + (Number(value) / 6.25 - 1) ** 2, 0) / runs.length),
    )
    expect(worstError(deviations.map((one, i) => one * Math.sqrt(Number(TOKENS[i]))))).toBeLessThan(0.2)
  })
})

describe('the busiest server', () => {
  it.each([2, 8, 100])('owns (1 + 1/2 + … + 1/n) / n in theory, with one position for each of %i', (n) => {
    const harmonic = Array.from({ length: n }, (_, i) => 1 / (i + 1)).reduce((a, b) => a + b)
    expect(meanLargestShare(n, 1)).toBeCloseTo(harmonic / n, 3)
  })

  it.each([8, 32])('owns what the curve says, among %i servers', async (servers) => {
    const rows = await rowsOf('balance', { vary: { tokens: TOKENS }, set: { servers } })
    const predicted = TOKENS.map((tokens) => 100 * meanLargestShare(servers, tokens))
    expect(worstError(ratios(rows, predicted))).toBeLessThan(0.07)
  })

  it('has roughly half the excess with four times as many virtual nodes', async () => {
    const rows = await rowsOf('balance', { vary: { tokens: TOKENS }, set: { servers: 8 } })
    const excess = rows.map(({ mean }) => Number(mean) - 12.5)
    expect(worstError(excess.slice(1).map((one, i) => (2 * one) / Number(excess[i])))).toBeLessThan(0.2)
  })
})

describe('a read right after a confirmed write', () => {
  const readsWith = async (w: number, r: number) => {
    const rows = await rowsOf('old-reads', { vary: { loss: ['0%', '5%', '10%', '20%'] }, set: { servers: 3, w, r } })
    return rows.map(({ runs }) => ({
      old: runs.filter(({ value }) => value === 1).length,
      failed: runs.filter(({ value }) => value === null).length,
    }))
  }

  it('is old with W = 2 and R = 1 in none of the chart’s runs, but in nearly 1 % of many, and in more under loss', async () => {
    expect((await readsWith(2, 1))[0]?.old).toBe(0)
    const rows = await rowsOf('old-reads', { vary: { loss: ['0%', '20%'] }, set: { servers: 3, w: 2, r: 1 } }, 3000)
    const [whole = 0, lossy = 0] = rows.map(({ runs }) => runs.filter(({ value }) => value === 1).length)
    expect(whole / 3000).toBeGreaterThan(0.006)
    expect(whole / 3000).toBeLessThan(0.01)
    expect(lossy).toBeGreaterThan(2 * whole)
  })

  it.each([
    [2, 2],
    [3, 1],
  ])('can fail with W = %i and R = %i, but is never old', async (w, r) => {
    const rows = await readsWith(w, r)
    expect(rows.map(({ old }) => old)).toEqual([0, 0, 0, 0])
    expect(rows.at(-1)?.failed).toBeGreaterThan(0)
  })
})
