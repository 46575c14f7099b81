import type { Frame, Page } from '@playwright/test'

const SIZES = [
  { width: 1440, height: 900 },
  { width: 1024, height: 768 },
  { width: 390, height: 844 },
]
/** What a phone's browser leaves between its bars. The main labs must fit it. */
export const SHORT_PHONE = { width: 390, height: 664 }
export const LEAST_PX = 13
const MOST_CONTROLS = 27
/** A story folds the dock. */
const MOST_CONTROLS_IN_STORY = 21
/** Free play adds three deciding settings, three things to try, *Delete* and *Many runs*. */
export const MOST_CONTROLS_IN_FREE_PLAY = 35

interface Box {
  left: number
  right: number
  top: number
  bottom: number
}

type View = Box & { scrolls: boolean }

/** One line of one text node. */
interface Line extends Box {
  node: number
  words: string
  px: number
  /** Part of it lies outside the window, or outside a box that cannot be scrolled. */
  isCut: boolean
  /** It belongs to a message in flight, which may pass over anything. */
  moves: boolean
}

/** What makes the paused page hard to read at each window size, in words. `where` begins each finding. */
export async function illegible(page: Page, where: string): Promise<string[]> {
  const findings: string[] = []
  // Starting with the current size saves one layout.
  for (const size of page.viewportSize()?.width === SIZES[0]?.width ? SIZES : SIZES.toReversed()) {
    await page.setViewportSize(size)
    const found = await legibilityFindings(page, LEAST_PX)
    findings.push(...found.map((finding) => `${where}, ${size.width} wide: ${finding}`))
  }
  return findings
}

/** What makes the paused page hard to read at its present size, with no text under `leastPx`. */
export async function legibilityFindings(
  page: Page | Frame,
  leastPx: number,
  mostControls = MOST_CONTROLS,
): Promise<string[]> {
  const { controls, isFolded, isTooWide } = await page.evaluate(measurePage)
  const lines = JSON.parse(await page.evaluate(linesOnScreen)) as Line[]
  const still = lines.filter(({ moves }) => !moves)
  const found = [
    ...lines.filter(({ px }) => px < leastPx - 0.25).map(({ words, px }) => `“${words}” has ${px.toFixed(1)} px`),
    ...still.filter(({ isCut }) => isCut).map(({ words }) => `“${words}” is cut off`),
    ...still.flatMap((a) => still.filter((b) => overlap(a, b)).map((b) => `“${a.words}” overlaps “${b.words}”`)),
    ...(controls > (isFolded ? MOST_CONTROLS_IN_STORY : mostControls)
      ? [`${controls} controls outside the stage`]
      : []),
    ...(isTooWide ? ['the page is wider than the window'] : []),
    ...(lines.length === 0 ? ['no text'] : []),
  ]
  return [...new Set(found)]
}

/** The same words twice are a halo or a cross-fade. A line's box is about a fifth higher than its letters on each side. */
function overlap(a: Line, b: Line): boolean {
  if (a.node >= b.node || a.words === b.words) return false
  const across = Math.min(a.right, b.right) - Math.max(a.left, b.left)
  const down = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top)
  return across > 2 && down > 1 + (a.bottom - a.top + b.bottom - b.top) / 5
}

/** Runs in the page, once it has settled. */
async function measurePage(): Promise<{ controls: number; isFolded: boolean; isTooWide: boolean }> {
  await (window as { netsplit?: { settled(): Promise<void> } }).netsplit?.settled()
  // Inspect is open only in a lesson step about one of its panels, whose rows are buttons.
  const controls = [...document.querySelectorAll('button, a[href], input, select, textarea, [role="slider"]')].filter(
    (control) =>
      control.closest('.stage-slot, svg, #side, .visually-hidden, .logo') === null &&
      control.checkVisibility({ visibilityProperty: true }),
  )
  // A group of segments is one choice, and so are a button with its arrow and the answers to a question.
  const groups = '.segments, .split-button, .beat-choices'
  const choices = new Set(controls.map((control) => control.closest(groups) ?? control))
  return {
    controls: choices.size,
    isFolded: document.querySelector('.dock[data-folded]') !== null,
    isTooWide: document.documentElement.scrollWidth > innerWidth,
  }
}

/** Runs in the page. It returns JSON, which is much faster than Playwright's own serialisation. */
function linesOnScreen(): string {
  /** The part of the window in which an element can be seen, or null if it is only for screen readers. */
  const measureView = (element: Element): View | null => {
    const outer = viewOf(element.parentElement)
    const { overflow, clipPath } = getComputedStyle(element)
    if (outer === null || clipPath === 'inset(50%)') return null
    if (overflow === 'visible') return outer
    const view = { ...outer, scrolls: outer.scrolls || /auto|scroll/.test(overflow) }
    const edges = element.getBoundingClientRect()
    for (const side of ['left', 'top'] as const) view[side] = Math.max(view[side], edges[side])
    for (const side of ['right', 'bottom'] as const) view[side] = Math.min(view[side], edges[side])
    return view
  }
  const views = new Map<Element, View | null>()
  const viewOf = (element: Element | null): View | null => {
    if (element === null) return { left: 0, top: 0, right: innerWidth, bottom: innerHeight, scrolls: false }
    if (!views.has(element)) views.set(element, measureView(element))
    return views.get(element) ?? null
  }
  const texts = [...document.body.querySelectorAll(':not(script, style, option, title, :empty)')]
    .flatMap((element) => [...element.childNodes].filter((child) => child instanceof Text && child.data.trim() !== ''))
    .filter((text) => text.parentElement?.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
  const lines = texts.flatMap((text, node): Line[] => {
    const element = text.parentElement as Element
    const view = viewOf(element)
    if (view === null) return []
    const { a = 1, b = 0 } = (element instanceof SVGGraphicsElement && element.getScreenCTM()) || {}
    // A presented stage enlarges its controls with a transform.
    const over = element instanceof HTMLElement && element.closest('.stage-over')
    const zoom = over ? Math.max(1, new DOMMatrix(getComputedStyle(over).transform).a) : 1
    const px = Number.parseFloat(getComputedStyle(element).fontSize) * Math.hypot(a, b) * zoom
    const about = {
      node,
      px,
      words: (text.textContent ?? '').trim().slice(0, 40),
      moves: element.closest('[data-message], [data-flying]') !== null,
    }
    const range = new Range()
    range.selectNode(text)
    return [...range.getClientRects()].flatMap(({ left, right, top, bottom, width, height }) => {
      const seen = {
        left: Math.max(left, view.left),
        right: Math.min(right, view.right),
        top: Math.max(top, view.top),
        bottom: Math.min(bottom, view.bottom),
      }
      const wide = seen.right - seen.left
      const high = seen.bottom - seen.top
      const isCut = !view.scrolls && (wide < width - 2 || high < height * 0.75)
      return wide > 1 && high > 1 ? [{ ...about, ...seen, isCut }] : []
    })
  })
  return JSON.stringify(lines)
}

/** Runs in the page. The visible power buttons that cover text, a server's middle or each other, in words. */
export function coveredByPower(): string[] {
  const seen = (selector: string) =>
    [...document.querySelectorAll(selector)]
      .filter((one) => one.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
      .map((one) => ({ one, box: one.getBoundingClientRect() }))
  const buttons = seen('.power:not(:hover) .verb-face')
  const others = [...seen('.stage-picture:not(.stage-moving) text, .site-labels text'), ...buttons]
  const nameOf = (one: Element) => one.closest('.power')?.getAttribute('aria-label') ?? `“${one.textContent}”`
  const covered = buttons.flatMap(({ one, box: a }) =>
    others
      .filter(({ one: other, box: b }) => {
        const x = a.x + a.width / 2
        const y = a.y + a.height / 2
        const apart = Math.hypot(Math.max(b.left - x, 0, x - b.right), Math.max(b.top - y, 0, y - b.bottom))
        return other !== one && apart < a.width / 2 - 2
      })
      .map((other) => `${nameOf(one)} covers ${nameOf(other.one)}`),
  )
  const blocked = seen('[data-server]').flatMap(({ one, box }) => {
    const power = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)?.closest('.power')
    return power ? `${nameOf(power)} covers the middle of ${one.getAttribute('data-server')}` : []
  })
  return [...covered, ...blocked]
}
