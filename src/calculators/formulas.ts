import { murmur3x8632 } from '../base/murmur/murmur3.ts'
import { utf8 } from '../base/murmur/utf8.ts'

/** Binomial coefficients overflow soon after this. */
export const MAX_SERVERS = 1000

function demand(name: string, value: number, isValid: boolean, expected: string): void {
  if (!Number.isFinite(value) || !isValid)
    throw new RangeError(
      `${name}: expected ${expected}, found ${typeof value === 'number' ? value : `a value of type ${typeof value}`}`,
    )
}

const demandShare = (name: string, x: number) => demand(name, x, x >= 0 && x <= 1, 'a share from 0 to 1')
const demandAmount = (name: string, x: number) => demand(name, x, x >= 0, 'a number of at least 0')
const demandWhole = (name: string, x: number, min: number, max = 1e15) =>
  demand(name, x, Number.isInteger(x) && x >= min && x <= max, `a whole number from ${min} to ${max}`)

/** By squaring, which rounds alike in every JavaScript engine. */
function power(base: number, exponent: number): number {
  if (exponent === 0) return 1
  const half = power(base, Math.floor(exponent / 2))
  return half * half * (exponent % 2 === 0 ? 1 : base)
}

/** The number of ways to pick `k` of `n`. */
export function choose(n: number, k: number): number {
  let ways = 1
  for (let i = 0; i < k; i++) ways = (ways * (n - i)) / (i + 1)
  return ways
}

/** The chance that fewer than `k` of `n` independent trials succeed. */
function fewerThan(k: number, n: number, success: number): number {
  let sum = 0
  for (let i = 0; i < k; i++) sum += choose(n, i) * power(success, i) * power(1 - success, n - i)
  return Math.min(1, sum)
}

/** The smallest majority. */
function quorum(servers: number): number {
  demandWhole('servers', servers, 1)
  return Math.floor(servers / 2) + 1
}

/** How many servers may fail while a majority remains. */
function tolerated(servers: number): number {
  return servers - quorum(servers)
}

/** The share of time without a majority, if each server is up for the share `availability`, independently. */
function downtime(servers: number, availability: number): number {
  demandWhole('servers', servers, 1, MAX_SERVERS)
  demandShare('availability', availability)
  return fewerThan(quorum(servers), servers, availability)
}

/** The chance that at least one of `requests` parallel requests is among the slowest `share`. */
function tail(share: number, requests: number): number {
  demandShare('share', share)
  demandWhole('requests', requests, 0)
  return 1 - power(1 - share, requests)
}

/** Like `tail`, for a caller that needs only the first `needed` answers. */
function quorumTail(share: number, requests: number, needed: number): number {
  demandShare('share', share)
  demandWhole('requests', requests, 1, needed === requests ? undefined : MAX_SERVERS)
  demandWhole('needed', needed, 1, requests)
  return needed === requests ? tail(share, requests) : fewerThan(needed, requests, 1 - share)
}

/** The inverse of `tail`: the share of requests that may be slow, if the share `pages` of pages may be. */
function tailBudget(pages: number, requests: number): number {
  demandShare('pages', pages)
  demandWhole('requests', requests, 1)
  let low = 0
  let high = pages
  for (let i = 0; i < 80; i++) {
    const middle = (low + high) / 2
    if (tail(middle, requests) > pages) high = middle
    else low = middle
  }
  return low
}

/** The mean time of the `k`-th of `n` answers that each take between `min` and `max`, uniformly. */
function kthAnswer(k: number, n: number, min: number, max: number): number {
  demandWhole('n', n, 1)
  demandWhole('k', k, 1, n)
  demandAmount('min', min)
  demand('max', max, max >= min, `a number of at least ${min}`)
  return min + ((max - min) * k) / (n + 1)
}

/** Little's law: the mean number of requests in progress. */
function inProgress(ratePerSecond: number, seconds: number): number {
  demandAmount('ratePerSecond', ratePerSecond)
  demandAmount('seconds', seconds)
  return ratePerSecond * seconds
}

/** The machines that are needed, if each does one request at a time and is busy for at most the share `load`. */
function machines(ratePerSecond: number, workSeconds: number, load: number): number {
  demandAmount('ratePerSecond', ratePerSecond)
  demandAmount('workSeconds', workSeconds)
  demand('load', load, load > 0 && load <= 1, 'a share above 0 and up to 1')
  // A rounding error must not add a machine: 100 × 0.07 is 7.000000000000001.
  return Math.ceil(Number(((ratePerSecond * workSeconds) / load).toPrecision(13)))
}

/** The mean time to an answer from one machine with random arrivals (an M/M/1 queue), in seconds. */
function responseTime(workSeconds: number, load: number): number {
  demandAmount('workSeconds', workSeconds)
  demand('load', load, load >= 0 && load < 1, 'a share of at least 0 and below 1')
  return workSeconds / (1 - load)
}

/** The bytes that are stored after `seconds`. */
function storage(ratePerSecond: number, bytes: number, copies: number, seconds: number): number {
  demandAmount('bytes', bytes)
  demandWhole('copies', copies, 1)
  return inProgress(ratePerSecond, seconds) * bytes * copies
}

/** Unleash's bucket of a user, from 1 to 100. The user has a feature if it is at most the percentage. */
function rolloutBucket(group: string, user: string | number): number {
  if (typeof group !== 'string') throw new TypeError('group: expected a text')
  if (typeof user !== 'string' && !Number.isFinite(user)) throw new TypeError('user: expected a text or a number')
  return (murmur3x8632(utf8(`${group}:${user}`)) % 100) + 1
}

/**
 * Estimates the share of time with a leader, if elections succeed at once. Timeouts lie between `timeout` and twice
 * that, so the first of four followers waits 1.2 times `timeout`. Its election takes a round trip.
 */
function leaderShare(roundTrip: number, timeout: number, betweenFailures: number): number {
  demandAmount('roundTrip', roundTrip)
  demandAmount('timeout', timeout)
  demand('betweenFailures', betweenFailures, betweenFailures > 0, 'a number above 0')
  return Math.max(0, 1 - (1.2 * timeout + roundTrip) / betweenFailures)
}

/** The time of a replicated write: four one-way trips and a sync, or two if the leader syncs before it sends. */
function writeLatency(oneWay: number, sync: number, leaderSyncsFirst = false): number {
  demandAmount('oneWay', oneWay)
  demandAmount('sync', sync)
  return 4 * oneWay + (leaderSyncsFirst ? 2 : 1) * sync
}

/** The writes a second that a disk allows, with `batch` writes in each sync. */
function writesPerSecond(syncSeconds: number, batch = 1): number {
  demand('syncSeconds', syncSeconds, syncSeconds > 0, 'a number above 0')
  demandWhole('batch', batch, 1)
  return batch / syncSeconds
}

/** The requests that reach a failing service through `layers` layers that each try `tries` times. */
function retries(tries: number, layers: number): number {
  demand('tries', tries, tries >= 1, 'a number of at least 1')
  demandWhole('layers', layers, 0)
  return power(tries, layers)
}

/** The formulas of the page's calculators. Each throws a `RangeError` that names an impossible argument. */
export const calculators = Object.freeze({
  quorum,
  tolerated,
  downtime,
  tail,
  quorumTail,
  tailBudget,
  kthAnswer,
  inProgress,
  machines,
  responseTime,
  storage,
  rolloutBucket,
  leaderShare,
  writeLatency,
  writesPerSecond,
  retries,
})
