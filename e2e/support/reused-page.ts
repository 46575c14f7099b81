import type { BrowserContext, Page } from '@playwright/test'
import type * as Reuse from '../../src/app/page/reuse.ts'

type Host = { netsplitReuse(): Promise<typeof Reuse> }

/** Parameters that the page reads only while it loads, and links. */
const NEEDS_LOAD = /[?&](embed|notes|ask|setting|dev|live|recording)\b|#/
const EVENTS = ['console', 'pageerror', 'request', 'requestfailed']

/** Pages that are loaded and show no run. */
const idle = new WeakSet<Page>()

export const isIdle = (page: Page): boolean => idle.has(page)

type Script = { dispose(): Promise<void> }
const scripts = new WeakMap<Page, Script[]>()

export function undoAfterTest(page: Page, script: Script): void {
  scripts.set(page, [...(scripts.get(page) ?? []), script])
}

/** Opens a query on a page that an earlier test has loaded. Returns false if the page must be loaded instead. */
export async function reopen(page: Page, query: string): Promise<boolean> {
  if (!idle.delete(page) || NEEDS_LOAD.test(query)) return false
  await page.evaluate(async (address) => {
    localStorage.setItem('netsplit.welcome', 'seen')
    await (await (window as unknown as Host).netsplitReuse()).reopen(address)
  }, query || '?')
  return true
}

/** The page that the tests of one file use in turn. They may add no routes to it, and scripts only with `undoAfterTest`. */
export class ReusedPage {
  page: Page | undefined
  #file = ''

  async take(context: BrowserContext, file: string): Promise<Page> {
    if (file === this.#file && this.page?.isClosed() === false) return this.page
    await this.page?.close()
    const page = await context.newPage()
    page.on('load', () => idle.delete(page))
    this.#file = file
    return (this.page = page)
  }

  /** Makes the page ready for the next test, or else closes it. */
  async giveBack(page: Page): Promise<void> {
    for (const event of EVENTS) page.removeAllListeners(event)
    if (page.isClosed() || NEEDS_LOAD.test(page.url()) || !(await page.evaluate(forget))) return await page.close()
    for (const script of scripts.get(page)?.splice(0) ?? []) await script.dispose()
    await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'no-preference', forcedColors: 'none' })
    await page.mouse.move(0, 0)
    idle.add(page)
  }
}

/** A page stores its data again when another page clears the storage, so it must clear that itself. */
export const clearKeptData = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    const reuse = await (window as unknown as Host).netsplitReuse()
    localStorage.clear()
    sessionStorage.clear()
    reuse.forgetKeptData()
  })

/** Runs in the page. */
async function forget(): Promise<boolean> {
  if (!('netsplitReuse' in window) || document.fullscreenElement !== null) return false
  const reuse = await (window as unknown as Host).netsplitReuse()
  await reuse.forget()
  return true
}
