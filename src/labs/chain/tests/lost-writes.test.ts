import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { lostWrites } from '../../../engine/outcome/losses.ts'
import { Timeline } from '../../../engine/timeline/timeline.ts'
import { readScenarioFile } from '../../../files/scenario/scenario-file.ts'
import { lab } from '../lab.ts'

it.each([
  ['shipped-too-early', '1 acknowledged write is lost (payment of 10 coins)'],
  ['six-confirmations', 'no acknowledged write is lost'],
])('counts a payment that the merchant has accepted and an attacker has undone: %s', async (name, says) => {
  const yaml = readFileSync(join(import.meta.dirname, `../scenarios/${name}.yaml`), 'utf8')
  const read = await readScenarioFile({ chain: async () => lab }, yaml, 'case.yaml')
  if (!read.ok) throw new Error(read.error)
  const { run, script, until } = read.value.scenario
  const timeline = new Timeline(read.value.lab, run, { script })
  timeline.seek(until)
  expect(lostWrites(timeline).says).toBe(says)
})
