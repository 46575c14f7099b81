import {
  currentSlide,
  isBefore,
  isDeckCovered,
  isFragmentDue,
  isOnCurrentSlide,
  isWayBack,
  slidesBeside,
  takesVerticalKeys,
} from './decks.ts'
import { directionOf, giveBackFocus, VERTICAL } from './keys.ts'
import type { Walk } from './walk.ts'

/** The labs that follow the clicker. `isEntered` while the speaker is at their slide. */
const labs = new Map<Element, { walk: Walk; setAhead: (on: boolean) => void; isEntered: boolean }>()
let observer: MutationObserver | null = null
let slide: Element | null = null
/** The direction of the last change of slide. */
let cameBy: 1 | -1 = 1

/** Gives a lab the clicker's keys before the deck hears of them, as long as it has steps left. */
export function followClicker(lab: Element, walk: Walk, setAhead: (on: boolean) => void): void {
  labs.set(lab, { walk, setAhead, isEntered: false })
  addEventListener('netsplit-ready', loadAhead)
  addEventListener('keydown', onKey, true)
  observer ??= new MutationObserver(() => {
    followDeck()
    loadAhead()
  })
  observer.observe(document, { subtree: true, childList: true, attributeFilter: ['class', 'style', 'data-open'] })
  followDeck()
}

export function leaveClicker(lab: Element): void {
  labs.get(lab)?.walk.rest(false)
  labs.get(lab)?.setAhead(false)
  labs.delete(lab)
  if (labs.size > 0) return
  removeEventListener('netsplit-ready', loadAhead)
  removeEventListener('keydown', onKey, true)
  observer?.disconnect()
}

function followDeck(): void {
  const now = currentSlide() ?? slide
  if (now !== null && now !== slide) cameBy = isWayBack(slide, now) ? -1 : 1
  slide = now
  const isCovered = isDeckCovered()
  for (const [lab, place] of labs) {
    const isCurrent = isOnCurrentSlide(lab)
    if (isCurrent === null) continue
    if (isCurrent && !place.isEntered) place.walk.enter(cameBy)
    if (!isCurrent && document.activeElement === lab) giveBackFocus(lab)
    place.isEntered = isCurrent
    place.walk.rest(!isCurrent || isCovered)
  }
}

/** Loads the labs of the neighbouring slides, after those that the audience is waiting for. */
function loadAhead(): void {
  const isBusy = isDeckCovered() || [...labs.values()].some(({ walk, isEntered }) => isEntered && walk.isLoading)
  const beside = isBusy ? [] : slidesBeside(slide)
  for (const [lab, { walk, setAhead }] of labs)
    setAhead(walk.isLoading && beside.some((one) => one.contains(lab)) && lab.clientWidth > 0)
}

function onKey(event: KeyboardEvent): void {
  const by = directionOf(event)
  if (by === undefined || isDeckCovered()) return
  const isTaken = [...labs]
    .filter(([lab]) => (isOnCurrentSlide(lab) ?? isInView(lab)) && !isFragmentDue(lab, by))
    .filter(([lab]) => !VERTICAL.includes(event.key) || takesVerticalKeys(lab))
    .toSorted(([a], [b]) => (isBefore(a, b) ? -by : by))
    .some(([, { walk }]) => walk.click(by))
  if (!isTaken) return
  event.preventDefault()
  event.stopImmediatePropagation()
}

/** Whether the middle of the lab is on screen, with nothing over it. */
function isInView(lab: Element): boolean {
  const { x, y, width, height } = lab.getBoundingClientRect()
  return document.elementFromPoint(x + width / 2, y + height / 2) === lab
}
