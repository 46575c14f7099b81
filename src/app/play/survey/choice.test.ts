import { expect, test } from 'vitest'
import { must } from '../../../base/assert.ts'
import { SECOND } from '../../../base/units.ts'
import { labsOnDisk } from '../../../cli/loaders.ts'
import { planSurvey, questionOf } from '../../../features/survey/plan.ts'
import { sandboxRun } from '../../../files/survey/sandbox.ts'
import { type Choice, completed, ownRow, runsAfter } from './choice.ts'

test('My run has a row for a value that the user chose on the way, and every row keeps its own', async () => {
  const labs = labsOnDisk()
  const lab = await must(labs['ring'], 'the ring')()
  const commands = [{ n: 5 }, { w: 5, r: 1 }].map((config, i) => ({
    at: i * SECOND,
    within: 0,
    command: { type: 'configure', config } as const,
  }))
  const run = { ...(await sandboxRun(labs, lab)), commands }
  const measure = { metric: 'messages', script: [], until: 5 * SECOND }
  const question = await questionOf(lab, measure)
  if (!question.ok) throw new Error(question.error)
  const choice = completed(lab, question.value, { run, measure, compare: 'w' })
  expect(choice.rows).toEqual(['1', '2', '3', '5'].map((w) => ({ w })))
  const plan = await planSurvey(lab, { ...choice, seeds: { first: 1, last: 1 } })
  if (!plan.ok) throw new Error(plan.error)
  expect(ownRow({ lab, choice, plan: plan.value })).toBe(3)
  const own = plan.value.rows.at(-1)?.job.run
  expect(own?.setup.config).toMatchObject({ n: 5, w: 5 })
  expect(own?.commands.map(({ command }) => command)).toEqual([{ type: 'configure', config: { r: 1 } }])
})

test('a changed chart keeps the chosen number of runs, unless its clusters become large', async () => {
  const labs = labsOnDisk()
  const job = { run: await sandboxRun(labs, await must(labs['gossip'], 'gossip')()), measure: { survey: 'rounds' } }
  const chart = (servers: number, runs = 0): Choice => ({
    ...job,
    compare: 'servers',
    rows: [{ servers: `${servers}` }],
    runs,
  })
  expect(runsAfter(chart(5, 1000), job, chart(9))).toBe(1000)
  expect(runsAfter(chart(5, 1000), job, chart(500))).toBe(20)
  expect(runsAfter(chart(500, 20), job, chart(5))).toBe(100)
  expect(runsAfter(chart(500, 20), { ...job, runs: 100 }, chart(500))).toBe(100)
})
