import { cpSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { expect, type Frame, type Locator, type Page, type Route } from '@playwright/test'
import type { LabState } from '../../src/embed/protocol.ts'

const REVEAL = fileURLToPath(new URL('../../node_modules/reveal.js/dist/', import.meta.url))

export interface LabElement extends HTMLElement {
  state: LabState | null
  pause(): Promise<LabState | null>
  toStep(step: number): Promise<LabState | null>
}

interface DeckOptions {
  /** The files beside the deck, by name. */
  files?: Record<string, string>
  hasPlugin?: boolean
  isPrinted?: boolean
  transition?: string
}

const deckOf = (slides: readonly string[], hasPlugin: boolean, transition = 'none'): string =>
  `<!doctype html><meta charset="utf-8"><link rel="stylesheet" href="reveal.css">
    <div class="reveal"><div class="slides">${slides.map((slide) => `<section>${slide}</section>`).join('')}</div></div>
    <script src="reveal.js"></script>${hasPlugin ? '<script src="/netsplit-embed.classic.js"></script>' : ''}
    <script>Reveal.initialize({ hash: true, transition: '${transition}', plugins: [${hasPlugin ? 'Netsplit.revealPlugin()' : ''}] })</script>`

const SPEAKER_VIEW = '<script src="plugin/notes.js"></script><script>Reveal.registerPlugin(RevealNotes)</script>'

/** Writes a deck with the speaker view and without Netsplit's plug-in into a folder, and returns its `file:` address. */
export function writeDeck(folder: string, slides: readonly string[]): string {
  for (const name of ['reveal.js', 'reveal.css', 'plugin/notes.js']) cpSync(REVEAL + name, join(folder, name))
  writeFileSync(join(folder, 'deck.html'), deckOf(slides, false) + SPEAKER_VIEW)
  return pathToFileURL(join(folder, 'deck.html')).href
}

/** From 0. */
export const slideNumber = (page: Page): Promise<number> => page.evaluate('Reveal.getIndices().h')

/** Opens a deck of the real reveal.js with these slides. */
export async function openDeck(page: Page, slides: readonly string[], options: DeckOptions = {}): Promise<void> {
  const { files = {}, hasPlugin = true, isPrinted = false } = options
  const deck = deckOf(slides, hasPlugin, options.transition)
  const answer = (route: Route) => {
    const name = new URL(route.request().url()).pathname.slice('/deck/'.length)
    if (name.startsWith('reveal.')) return route.fulfill({ path: REVEAL + name })
    if (name === '') return route.fulfill({ contentType: 'text/html', body: deck })
    return route.fulfill({ status: name in files ? 200 : 404, contentType: 'text/plain', body: files[name] ?? '' })
  }
  await page.route('**/deck/**', answer)
  await page.goto(isPrinted ? '/deck/?print-pdf' : '/deck/')
  // A route turns the cache off for every lab, so it ends as soon as the deck needs nothing more.
  if (options.files === undefined) await page.unroute('**/deck/**', answer)
  await expect(page.locator(isPrinted ? '.pdf-page' : '.reveal.ready').first()).toBeAttached()
}

/** A fragment for each step from the second to this one. */
export const fragmentsTo = (last: number): string =>
  Array.from({ length: last - 1 }, (_, i) => `<i class="fragment" data-netsplit-step="${i + 2}"></i>`).join('')

/** Resolves with the lab's state once it waits at this step. Fails if it shows an error instead. */
export async function waitingAt(lab: Locator, step: number): Promise<LabState> {
  const said = await lab.evaluate(
    (one: LabElement, wanted) =>
      new Promise<LabState | string>((resolve) => {
        const look = (): void => {
          const problem = one.shadowRoot?.querySelector('[role="alert"]')?.textContent
          if (problem) resolve(problem)
          else if (one.state?.step === wanted && one.state.waits) resolve(one.state)
        }
        for (const type of ['netsplit-ready', 'netsplit-state']) one.addEventListener(type, look)
        one.addEventListener('netsplit-error', (event) => resolve((event as CustomEvent<string>).detail))
        setTimeout(() => resolve(`expected it to wait at step ${wanted}, found ${JSON.stringify(one.state)}`), 60_000)
        look()
      }),
    step,
  )
  if (typeof said === 'string') throw new Error(said)
  return said
}

export async function frameOf(lab: Locator): Promise<Frame> {
  return (await (await lab.locator('iframe').elementHandle())?.contentFrame()) as Frame
}
