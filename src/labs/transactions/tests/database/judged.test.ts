import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { wrongAnswersOf } from '../../../../engine/timeline/answers-of.ts'
import { Timeline } from '../../../../engine/timeline/timeline.ts'
import { readScenarioFile } from '../../../../files/scenario/scenario-file.ts'
import { lab } from '../../lab.ts'

it.each([
  ['lost-update', [{ title: 'Lost update', note: 'Read committed allows it', promise: 'allowed' }]],
  ['snapshot-for-serializable', [{ title: 'Write skew', note: 'Serializable forbids it', promise: 'broken' }]],
  ['write-skew-serializable', []],
])('the commit that completes an anomaly is a wrong answer: %s', async (name, wrong) => {
  const yaml = readFileSync(join(import.meta.dirname, `../../scenarios/${name}.yaml`), 'utf8')
  const read = await readScenarioFile({ transactions: async () => lab }, yaml, 'case.yaml')
  if (!read.ok) throw new Error(read.error)
  const { run, script, until } = read.value.scenario
  const timeline = new Timeline(read.value.lab, run, { script })
  timeline.seek(until)
  expect(wrongAnswersOf(timeline)).toMatchObject(wrong)
})
