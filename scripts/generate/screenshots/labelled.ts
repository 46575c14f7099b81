import { join } from 'node:path'
import type { Browser } from '@playwright/test'
import { open } from '../../../bench/page/browser.ts'
import { saveWebp } from './capture.ts'

interface LabelledPicture {
  lab: string
  sandbox: string
  /** The buttons to press, and the simulated milliseconds to play afterwards. */
  buttons: readonly string[]
  playMs: number
  /** Selectors of the parts, in the order in which the lab's README numbers them. */
  parts: readonly string[]
}

const VIEWPORT = { width: 1280, height: 720 }
const button = (name: string): string => `role=button[name=/^${name}/]`

export const LABELLED: readonly LabelledPicture[] = [
  {
    lab: 'raft',
    sandbox: 'sandbox',
    buttons: ['Circle', 'Write'],
    playMs: 70,
    parts: ['n1, leader', 'Write or read as Ada', 'n1, entry 2', 'Delay of messages', 'Bridge'].map(button),
  },
  {
    lab: 'gossip',
    sandbox: 'sandbox=rounds',
    buttons: ['Write'],
    playMs: 520,
    parts: ['g11,', 'Write or read as Ada', 'Who told whom', 'Who seems alive', 'Fan-out: one more'].map(button),
  },
  {
    lab: 'ring',
    sandbox: 'sandbox=market',
    buttons: ['Write'],
    playMs: 400,
    parts: ['key mango', 'n2 at', 'Write or read as Ada', 'With 1,000 keys', 'Remove a server'].map(button),
  },
]

/** A main lab's stage, with a number at the upper right of each part. */
export async function takeLabelled(browser: Browser, { lab, sandbox, buttons, playMs, parts }: LabelledPicture) {
  const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block', reducedMotion: 'reduce' })
  await open(page, `?lab=${lab}&${sandbox}&paused`)
  for (const name of buttons)
    await page.locator(button(`${name}$`)).evaluate(async (target) => {
      target.dispatchEvent(new MouseEvent('click', { bubbles: true }))
      await window.netsplit.pause()
    })
  await page.evaluate(async (ms) => void (await window.netsplit.advance(ms)), playMs)
  for (const [i, part] of parts.entries())
    await page
      .locator(part)
      .first()
      .evaluate(addNumber, i + 1)
  const stage = await page.getByRole('main').boundingBox()
  const path = join(import.meta.dirname, `../../../docs/images/guide-${lab}.webp`)
  await saveWebp(page, path, { x: 0, y: 0, ...VIEWPORT, ...stage, scale: 1 }, 80)
  await page.close()
}

function addNumber(part: Element, number: number): void {
  const { right, top } = part.getBoundingClientRect()
  const label = document.body.appendChild(document.createElement('b'))
  label.textContent = `${number}`
  label.style.cssText = `position: fixed; z-index: 99; left: ${right - 12}px; top: ${top - 12}px; width: 26px;
    line-height: 26px; text-align: center; border-radius: 50%; outline: 2px solid #000; background: #ffe14d; color: #000`
}
