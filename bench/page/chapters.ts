// A chapter: when its text can be read, how soon a figure answers, and what it costs while it is read.
import type { Browser, Page } from '@playwright/test'
import { serveFolder } from '../../e2e/support/static-server.ts'
import { chapterFiles } from '../../scripts/chapters/files.ts'
import { type Figure, quantile } from '../figures.ts'
import { heapOf } from '../heap.ts'
import { DESK, inBrowser, labPage, ORIGIN } from './browser.ts'
import { cpuPerSecond } from './cpu.ts'
import { LINE } from './first-command.ts'
import { framesPerSecond } from './frames.ts'

const CHAPTERS = ['raft', 'gossip', 'why-distribute', 'quorums']
const VISITS = 5
/** Pixels in each frame, which is a quick reader's scrolling. */
const SCROLL = 40

export const chapterFigures = (): Promise<Figure[]> =>
  inBrowser(async (browser) => {
    const lab = await labPage(browser, '?lab=raft&sandbox=')
    await lab.waitForTimeout(3_000)
    const figures: Figure[] = [{ name: 'chapter.lab.heap', value: await heap(lab), unit: 'bytes of Raft’s sandbox' }]
    await lab.close()
    for (const name of CHAPTERS) figures.push(await textFigure(browser, name), ...(await readingFigures(browser, name)))
    for (const { entry } of chapterFiles(process.cwd()))
      if (entry.hasLecture) figures.push(await clickFigure(browser, entry.name))
    return figures
  })

const heap = async (page: Page): Promise<number> => await heapOf(await page.context().newCDPSession(page), 1)

async function textFigure(browser: Browser, name: string): Promise<Figure> {
  const times: number[] = []
  while (times.length < VISITS) {
    const server = await serveFolder('dist', '/', LINE)
    const page = await browser.newPage(DESK)
    await page.goto(`${server.url}?chapter=${name}`, { waitUntil: 'commit' })
    const shown = await page.waitForFunction(() => document.querySelector('article p') && performance.now())
    times.push(Number(await shown.jsonValue()))
    await page.close()
    await server.close()
  }
  return { name: `chapter.${name}.text`, value: Math.round(quantile(times, 0.5)), unit: 'ms at 250 kB/s' }
}

async function clickFigure(browser: Browser, name: string): Promise<Figure> {
  const page = await browser.newPage({ ...DESK, serviceWorkers: 'block' })
  await page.goto(`${ORIGIN}/?chapter=${name}&present`)
  await page.locator('main[aria-busy=false]').waitFor()
  const times = await page.evaluate(clickThrough)
  await page.close()
  return { name: `chapter.${name}.click`, value: Math.round(Math.max(...times)), unit: 'ms, the slowest click' }
}

/** In the page: the time from each click of a lecture to the end of the frame that shows it. */
async function clickThrough(): Promise<number[]> {
  const times: number[] = []
  while (document.querySelector('.lecture-ways > :last-child')?.ariaDisabled === 'false') {
    await new Promise((resolve) => setTimeout(resolve, 300))
    const start = performance.now()
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }))
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))
    times.push(performance.now() - start)
  }
  return times
}

async function readingFigures(browser: Browser, name: string): Promise<Figure[]> {
  const page = await browser.newPage({ ...DESK, serviceWorkers: 'block' })
  await page.goto(`${ORIGIN}/?chapter=${name}`)
  await page.locator('article[aria-busy=false]').waitFor()
  await page.waitForTimeout(3_000)
  const cpu = await cpuPerSecond(browser, page)
  await page.evaluate((step) => {
    const scroll = () => {
      scrollBy(0, step)
      if (scrollY + innerHeight < document.body.scrollHeight - step) requestAnimationFrame(scroll)
    }
    scroll()
  }, SCROLL)
  const fps = await framesPerSecond(page, 4_000)
  const touches = await page.evaluate(touchEachStage)
  const figures = [
    { name: `chapter.${name}.touch`, value: Math.round(Math.max(...touches)), unit: 'ms, the slowest stage' },
    { name: `chapter.${name}.fps`, value: fps, unit: 'frames/s while it scrolls' },
    { name: `chapter.${name}.cpu`, value: Math.round(cpu), unit: 'cpu-ms/s at rest' },
    { name: `chapter.${name}.heap`, value: await heap(page), unit: 'bytes, page and worker' },
  ]
  await page.close()
  return figures
}

/** In the page: drags each stage's time to its other end, and waits for the engine's picture of that moment. */
async function touchEachStage(): Promise<number[]> {
  const times: number[] = []
  for (const clip of document.querySelectorAll('.clip:has([type=range])')) {
    clip.scrollIntoView()
    await new Promise((resolve) => setTimeout(resolve, 500))
    const slider = clip.querySelector('input') as HTMLInputElement
    const moment = () => clip.querySelector('.clip-stage > ul')?.ariaLabel
    const before = moment()
    const start = performance.now()
    slider.value = slider.value === slider.max ? '0' : slider.max
    slider.dispatchEvent(new Event('input', { bubbles: true }))
    while (moment() === before) await new Promise(requestAnimationFrame)
    times.push(performance.now() - start)
  }
  return times
}
