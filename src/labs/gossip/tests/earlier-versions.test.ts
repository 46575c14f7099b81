import { afterEach, describe, expect, it, vi } from 'vitest'
import { seconds } from '../../../base/units.ts'
import { Simulation } from '../../../kernel/simulation.ts'
import type { Seen } from '../../../features/definition/parts/predicate.ts'
import { defaultSetup } from '../../../features/definition/setup.ts'
import { labAt } from '../../../features/definition/versions.ts'
import { type GossipConfig, noMistakes } from '../protocol/config.ts'
import { earlierRun } from './earlier-runs.testing.ts'
import { lab } from '../lab.ts'
import { since3 } from '../legacy/versions.ts'
import type { Gossip } from '../types.ts'

/** Fingerprint prefixes of seeds 1 to 8, recorded with version 2. */
const VERSION_2: [what: string, change: Partial<GossipConfig>, fingerprints: string][] = [
  ['defaults', {}, '8e2def0e 7b2e625a 1f5b798b ebb14dab 9b721711 8651babf 19b1ed5f 299fffa0'],
  [
    'plain SWIM',
    { localHealth: false, dynamicSuspicion: false, buddySystem: false },
    '07902042 9b54096b 4c35ba3e c8ffc8fa 771d88a3 5b0fdc07 20271ebc a9627c7f',
  ],
  [
    'servers that join',
    { bootstrap: 'join', joinRetry: seconds(3) },
    'd38c2608 0663b9e8 b5d4602f 903137d3 8f2b3569 a7016dcd 96f42c83 e0789b4e',
  ],
  [
    'Serf calls back',
    { reconnectInterval: seconds(4) },
    'bfea7dd8 977610e8 bad08db4 cd00388e 96cafc50 e0afd38f 1f7c1aca eba64552',
  ],
  ['push', { rumourMode: 'push' }, '8e2def0e 092dd29a aacc7bac 777e5620 023ff3a7 787713ee c575eebe 9bd33e80'],
  ['push-pull', { rumourMode: 'push-pull' }, 'd41629f0 38f76dec e10b6d59 c3637a17 074f2930 27145e0a a9147157 18a2ca45'],
  [
    'datagrams alone',
    { streamProbe: false, indirectChecks: 1 },
    'ad84d876 01dacd88 9fdce42c 004d8de4 a1150836 b31e1bf4 3e046f67 f9b7e3b8',
  ],
  [
    'noRefutation',
    { mistakes: { ...noMistakes, noRefutation: true } },
    '1b4ed64b 601198a7 1f5b798b f326c92a e184ed3c 58f34c0e 7c9832e2 10211487',
  ],
  [
    'noIndirectProbes',
    { mistakes: { ...noMistakes, noIndirectProbes: true } },
    'efe495ee b13c1c43 9fdce42c 3b980dde 20ef8482 8fcdd286 9422f3fe ceb810f9',
  ],
  [
    'raiseOthers',
    { mistakes: { ...noMistakes, raiseOthers: true } },
    '8e2def0e 7b2e625a 1f5b798b c582aee5 94e84e8f ba1fdee3 85c91a31 d9f28ece',
  ],
  [
    'pushPullKills',
    { mistakes: { ...noMistakes, pushPullKills: true } },
    '8e2def0e 7b2e625a 1f5b798b 822f45d9 0d623a0e 4ab31356 19b1ed5f da2aa51c',
  ],
  [
    'noRetransmitLimit',
    { mistakes: { ...noMistakes, noRetransmitLimit: true } },
    'b89e0c33 45854518 e912be68 4d2528ba 51081277 c0b929dc 4687b895 25a6f5ff',
  ],
  [
    'probeAtRandom',
    { mistakes: { ...noMistakes, probeAtRandom: true } },
    'cb34a703 da19c9b3 ae556329 6c3d8ec3 859dad8a 448b833c 3f5e1c26 4b8ab853',
  ],
  [
    'believeOldNews',
    { mistakes: { ...noMistakes, believeOldNews: true } },
    '8e2def0e 7b2e625a 1f5b798b f4567305 3eb903df 8651babf da58b3a7 807ed2b8',
  ],
  [
    'waitForConfirmation',
    { mistakes: { ...noMistakes, waitForConfirmation: true } },
    '39210357 c34abfbc d3789bc5 ebb14dab 9b721711 8651babf 8265bbe7 55ac7468',
  ],
]

describe('A run that was made by version 2', () => {
  it.each(VERSION_2)('unfolds as it did, with %s', { timeout: 60_000 }, (_, change, fingerprints) => {
    const before = labAt(lab, '2')
    const seeds = fingerprints.split(' ').map((_, i) => i + 1)
    expect(seeds.map((seed) => earlierRun(before, seed, change).slice(0, 8)).join(' ')).toBe(fingerprints)
  })
})

/** Whether the condition holds in version 2 when the only server that believes a live one dead is paused. */
function countsPausedBeliever(): boolean {
  const simulation = new Simulation(labAt(lab, '2'), { setup: defaultSetup(lab, 1, 2), commands: [] })
  simulation.apply({ type: 'crash', process: 'g2' })
  simulation.advanceTo(seconds(15))
  simulation.apply({ type: 'pause', process: 'g1' })
  simulation.apply({ type: 'restart', process: 'g2' })
  const predicate = lab.predicates.find(({ says }) => says.startsWith('A running, paused or stalled server believes'))
  return predicate?.holds(simulation, [], {} as Seen) ?? true
}

describe('each switch of version 3', () => {
  afterEach(() => vi.restoreAllMocks())

  const switches = Object.keys(since3) as (keyof typeof since3)[]
  it.each(switches.filter((name) => name !== 'countsPausedBelievers'))('changes a recorded run: %s', (name) => {
    vi.spyOn(since3, name).mockReturnValue(true)
    const changesRun = VERSION_2.some(([, change, fingerprints]) =>
      fingerprints.split(' ').some((recorded, i) => !earlierRun(labAt(lab, '2'), i + 1, change).startsWith(recorded)),
    )
    expect(changesRun).toBe(true)
  })

  it('changes a condition: countsPausedBelievers', () => {
    expect(countsPausedBeliever()).toBe(false)
    vi.spyOn(since3, 'countsPausedBelievers').mockReturnValue(true)
    expect(countsPausedBeliever()).toBe(true)
  })
})

it.each([
  ['3', 'up'],
  ['4', 'down'],
])('in version %s, a server that has left is %s', (version, status) => {
  const simulation = new Simulation(labAt(lab, version), { setup: defaultSetup(lab, 1, 3), commands: [] })
  simulation.apply({ type: 'act', process: 'g3', action: { type: 'leave' } })
  simulation.advanceTo(seconds(6))
  expect(simulation.status('g3')).toBe(status)
})

it.each([
  ['5', 3],
  ['6', 1],
])('in version %s, the only seed knows %d members after it was forgotten and restarts', (version, known) => {
  const setup = defaultSetup(lab, 1, 3, { ...lab.defaults.config, seeds: 1 })
  const simulation = new Simulation(labAt(lab, version), { setup, commands: [] })
  simulation.apply({ type: 'crash', process: 'g1' })
  simulation.advanceTo(seconds(100))
  simulation.apply({ type: 'restart', process: 'g1' })
  simulation.advanceTo(seconds(140))
  expect(simulation.state('g1')?.members.known).toBe(known)
  expect(simulation.state('g1')?.phase).toBe('member')
})

function startAt(version: string, config: Partial<GossipConfig> = {}): Simulation<Gossip> {
  const setup = defaultSetup(lab, 1, 3, { ...lab.defaults.config, ...config })
  return new Simulation(labAt(lab, version), { setup, commands: [] })
}

describe.each([
  ['6', false],
  ['7', true],
])('in version %s', (version, isFixed) => {
  it(`a health score returns to 0 after local health is switched off: ${isFixed}`, () => {
    const simulation = startAt(version)
    simulation.apply({ type: 'stall', process: 'g1' })
    simulation.advanceTo(seconds(4))
    expect(simulation.state('g1')?.score).toBeGreaterThan(0)
    simulation.apply({ type: 'configure', config: { localHealth: false } })
    simulation.apply({ type: 'resume', process: 'g1' })
    simulation.advanceTo(seconds(30))
    expect(simulation.state('g1')?.score === 0).toBe(isFixed)
  })

  it(`a server joins after retries are switched on: ${isFixed}`, () => {
    const simulation = startAt(version, { joinRetry: 0 })
    simulation.advanceTo(seconds(1))
    simulation.apply({ type: 'join', process: { id: 'g4', role: 'server' } })
    simulation.apply({ type: 'cut', links: ['g1', 'g2', 'g3'].map((to) => ({ from: 'g4', to })) })
    simulation.apply({ type: 'mend', links: simulation.cuts() })
    simulation.apply({ type: 'configure', config: { joinRetry: seconds(2) } })
    simulation.advanceTo(seconds(40))
    expect(simulation.state('g4')?.phase === 'member').toBe(isFixed)
  })

  it(`a new server gossips that it is alive: ${isFixed}`, () => {
    const simulation = startAt(version)
    simulation.advanceTo(seconds(1))
    simulation.apply({ type: 'join', process: { id: 'g4', role: 'server' } })
    expect(simulation.state('g4')?.news.has({ type: 'alive', node: 'g4', incarnation: 1 })).toBe(isFixed)
  })

  it(`fixed members refuse a new server: ${isFixed}`, () => {
    const simulation = startAt(version, { detector: 'ring' })
    simulation.apply({ type: 'join', process: { id: 'g4', role: 'server' } })
    expect(simulation.has('g4')).toBe(!isFixed)
  })

  it(`all ask as soon as pull is switched on: ${isFixed}`, () => {
    const simulation = startAt(version)
    simulation.advanceTo(seconds(1))
    simulation.apply({ type: 'configure', config: { rumourMode: 'pull' } })
    expect(simulation.ids('server').every((id) => simulation.state(id)?.asking)).toBe(isFixed)
  })

  it(`a server that is added at 0 s is known within a second: ${isFixed}`, () => {
    const simulation = startAt(version)
    simulation.apply({ type: 'join', process: { id: 'g4', role: 'server' } })
    simulation.advanceTo(seconds(1))
    expect(simulation.state('g1')?.members.get('g4') !== undefined).toBe(isFixed)
  })
})
