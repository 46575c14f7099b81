import { afterEach, describe, expect, it, vi } from 'vitest'
import { casesOf, runCase } from '../../../tests/labs/support/cases.testing.ts'
import { since2 } from '../legacy/versions.ts'

const failures = async (name: string, rules?: number): Promise<string[]> => {
  const { expectations, violations } = (await runCase('discovery', name, rules)).result
  return [...expectations.filter(({ ok }) => !ok), ...violations].map(({ text }) => text)
}

describe.each(casesOf('discovery'))('the case %s', (name) => {
  it('passes', async () => expect(await failures(name)).toEqual([]))
  it('fails in version 1', async () => expect(await failures(name, 1)).not.toEqual([]))
})

/** `keepsAddressesValid` matters only after hundreds of starts, which race.test.ts makes. */
const NEEDED_BY: Record<Exclude<keyof typeof since2, 'keepsAddressesValid'>, string> = {
  startsFromDisk: 'wiped-registry-is-empty',
  startsWarmWithLeases: 'config-file-with-leases',
  keepsFile: 'file-survives-restart',
  restoreKeepsIndex: 'change-after-restore',
  forgetsIndexOnError: 'watcher-forgets-index',
  leavesSilentServer: 'questions-go-elsewhere',
  relaysAnswers: 'answer-through-follower',
  syncsWhenServerReturns: 'agents-refill-catalogue',
  ordersRegistrations: 'late-deregistration',
  keepsLeaseServer: 'leases-outlive-a-minority',
  usesEtcdTimes: 'etcd-election-time',
  electsOnlyWithLeases: 'eureka-elects-nobody',
  backendsStartUp: 'backends-start-up',
  hostsRetry: 'dhcp-repeats-request',
  hostsPersist: 'token-survives-restart',
  cleansUpAppliedPlan: 'clean-up-spares-current-plan',
}

describe('each switch of version 2', () => {
  afterEach(() => vi.restoreAllMocks())

  it.each(Object.entries(NEEDED_BY))('%s is needed by the case %s', async (name, needing) => {
    vi.spyOn(since2, name as keyof typeof since2).mockReturnValue(false)
    expect(await failures(needing)).not.toEqual([])
  })
})

it('needs version 3 to report to a leader whose successor is down', async () => {
  expect(await failures('report-reaches-new-leader', 2)).not.toEqual([])
})

it('tells each question and its answer', async () => {
  const { stories } = await runCase('discovery', 'questions-go-elsewhere')
  expect(stories.map(({ text }) => text).filter((text) => text.startsWith('c1 '))).toEqual([
    'c1 asks r1 where foo is.',
    'c1 gets no answer.',
    'c1 asks r2 to write foo/limit = 5.',
    'c1 gets the answer: ok.',
    'c1 asks r2 where foo is.',
    'c1 gets the answer: 10.0.0.11, 10.0.0.12, 10.0.0.13 (r2, index 1).',
  ])
})
