import { afterEach, expect, it, vi } from 'vitest'
import { netsplit, scratch } from '../tests/netsplit.testing.ts'

afterEach(() => vi.restoreAllMocks())

async function hunt(...options: string[]): Promise<{ runs: number; events: number }> {
  return JSON.parse((await netsplit('hunt', 'ping', '--jobs', '1', '--json', ...options)).stdout) as never
}

it('stops after the current seed when --time is up, and goes on from there', { timeout: 60_000 }, async () => {
  const same = ['--seeds', '1..27', '--out', scratch().folder]
  // Each seed takes an hour, and no other time passes.
  let hours = 0
  vi.spyOn(Date, 'now').mockImplementation(() => 3_600_000 * hours++)
  vi.spyOn(performance, 'now').mockImplementation(() => 3_600_000 * Math.max(0, hours - 1))
  expect((await hunt(...same, '--time', '1h30m')).runs).toBe(2)
  vi.restoreAllMocks()
  expect(await hunt(...same)).toEqual(await hunt('--seeds', '1..27'))
})

it.each(['1h30', '1d', 'x1h', '0s'])('refuses --time %s', async (time) => {
  expect((await netsplit('hunt', 'ping', '--time', time)).stderr).toContain('--time: expected a time with its unit')
})
