import { join } from 'node:path'
import type { Browser, Page } from '@playwright/test'
import { open } from '../../../bench/page/browser.ts'
import { saveWebp } from './capture.ts'

interface WhyPicture {
  name: string
  /** Brings the diagram onto the page. */
  show(page: Page): Promise<void>
}

const VIEWPORT = { width: 1280, height: 760 }
const SETTLE_MS = 1_000

export const WHY_PICTURES: readonly WhyPicture[] = [
  {
    name: 'guide-why',
    async show(page) {
      await open(page, '?lab=raft&sandbox&paused')
      await pressAndPlay(page, 'Write', 400)
      await pressAndPlay(page, 'Crash n1', 900)
      await page.getByRole('button', { name: 'Why?' }).click()
    },
  },
  { name: 'guide-drag', show: showCrashHandle },
]

export const CRASH_HANDLE = 'role=slider[name="Crash of n1"]'

/** The leader crashes during a write, and *Why?* shows the handle of that crash. */
export async function showCrashHandle(page: Page): Promise<void> {
  await open(page, '?lab=raft&sandbox&paused')
  await page.evaluate(() => window.netsplit.dispatch({ type: 'configure', config: { clientRetry: 10_000_000 } }))
  await pressAndPlay(page, 'Write', 60)
  await pressAndPlay(page, 'Crash n1', 900)
  await page.getByRole('button', { name: 'Why?' }).click()
  await page.locator(CRASH_HANDLE).hover()
}

/** A diagram of *Why?*, without the page around it. */
export async function takeWhy(browser: Browser, picture: WhyPicture): Promise<void> {
  const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block', reducedMotion: 'reduce' })
  await picture.show(page)
  await page.locator('.cause-steps').waitFor()
  await page.waitForTimeout(SETTLE_MS)
  const box = await page.locator('.cause').boundingBox()
  if (box === null) throw new Error(`${picture.name} shows no diagram`)
  const path = join(import.meta.dirname, `../../../docs/images/${picture.name}.webp`)
  await saveWebp(page, path, { ...box, scale: 1.5 }, 85)
  await page.close()
}

/** No real time passes between the click and the pause, so the run is always the one that the guide describes. */
function pressAndPlay(page: Page, name: string, playMs: number): Promise<void> {
  const button = page.getByRole('button', { name, exact: true }).first()
  return button.evaluate(async (target, ms) => {
    target.dispatchEvent(new MouseEvent('click', { bubbles: true }))
    await window.netsplit.pause()
    await window.netsplit.advance(ms)
  }, playMs)
}
