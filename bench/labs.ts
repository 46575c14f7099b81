// Frames per second of every topic's stage: in its opening scene, and under the lab's workload at real speed.
import type { Browser, Page } from '@playwright/test'
import { labsOnDisk } from '../src/cli/loaders.packed.ts'
import type { AnyLab } from '../src/lab/definition/definition.ts'
import { inBrowser, labPage } from './page/browser.ts'
import type { Figure } from './figures.ts'
import { framesPerSecond } from './page/frames.ts'

const WARM_UP_MS = 1_500
const WATCH_MS = 3_000

export const labFigures = (): Promise<Figure[]> =>
  inBrowser(async (browser) => {
    const figures: Figure[] = []
    for (const lab of await Promise.all(Object.values(labsOnDisk()).map((load) => load())))
      for (const topic of lab.topics ?? []) figures.push(...(await figuresOf(browser, lab, topic)))
    return figures
  })

async function figuresOf(
  browser: Browser,
  { id: lab, defaults }: AnyLab,
  topic: { id: string; opening: string },
): Promise<Figure[]> {
  const id = topic.id === lab ? lab : `${lab}.${topic.id}`
  const page = await labPage(browser, `?scenario=${lab}/${topic.opening}`)
  const idle = await playedAt(page, defaults.speed)
  await page.evaluate(
    async (workload) => void (await window.netsplit.dispatch({ type: 'workload', workload })),
    defaults.workload,
  )
  const busy = await playedAt(page, 1)
  await page.close()
  return [
    { name: `labs.${id}.fps.idle`, value: idle, unit: 'frames/s' },
    { name: `labs.${id}.fps.busy`, value: busy, unit: 'frames/s' },
  ]
}

async function playedAt(page: Page, speed: number): Promise<number> {
  await page.evaluate(async (speed) => void (await window.netsplit.play(speed)), speed)
  await page.waitForTimeout(WARM_UP_MS)
  // An opening scene may have paused at its key moment.
  await page.evaluate(async (speed) => void (await window.netsplit.play(speed)), speed)
  return await framesPerSecond(page, WATCH_MS)
}
