import type { Page } from '@playwright/test'
import type { ShownBeat } from '../../src/app/core/test-api.ts'
import { legibilityFindings } from './legibility.ts'

const MOST_WORDS = 70

/** Jumps from beat to beat and page to page of the open lesson or story. */
export async function* beatsOn(page: Page): AsyncGenerator<ShownBeat> {
  const ask = (call: string) => page.evaluate<ShownBeat | null>(`window.netsplit.${call}()`)
  for (let beat = await ask('beat'); beat !== null; beat = await ask('nextBeat')) yield beat
}

export const beatName = ({ step, page, pages, kind }: ShownBeat): string =>
  `step ${step}${pages > 1 ? `, page ${page}` : ''} (${kind})`

/** What makes the beat on screen hard to read, and the number of its words. */
export async function beatFindings(page: Page, { kind }: ShownBeat, leastPx: number, mostWords = MOST_WORDS) {
  const findings = await (kind === 'recap' ? wholePageFindings : legibilityFindings)(page, leastPx)
  const { words, isScrolled } = await page.evaluate(readCaption)
  if (words === 0) findings.push('no narration found')
  if (isScrolled) findings.push('words are hidden until scrolled')
  // A recap is a summary to look over, not narration.
  if (words > mostWords && kind !== 'recap') findings.push(`${words} words at once`)
  return { words, findings }
}

/** Below a narrow stage, the page scrolls to the end of the recap. A slide must hold all of it. */
async function wholePageFindings(page: Page, leastPx: number): Promise<string[]> {
  const size = page.viewportSize()
  const height = await page.evaluate(
    () => document.querySelector('.shell:not([data-embedded], [data-presenting])')?.scrollHeight ?? 0,
  )
  if (size === null || height <= size.height) return await legibilityFindings(page, leastPx)
  await page.setViewportSize({ ...size, height })
  return await legibilityFindings(page, leastPx).finally(() => page.setViewportSize(size))
}

/** Runs in the page: the words of the caption with its buttons, and whether any must be scrolled to. */
function readCaption(): { words: number; isScrolled: boolean } {
  const parts = [...document.querySelectorAll<HTMLElement>('.caption, .lesson-recap')]
  const said = parts.map((part) => part.innerText.replace('Next:', '')).join(' ')
  const isScrolled = parts
    .flatMap((part) => [part, ...part.querySelectorAll('ol, div')])
    .some((box) => /auto|scroll/.test(getComputedStyle(box).overflowY) && box.scrollHeight > box.clientHeight + 3)
  return { words: said.match(/[\p{L}\d]\S*/gu)?.length ?? 0, isScrolled }
}
