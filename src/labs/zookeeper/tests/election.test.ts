import { expect, it } from 'vitest'
import { seconds } from '../../../base/units.ts'
import { Simulation } from '../../../kernel/simulation.ts'
import { labAt } from '../../../features/definition/versions.ts'
import { defaultSetup } from '../../../features/definition/setup.ts'
import { lab } from '../lab.ts'
import type { Zoo } from '../types.ts'
import { leaderOf } from '../view-model/states.ts'

/** The leader 1.5 s after some servers start. The early ones have been looking for 105 s. */
function leaderAfter(version: string, servers: number, early: readonly string[], late: readonly string[]) {
  const setup = defaultSetup(lab, 1, servers, { ...lab.defaults.config, topic: 'zab', clients: 1 })
  const run = new Simulation<Zoo>(labAt(lab, version), { setup, commands: [] })
  for (const { id } of run.processes) if (!early.includes(id)) run.apply({ type: 'crash', process: id })
  run.advanceTo(seconds(105))
  for (const process of late) {
    if (early.includes(process)) run.apply({ type: 'crash', process })
    run.apply({ type: 'restart', process })
  }
  run.advanceTo(seconds(106.5))
  return leaderOf(run)
}

it.each([
  ['a worse vote', 3, ['n3'], ['n1'], 'n3'],
  ['a better vote', 3, ['n1'], ['n3'], 'n3'],
  ['two servers waiting', 5, ['n4', 'n5'], ['n1'], 'n5'],
  ['a waiting server that restarts unnoticed', 5, ['n4', 'n5'], ['n4', 'n1'], 'n5'],
])('a late server completes the quorum at once, with %s', (_, servers, early, late, leader) => {
  expect(leaderAfter(lab.version, servers, early, late)).toBe(leader)
})

it('a late server with a worse vote waits for the next resend in version 1', () => {
  expect(leaderAfter('1', 3, ['n3'], ['n1'])).toBeNull()
})
