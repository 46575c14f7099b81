import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Page } from '@playwright/test'
import type { Random } from '../../src/base/random.ts'
import { pageReady } from '../../src/playwright/page-ready.ts'
import { builtIn, labsOnPage } from './built-in.ts'

/** Does something that a user might do, and says what it was. */
export type Move = (page: Page, random: Random) => Promise<string>

const SAVED = join(import.meta.dirname, '../../src/files/saved-runs/saved/157b882')
/** Large clusters make every later step slow, and have tests of their own. */
const isSmall = ({ id }: { id: string }): boolean => !/thousand/.test(id)
const scenarios = labsOnPage.flatMap((lab) => builtIn(lab, 'scenarios')).filter(isSmall)
const guided = labsOnPage.flatMap((lab) => [...builtIn(lab, 'lessons'), ...builtIn(lab, 'challenges')])
const savedRuns = readdirSync(SAVED).map((file) => join(SAVED, file))

const CONTROLS =
  'button, summary, select, input[type=checkbox], input[type=radio], [role=button], [role=tab], [role^=menuitem], [role=slider]'
const KEYS = [
  'Space',
  'ArrowLeft',
  'Shift+ArrowLeft',
  'Shift+ArrowRight',
  'Home',
  'End',
  'PageDown',
  'PageUp',
  'Escape',
]

/** Clicks a random one of the matching elements that a pointer can reach. An open menu or modal dialog comes first. */
export const clickAny =
  (selector: string): Move =>
  async (page, random) => {
    const target = await page.evaluate(pickTarget, { selector, share: random.unit(), option: random.unit() })
    if (target?.at !== undefined) await page.mouse.click(target.at.x, target.at.y)
    return target === null ? `find no ${selector}` : `click “${target.name}”`
  }

/** Runs in the page. A list is changed here, because a click would only open it. */
function pickTarget({ selector, share, option }: { selector: string; share: number; option: number }) {
  const scope = document.querySelector('[role=menu]') ?? document
  const reachable = [...scope.querySelectorAll(selector)].flatMap((element) => {
    const { x, y, width, height } = element.getBoundingClientRect()
    const at = { x: x + width / 2, y: y + height / 2 }
    const isOnTop = width > 0 && element.contains(document.elementFromPoint(at.x, at.y))
    return isOnTop && !element.matches(':disabled') ? [{ element, at }] : []
  })
  const chosen = reachable[Math.floor(share * reachable.length)]
  if (chosen === undefined) return null
  const { element, at } = chosen
  const name = (element.getAttribute('aria-label') ?? element.textContent).slice(0, 60)
  if (!(element instanceof HTMLSelectElement)) return { name, at }
  element.selectedIndex = Math.floor(option * element.length)
  element.dispatchEvent(new Event('change', { bubbles: true }))
  return { name: `${name}: ${element.value}` }
}

const press =
  (...keys: string[]): Move =>
  async (page, random) => {
    const key = random.pick(keys)
    await page.keyboard.press(key)
    return `press ${key}`
  }

const closeOverlays = async (page: Page): Promise<void> => {
  for (let i = 0; i < 2; i++) await page.keyboard.press('Escape')
}

const switchLab: Move = async (page, random) => {
  await closeOverlays(page)
  await clickAny('button[aria-label^="Lab: "]')(page, random)
  // A presentation has no such menu.
  const opened = page.getByRole('menuitemradio').first().waitFor({ timeout: 1_000 })
  if (!(await opened.then(() => true).catch(() => false))) return 'find no menu of labs'
  return `choose a lab: ${await clickAny('[role=menuitemradio]')(page, random)}`
}

/** The page may refuse or abandon a call, for example when another run opens meanwhile. It must not break. */
const call = (page: Page, name: 'open' | 'advance' | 'seek', argument: string | number): Promise<void> =>
  page.evaluate(
    async ([method, value]) => {
      const done = (Reflect.apply(window.netsplit[method], null, [value]) as Promise<unknown>).catch(() => null)
      await Promise.race([done, new Promise((resolve) => setTimeout(resolve, 2_000))])
    },
    [name, argument] as const,
  )

const open =
  (among: readonly { id: string }[]): Move =>
  async (page, random) => {
    const { id } = random.pick(among)
    await call(page, 'open', id)
    return `open ${id}`
  }

const dropFile: Move = async (page, random) => {
  const path = random.chance(0.6) ? random.pick(savedRuns) : random.pick(scenarios).path
  await page.evaluate(
    ([name, text]) => {
      const dataTransfer = new DataTransfer()
      dataTransfer.items.add(new File([text], name))
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
    },
    [basename(path), readFileSync(path, 'utf8')] as const,
  )
  return `drop ${basename(path)}`
}

const advance: Move = async (page, random) => {
  const ms = random.pick([5, 50, 400])
  await call(page, 'advance', ms)
  return `advance ${ms} ms`
}

const rewind: Move = async (page, random) => {
  const ms = random.int(500)
  await call(page, 'seek', ms)
  return `seek to ${ms} ms`
}

const followOwnLink: Move = async (page) => {
  // A run that is too long has no link.
  const link = await page.evaluate(() => window.netsplit.link().catch(() => null))
  if (link !== null) await page.goto(link)
  await pageReady(page)
  return 'follow the link to this run'
}

const reload: Move = async (page) => {
  await page.reload()
  await pageReady(page)
  return 'reload'
}

const goBack: Move = async (page) => {
  await page.goBack()
  if (page.url() === 'about:blank') await page.goForward()
  await pageReady(page)
  return 'go back'
}

/** Each move with its weight. */
const MOVES: readonly (readonly [number, Move])[] = [
  [42, clickAny(CONTROLS)],
  [10, clickAny('[data-server], [role^=menuitem]')],
  [12, press(...KEYS)],
  [6, press('Escape')],
  [5, press('ControlOrMeta+z', 'ControlOrMeta+z', 'ControlOrMeta+Shift+z')],
  [2, press('s', 'y')],
  [7, advance],
  [3, rewind],
  [4, switchLab],
  [2, open(scenarios)],
  [2, open(guided)],
  [2, dropFile],
  [1, followOwnLink],
  [1, reload],
  [1, goBack],
]
const WEIGHTED = MOVES.flatMap(([weight, move]) => Array.from({ length: weight }, () => move))

export const randomMove: Move = (page, random) => random.pick(WEIGHTED)(page, random)
