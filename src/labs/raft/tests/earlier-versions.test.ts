import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { labAt } from '../../../features/definition/versions.ts'
import { defaultSetup } from '../../../features/definition/setup.ts'
import { ms } from '../../../base/units.ts'
import { Simulation } from '../../../kernel/simulation.ts'
import { lab } from '../lab.ts'
import { since4 } from '../legacy/versions.ts'
import type { Raft } from '../types.ts'
import { serverState } from '../view-model/observe.ts'
import { recordedRun, VERSION_3 } from './earlier-versions.testing.ts'

it('replays the first 50 recorded runs of version 3 exactly', () => {
  const seen = new Set<string>()
  const earlier = labAt(lab, '3')
  for (const [i, recorded] of VERSION_3.slice(0, 50).entries()) {
    const { fingerprint, notes } = recordedRun(earlier, i + 1)
    expect(fingerprint, `seed ${i + 1}`).toBe(recorded)
    for (const note of notes) seen.add(note)
  }
  expect([...seen]).toEqual(
    expect.arrayContaining(['installedSnapshot', 'transferBegun', 'configCommitted', 'truncated']),
  )
})

/** For each switch and version: a seed whose run depends on the switch, and its recorded fingerprint. */
const WITNESSES: Record<keyof typeof since4, Record<3 | 4, [seed: number, fingerprint: string]>> = {
  commitsQuorumIndex: { 3: [11, 'b471c0adc1057301'], 4: [3, '18edb66a40273614'] },
  hasQuorumTimer: { 3: [2, '0c7e27c50f4147a4'], 4: [2, '087594c10c4d787f'] },
  checksAutomaticChanges: { 3: [773, '6fbe59ab79eb36eb'], 4: [731, 'd68558157b19980a'] },
  transfersToVotersOnly: { 3: [33, '877d0f59331efc51'], 4: [33, '29868c52449e24be'] },
  persistsAppliedConfig: { 3: [3, 'aa164b98125cf23c'], 4: [3, '18edb66a40273614'] },
  cancelsPromotions: { 3: [2135, '8f09a7fe27cf42fd'], 4: [2135, 'd4ec031c3124f343'] },
  resumesPromotions: { 3: [31, '849faf527e6d99b5'], 4: [66, '833cc26bb05fc2ff'] },
  joinsViaAnyServer: { 3: [3, 'aa164b98125cf23c'], 4: [3, '18edb66a40273614'] },
  retriesJoinUntilHeard: { 3: [3, 'aa164b98125cf23c'], 4: [3, '18edb66a40273614'] },
  clearsLeaderId: { 3: [2, '0c7e27c50f4147a4'], 4: [2, '087594c10c4d787f'] },
  detectsLostEntries: { 3: [5, '433802486e2e3892'], 4: [14, '0a5bc479735ac04e'] },
  countsSnapshotReplies: { 3: [9, '50eba3d38c056975'], 4: [9, '76c92414343f72c2'] },
  confirmsReadsInOneRound: { 3: [5, '433802486e2e3892'], 4: [5, 'b64006eb644a8356'] },
}

describe.each(Object.keys(since4) as (keyof typeof since4)[])('the version switch %s', (name) => {
  it.each([3, 4] as const)('changes a recorded run of version %d when it is flipped', (version) => {
    const [seed, recorded] = WITNESSES[name][version]
    const fingerprint = () => recordedRun(labAt(lab, String(version)), seed).fingerprint
    expect(fingerprint()).toBe(recorded)
    const flipped = vi.spyOn(since4, name).mockReturnValue(version === 3)
    onTestFinished(() => flipped.mockRestore())
    expect(fingerprint()).not.toBe(recorded)
  })
})

it.each([
  ['5', 'voter'],
  ['6', null],
])('in version %s, a server that is elected while it asks to join still asks to be: %s', (version, joining) => {
  const run = { setup: defaultSetup<Raft>(lab, 1, 3), commands: [] }
  const simulation = new Simulation<Raft>(labAt(lab, version), run)
  simulation.apply({ type: 'act', process: 'n1', action: { type: 'askToJoin', as: 'voter' } })
  simulation.apply({ type: 'fire', process: 'n1', timer: 'election' })
  simulation.advanceTo(ms(2_000))
  expect(serverState(simulation, 'n1')).toMatchObject({ role: 'leader', joining })
})

it.each([
  ['5', false],
  ['6', true],
])('in version %s, a learner that asks for a vote while it is being removed joins again: %s', (version, joins) => {
  const setup = defaultSetup<Raft>(lab, 1, 4)
  const config = { ...setup.config, initialVoters: 3, configTakesEffect: 'apply' as const }
  const simulation = new Simulation<Raft>(labAt(lab, version), { setup: { ...setup, config }, commands: [] })
  const change = (type: 'addLearner' | 'remove') =>
    ({
      type: 'act',
      process: 'n1',
      action: { type: 'changeConfig', op: 'simple', changes: [{ type, id: 'n4' }] },
    }) as const
  simulation.apply({ type: 'fire', process: 'n1', timer: 'election' })
  simulation.advanceTo(ms(500))
  simulation.apply(change('addLearner'))
  simulation.advanceTo(ms(1_000))
  simulation.apply(change('remove'))
  simulation.apply({ type: 'act', process: 'n4', action: { type: 'askToJoin', as: 'voter' } })
  simulation.advanceTo(ms(4_000))
  expect(serverState(simulation, 'n1')?.config.voters.includes('n4')).toBe(joins)
})
