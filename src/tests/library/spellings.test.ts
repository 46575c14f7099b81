import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { must } from '../../base/assert.ts'
import { parseShare, parseTimeRange, parseWhole } from '../../base/typed/amounts.ts'
import { DELAY_PATTERN, SHARE_PATTERN, TIME_PATTERN } from '../../base/typed/patterns.ts'
import { formatDuration, formatInstant, parseDuration } from '../../base/units.ts'
import { labsOnDisk } from '../../cli/loaders.ts'
import { rangeText } from '../../features/survey/comparisons.ts'
import { readScenario } from '../../files/scenario/scenario.ts'
import { runScenario } from '../../index.ts'
import { percent } from '../../kit/text.ts'

const time = fc.oneof(fc.nat(2000), fc.nat(2_000_000), fc.nat(2_000_000_000))

it('reads every time, range and count that is printed', async () => {
  await fc.assert(
    fc.property(time, time, (min, length) => {
      const max = min + length
      expect(parseTimeRange(rangeText(min, max))).toEqual({ min, max })
      expect(rangeText(min, max)).toMatch(DELAY_PATTERN)
      expect(parseWhole(max.toLocaleString('en'))).toBe(max)
      for (const print of [formatDuration, formatInstant]) {
        const read = must(parseDuration(print(min)), 'a time')
        expect(Math.abs(read - min)).toBeLessThanOrEqual(print === formatInstant ? 500 : min / 200)
        expect(print(min)).toMatch(TIME_PATTERN)
        expect(parseTimeRange(`${print(min)} to ${print(max)}`)?.min).toBe(read)
      }
    }),
  )
})

it('reads every share that is printed', async () => {
  await fc.assert(
    fc.property(fc.nat(100_000), (count) => {
      const text = percent(count / 100_000, 3)
      expect(parseShare(text)).toBeCloseTo(count / 100_000, 12)
      expect(text).toMatch(SHARE_PATTERN)
    }),
  )
})

const file = (setup: object, commands: object[] = []) => ({
  format: 1,
  lab: 'raft',
  title: 'Spellings',
  seed: 1,
  until: '600ms',
  setup,
  script: [{ at: '10ms', do: commands }],
})

it('gives a file one fingerprint in every spelling', async () => {
  const plain = file(
    {
      network: { loss: 0.01, duplication: 0.05, latency: { uniform: ['20ms', '30ms'] } },
      disk: { sync: { uniform: ['1ms', '2ms'] } },
      workload: { readShare: 0.25 },
      config: { electionTimeoutMax: '1s' },
    },
    [{ loss: 'n1 > n2 50%' }, { clock: 'n1 -1500ms' }, { clock: 'n2 -0.5%' }, { workload: { readShare: 0.75 } }],
  )
  const printed = file(
    {
      network: { loss: '1%', duplication: '5 %', latency: '20ms..30ms' },
      disk: { sync: '1–2 ms' },
      workload: { readShare: '25%' },
      config: { electionTimeoutMax: '1,000 ms' },
    },
    [{ loss: 'n1 > n2 .5' }, { clock: 'n1 −1,500 ms' }, { clock: 'n2 −.5 %' }, { workload: { readShare: '75 %' } }],
  )
  expect((await runScenario(printed)).fingerprint).toBe(must((await runScenario(plain)).fingerprint, 'a fingerprint'))
})

it('takes a range in a verb, as in the setup', async () => {
  const [one, other, fixed] = await Promise.all(
    ['5ms..9ms', '5–9 ms', '5ms'].map((delay) =>
      runScenario(file({}, [{ latency: `all ${delay}` }, { bandwidth: '90,000 B/s' }])),
    ),
  )
  expect(one?.fingerprint).toBe(other?.fingerprint)
  expect(one?.fingerprint).not.toBe(fixed?.fingerprint)
})

it.each([
  [{ loss: '101%' }, 'loss: expected a share'],
  [{ loss: 5 }, 'loss: expected a share'],
  [{ latency: '30..20ms' }, 'the smaller time first'],
  [{ latency: '1,2,3ms' }, 'latency: expected a time'],
])('refuses %j in a file', async (network, why) => {
  expect(await readScenario(labsOnDisk(), file({ network }))).toMatchObject({ error: expect.stringContaining(why) })
})
