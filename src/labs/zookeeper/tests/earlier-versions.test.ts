import { afterEach, expect, it, vi } from 'vitest'
import { faultRun } from '../../../kit/testing/fault-runs.ts'
import { labAt } from '../../../features/definition/versions.ts'
import { plan } from '../checks/fault-plan.testing.ts'
import { lab } from '../lab.ts'
import { since2 } from '../legacy/versions.ts'
import { openConsole } from '../scripting/console.ts'

afterEach(() => vi.restoreAllMocks())

it('the fault plan finds that version 1 sends no vote to a server that connects', () => {
  const failure = () => faultRun(lab, plan, 1, { isHarsh: true, version: '1' }).failure
  expect(failure()).toBe('there is no leader 2 s after a quorum has started')
  vi.spyOn(since2, 'votesOnConnect').mockReturnValue(true)
  expect(failure()).toBeNull()
})

it('the console of version 1 has no help', () => {
  const answer = () => openConsole(labAt(lab, '1')).run('help')
  expect(answer()).toMatch(/^help is not modelled/)
  vi.spyOn(since2, 'consoleHelps').mockReturnValue(true)
  expect(answer()).toMatch(/^ZooKeeper -server/)
})
