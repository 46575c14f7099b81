// How soon each survey's opening chart appears and is whole, and the frame rate meanwhile.
import type { Locator, Page } from '@playwright/test'
import type { Figure } from '../figures.ts'
import { inBrowser, labPage } from './browser.ts'

const SANDBOXES = {
  'raft/failover': '?lab=raft&sandbox',
  'gossip/rounds': '?lab=gossip&sandbox=rounds',
  'gossip/detection': '?lab=gossip&sandbox=rounds',
  'ring/balance': '?lab=ring&sandbox=market',
  'ring/old-reads': '?lab=ring&sandbox=market',
}

/** Needs a build in `dist`. Each survey gets a fresh page, so its times include loading the chart and the workers. */
export const surveyFigures = (): Promise<Figure[]> =>
  inBrowser(async (browser) => {
    const figures: Figure[] = []
    for (const [survey, sandbox] of Object.entries(SANDBOXES)) {
      const page = await labPage(browser, `${sandbox}&paused`)
      await page.waitForLoadState('networkidle')
      const { first, whole, frames } = await page.evaluate(timeChart, survey)
      const name = `survey.${survey.replace('/', '.')}`
      figures.push(
        { name: `${name}.first`, value: Math.round(first), unit: 'ms until the first dots; the goal is 500' },
        { name: `${name}.whole`, value: Math.round(whole), unit: 'ms until the last; the goal is 3,000' },
        { name: `${name}.fps`, value: Math.round((1000 * frames) / (whole - first)), unit: 'frames/s between the two' },
      )
      await page.close()
    }
    return figures
  })

/** *If a site fails* after a change of plan, while the stage plays. */
export const siteFigures = (): Promise<Figure[]> =>
  inBrowser(async (browser) => {
    const figures: Figure[] = []
    for (const [lab, system] of Object.entries({ raft: 'etcd', ring: 'Cassandra' })) {
      const page = await labPage(browser, `?lab=${lab}&topic=sites&sandbox`)
      await page.locator('.outages [aria-busy="false"]').waitFor()
      figures.push(...(await tableFigures(page, `sites.${lab}`, changeDistance)))
      const choose = (form: Locator) => form.getByRole('button', { name: system, exact: true }).click()
      figures.push(...(await tableFigures(page, `sites.${lab}.${system.toLowerCase()}`, choose)))
      figures.push(...(await tableFigures(page, `sites.${lab}.largest`, growToLargest)))
      await page.close()
    }
    return figures
  })

const changeDistance = (form: Locator) => form.getByRole('textbox', { name: 'Frankfurt - Dublin' }).fill('30')

/** Four sites with nine servers. */
async function growToLargest(form: Locator): Promise<void> {
  await form.getByRole('button', { name: 'Add a site' }).click()
  for (const trip of await form.getByRole('textbox', { name: '- Site 4' }).all()) await trip.fill('150')
  const more = form.getByRole('button', { name: 'Servers: one more' }).last()
  while (await more.isEnabled()) await more.click()
}

async function tableFigures(page: Page, name: string, change: (form: Locator) => Promise<void>): Promise<Figure[]> {
  await page.getByRole('button', { name: 'System and sites…' }).click()
  await change(page.getByRole('dialog'))
  const { whole, busy, idle } = await page.getByRole('button', { name: 'Apply', exact: true }).evaluate(timeTable)
  return [
    { name: `${name}.whole`, value: Math.round(whole), unit: 'ms until the table is whole; the goal is 2,000' },
    { name: `${name}.fps`, value: Math.round((1000 * busy) / whole), unit: 'frames/s meanwhile' },
    { name: `${name}.fps-after`, value: idle, unit: 'frames/s afterwards' },
  ]
}

async function timeTable(apply: HTMLElement) {
  const start = performance.now()
  apply.click()
  let busy = 0
  let idle = 0
  for (const state of [true, false])
    for (; document.querySelector(`.outages [aria-busy="${state}"]`) === null; busy++)
      await new Promise(requestAnimationFrame)
  const whole = performance.now() - start
  for (; performance.now() < start + whole + 1000; idle++) await new Promise(requestAnimationFrame)
  return { whole, busy, idle }
}

async function timeChart(survey: string) {
  const start = performance.now()
  history.pushState(null, '', `${location.search}&survey=${survey}`)
  dispatchEvent(new PopStateEvent('popstate'))
  while (document.querySelector('.survey-dots path') === null) await new Promise(requestAnimationFrame)
  const first = performance.now() - start
  let frames = 0
  for (; document.querySelector('.survey[aria-busy="true"]') !== null; frames++)
    await new Promise(requestAnimationFrame)
  return { first, whole: performance.now() - start, frames }
}
