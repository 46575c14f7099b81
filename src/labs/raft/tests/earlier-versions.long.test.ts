import { expect, it } from 'vitest'
import { labAt } from '../../../features/definition/versions.ts'
import { lab } from '../lab.ts'
import { recordedRun, VERSION_3 } from './earlier-versions.testing.ts'

it('replays all recorded runs of version 3 exactly', () => {
  expect(VERSION_3.map((_, i) => recordedRun(labAt(lab, '3'), i + 1).fingerprint)).toEqual(VERSION_3)
})
