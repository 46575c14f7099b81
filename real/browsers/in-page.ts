// These functions run in the page. They are sent as text, so each may use only its own body.
import type { TestApi } from '../../src/app/core/test-api.ts'
import type { WorldView } from '../../src/features/narration/world-view.ts'

declare const netsplit: TestApi
declare const pageErrors: string[]

/** Widths and heights in pixels, by the name of the part. */
export type Sizes = Record<string, [width: number, height: number]>

/** Pauses at the start of a scenario, or of the lab that is open. */
export async function begin(scenario: string | null): Promise<void> {
  const errors: string[] = []
  Object.assign(window, { pageErrors: errors })
  addEventListener('error', ({ message }) => errors.push(message))
  addEventListener('unhandledrejection', ({ reason }) => errors.push(String(reason)))
  await netsplit.ready
  await (scenario === null ? netsplit.seek(0) : netsplit.open(scenario))
  await document.fonts.ready
  if (scenario === null) return
  // A story's guide loads late, and only with it does an action end the story.
  for (let tries = 0; tries < 100 && !document.querySelector('.beats'); tries++)
    await new Promise((resolve) => setTimeout(resolve, 50))
}

/** Runs until the stage draws a message, and opens its menu. Returns the time in ms, or null if it draws none. */
export async function openMessageMenu(): Promise<number | null> {
  for (let ms = 1; ms < 3_000; ms = Math.ceil(ms * 1.3)) {
    const { flights } = (await netsplit.seek(ms)).world as WorldView
    const mark = flights.map(({ id }) => document.querySelector(`[data-message="${CSS.escape(id)}"]`)).find(Boolean)
    if (mark?.dispatchEvent(new MouseEvent('click', { bubbles: true }))) return ms
  }
  return null
}

/**
 * Clicks the button or menu item whose text begins so, once it is there.
 * @param within Selects the part of the page that has it.
 */
export async function press(name: string, within = 'body'): Promise<void> {
  for (let tries = 0; tries < 600; tries++) {
    const button = [...document.querySelectorAll<HTMLElement>(`${within} button`)].find((one) =>
      (one.ariaLabel ?? one.textContent).trim().startsWith(name),
    )
    if (button) return button.click()
    await new Promise((resolve) => setTimeout(resolve, 50))
  }
  throw new Error(`there is no button called ${name}`)
}

/**
 * Crashes a process, runs on, and returns the fingerprint with the commands that led to it. An action ends a story's
 * script a frame later, and playback may follow. So it waits until the commands stand still, and uses absolute times.
 */
export async function crashAndRun(ms: number): Promise<string> {
  const stopAt = async (target: number) => {
    await new Promise((resolve) => setTimeout(resolve, 1_000))
    for (let before = ''; ;) {
      const { commands, atMs } = await netsplit.seek(target)
      const now = JSON.stringify([commands, atMs])
      await new Promise((resolve) => setTimeout(resolve, 300))
      if (now === before && !(await netsplit.state()).playing) return await netsplit.seek(target)
      before = now
    }
  }
  const { processes } = (await stopAt(ms)).world as WorldView
  const victim = processes.find(({ status }) => status === 'up')
  if (victim) await netsplit.dispatch({ type: 'crash', process: victim.id })
  const { commands } = await stopAt(ms + 1_000)
  return `${await netsplit.fingerprint()} after ${commands.length} commands`
}

/** Measures the main parts, and the pictures in each: WebKit gives an SVG without a size another size. */
export function measure(parts: Record<string, string>): Sizes {
  const sizes: Sizes = { page: [document.documentElement.scrollWidth, document.documentElement.scrollHeight] }
  const add = (name: string, element: Element) => {
    const { width, height } = element.getBoundingClientRect()
    if (width * height > 0) sizes[name] = [Math.round(width), Math.round(height)]
  }
  for (const [name, selector] of Object.entries(parts)) {
    const part = document.querySelector(selector)
    if (part === null) continue
    add(name, part)
    const pictures = part.querySelectorAll('svg:not(svg svg), canvas, img')
    for (const [i, picture] of [...pictures].entries()) add(`${name}, picture ${i + 1}`, picture)
  }
  return sizes
}

export const takeErrors = (): string[] => pageErrors.splice(0)
