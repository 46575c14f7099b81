// How soon the menu of What if… has its results after ten actions, and the frame rate of its two stages.
import type { Figure } from '../figures.ts'
import { inBrowser, labPage } from './browser.ts'
import { framesPerSecond } from './frames.ts'

const WRITE = { write: 'x = 1' }
const READ = { read: 'x' }
const ofStore = (id: string) => [
  WRITE,
  READ,
  { isolate: 'n2' },
  WRITE,
  { heal: 'all' },
  { crash: id },
  WRITE,
  READ,
  { restart: id },
  { crash: 'n3' },
]
const tell = (rumour: string) => ({ tell: rumour, to: 'g1' })

const RUNS = {
  raft: { query: '?lab=raft&sandbox', waitMs: 400, actions: ofStore('n1') },
  ring: { query: '?lab=ring&sandbox=market', waitMs: 200, actions: ofStore('n4') },
  gossip: {
    query: '?lab=gossip&sandbox=rounds',
    waitMs: 1_000,
    actions: [
      tell('a'),
      { isolate: 'g2' },
      tell('b'),
      { heal: 'all' },
      { crash: 'g3' },
      tell('c'),
      { restart: 'g3' },
      tell('d'),
      { crash: 'g4' },
      tell('e'),
    ],
  },
}

/** Needs a build in `dist`. Each lab gets a fresh page, so its times include loading the menu and its worker. */
export const whatIfFigures = (): Promise<Figure[]> =>
  inBrowser(async (browser) => {
    const figures: Figure[] = []
    for (const [lab, { query, waitMs, actions }] of Object.entries(RUNS)) {
      const page = await labPage(browser, `${query}&paused`)
      for (const action of actions as Record<string, string>[])
        await page.evaluate(([one, ms]) => window.netsplit.dispatch(one).then(() => window.netsplit.advance(ms)), [
          action,
          waitMs,
        ] as const)
      const { first, marks } = await page.getByRole('button', { name: 'What if…' }).first().evaluate(timeMenu)
      await page.locator('.what-if-trial').first().click()
      await page.locator('.what-if:not([data-busy])').waitFor()
      await page.getByRole('button', { name: 'Play', exact: true }).click()
      figures.push(
        {
          name: `what-if.${lab}.first`,
          value: Math.round(first),
          unit: 'ms until the first result; the goal is 1,000',
        },
        {
          name: `what-if.${lab}.marks`,
          value: Math.round(marks),
          unit: 'ms until the listed results have their marks; the goal is 5,000',
        },
        {
          name: `what-if.${lab}.fps`,
          value: await framesPerSecond(page, 1_500),
          unit: 'frames/s of two stages; the goal is 50',
        },
      )
      await page.close()
    }
    return figures
  })

async function timeMenu(button: HTMLElement) {
  const start = performance.now()
  button.click()
  while (document.querySelector('.what-if-trial') === null) await new Promise(requestAnimationFrame)
  const first = performance.now() - start
  while (document.querySelector('.what-if-trials[aria-busy="true"]') !== null) await new Promise(requestAnimationFrame)
  return { first, marks: performance.now() - start }
}
