import { slideOf } from './decks.ts'

const SCRIPT = 'script[src*="netsplit-embed"]'

/** Where labs without `src` load from. All copies of the script on a page share it. */
export interface Home {
  page: string
  /** So far, only scripts on slides have named a page. */
  isFromSlide: boolean
}

/** A script that a tool has copied into the document has no folder of its own. */
export function pageBeside(script: string): string {
  const base = [script, document.baseURI].find((address) => /^[\w+.-]+:\//.test(address))
  return base === undefined ? './' : new URL('./', base).href
}

/**
 * The page for a lab without `src`: beside the script of its own slide, or else beside the deck's script. In Marp that
 * is on a slide too, so a script that came with another slide's lab counts last.
 */
export function pageFor(lab: Element, { page, isFromSlide }: Home): string {
  const scripts = [...document.querySelectorAll<HTMLScriptElement>(SCRIPT)]
  if (scripts.length < 2 && isFromSlide) return page
  const onSlides = scripts.filter((one) => slideOf(one) !== null)
  const script =
    onSlides.find((one) => slideOf(one) === slideOf(lab)) ??
    onSlides.find((one) => isFromSlide && slideOf(one)?.querySelector('netsplit-lab[src]') === null)
  return script === undefined ? page : pageBeside(script.src)
}

/** Whether all scripts of the document have run, also its modules. */
export function isDocumentRead(): boolean {
  const [timing] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  if (document.readyState !== 'interactive') return document.readyState === 'complete'
  return timing?.domContentLoadedEventStart !== 0
}
