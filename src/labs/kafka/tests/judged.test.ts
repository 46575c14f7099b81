import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { wrongAnswersOf } from '../../../engine/timeline/answers-of.ts'
import { Timeline } from '../../../engine/timeline/timeline.ts'
import { readScenarioFile } from '../../../files/scenario/scenario-file.ts'
import { lab } from '../lab.ts'

/** The wrong answers at the end of a built-in scenario, after an edit of its text. */
async function wrongIn(name: string, edit = (text: string) => text): Promise<string[]> {
  const yaml = edit(readFileSync(join(import.meta.dirname, `../scenarios/${name}.yaml`), 'utf8'))
  const read = await readScenarioFile({ kafka: async () => lab }, yaml, 'case.yaml')
  if (!read.ok) throw new Error(read.error)
  const { run, script, until } = read.value.scenario
  const timeline = new Timeline(read.value.lab, run, { script })
  timeline.seek(until)
  return wrongAnswersOf(timeline).map(({ promise, title, note }) => `${promise}: ${title}, ${note}`)
}

it('a record that acks=1 loses is allowed, and one that a bug loses with acks=all breaks a promise', async () => {
  expect(await wrongIn('planned-loss')).toEqual(['allowed: Acknowledged, then lost, “m0”, with acks=1'])
  expect(await wrongIn('last-replica-standing')).toEqual(['broken: Acknowledged, then lost, “m0”, with acks=all'])
  expect(await wrongIn('last-replica-standing', (text) => text.replace(/mistakes: .*/, ''))).toEqual([])
})

it('a crash repeats the processed records or skips the others, unless a transaction covers both', async () => {
  expect(await wrongIn('saved-after-the-work')).toEqual(['m1', 'm2'].map((m) => `allowed: Processed twice, “${m}”`))
  expect(await wrongIn('saved-before-the-work')).toEqual(
    ['m3', 'm4', 'm5'].map((m) => `allowed: Never processed, “${m}”`),
  )
  expect(await wrongIn('saved-with-the-output')).toEqual([])
})

it('only read_uncommitted gives a consumer an aborted record', async () => {
  expect(await wrongIn('intro-transactions')).toEqual([])
  const dirty = await wrongIn('intro-transactions', (text) => text.replace('read_committed,', 'read_uncommitted,'))
  expect(dirty).toContain('allowed: Aborted, but read, “blue left”')
})
