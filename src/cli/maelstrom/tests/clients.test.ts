import { expect, it } from 'vitest'
import { Random, stream } from '../../../base/random.ts'
import type { Bridge } from '../bridge.ts'
import { Clients } from '../clients.ts'
import { readTest } from '../options.ts'

it('keeps the rate on a machine that stands still for 0.3 s of every 0.4 s', async () => {
  const bridge = {
    now: 0,
    async sleep(duration: number): Promise<void> {
      const end = bridge.now + duration
      bridge.now = end % 400_000 < 100_000 ? end : Math.ceil(end / 400_000) * 400_000
    },
  }
  const test = readTest([], {
    bin: process.execPath,
    workload: 'echo',
    concurrency: '100',
    rate: '100',
    timeLimit: '20',
  })
  let operations = 0
  // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- only its clock is used
  await new Clients(bridge as Bridge, test).generate(async () => operations++, new Random(stream(1, 'test')))
  expect(operations / 20).toBeCloseTo(100, -1)
})
