import { expect, it } from 'vitest'
import { must } from '../../base/assert.ts'
import { survey, type SurveyOptions } from '../../index.ts'

/** The values of one row with these settings. A run without an outcome gives NaN. */
async function valuesOf(name: string, runs: number, set: SurveyOptions['set']): Promise<number[]> {
  const { rows } = await survey(name, { vary: {}, set, seeds: { first: 1, last: runs } })
  return must(rows[0], 'a row').runs.map(({ value }) => value ?? Number.NaN)
}

const meanOf = (values: readonly number[]) => values.reduce((sum, value) => sum + value) / values.length
const harmonic = (n: number): number => (n === 0 ? 0 : 1 / n + harmonic(n - 1))

/** Within three standard errors. */
function expectMean(values: readonly number[], expected: number): void {
  const mean = meanOf(values)
  const error = Math.sqrt(meanOf(values.map((value) => (value - mean) ** 2)) / values.length)
  expect(Math.abs(mean - expected), `measured ${mean}, expected ${expected}`).toBeLessThan(3 * error)
}

it.each([2, 4, 8])('the largest of %i random arcs is (1 + 1/2 + … + 1/n) / n on average', async (servers) => {
  expectMean(await valuesOf('ring/balance', 500, { servers, tokens: 1 }), (100 * harmonic(servers)) / servers)
})

it.each([4, 16])('the share of one of two servers with %i positions has the variance of Beta(v, v)', async (tokens) => {
  const shares = await valuesOf('ring/balance', 500, { servers: 2, tokens })
  expectMean(
    shares.map((share) => (share / 100 - 0.5) ** 2),
    1 / (4 * (2 * tokens + 1)),
  )
})

it('three servers that push to one random peer need 7/3 rounds', async () => {
  // One round informs the second. After that, both miss the third with a chance of 1/4 in each round.
  expectMean(await valuesOf('gossip/rounds', 400, { servers: 3, rumourMode: 'push', rumourInterest: 20 }), 1 + 4 / 3)
})

it('push needs log₂ n + ln n rounds and a small constant (Pittel 1987)', async () => {
  const rounds = await valuesOf('gossip/rounds', 40, { servers: 128, rumourMode: 'push', rumourInterest: 20 })
  const constant = meanOf(rounds) - 7 * (1 + Math.LN2)
  expect(constant).toBeGreaterThan(0)
  expect(constant).toBeLessThan(2)
})

it.each([3, 7])(
  'with a fast network, %i Raft servers wait for the least of the followers’ timeouts',
  async (servers) => {
    const timers = { electionTimeoutMin: '150ms', electionTimeoutMax: '1150ms', heartbeatInterval: '50ms' }
    const times = await valuesOf('raft/failover', 400, { servers, latency: '0.1ms', ...timers })
    // The least of k uniform times lies at 1 / (k + 1) of their range. The last heartbeat is half an interval old.
    expectMean(times, 150 + 1000 / servers - 25)
  },
)

it('a crash is declared after the first probe of it has failed, and the suspicion has run out', async () => {
  const times = await valuesOf('gossip/detection', 200, {
    servers: 10,
    probeInterval: '1s',
    suspicionMult: 4,
    latency: '1ms',
  })
  // Each of nine servers probes it once in nine seconds, so the first does after 0.9 s on average.
  expectMean(times, 0.9 + 1 + 4)
})

it('a larger cluster declares a crash later, but suspects it as soon', async () => {
  const { headline } = await survey('gossip/detection', { compare: 'sizes', seeds: { first: 1, last: 12 } })
  expect(headline).toMatch(
    /with 500 servers, and .* with 6 servers\. The mean time until suspected shows no clear diff/,
  )
})

it('with W = R = 1, a read is old if two uniform delays are shorter than a third: one time in six', async () => {
  expectMean(await valuesOf('ring/old-reads', 600, { w: 1, r: 1 }), 1 / 6)
})

it.each([1, 2, 3])('no read is old if W = %i and W + R > N', async (w) => {
  expect(new Set(await valuesOf('ring/old-reads', 200, { w, r: 4 - w }))).toEqual(new Set([0]))
})

it('the comparison with the Raft paper’s Figure 16 has its unequal logs and its network', async () => {
  const { rows } = await survey('raft/failover', { compare: 'figure-16' })
  // With equal logs, 150–300 ms would give about 150 ms.
  for (const [i, published] of [141, 147, 171].entries())
    expect(Math.abs(Number(rows[i + 3]?.median) / published - 1)).toBeLessThan(0.1)
})
