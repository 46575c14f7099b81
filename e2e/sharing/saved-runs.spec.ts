import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '../support/lab-page.ts'
import { oneIn } from '../../src/kit/testing/exhaustive.testing.ts'

/** Runs as each release wrote them. The unit tests of `src/files/saved-runs` open them in Node. */
const SAVED = join(import.meta.dirname, '../../src/files/saved-runs/saved')

interface SavedLink {
  name: string
  fingerprint?: string
  link: string
}

/** Formats 3 and 4 hold two runs. */
const isComparison = ({ link }: SavedLink): boolean => /^#run=[34]\./.test(link)

for (const release of readdirSync(SAVED)) {
  const links = JSON.parse(readFileSync(join(SAVED, release, 'links.json'), 'utf8')) as SavedLink[]

  test(`links that were made by ${release} open as they were @release`, async ({ lab, page }) => {
    const runs = links.filter((link) => !isComparison(link))
    for (const [i, { name, link, fingerprint }] of oneIn(4, runs).entries())
      await test.step(name, async () => {
        // The first link loads the page. The others are pasted into its address bar.
        if (i === 0) await lab.open(link)
        else await page.evaluate((hash) => (location.hash = hash), link)
        await expect(page.getByText(/the moment that was shared|The run is back where it was/)).toBeVisible()
        expect(await lab.fingerprint()).toBe(fingerprint)
        await page.getByRole('button', { name: 'Close this notice' }).dispatchEvent('click')
      })
  })

  for (const { name, link } of links.filter(isComparison)) {
    test(`the comparison ${name} that was shared by ${release} opens as it was @release`, async ({ lab, page }) => {
      await lab.open(link)
      await expect(
        page.getByText('This is the moment that was shared: the fingerprints of both are the same.'),
      ).toBeVisible()
    })
  }
}

for (const release of readdirSync(SAVED).filter((name) => existsSync(join(SAVED, name, 'kept-runs.json')))) {
  test(`runs that a browser kept with ${release} are among the last ones, and go on by their rules`, async ({
    lab,
    page,
  }) => {
    const kept = readFileSync(join(SAVED, release, 'kept-runs.json'), 'utf8')
    await page.addInitScript((runs) => localStorage.setItem('netsplit.runs', runs), kept)
    await lab.open('?lab=ping')
    await lab.more(/Last runs/)
    const dialog = page.getByRole('dialog', { name: 'Last runs' })
    await expect(dialog.getByRole('button', { name: /^Open / })).toHaveCount((JSON.parse(kept) as unknown[]).length)
    await dialog
      .getByRole('button', { name: /^Open raft/ })
      .first()
      .click()
    await expect(page.getByText(/The run is back where it was/)).toBeVisible()
    // What is done in it now, and handed on again, is done by the rules that it had.
    await lab.dispatch({ type: 'crash', process: 'n4' })
    await lab.advance(500)
    const fingerprint = await lab.fingerprint()
    const link = await page.evaluate(() => window.netsplit.link())
    await lab.open(`?again${new URL(link).hash}`)
    await expect(page.getByText(/the moment that was shared/)).toBeVisible()
    expect(await lab.fingerprint()).toBe(fingerprint)
  })
}
