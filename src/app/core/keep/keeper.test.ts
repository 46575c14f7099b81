import { expect, test } from 'vitest'
import { SECOND } from '../../../base/units.ts'
import type { Controller } from '../controller/controller.ts'
import { mark, marksOnScreen, renameSite, restartWith, storedRuns, visit } from '../controller/runs.testing.ts'
import { openLab } from '../open/open-lab.ts'

const SAVED_MS = 2_000
const SITES = '?lab=ring&topic=sites&sandbox'
const SCENARIO = '?scenario=raft/leader-crash'

test.each(['reload', 'discard'] as const)('a change of the view alone is there after a %s', async (way) => {
  const { browser, tab, actAt } = await visit()
  await actAt(1, 1)
  await browser.wait(SAVED_MS)
  const view = { details: true, panel: 'checks', selected: 'n2', speed: 0.5, isAuto: false }
  tab.changeView(view)
  tab[way]()
  await browser.wait(0)
  expect(tab.page.state).toMatchObject(view)
})

test('a tab that is killed in the background has its last action', async () => {
  const { browser, tab, actAt } = await visit()
  await actAt(1, 1)
  tab.discard()
  await browser.wait(0)
  expect(marksOnScreen(tab.page)).toEqual([1])
})

test.each([
  ['a reload', 3],
  ['a reload', 1],
  ['Back', 3],
  ['Back', 1],
])('after %s, commands at %i s that the engine had not answered are as it would have run them', async (way, at) => {
  const outcome = async (isSlow: boolean) => {
    const { browser, tab, actAt } = await visit()
    await actAt(2, 1)
    tab.page.time.seek(at * SECOND)
    await browser.wait(0)
    tab.page.time.step(1)
    await browser.wait(SAVED_MS)
    browser.latencyMs = isSlow ? 700 : 0
    tab.page.dispatch(['n1', 'n2'].map((process) => ({ type: 'crash', process })))
    mark(tab.page, 2)
    await browser.wait(100)
    browser.latencyMs = 0
    if (way === 'Back') {
      await openLab('ring', {}, tab.page)
      tab.go(-1)
    } else tab.reload()
    await browser.wait(SAVED_MS)
    const { run, tree, frame } = tab.page.state
    return { marks: marksOnScreen(tab.page), run, tree, moment: frame?.moment, world: frame?.world }
  }
  const slow = await outcome(true)
  expect(slow.marks).toEqual([1, 2])
  expect(slow).toEqual(await outcome(false))
})

test('a rewind between two unanswered commands loses neither', async () => {
  const { browser, tab, actAt } = await visit()
  await actAt(2, 1)
  browser.latencyMs = 700
  mark(tab.page, 2)
  tab.page.time.seek(SECOND)
  await browser.wait(100)
  mark(tab.page, 3)
  await browser.wait(SAVED_MS)
  expect(marksOnScreen(tab.page)).toEqual([1, 2, 3])
})

test.each([0, SAVED_MS])('a new setting is kept if the user changes the lab after %i ms', async (ms) => {
  const { browser, tab } = await visit()
  restartWith(tab.page, 99)
  await browser.wait(ms)
  await openLab('ring', {}, tab.page)
  tab.reload()
  await browser.wait(0)
  tab.go(-1)
  await browser.wait(0)
  expect(tab.page.state.run?.setup.seed).toBe(99)
})

test('a restart that changes nothing stores nothing', async () => {
  const { browser, tab } = await visit('?lab=raft')
  restartWith(tab.page, tab.page.state.run?.setup.seed ?? 0)
  await browser.wait(SAVED_MS)
  expect(await storedRuns(browser)).toEqual([])
})

test.each([0, SAVED_MS])('a restart %i ms after an action in a scenario leaves its entry whole', async (ms) => {
  const { browser, tab, actAt } = await visit(SCENARIO)
  const { scenario, script } = tab.page.state
  await actAt(1, 1)
  tab.page.time.play()
  await browser.wait(ms)
  restartWith(tab.page, 99)
  await browser.wait(SAVED_MS)
  expect((await storedRuns(browser)).filter(({ marks }) => marks.length > 0)).toMatchObject([
    { title: scenario?.title, shared: { plan: { script } } },
  ])
})

test('a run keeps its one entry when it gets new names', async () => {
  const { browser, tab, actAt } = await visit(SITES)
  await actAt(1, 1)
  for (const name of ['Oslo', 'Lima']) {
    renameSite(tab.page, name)
    await browser.wait(SAVED_MS)
  }
  const stored = await storedRuns(browser)
  expect(stored.map(({ marks, shared }) => [marks, shared.run.setup.sites?.[0]?.name])).toEqual([[[1], 'Lima']])
})

test.each(['?lab=raft&sandbox', SITES, SCENARIO])(
  'a duplicated tab of %s adds an entry by an action, but not by playing',
  async (address) => {
    const { browser, tab, actAt } = await visit(address)
    await actAt(0.1, 1)
    await browser.wait(SAVED_MS)
    const copy = tab.duplicate()
    await browser.wait(0)
    const marksAfter = async (step: (page: Controller) => void) => {
      step(copy.page)
      await browser.wait(2 * SAVED_MS)
      return (await storedRuns(browser)).map(({ marks }) => marks.join()).toSorted()
    }
    expect(await marksAfter(({ time }) => time.seek(5 * SECOND))).toEqual(['1'])
    expect(await marksAfter((page) => mark(page, 2))).toEqual(['1', '1,2'])
  },
)

/** Makes a change, and reloads before the engine has answered it. */
async function reloadAfter(change: (page: Controller) => void, { browser, tab }: Awaited<ReturnType<typeof visit>>) {
  await browser.wait(SAVED_MS)
  browser.latencyMs = 700
  change(tab.page)
  await browser.wait(100)
  browser.latencyMs = 0
  tab.reload()
  await browser.wait(SAVED_MS)
}

test('a restart survives a reload before its first frame', async () => {
  const shown = await visit()
  const { browser, tab, actAt } = shown
  await actAt(1, 1)
  await reloadAfter((page) => restartWith(page, 99), shown)
  const { run, frame, lab, notices } = tab.page.state
  expect([run?.setup.seed, frame?.moment.at, notices.bad]).toEqual([99, lab?.engine.defaults.opensAt, null])
  expect((await storedRuns(browser)).map(({ marks }) => marks)).toEqual([[], [1]])
})

test('new names survive a reload before their first frame', async () => {
  const shown = await visit(SITES)
  const { browser, tab, actAt } = shown
  await actAt(1, 1)
  const moment = tab.page.state.frame?.moment
  await reloadAfter((page) => ['Oslo', 'Lima'].forEach((name) => renameSite(page, name)), shown)
  expect([tab.page.state.run?.setup.sites?.[0]?.name, tab.page.state.frame?.moment]).toEqual(['Lima', moment])
  expect((await storedRuns(browser)).map(({ marks }) => marks)).toEqual([[1]])
})

test('a reload during an undo brings back the run that was on screen, with its future', async () => {
  const shown = await visit()
  const { browser, tab, actAt } = shown
  await actAt(2, 1)
  await actAt(4, 2)
  tab.page.time.seek(SECOND)
  await reloadAfter(({ client }) => client.turnBack('undo'), shown)
  await actAt(1, 3)
  await browser.wait(SAVED_MS)
  expect((await storedRuns(browser)).map(({ marks }) => marks)).toEqual([[1, 2, 3]])
})
