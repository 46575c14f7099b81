import type { Page } from '@playwright/test'
import { expect, type LabPage, test } from '../support/lab-page.ts'
import { legibilityFindings } from '../support/legibility.ts'

const SERVERS = ['etcd-fra-001', 'etcd-fra-002', 'etcd-dub-001', 'etcd-dub-002', 'etcd-iad-001']
const HOME = { sites: { Home: SERVERS }, clients: { c1: 'web-shop-eu1' } }
const SITES = { ...HOME, sites: { East: SERVERS.slice(0, 3), West: SERVERS.slice(3) }, roundTrips: '2ms' }
const DESK = { width: 1280, height: 720 }
const PHONE = { width: 390, height: 664 }

/** Opens the parts of the page in turn, and collects what is wrong in all of them. */
class Crawl {
  /** Each finding, with the place where it was first seen. */
  readonly found: Record<string, string> = {}
  readonly lab: LabPage
  readonly page: Page

  constructor(lab: LabPage) {
    this.lab = lab
    this.page = lab.page
  }

  /** Finds bare ids, the usual name of c1 and capitalised names, also in text for screen readers. */
  async look(place: string): Promise<void> {
    await this.lab.settled()
    const texts = await this.page.evaluate(() =>
      [...document.querySelectorAll('body *:not(script, style, code, pre)')]
        .flatMap((one) => [
          ...[...one.childNodes].map((node) => node.nodeValue),
          ...['aria-label', 'aria-description', 'aria-valuetext', 'title'].map((name) => one.getAttribute(name)),
        ])
        .filter((text) => /\b(?:[nN][1-5]|c1|Ada|Etcd|Web-shop)\b(?!#)/.test(text ?? '')),
    )
    for (const text of texts) this.found[String(text)] ??= place
  }

  async picture(place: string): Promise<void> {
    await this.look(place)
    for (const text of await legibilityFindings(this.page, 13, Infinity)) this.found[text] ??= place
  }

  /** Ends after a crash and a write. */
  async play(id: string, setup: object, picture?: string): Promise<void> {
    const file = { format: 1, lab: id, title: 'Names', seed: 1, picture, setup, until: '9s' }
    await this.page.evaluate(`netsplit.open(${JSON.stringify(file)})`)
    await this.lab.seek(1500)
    await this.lab.dispatch({ crash: 'n2' })
    await this.lab.dispatch({ write: 'x = 1', client: 'c1' })
    await this.lab.advance(900)
  }

  /** A picture that only a scenario can choose. */
  async watch(id: string, picture: string): Promise<void> {
    const setup = picture === 'network' ? { ...HOME, sites: { Home: SERVERS.slice(0, 3) } } : HOME
    const plot = {
      script: [{ at: '500ms', do: [{ write: 'x = 1' }], say: 'c1 writes.' }],
      conclusion: 'n1 is up.',
      until: '1s',
    }
    const file = { format: 1, lab: id, title: 'Is n1 up?', seed: 1, stage: { picture }, setup, ...plot }
    await this.page.evaluate(`netsplit.open(${JSON.stringify(file)})`)
    await this.lab.seek(520)
    await this.look(picture)
  }

  /** Presses each match, of which there must be one. */
  async each(selector: string, closes = false): Promise<void> {
    await this.lab.settled()
    const all = await this.page.locator(selector).filter({ visible: true }).all()
    expect(all, selector).not.toEqual([])
    for (const one of all) {
      await one.press('Enter')
      await this.look(selector)
      if (closes) await this.page.keyboard.press('Escape')
    }
  }

  async tools(panels: string[]): Promise<void> {
    const { lab, page } = this
    await lab.dispatch({ cut: 'n5 | others' })
    await lab.dispatch({ write: 'x = 2', client: 'c1' })
    await lab.advance(15)
    await lab.timeline()
    await this.each('[data-message]:visible >> nth=0', true)
    await this.each(':is(.dock, .caption) [aria-haspopup], [data-tool="crash"], [data-tool="cut"]', true)
    await lab.menu('n1')
    await this.each('role=menuitem[name="Why?"]', true)
    await lab.menu('n1')
    await this.look('menu')
    await this.each('role=menuitem[name="Rules"]')
    await this.each('[aria-label^="Rules of"] [role="tab"]')
    await this.each('[aria-label="Close the rules"]')
    await lab.cut('Link by link …')
    await this.look('links')
    await page.keyboard.press('Escape')
    for (const panel of [...panels, 'Server', 'Clients', 'Checks', 'Metrics', 'Events']) {
      await lab.inspect(panel)
      await this.look(panel)
    }
    await lab.seek(2000)
    await lab.dispatch({ crash: 'n4' })
    // Why?, Messages in hand, Settings, Share and Branches.
    for (const key of 'ymosb') {
      await page.keyboard.press(key)
      await expect(page.getByRole('dialog')).toBeVisible()
      await this.look(`key ${key}`)
      if (key !== 'b') await page.keyboard.press('Escape')
    }
    await this.each('[aria-label="Compare with Main"]')
    await page.locator('.what-if').getByRole('button', { name: 'Timeline' }).click()
    await expect(page.locator('.compare-words')).toContainText('crashed')
    await this.look('Compare')
    await page.keyboard.press('Escape')
  }
}

test('a name of twelve letters stays whole on the stage and in the dock', async ({ lab }) => {
  const crawl = new Crawl(await lab.open('?lab=raft&experiment'))
  await crawl.play('raft', HOME)
  await crawl.picture('Bridge')
  expect(crawl.found).toEqual({})
})

test('own names replace the ids in all of Raft, but not in data @release', async ({ lab, page }) => {
  const crawl = new Crawl(await lab.open('?lab=raft&experiment'))
  for (const picture of ['timers', 'roles', 'properties', 'race', 'disks', 'voters', 'network', 'reads']) {
    await crawl.watch('raft', picture)
  }
  await crawl.play('raft', SITES)
  await crawl.look('map')
  await crawl.each('[aria-label="Record"] button')
  await crawl.play('raft', HOME)
  await expect(lab.server('n1')).toHaveAttribute('data-name', 'etcd-fra-001')
  await crawl.picture('Bridge')
  await crawl.each('.raft-switch[aria-label="Circle"]')
  await crawl.picture('Circle')
  // Only a phone has this button.
  await page.setViewportSize(PHONE)
  await page.locator('.raft-switch[aria-label="Logs"]').click()
  await page.setViewportSize(DESK)
  await crawl.picture('Logs')
  await crawl.play('raft', HOME)
  await crawl.tools(['Logs', 'Upgrade'])
  expect.soft(crawl.found).toEqual({})

  await lab.dispatch({ write: 'n3 = n4', via: 'n3' })
  await expect(page.locator('#side')).toContainText('asks etcd-dub-001: n3 = n4')
  await expect(lab.server('n3')).toHaveAccessibleName(/^etcd-dub-001, /)
  await lab.dispatch({ crash: 'n3' })
  await expect(page.locator('#side')).toContainText('You crashed etcd-dub-001')
  await lab.switchTo('?lab=raft&sandbox')
  await expect.poll(() => page.locator('.shell').innerHTML()).not.toMatch(/etcd-|web-shop/)

  // The form of a given state shows ids and names side by side.
  await lab.more('Start from your own state')
  await page.getByRole('button', { name: 'Figure 7' }).click()
  await page.getByRole('button', { name: 'Start here' }).click()
  await expect(lab.server('n2')).toHaveAttribute('data-name', 'a')
  await lab.dispatch({ crash: 'a' })
  await lab.more('Start from your own state')
  await expect(page.getByRole('dialog')).toContainText('n2 (a)')
  await expect(page.locator('body')).not.toContainText('a (a)')
})

test('own names replace the ids in all of the ring @release', async ({ lab, page }) => {
  const crawl = new Crawl(await lab.open('?lab=ring&experiment'))
  await crawl.play('ring', SITES)
  await crawl.look('map')
  await crawl.each('[aria-label="Record"] button')
  await crawl.watch('ring', 'trees')
  for (const [config, picture] of [[{ layout: 'ranges' }], [{ n: 5 }, 'copies'], [{}, 'ring']] as const) {
    await crawl.play('ring', { ...HOME, config }, picture)
    await crawl.picture(picture ?? 'shards')
  }
  await expect(page.locator('[data-column="n1"]')).toContainText('etcd-fra-001')
  await crawl.tools(['Keys', 'N, R and W', 'Load', 'Trees'])
  expect(crawl.found).toEqual({})
})
