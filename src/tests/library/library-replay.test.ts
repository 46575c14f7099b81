import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { scratch } from '../../cli/tests/netsplit.testing.ts'
import { defaultSetup, freshRun, labs, runScenario, Simulation } from '../../index.ts'

const stored = JSON.parse(
  readFileSync(join(import.meta.dirname, '../../files/saved-runs/library-run-of-d7e1d8a.json'), 'utf8'),
) as { run: object; at: number; fingerprint: string }
const ring = await labs.ring()

it('a simulation names the version of its run, and refuses an unknown one', () => {
  expect(new Simulation(ring, freshRun(ring, defaultSetup(ring, 1))).run.labVersion).toBe(ring.version)
  expect(() => new Simulation(ring, { labVersion: '99' })).toThrow(/^labVersion: expected one of 3, .*found “99”$/)
})

it('a run of an earlier version keeps its rules when it is stored again or restored from a checkpoint', () => {
  const first = new Simulation(ring, { ...stored.run, labVersion: '3' })
  first.advanceTo(500_000)
  const copies = [new Simulation(ring, structuredClone(first.run)), Simulation.from(ring, first.checkpoint())]
  for (const simulation of [first, ...copies]) {
    simulation.advanceTo(stored.at)
    expect([simulation.run.labVersion, simulation.fingerprint()]).toEqual(['3', stored.fingerprint])
  }
})

it('runScenario rejects with the reason of a signal that is already aborted', async () => {
  const scenario = { format: 1, lab: 'raft', title: 'T', seed: 1, until: '1s' }
  await expect(runScenario(scenario, { signal: AbortSignal.abort(new Error('stop')) })).rejects.toThrow('stop')
})

it('installing a fresh clone writes the file that src/index.ts imports', () => {
  const { folder } = scratch()
  cpSync(join(import.meta.dirname, '../../../scripts'), join(folder, 'scripts'), { recursive: true })
  for (const path of ['src/labs/one', 'src/app/learn/gallery']) mkdirSync(join(folder, path), { recursive: true })
  writeFileSync(join(folder, 'src/labs/one/lab.ts'), '')
  execFileSync(process.execPath, [join(folder, 'scripts/package/prepare.mjs')], { env: {} })
  expect(readFileSync(join(folder, 'src/labs.generated.ts'), 'utf8')).toContain("export type LabName = 'one'")
})
