import type { Locator, Page } from '@playwright/test'
import { pageReady } from '../../src/playwright/page-ready.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'

/** `victim` is a server that no client asks. `agreed` holds when Ben's value has reached every server. */
const LABS = [
  { tab: 'Raft', id: 'raft', victim: 'n2', agreed: 'key x is Lima everywhere and all logs agree' },
  { tab: 'Gossip', id: 'gossip', victim: 'g2', agreed: 'rumour Lima has reached everyone and all live servers agree' },
  { tab: 'Hash ring', id: 'ring', victim: 'n1', agreed: 'all replicas agree' },
]

const MOST_ACTIONS = 15
const MINUTE_MS = 60_000
/** How long the user watches after a fault or a request, in real time. */
const WATCH_MS = 5_000

/** The ways to do each verb. Each returns the number of actions that it took. */
interface Hands {
  open(tab: string): Promise<number>
  write(value: string): Promise<number>
  read(): Promise<number>
  chooseBen(): Promise<number>
  /** Crashes or restarts a server. */
  power(id: string): Promise<number>
  cut(): Promise<number>
  heal(): Promise<number>
}

/** Does the actions in order, and counts them. */
async function acts(...actions: (() => Promise<unknown>)[]): Promise<number> {
  for (const action of actions) await action()
  return actions.length
}

const hasFocus = (target: Locator) => target.evaluate((one) => one === document.activeElement)
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

function mouse({ page, dock }: LabPage): Hands {
  const click = (target: Locator) => () => target.click()
  const type = (text: string) => async () => {
    const field = dock.getByRole('textbox', { name: 'Value' })
    if (!(await hasFocus(field))) await field.click()
    await page.keyboard.type(text)
  }
  return {
    open: (tab) => acts(click(button(page, tab))),
    write: (value) => acts(type(value), click(dock.getByRole('button', { name: 'Write', exact: true }))),
    read: () => acts(click(dock.getByRole('button', { name: 'Read', exact: true }))),
    chooseBen: () => acts(click(button(page, 'Write or read as Ben'))),
    power: (id) =>
      acts(async () => {
        await page.locator(`[data-server="${id}"]`).hover()
        await page.locator(`[data-power="${id}"]`).click()
      }),
    cut: () => acts(click(button(page, 'Cut the network')), click(button(page, 'In halves'))),
    heal: () => acts(click(dock.getByRole('button', { name: 'Heal', exact: true }))),
  }
}

/** Moving the focus to a control and pressing a key there counts as one action. */
function keyboard({ page }: LabPage): Hands {
  const { keyboard: keys } = page
  const press = (key: string) => () => keys.press(key)
  const reach = async (target: Locator, key: string) => {
    for (let i = 0; i < 120 && !(await hasFocus(target)); i++) await keys.press(key)
    await expect(target).toBeFocused()
  }
  const enter = (target: Locator, by: string) => () => reach(target, by).then(press('Enter'))
  return {
    open: (tab) => acts(enter(button(page, tab), 'Tab')),
    write: (value) => acts(press('w'), () => keys.type(`${value}\n`)),
    // On a crashed server, R would restart it.
    read: () =>
      acts(async () => {
        if ((await page.locator('[data-status="down"]:focus').count()) > 0) await keys.press('Tab')
        await keys.press('r')
      }),
    chooseBen: () => acts(() => enter(button(page, 'Write or read as Ben'), 'Shift+Tab')().then(press('Escape'))),
    power: (id) =>
      acts(async () => {
        const server = page.locator(`[data-server="${id}"]`)
        await reach(page.locator('[data-server][tabindex="0"]').first(), 'Shift+Tab')
        await reach(server, 'ArrowRight')
        await keys.press((await server.getAttribute('data-status')) === 'down' ? 'r' : 'c')
      }),
    cut: () => acts(press('x'), enter(button(page, 'In halves'), 'ArrowRight')),
    heal: () => acts(press('h')),
  }
}

/** The number behind *Auto*. */
async function idleSpeed(page: Page): Promise<number> {
  const title = await page.getByRole('button', { name: 'Speed: Auto' }).getAttribute('title')
  return Number(/([\d.]+)×/.exec(title ?? '')?.[1])
}

for (const { tab, id, victim, agreed } of LABS) {
  for (const hands of [mouse, keyboard]) {
    test(`by ${hands.name}, a newcomer writes, crashes, cuts, reads on both sides and heals in ${tab}${hands.name === 'mouse' ? ' @journey' : ' @release'}`, async ({
      lab,
      page,
    }) => {
      const hand = hands(lab)
      await page.setViewportSize({ width: 1280, height: 720 })
      await page.emulateMedia({ reducedMotion: 'reduce' })
      await page.goto('/')
      await expect(page.getByRole('region', { name: 'Welcome' })).toBeVisible()
      let actions = await hand.open(tab)
      await expect(page).toHaveURL(new RegExp(`lab=${id}&.*sandbox`))
      await pageReady(page)
      const speed = await idleSpeed(page)
      const { atMs: start } = await lab.advance(WATCH_MS * speed)
      const sent = async () => (await lab.state()).commands.length
      const act = async (move: () => Promise<number>) => {
        const before = await sent()
        actions += await move()
        await expect.poll(sent).toBeGreaterThan(before)
        return await lab.advance(WATCH_MS * speed)
      }
      const read = async () => expect(JSON.stringify((await act(hand.read)).commands.at(-1))).toMatch(/"(get|read)"/)

      expect(JSON.stringify((await act(() => hand.write('Oslo'))).commands)).toContain('"Oslo"')
      await act(() => hand.power(victim))
      await expect(lab.server(victim)).toHaveAttribute('data-status', 'down')
      await act(hand.cut)
      await expect(lab.tool('heal')).toBeEnabled()
      await read()
      actions += await hand.chooseBen()
      await expect(lab.dock.getByRole('button', { name: 'Client: Ben' })).toBeVisible()
      await act(() => hand.write('Lima'))
      await read()
      await expect(page.getByRole('main', { name: 'Stage' })).toContainText('Lima')
      await act(hand.heal)
      await expect(lab.tool('heal')).toBeDisabled()
      await act(() => hand.power(victim))
      await expect(lab.server(victim)).toHaveAttribute('data-status', 'up')

      const { atMs: end } = await lab.until(agreed, MINUTE_MS * speed)
      expect(actions).toBeLessThanOrEqual(MOST_ACTIONS)
      expect((end - start) / speed).toBeLessThanOrEqual(MINUTE_MS)
    })
  }
}
