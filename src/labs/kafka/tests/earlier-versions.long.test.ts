import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { faultRun } from '../../../kit/testing/fault-runs.ts'
import { plan } from '../checks/fault-plan.testing.ts'
import { lab } from '../lab.ts'
import { since2, since3, since4 } from '../legacy/versions.ts'
import { playScenario } from './play.testing.ts'

/** For each switch: a case that depends on it, and its fingerprint in version 1. */
const WITNESSES: Record<keyof typeof since2, [name: string, fingerprint: string]> = {
  clearsElr: ['lowered-minimum-keeps-elr', 'f701d28cd63ed29c'],
  electsPeriodically: ['unclean-switched-on', 'fb3b7e94460534c3'],
  fencesOnShutdown: ['clean-restart-waits', '2b66a8dd6924e6ae'],
  placesOnActiveBrokers: ['new-partition-dead-leader', '5c8a048954fcf524'],
  closesConnections: ['acks-zero-never-finds-the-leader', '70d68f1e16923dce'],
  checksNearFetches: ['near-reader-checks-the-epoch', '8e5ff74332aacf65'],
  ignoresJoiningFollower: ['joining-follower-mistake', '71f02247a06e3ce2'],
  refusesBelowMinIsr: ['position-counts-before-it-is-committed', '692e267f69220ec9'],
  resendsToNewLeader: ['saved-position-has-no-epoch', '3846e02dc09c95af'],
  fetchesMissingMetadata: ['static-member-rebalances', 'a163a932e3effc9c'],
  expiresOnTime: ['delivery-timeout-overrun', 'ff9420431d369af2'],
  sendsFullBatch: ['full-batch-lingers', '10cac78ac5a2ff98'],
  staysFenced: ['fenced-producer-comes-back', 'e8d7e800fc1050a8'],
  knowsRefusedRequests: ['refused-send-is-unknown', 'fc18275e52508c4b'],
  leavesAfterSlowPoll: ['slow-consumer-stays', 'd62488af8f0d927c'],
  finishesPolledRecords: ['polled-records-vanish', '6f1ea4b30d33fe54'],
  savesAllPositions: ['lost-save-is-not-repeated', 'b19e3f288c7e4d63'],
  savesEpoch: ['saved-position-has-no-epoch', '3846e02dc09c95af'],
  recognisesRestarts: ['static-member-rebalances', 'a163a932e3effc9c'],
  extendsFirstRebalance: ['first-rebalance-not-extended', '4f28a6f2fe60e1a5'],
  endsJoinOnTime: ['first-rebalance-on-time', 'e73003cc8d7352ec'],
  repeatsJoinReply: ['first-rebalance-not-extended', '4f28a6f2fe60e1a5'],
  expelsAfterRebalanceTimeout: ['slow-owner-blocks-the-move', '199a6bad004acf81'],
}

it.each(Object.keys(since2) as (keyof typeof since2)[])('flipping %s changes a run of version 1', async (rule) => {
  const [name, recorded] = WITNESSES[rule]
  const yaml = readFileSync(join(import.meta.dirname, 'cases', `${name}.yaml`), 'utf8')
  const fingerprint = async () => (await playScenario(`rules: 1\n${yaml}`)).result.fingerprint
  expect(await fingerprint()).toBe(recorded)
  const flipped = vi.spyOn(since2, rule).mockReturnValue(true)
  onTestFinished(() => flipped.mockRestore())
  expect(await fingerprint()).not.toBe(recorded)
})

it('version 2 appends a record twice after a lost reply, unless keepsWindow is flipped', async () => {
  const yaml = readFileSync(join(import.meta.dirname, 'cases/lost-reply-holds-the-window.yaml'), 'utf8')
  const held = async () => (await playScenario(`rules: 2\n${yaml}`)).result.expectations.map(({ ok }) => ok)
  expect(await held()).toEqual([true, false, true])
  const flipped = vi.spyOn(since3, 'keepsWindow').mockReturnValue(true)
  onTestFinished(() => flipped.mockRestore())
  expect(await held()).toEqual([true, true, true])
})

it.each([
  ['refused-proposal-arrives-again', 'endsProposalWithEpoch'],
  ['late-reply-to-a-proposal', 'endsProposalWithEpoch'],
  ['repeated-proposal-keeps-epochs', 'repeatsSameProposal'],
] as const)('version 3 fails in %s, unless %s is flipped', async (name, rule) => {
  const yaml = readFileSync(join(import.meta.dirname, 'cases', `${name}.yaml`), 'utf8')
  const outcome = async () => (await playScenario(`rules: 3\n${yaml}`)).result.outcome
  expect(await outcome()).toBe('failed')
  const flipped = vi.spyOn(since4, rule).mockReturnValue(true)
  onTestFinished(() => flipped.mockRestore())
  expect(await outcome()).toBe('passed')
})

it('random faults let a follower of version 3 join the ISR without every committed record', () => {
  const failures = (version: string) =>
    [33, 63, 76].flatMap((seed) => faultRun(lab, plan, seed, { version }).failure ?? [])
  expect(failures('3')).toContainEqual(expect.stringContaining('joins the ISR'))
  expect(failures('4')).toEqual([])
})
