import { join } from 'node:path'
import type { Browser, Locator, Page } from '@playwright/test'
import { pairs } from 'd3'
import { build, type Rolldown } from 'vite'
import { open } from '../../../bench/page/browser.ts'
import type { gifEncoder } from '../../../src/app/share/video/gif.ts'

const ROOT = join(import.meta.dirname, '../../..')
const VIEWPORT = { width: 1280, height: 720 }
const SIZE = { width: 1024, height: 576 }
const FPS = 6
const READING_SECONDS = 3
const SLIDE_SECONDS = 2
const SETTLE_MS = 1_000
const LONGEST_WAIT_SECONDS = 60
const POINTER = '<path d="M2 2v22l6-6 4 9 4-2-4-8h8z" fill="#111" stroke="#fff" stroke-width="2"/>'

type Step =
  /** A selector of what to click. */
  | string
  /** The words of the caption to play to. */
  | RegExp
  /** A click that starts work in real time, or words to type, and a selector of the result. */
  | { click: string; until: string }
  | { type: string; until: string }
  /** A selector of a handle, and the distances from its place to drag it to, in pixels. */
  | { drag: string; by: readonly number[] }
  /** The number of times to press the clicker. */
  | { clicks: number }

export interface Film {
  name: string
  /** An address, or a function that brings the first frame onto the page. */
  start: string | ((page: Page) => Promise<void>)
  /** Simulated milliseconds between two frames. */
  stepMs?: number
  script: readonly Step[]
}

/** Films real clicks on the page, as a GIF in `docs/images`. */
export async function takeFilm(browser: Browser, { name, start, stepMs = 20, script }: Film): Promise<void> {
  const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block', reducedMotion: 'reduce' })
  await (typeof start === 'string' ? open(page, `${start}&paused`) : start(page))
  await page.locator('[aria-busy="true"]').waitFor({ state: 'detached' })
  const { hold, saveAs } = await camera(page, await browser.newPage())
  const press = async (target: Locator) => {
    await pointAt(page, ...(await centreOf(target)))
    await hold(FPS / 2)
    await target.click()
  }
  const playTo = async (words: RegExp) => {
    for (let left = 80; !words.test(await page.locator('.caption').innerText()); left--) {
      if (left === 0) throw new Error(`${name}: the caption never matched ${words}`)
      await page.evaluate(async (ms) => void (await window.netsplit.advance(ms)), stepMs)
      await hold(1)
    }
    await hold(READING_SECONDS * FPS)
  }
  /** Films in real time, however long a screenshot takes. */
  const watchUntil = async (selector: string) => {
    const began = Date.now()
    for (let filmed = 0; (await page.locator(selector).count()) === 0;) {
      const due = Math.ceil(((Date.now() - began) * FPS) / 1000)
      if (due > LONGEST_WAIT_SECONDS * FPS) throw new Error(`${name}: ${selector} never appeared`)
      await hold(due - filmed)
      filmed = due
    }
    await hold(READING_SECONDS * FPS)
  }
  const type = async (text: string) => {
    for (const letters of text.match(/.{1,3}/g) ?? []) {
      await page.keyboard.type(letters)
      await hold(1)
    }
  }
  for (const step of script) {
    if (step instanceof RegExp) await playTo(step)
    else if (typeof step === 'string') {
      await press(page.locator(step).first())
      await page.evaluate(async () => void (await window.netsplit.pause()))
    } else if ('drag' in step) await drag(page, step.drag, step.by, hold)
    else if ('clicks' in step) await clickThrough(page, step.clicks, hold)
    else {
      await ('type' in step ? type(step.type) : press(page.locator(step.click)))
      await watchUntil(step.until)
    }
  }
  await saveAs(join(ROOT, `docs/images/${name}.gif`))
  await page.close()
}

type Hold = (frames: number) => Promise<void>

async function centreOf(target: Locator): Promise<[number, number]> {
  const { x = 0, y = 0, width = 0, height = 0 } = (await target.boundingBox()) ?? {}
  return [x + width / 2, y + height / 2]
}

async function drag(page: Page, handle: string, distances: readonly number[], hold: Hold): Promise<void> {
  const [from, y] = await centreOf(page.locator(handle))
  const moveTo = async (x: number) => {
    await page.mouse.move(x, y)
    await pointAt(page, x, y)
    await page.evaluate(() => window.netsplit.settled())
  }
  await moveTo(from)
  await page.mouse.down()
  await page.waitForTimeout(SETTLE_MS)
  await hold(READING_SECONDS * FPS)
  for (const [start, end] of pairs([0, ...distances])) {
    for (let frame = 1; frame <= FPS; frame++) {
      await moveTo(from + start + ((end - start) * frame) / FPS)
      await hold(1)
    }
    await page.waitForTimeout(SETTLE_MS)
    await hold(READING_SECONDS * FPS)
  }
}

async function clickThrough(page: Page, clicks: number, hold: Hold): Promise<void> {
  for (let click = 0; click <= clicks; click++) {
    if (click > 0) await page.keyboard.press('PageDown')
    await page.waitForTimeout(SETTLE_MS)
    await hold(SLIDE_SECONDS * FPS)
  }
}

/** A screenshot has no pointer, so one is drawn. */
const pointAt = (page: Page, x: number, y: number): Promise<void> =>
  page.evaluate(
    ([left, top, shape]) => {
      document.querySelector('#pointer')?.remove()
      const pointer = (document.querySelector(':modal') ?? document.body).appendChild(document.createElement('div'))
      pointer.id = 'pointer'
      pointer.innerHTML = `<svg width="28" height="30">${shape}</svg>`
      // The page's security policy would ignore a style attribute.
      Object.assign(pointer.style, {
        position: 'fixed',
        zIndex: 99,
        pointerEvents: 'none',
        left: `${left}px`,
        top: `${top}px`,
      })
    },
    [x, y, POINTER] as const,
  )

/** Adds screenshots of `page` to a GIF. The page's own encoder does that in a blank page. */
async function camera(page: Page, blank: Page) {
  const lib = { entry: join(ROOT, 'src/app/share/video/gif.ts'), formats: ['iife' as const], name: 'gif' }
  const [built] = (await build({
    configFile: false,
    logLevel: 'error',
    build: { write: false, lib },
  })) as Rolldown.RolldownOutput[]
  await blank.addScriptTag({ content: built?.output[0].code ?? '' })
  const film = await blank.evaluateHandle(
    ({ width, height, fps }) => {
      const canvas = Object.assign(document.createElement('canvas'), { width, height })
      const pen = canvas.getContext('2d', { willReadFrequently: true }) as CanvasRenderingContext2D
      pen.imageSmoothingQuality = 'high'
      return {
        pen,
        encoder: (window as unknown as { gif: { gifEncoder: typeof gifEncoder } }).gif.gifEncoder(pen, fps),
      }
    },
    { ...SIZE, fps: FPS },
  )
  /** Shows the page as it is for this many frames. */
  const hold = async (frames: number) => {
    const png = (await page.screenshot()).toString('base64')
    await film.evaluate(
      async ({ pen, encoder }, shot) => {
        const image = await createImageBitmap(await (await fetch(`data:image/png;base64,${shot.png}`)).blob())
        pen.drawImage(image, 0, 0, pen.canvas.width, pen.canvas.height)
        for (let i = 0; i < shot.frames; i++) await encoder.add()
      },
      { png, frames },
    )
  }
  const saveAs = async (path: string) => {
    const saved = blank.waitForEvent('download')
    await film.evaluate(async ({ encoder }) => {
      Object.assign(document.createElement('a'), {
        href: URL.createObjectURL(await encoder.finish()),
        download: 'film',
      }).click()
    })
    await (await saved).saveAs(path)
  }
  return { hold, saveAs }
}
