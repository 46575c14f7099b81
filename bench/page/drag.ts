// How soon the strip of a handle is whole, and how often the diagram follows the hand.
import type { Page } from '@playwright/test'
import type { Figure } from '../figures.ts'
import { askAt, inBrowser, labPage, seekTo } from './browser.ts'

const write = { write: 'x = 5' }

/** Each has five servers or more. `handle` names the action that is dragged. */
const RUNS = {
  raft: { query: '?lab=raft&sandbox', steps: [2_000, write, 60, { crash: 'n1' }, 900], handle: /^Crash/ },
  gossip: {
    query: '?lab=gossip&topic=detection&sandbox',
    steps: [{ pause: 'g3' }, 3_000, { resume: 'g3' }, 1_000],
    handle: /^End of the pause/,
  },
  ring: { query: '?lab=ring&sandbox&servers=5', steps: [write, 20, { crash: 'n2' }, 500], handle: /^Crash/ },
}

/** By then a run with 20 requests a second has had a million events. */
const MILLION_MS = 1_800_000
const DRAG_MS = 2_000

/** Needs a build in `dist`. Each case gets a fresh page, so its times include loading and compiling the code. */
export const dragFigures = (): Promise<Figure[]> =>
  inBrowser(async (browser) => {
    const figures: Figure[] = []
    const cases = [
      ...Object.entries(RUNS).map(([name, run]) => ({ name, ...run, place: 'timeline' })),
      { ...RUNS.raft, name: 'raft-why', place: 'why' },
      { ...RUNS.raft, name: 'raft-million', place: 'timeline' },
    ]
    for (const { name, query, steps, handle, place } of cases) {
      const page = await labPage(browser, `${query}&paused`)
      if (name === 'raft-million') {
        await askAt(page, 20)
        await seekTo(page, MILLION_MS, 20)
        await page.evaluate(() => window.netsplit.dispatch({ type: 'workload', workload: null }).then(() => {}))
      }
      for (const step of steps as (number | Record<string, string>)[])
        await page.evaluate(async (one) => {
          await (typeof one === 'number' ? window.netsplit.advance(one) : window.netsplit.dispatch(one))
        }, step)
      await (place === 'why' ? page.locator('.caption-why') : page.getByRole('button', { name: 'Timeline' })).click()
      const slider = page.getByRole('slider', { name: handle })
      await slider.waitFor()
      await page.evaluate(() => window.netsplit.settled())
      const { readable, whole } = await slider.evaluate(timeStrip)
      await slider.hover()
      figures.push(
        { name: `drag.${name}.words`, value: Math.round(readable), unit: 'ms until the strip has its first words' },
        { name: `drag.${name}.strip`, value: Math.round(whole), unit: 'ms until the strip is whole; the goal is 500' },
        { name: `drag.${name}.fps`, value: await picturesPerSecond(page), unit: 'pictures/s; the goal is 30' },
      )
      await page.close()
    }
    return figures
  })

async function timeStrip(slider: HTMLElement): Promise<{ readable: number; whole: number }> {
  const start = performance.now()
  const until = async (selector: string) => {
    while (document.querySelector(selector) === null) await new Promise(requestAnimationFrame)
    return performance.now() - start
  }
  slider.focus()
  return {
    readable: await until('.outcome[data-whole], .outcome-words [data-tone]'),
    whole: await until('.outcome[data-whole]'),
  }
}

async function picturesPerSecond(page: Page): Promise<number> {
  await page.mouse.down()
  const count = await page.evaluate(dragToAndFro, DRAG_MS)
  await page.mouse.up()
  return Math.round((count * 1_000) / DRAG_MS)
}

/** In the page: moves the held handle to another position at every frame, and counts the frames with a new diagram. */
async function dragToAndFro(time: number): Promise<number> {
  const handle = document.querySelector('.handle[data-held]')
  const drawing = document.querySelector('.why-diagram .cause-drawing, .lane-plot')
  const bands = [...document.querySelectorAll('.outcome-bands i')].map((band) => band.getBoundingClientRect())
  const left = bands[0]?.left ?? 0
  const right = bands.at(-1)?.right ?? 0
  if (handle === null || drawing === null) throw new Error('no handle is held')
  let isNew = false
  const observer = new MutationObserver(() => (isNew = true))
  observer.observe(drawing, { subtree: true, attributeFilter: ['d', 'x', 'width'] })
  let count = 0
  const start = performance.now()
  for (let frame = 0; performance.now() - start < time; frame++) {
    const clientX = left + Math.abs(((frame * 40) % (2 * (right - left))) - (right - left))
    handle.dispatchEvent(new PointerEvent('pointermove', { clientX, bubbles: true, pointerId: 1 }))
    await new Promise(requestAnimationFrame)
    count += Number(isNew)
    isNew = false
  }
  return count
}
