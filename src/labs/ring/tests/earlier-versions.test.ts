import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { labAt } from '../../../features/definition/versions.ts'
import { lab } from '../lab.ts'
import { since4, since9 } from '../legacy/versions.ts'
import { earlierRun, VERSION_3 } from './earlier-versions.testing.ts'

it.each(VERSION_3)('replays the first recorded run of version 3 with %s', (_, change, fingerprints) => {
  expect(earlierRun(labAt(lab, '3'), 1, change).slice(0, 8)).toBe(fingerprints.slice(0, 8))
})

/** For each switch and version: a seed whose run depends on the switch, and its recorded fingerprint. */
const WITNESSES: Record<keyof typeof since4, Record<3 | 4, [seed: number, fingerprint: string]>> = {
  breaksTiesByValue: { 3: [1, '328383120eb22531'], 4: [1, '556e2c3e664c5ba2'] },
  hasMonotonicStamps: { 3: [3, 'c0c97e4bf73e7734'], 4: [3, 'cbf8bf83c22e7773'] },
  notesLostWrites: { 3: [1, '328383120eb22531'], 4: [1, '556e2c3e664c5ba2'] },
  keepsHintWithoutStandIn: { 3: [1, '328383120eb22531'], 4: [1, '556e2c3e664c5ba2'] },
  triesNextStandIn: { 3: [1, '328383120eb22531'], 4: [1, '556e2c3e664c5ba2'] },
  keepsRingOrder: { 3: [2, '89d37688f1cf1022'], 4: [2, 'a221f59bb08bcbf6'] },
  prefersLaterStatus: { 3: [5, 'a324f915def9ecb7'], 4: [17, '9f4560bcb74bfa30'] },
  reportsAllKeysOnJoin: { 3: [1, '328383120eb22531'], 4: [1, '556e2c3e664c5ba2'] },
  refusesPointlessActions: { 3: [2, '89d37688f1cf1022'], 4: [2, 'a221f59bb08bcbf6'] },
}

/** Switches share seeds, so each recorded run is replayed only once. */
const replayed = new Set<string>()

describe.each(Object.keys(since4) as (keyof typeof since4)[])('the version switch %s', (name) => {
  it.each([3, 4] as const)('changes a recorded run of version %d when it is flipped', (version) => {
    const [seed, recorded] = WITNESSES[name][version]
    const fingerprint = () => earlierRun(labAt(lab, String(version)), seed, { versions: 'lastWrite', racks: 2 })
    if (!replayed.has(recorded)) expect(fingerprint()).toBe(recorded)
    replayed.add(recorded)
    const flipped = vi.spyOn(since4, name).mockReturnValue(version === 3)
    onTestFinished(() => flipped.mockRestore())
    expect(fingerprint()).not.toBe(recorded)
  })
})

const CASSANDRA = { readLevel: 'QUORUM', writeLevel: 'QUORUM', downAfter: 1_000_000, readsAskAll: false } as const

it.each(Object.keys(since9) as (keyof typeof since9)[])('the switch %s changes a recorded run of version 8', (name) => {
  const fingerprint = () => earlierRun(labAt(lab, '8'), 1, CASSANDRA)
  expect(fingerprint()).toBe('c16e3d5b31194f24')
  const flipped = vi.spyOn(since9, name).mockReturnValue(true)
  onTestFinished(() => flipped.mockRestore())
  expect(fingerprint()).not.toBe('c16e3d5b31194f24')
})
