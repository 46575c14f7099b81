import { test as base, type Page } from '@playwright/test'
import { clearKeptData, isIdle, ReusedPage } from './reused-page.ts'

export interface PerTest {
  /** Set by files whose `test.use` changes the browser context, or whose tests need one that has loaded nothing. */
  ownContext: boolean
  /** Set by the project whose files run their tests in order, on one loaded page. */
  reusesPage: boolean
}
export interface PerWorker {
  kept: { anchor: Page | null; reused: ReusedPage }
}

/**
 * Tests of one worker share a browser context. An idle page stays open in it, so that Chromium (with `--process-per-site`)
 * keeps its renderer process and compiled scripts. Each test begins without storage and routes.
 */
export const test = base.extend<PerTest, PerWorker>({
  ownContext: [false, { option: true }],
  reusesPage: [false, { option: true }],
  // Playwright reads from the first parameter what a fixture needs: nothing.
  // oxlint-disable-next-line no-empty-pattern
  kept: [({}, provide) => provide({ anchor: null, reused: new ReusedPage() }), { scope: 'worker' }],
  context: async ({ browser, kept, ownContext }, provide) => {
    if (ownContext) {
      const context = await browser.newContext()
      await provide(context)
      await context.close()
      return
    }
    if (kept.anchor === null) {
      kept.anchor = await (await browser.newContext()).newPage()
      await kept.anchor.goto('/favicon.svg')
    }
    await provide(kept.anchor.context())
    await clear(kept.anchor, kept.reused.page)
  },
  page: async ({ context, kept, ownContext, reusesPage, viewport }, provide, info) => {
    if (ownContext || !reusesPage) return await provide(await context.newPage())
    const page = await kept.reused.take(context, info.file)
    if (viewport !== null) await page.setViewportSize(viewport)
    await provide(page)
    if (info.status === 'passed') await kept.reused.giveBack(page)
  },
})

async function clear(anchor: Page, reused: Page | undefined): Promise<void> {
  const context = anchor.context()
  const used = context.pages().filter((page) => page !== anchor && page !== reused)
  // A page keeps its run when it closes, so storage is cleared after that.
  await Promise.all(used.map((page) => page.close({ runBeforeUnload: false })))
  await context.unrouteAll({ behavior: 'ignoreErrors' })
  await context.setOffline(false)
  if (reused !== undefined && isIdle(reused) && !reused.isClosed()) await clearKeptData(reused)
  else await anchor.evaluate(() => localStorage.clear())
}
