import { expect, test } from 'vitest'
import { takenBack } from '../../../kit/testing/power-failures.ts'
import { plan } from '../checks/fault-plan.testing.ts'
import { lab } from '../lab.ts'
import type { Zoo } from '../types.ts'

const SEEDS = [1, 2, 3]

function claims({ servers }: Zoo['view'], server: string): string[] {
  const { epoch, promised, log = [] } = servers.find(({ id }) => id === server) ?? {}
  return [`epoch ${epoch}`, `promised ${promised}`, ...log.map(({ zxid }) => `logged ${zxid}`)]
}

test('a power failure takes back no epoch or log entry that the stage shows', () => {
  const { lost, tested } = takenBack(lab, plan, { seeds: SEEDS, claims })
  expect(lost.slice(0, 3)).toEqual([])
  expect(tested).toBeGreaterThan(200)
})
