import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { parse } from 'yaml'
import type * as Library from '../../src/index.ts'
import { builtIn, labsOnPage } from '../support/built-in.ts'
import { expect, test } from '../support/lab-page.ts'
import { LEAST_PX, legibilityFindings, MOST_CONTROLS_IN_FREE_PLAY } from '../support/legibility.ts'
import { must } from '../../src/base/assert.ts'
import { parseDuration } from '../../src/base/units.ts'
import { isTestedInFull, oneIn } from '../../src/kit/testing/exhaustive.testing.ts'

/** The built library runs twice as fast as its source does under Playwright's compiler. */
const LIBRARY = new URL('../../dist-node/index.js', import.meta.url).href

/** A program unfolds all controls. A scenario adds *Back*, *Next*, *Why?* and the mark of a broken property. */
const MOST_CONTROLS = MOST_CONTROLS_IN_FREE_PLAY + 4

/** Measures the open scenario at its middle and its end. */
async function expectLegible(page: Page, id: string, until: string): Promise<void> {
  const end = must(parseDuration(until), `the until of ${id}`) / 1000
  for (const ms of [end / 2, end]) {
    await page.evaluate(async (to) => void (await window.netsplit.seek(to)), ms)
    expect.soft(await legibilityFindings(page, LEAST_PX, MOST_CONTROLS), `${id} at ${ms} ms`).toEqual([])
  }
}

for (const name of labsOnPage) {
  test(`the scenarios of the ${name} lab are legible, and end as in Node @firefox @${name} @release`, async ({
    lab,
    page,
    browserName,
  }) => {
    test.slow()
    const { runScenario } = (await import(LIBRARY)) as typeof Library
    const open = (id: string) => page.evaluate(async (scenario) => void (await window.netsplit.open(scenario)), id)
    if (browserName === 'chromium') await page.emulateMedia({ reducedMotion: 'reduce' })
    await page.setViewportSize({ width: 1280, height: 720 })
    await lab.open(`?lab=${name}`)
    for (const { id, path } of oneIn(isTestedInFull(name) ? 4 : 12, builtIn(name, 'scenarios'))) {
      // JSON is YAML, too.
      const file = parse(readFileSync(path, 'utf8')) as { until: string }
      // The other runs of the evidence have expectations that are not those of the page's run.
      const own = Object.fromEntries(Object.entries(file).filter(([key]) => key !== 'evidence'))
      const result = await runScenario(own, { strict: true })
      expect(result.warnings, id).toBeUndefined()
      await open(id)
      // An opening story is measured at its beats, in `page/legible.spec.ts`.
      if (browserName === 'chromium' && !('beats' in file && id.includes('/intro'))) {
        await expectLegible(page, id, file.until)
        if ('beats' in file) await open(id)
      }
      // A story in beats waits for its reader, and ends in its last run.
      if ('beats' in file) while ((await page.evaluate(() => window.netsplit.nextBeat())) !== null);
      const expected = result.runs?.at(-1) ?? result
      const end = await lab.seek(expected.simulatedMs)
      // A run on the page never ends, so an `always` clause that Node decides at the end stays open. No other may.
      const seen = (end.expectations as { ok: boolean | null }[]).map(
        ({ ok }, k) => ok ?? (expected.expectations[k]?.atMs === expected.simulatedMs ? true : null),
      )
      if ('beats' in file) {
        // The checks of beats are no expectations of the page's run.
        expect({ id, fingerprint: await lab.fingerprint() }).toEqual({ id, fingerprint: expected.fingerprint })
        continue
      }
      expect({ id, fingerprint: await lab.fingerprint(), violations: end.violations.length, seen }).toEqual({
        id,
        fingerprint: expected.fingerprint,
        violations: expected.violations.length,
        seen: expected.expectations.map(({ ok }) => ok),
      })
    }
  })
}

test('opens a scenario by its name from a test, at its start', async ({ lab, page }) => {
  await lab.open()
  const snapshot = await page.evaluate(() => window.netsplit.open('raft/leader-crash'))
  expect(snapshot).toMatchObject({ lab: 'raft', atMs: 0, playing: false, commands: [] })
})

test('refuses a bad scenario in a sentence, and the run on screen goes on', async ({ lab, page }) => {
  await lab.open()
  const before = await lab.advance(100)
  const error = await page.evaluate(() =>
    window.netsplit
      .open({ format: 1, lab: 'raft', title: 'T', seed: 1, until: '1s', colour: 'red' })
      .catch((e: Error) => e.message),
  )
  expect(error).toContain('colour')
  await expect(page.getByRole('alert')).toContainText('colour')
  expect((await lab.advance(100)).atMs).toBeCloseTo(before.atMs + 100, 0)
})

test('is picked from the list by keyboard @release', async ({ lab, page }) => {
  await lab.open()
  await page.getByRole('button', { name: /^Lab:/ }).press('Enter')
  await page.getByRole('menuitem', { name: 'Questions it answers…' }).press('Enter')
  await page.getByRole('button', { name: /^All \d+ questions/ }).press('Enter')
  await page.locator('a[href="?scenario=raft/leader-isolated"]').press('Enter')
  await expect.poll(async () => (await lab.state()).seed).toBe(1)
  await lab.until('there is a stale leader')
  await lab.advance(1)
  await expect(lab.caption).toContainText('Two servers now think they lead.')
})
