import { expect, test } from 'vitest'
import { SECOND } from '../../../base/units.ts'
import { PROGRAM_LAB } from '../../../files/exercise/exercise.ts'
import { storedRuns, visit } from '../../core/controller/runs.testing.ts'
import type { Browser } from '../../core/controller/tab.testing.ts'
import { willOpen } from '../../core/open/pending.ts'
import { replaceProgram, showTestRun } from './edited-run.ts'

const SAVED_MS = 6_000
const EDITS = ['// one', '// two', '// three']

const entries = async (browser: Browser) =>
  (await storedRuns(browser)).map(({ marks, shared }) => ({ marks, config: shared.run.setup.config }))

test('all edits share one entry, and the run from before them keeps its own', async () => {
  const { browser, tab, actAt } = await visit(`?lab=${PROGRAM_LAB}`)
  await actAt(1, 1)
  for (const code of EDITS) {
    replaceProgram(code, tab.page)
    await browser.wait(SAVED_MS)
  }
  expect(await entries(browser)).toMatchObject([
    { marks: [1], config: { code: '// three' } },
    { marks: [1], config: { code: expect.not.stringMatching(/^\/\/ (one|two|three)$/) } },
  ])
})

test('the branches that an edit leaves behind stay stored', async () => {
  const { browser, tab, actAt } = await visit(`?lab=${PROGRAM_LAB}`)
  replaceProgram('// zero', tab.page)
  await browser.wait(0)
  await actAt(2, 1)
  await actAt(1, 2)
  replaceProgram('// one', tab.page)
  await browser.wait(SAVED_MS)
  expect(await entries(browser)).toMatchObject([{ marks: [2] }, { marks: [1, 2] }])
})

test('a test’s run has one entry for all edits, and another once the user has acted in it', async () => {
  const { browser, tab, actAt } = await visit(`?lab=${PROGRAM_LAB}`)
  const show = async (code: string) => {
    const file = {
      format: 1,
      lab: PROGRAM_LAB,
      title: 'A test',
      seed: 1,
      setup: { config: { code } },
      until: '2s',
    } as const
    willOpen(showTestRun(file, tab.page))
    await browser.wait(0)
    tab.page.time.pause()
    tab.page.time.seek(SECOND)
    await browser.wait(SAVED_MS)
  }
  for (const code of EDITS) await show(code)
  expect(await entries(browser)).toMatchObject([{ config: { code: '// three' } }])
  await actAt(1, 1)
  await show('// four')
  expect(await entries(browser)).toMatchObject([{ marks: [] }, { marks: [1] }])
})
