/** How a slide tool marks its state in the document, as selectors. */
interface Tool {
  name: 'reveal' | 'marp' | 'slidev'
  slide: string
  /** The slide that the speaker is at. */
  current: string
  /** Present while the deck has other uses for its keys, as in an overview. */
  covered: string
  /** The parts of a slide that clicks reveal, and those of them that are still to come. */
  fragment: string
  toCome: string
}

const TOOLS: readonly Tool[] = [
  {
    name: 'reveal',
    slide: '.reveal section',
    current: '.reveal section.present:not(.stack, .stack:not(.present) > *)',
    covered: '.reveal:is(.overview, .paused), .r-overlay',
    fragment: '.fragment',
    toCome: ':not(.visible)',
  },
  {
    name: 'marp',
    slide: '[data-marpit-svg]',
    current: '.bespoke-marp-active',
    // The overview is a second copy of the deck, in a frame.
    covered: '.bespoke-marp-overview[data-open="1"], [data-bespoke-view="overview"]',
    fragment: '[data-bespoke-marp-fragment]',
    toCome: '[data-bespoke-marp-fragment="inactive"]',
  },
  {
    name: 'slidev',
    slide: '.slidev-page',
    current: '#slideshow .slidev-page:not([style*="display: none"], [class*="-leave-active"])',
    covered: '.z-modal .slidev-page',
    fragment: '.slidev-vclick-target',
    // `v-click.hide` is hidden after its click, and shown before.
    toCome: ':is(.slidev-vclick-hidden, [data-slidev-clicks-start]):not(.slidev-vclick-current, .slidev-vclick-prior)',
  },
]

const ofAll = (part: keyof Tool): string => TOOLS.map((tool) => tool[part]).join()

export const toolOf = (lab: Element): Tool | undefined => TOOLS.find(({ slide }) => lab.closest(slide) !== null)

export const slideOf = (element: Element | null): Element | null => element?.closest(ofAll('slide')) ?? null

/** A lab's text is sized for a slide that is this wide. */
const SLIDE_WIDTH = 1000

/** The factor that keeps a lab's text as large on Marp's wider slides. */
export const zoomOf = (lab: Element): number =>
  Math.max(1, (lab.closest<SVGSVGElement>('svg[data-marpit-svg]')?.viewBox.baseVal?.width ?? 0) / SLIDE_WIDTH)

/** Whether a slide shows nothing but this lab. */
export function isAloneOnSlide(lab: Element): boolean {
  const parent = lab.parentElement
  if (parent === null) return false
  const isShown = (node: Node) =>
    node instanceof Element ? !node.matches('script, style, br') : node instanceof Text && node.data.trim() !== ''
  const hasNeighbour = [...parent.childNodes].some((node) => node !== lab && isShown(node))
  return !hasNeighbour && (parent.matches('section, .slidev-layout') || (parent.matches('p') && isAloneOnSlide(parent)))
}

export const currentSlide = (): Element | null => document.querySelector(ofAll('current'))

export const isDeckCovered = (): boolean => document.querySelector(ofAll('covered')) !== null

/** Whether the speaker is at this lab's slide. Null on a page that marks no slide as current. */
export const isOnCurrentSlide = (lab: Element): boolean | null =>
  slideOf(lab) === null || currentSlide() === null ? null : lab.closest(ofAll('current')) !== null

/**
 * The slides before and after the current one in reveal.js. It keeps them off screen, where a lab would not load until
 * the audience looks at it.
 */
export function slidesBeside(current: Element | null): Element[] {
  const slides = [...(current?.closest('.reveal')?.querySelectorAll('section:not(.stack)') ?? [])]
  const index = current === null ? -1 : slides.indexOf(current)
  return index === -1 ? [] : slides.filter((_, i) => Math.abs(i - index) === 1)
}

/** In document order, in which an element comes before its content. */
export const isBefore = (a: Element, b: Element): boolean =>
  (a.compareDocumentPosition(b) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0

/** Whether the lab is on a later slide than the current one. */
export function isAhead(lab: Element): boolean {
  const slide = currentSlide()
  return slide !== null && !slide.contains(lab) && isBefore(slide, lab)
}

/**
 * Whether ↓ and ↑ mean “next” and “previous” on the lab's slide. Elsewhere they scroll a page, move in a vertical stack,
 * or skip a slide's clicks, as in Slidev.
 */
export const takesVerticalKeys = (lab: Element): boolean =>
  lab.matches('[data-marpit-svg] *, .reveal :not(section.stack *), .reveal[data-navigation-mode="linear"] *')

/** Slidev may add a slide's lab only on arrival, when the slide before is not known. */
export const isWayBack = (from: Element | null, to: Element): boolean =>
  from?.isConnected ? isBefore(to, from) : to.closest('.slidev-nav-go-backward') !== null

/** Whether the next click in this direction belongs to a fragment of the lab's slide. */
export function isFragmentDue(lab: Element, by: 1 | -1): boolean {
  const tool = toolOf(lab)
  if (tool === undefined) return false
  return [...(slideOf(lab)?.querySelectorAll(tool.fragment) ?? [])].some((one) =>
    one.matches(tool.toCome) ? by === 1 && !isBefore(lab, one) : by === -1 && isBefore(lab, one),
  )
}

export const isPrintAddress = (): boolean => /print-pdf|view=print/i.test(location.search)

export const isPrinted = (lab: Element): boolean =>
  isPrintAddress() || lab.closest('.reveal-print, .print-slide-container') !== null

/** To print, reveal.js moves each slide onto a page, which would load its frames a second time. */
export const awaitsPaper = (lab: Element): boolean =>
  isPrintAddress() && lab.matches('.reveal section :not(.pdf-page *)')

/** A slide's preview in the speaker view of reveal.js. */
export const isPreviewAddress = (): boolean => /receiver/i.test(location.search)

/** In a preview of another slide, calls `load` when the lab's own is shown. Null if there is nothing to wait for. */
export function awaitPreview(lab: Element, load: () => void): MutationObserver | null {
  const deck = lab.closest('.reveal')
  if (deck === null || !isPreviewAddress() || isOnCurrentSlide(lab) === true) return null
  const observer = new MutationObserver(() => isOnCurrentSlide(lab) === true && load())
  observer.observe(deck, { subtree: true, attributeFilter: ['class'] })
  return observer
}
