import { describe, expect, it } from 'vitest'
import { lostWrites } from '../../../engine/outcome/losses.ts'
import type { ReadBack } from '../../../kit/testing/read-back.ts'
import { oracleCases } from './cases.testing.ts'
import { lossesWithoutFaults, MOST_UNREAD, oracleRun } from './oracle.testing.ts'

/** The friends do not hear of each other's plans, and discovery's moves restore snapshots. */
const LOSES_WITHOUT_FAULTS = /^(clocks conflicts|discovery)/

const cases = await oracleCases()

describe.each(cases.flatMap(({ id, subject }) => (subject ? [[id.split(' ')[0], id, subject] as const] : [])))(
  'the %s lab, %s',
  (_, id, subject) => {
    it('counts as lost exactly the writes that cannot be read back', async () => {
      const sum = { keys: 0, unread: 0 }
      for (const seed of [1, 2, 3, 4, ...(FOUND[id] ?? [])]) {
        const { faults, keys, unread } = await oracleRun(subject, seed)
        expect(faults, `npm run oracle -- ${id} --seeds 1 --from ${seed}`).toEqual([])
        sum.keys += keys
        sum.unread += unread
      }
      // A key that cannot be read decides nothing, so too many of them would let any ledger pass.
      expect(sum.unread / sum.keys, 'the share of keys that could not be read').toBeLessThanOrEqual(MOST_UNREAD)
    })

    it.runIf(!LOSES_WITHOUT_FAULTS.test(id))('loses none of several writes that overlap', async () => {
      expect(await lossesWithoutFaults(subject, 1)).toEqual([])
    })
  },
)

it('the generals lab does not say that nothing is lost while its replicas are split 2 to 2', async () => {
  const subject = cases.find(({ id }) => id === 'generals pbft')?.subject ?? expect.fail('no such topic')
  const { timeline } = await oracleRun(subject, 1106)
  expect(timeline.ledger.unsureKeys).toEqual(['y'])
  expect(lostWrites(timeline).grade).toBe('not checked')
})

it('the ring lab counts the lost writes of read replicas that had stopped comparing their copies', async () => {
  const subject = cases.find(({ id }) => id === 'ring copies')?.subject ?? expect.fail('no such topic')
  const { readBack } = subject
  const write: ReadBack['write'] = (run, random, value) => {
    run.apply({ type: 'configure', config: { layout: 'replicas', antiEntropyInterval: 0 } })
    readBack.write(run, random, value)
  }
  for (const seed of [3, 6])
    expect(await oracleRun({ ...subject, readBack: { ...readBack, write } }, seed)).toMatchObject({
      faults: [],
      unread: 0,
    })
})

/** Seeds on which the oracle has found a fault. */
const FOUND: Record<string, number[]> = {
  'raft consensus': [633, 931, 944, 991],
  'generals pbft': [1106],
  'discovery dns': [410, 421],
  'ring hashing': [412],
  'ring copies': [405],
  'ring market': [18, 69],
}
