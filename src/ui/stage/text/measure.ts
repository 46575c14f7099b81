import { useSyncExternalStore } from 'react'

/** A weight of the page's font, or its fixed-width font. */
export type Font = number | 'mono'

/** The weight of titles and values on a stage. */
const SEMI_BOLD = 640
/** Texts are measured at this size, and scaled. */
const SIZE = 100
const MOST_CACHED = 5_000
/** Without a canvas, as in Node, every letter is this many ems wide. */
const LETTER = 0.58

const pen = typeof document === 'undefined' ? null : document.createElement('canvas').getContext('2d')
const cache = new Map<string, number>()

/** The width of a text in the page's font. It causes no layout, so a stage may call it in every frame. */
export function textWidth(text: string, size: number, font: Font = SEMI_BOLD): number {
  if (pen === null) return Array.from(text).length * LETTER * size
  const key = `${font} ${text}`
  let ems = cache.get(key)
  if (ems === undefined) {
    if (cache.size >= MOST_CACHED) cache.clear()
    pen.font = cssOf(font)
    ems = pen.measureText(text).width / SIZE
    cache.set(key, ems)
  }
  return ems * size
}

const names = new Map<Font, string>()

function cssOf(font: Font): string {
  const known = names.get(font)
  if (known !== undefined) return known
  const [weight, variable] = font === 'mono' ? [500, '--font-mono'] : [font, '--font-sans']
  const family = getComputedStyle(document.documentElement).getPropertyValue(variable)
  const css = `${weight} ${SIZE}px ${family || 'sans-serif'}`
  if (family !== '') names.set(font, css)
  return css
}

let isLoaded = false
let loading: Promise<void> | undefined

/** Settles when the page's font has loaded or failed to. Until then, widths are those of a substitute. */
export const fontLoaded = (): Promise<void> => (loading ??= loadFont())

async function loadFont(): Promise<void> {
  // If it fails, the substitute stays on screen, and its widths are the right ones.
  await Promise.allSettled([document.fonts.load(cssOf(SEMI_BOLD))])
  cache.clear()
  isLoaded = true
}

function subscribe(onLoad: () => void): () => void {
  let isWanted = true
  void fontLoaded().then(() => isWanted && onLoad())
  return () => {
    isWanted = false
  }
}

/** Whether widths are final. A picture uses it as its `key`, so that memoised marks measure again. */
export const useFontLoaded = (): boolean => useSyncExternalStore(subscribe, () => isLoaded)
