import { type NetsplitLab, SAID } from './element.ts'
import { isPreviewAddress, isPrintAddress } from './decks.ts'
import { CLICKER, giveBackFocus, hasClicker } from './keys.ts'

/** The part of reveal.js that is used here. Optional members are newer than version 4. */
export interface Deck {
  on(type: string, listener: () => void): void
  getSlidesElement(): HTMLElement | null
  getCurrentSlide(): HTMLElement | null
  triggerKey(keyCode: number): void
  isSpeakerNotes?(): boolean
  isPrintView?(): boolean
  isScrollView?(): boolean
  isOverview?(): boolean
  isPaused?(): boolean
}

/** When another slide or fragment is on screen, or the slides are laid out in another way. */
const CHANGES =
  'ready slidechanged fragmentshown fragmenthidden sync resize overviewshown overviewhidden paused resumed'.split(' ')

/**
 * The reveal.js plug-in. Labs are `<netsplit-lab>` elements; an `<iframe data-netsplit>` with a lab's URL is converted
 * to one. A fragment with `data-netsplit-step="3"` shows step 3 of its slide's lab (`data-netsplit-lab="id"` selects
 * another). A lab plays only while its slide is visible, and pauses at each step.
 */
export function revealPlugin() {
  return {
    id: 'netsplit',
    init(deck: Deck): void {
      const slides = deck.getSlidesElement()
      if (slides === null) return
      const onPaper = deck.isPrintView?.() ?? isPrintAddress()
      // Speaker previews and printouts use static pictures, which need no worker.
      const still = onPaper || deck.isSpeakerNotes?.() === true || isPreviewAddress()
      // Look the labs up each time: slides can load late (Markdown), and the deck rebuilds them when its view changes.
      const places = new WeakMap<NetsplitLab, Place>()
      const follow = (): void => {
        for (const lab of labsIn(slides, places, still)) show(lab, deck, places.get(lab) ?? NOWHERE)
      }
      labsIn(slides, places, still)
      if (onPaper) deck.on('pdf-ready', () => print(labsIn(slides, places, still)))
      else {
        for (const type of CHANGES) deck.on(type, follow)
        new MutationObserver((changes) => changes.some(bringsLab) && follow()).observe(slides, {
          childList: true,
          subtree: true,
        })
      }
      slides.addEventListener('netsplit-key', (event) => {
        if (!hasClicker(event.target as Element)) deck.triggerKey(event.detail.keyCode)
      })
    },
  }
}

const LABS = 'netsplit-lab, iframe[data-netsplit]'

const bringsLab = ({ addedNodes }: MutationRecord): boolean =>
  [...addedNodes].some((node) => node instanceof Element && (node.matches(LABS) || node.querySelector(LABS) !== null))

/** The last step and rest state sent to a lab. */
interface Place {
  step: number | null
  resting: boolean | null
}
const NOWHERE: Place = { step: null, resting: null }

/** Returns the deck's labs and initializes new ones. Those with `clicker` follow the deck by themselves. */
function labsIn(slides: HTMLElement, places: WeakMap<NetsplitLab, Place>, still: boolean): NetsplitLab[] {
  for (const frame of slides.querySelectorAll<HTMLIFrameElement>('iframe[data-netsplit]'))
    frame.replaceWith(labOf(frame))
  const labs = [...slides.querySelectorAll<NetsplitLab>('netsplit-lab')].filter((lab) => !hasClicker(lab))
  for (const lab of labs) {
    if (places.has(lab)) continue
    places.set(lab, { ...NOWHERE })
    prepare(lab, still)
  }
  return labs
}

/** The deck also renders neighbouring slides, so defer loading until the lab's slide is shown. */
function prepare(lab: NetsplitLab, still: boolean): void {
  if (!lab.hasAttribute('keys')) lab.setAttribute('keys', CLICKER)
  if (!lab.hasAttribute('stepwise')) lab.setAttribute('stepwise', '')
  lab.setAttribute('waits', '')
  if (still) lab.setAttribute('still', '')
}

/** In print, a slide is repeated for each fragment. Loads all labs at once, each at its step. */
function print(labs: readonly NetsplitLab[]): void {
  for (const lab of labs) {
    lab.setAttribute('step', String(stepNow(lab)))
    lab.removeAttribute('waits')
  }
}

function show(lab: NetsplitLab, deck: Deck, place: Place): void {
  const current = isCurrent(lab, deck)
  const inOverview = deck.isOverview?.() === true
  if (!current && document.activeElement === lab) giveBackFocus(lab)
  // When several slides are visible, the other slides' labs load but stay paused.
  if (current || inOverview || deck.isScrollView?.() === true) lab.removeAttribute('waits')
  const resting = !current || inOverview || deck.isPaused?.() === true
  if (resting !== place.resting) void lab.rest(resting).catch(() => undefined)
  place.resting = resting
  if (!current) return
  const step = stepNow(lab)
  // Beats start paused. Once asked to play, a lab shows the way from one to the next.
  if (place.step === null && !lab.hasAttribute('still')) void lab.play().catch(() => undefined)
  if (step !== (place.step ?? ownStep(lab))) void lab.toStep(step).catch(() => undefined)
  place.step = step
}

function isCurrent(lab: Element, deck: Deck): boolean {
  const current = deck.getCurrentSlide()
  return current !== null && slideOf(lab)?.contains(current) === true
}

/** The step of the fragment that was shown last, or the one that the lab begins with. */
function stepNow(lab: NetsplitLab): number {
  const last = [...(slideOf(lab)?.querySelectorAll<HTMLElement>('.fragment.visible[data-netsplit-step]') ?? [])]
    .filter((fragment) => labFor(fragment) === lab)
    .toSorted((a, b) => orderOf(a) - orderOf(b))
    .at(-1)
  return Number(last?.dataset['netsplitStep'] ?? ownStep(lab))
}

const ownStep = (lab: NetsplitLab): number => Number(lab.getAttribute('step') ?? 1)

/** The deck numbers its fragments in the order in which they are shown. */
const orderOf = (fragment: HTMLElement): number => Number(fragment.dataset['fragmentIndex'] ?? 0)

function labFor(fragment: HTMLElement): Element | null {
  const named = fragment.dataset['netsplitLab']
  const slide = slideOf(fragment)
  return slide?.querySelector(named === undefined ? 'netsplit-lab' : `#${CSS.escape(named)}`) ?? null
}

const slideOf = (element: Element): Element | null => element.closest('section')

/** Creates the element that replaces an iframe, with attributes from its URL. */
function labOf(frame: HTMLIFrameElement): NetsplitLab {
  const lab = document.createElement('netsplit-lab')
  const url = new URL(frame.dataset['src'] ?? frame.src, document.baseURI)
  for (const name of SAID) {
    const value = url.searchParams.get(name)
    if (value !== null) lab.setAttribute(name, value)
  }
  url.search = ''
  lab.setAttribute('src', url.href)
  for (const { name, value } of frame.attributes) if (!['src', 'data-src'].includes(name)) lab.setAttribute(name, value)
  if (frame.title !== '') lab.setAttribute('label', frame.title)
  return lab
}
