import { actions } from '../actions.ts'
import { features } from '../features.ts'
import { isCoursePage } from '../mode.ts'
import { modes } from '../mode-actions.ts'
import { beforeLeaving } from '../open/enter-lab.ts'
import { willOpen } from '../open/pending.ts'
import type { PageState } from '../state.ts'
import { useStore } from '../store.ts'
import { openRunOf } from './address.ts'
import {
  type AddressChange,
  hasLink,
  PAGES,
  type PageName,
  pageInAddress,
  entryNow,
  placeInAddress,
  placeText,
  queryNow,
  queryOfPage,
  writeAddress,
} from './entries.ts'
import { captureRun, leftRuns } from './left-runs.ts'
import { beforeUnloading } from '../keep/keeper.ts'
import { noteLastVisit, noteVisit } from '../keep/visits.ts'

/*
 * Keeps address, history and mode in step. An address names a place (a run or a comparison), a lesson's step, and the
 * page that covers them. Each change of place or page adds an entry, and Back and Forward show what an entry names.
 */

const get = useStore.getState

/** Browsers limit how often the address may change. */
const DELAY_MS = 250

const trail = {
  /** What is on screen. After Back, the address already names something else. */
  place: '',
  step: null as string | null,
  page: undefined as PageName | undefined,
  /** The place of the page's own run, which a comparison may cover. */
  own: '',
  /** The query with which each page was left. It still holds its work then. */
  queries: new Map<PageName, string>(),
  /** The last entry may be half of a move, such as closing the course to open a lesson. The other half replaces it. */
  isHalfway: false,
  /** A change of the current entry that waits for the end of typing. */
  late: undefined as AddressChange | undefined,
  /** The number of presses of Back and Forward that are still being followed. */
  returning: 0,
  opening: Promise.resolve(),
}

const isCovered = ({ mode }: PageState): boolean => mode.type === 'comparison' && mode.id !== ''
const placeOf = ({ mode, place }: PageState): string =>
  placeText(mode.type === 'comparison' && mode.id !== '' ? { scenario: mode.id } : place)
const isPage = (dialog: PageState['dialog']): dialog is PageName => dialog !== null && dialog in PAGES

/** A link stays when a page opens or closes. A heading of the manual does not. */
const linkOr = (anchor = ''): string => (location.hash.includes('=') ? location.hash : anchor && `#${anchor}`)

function noteAddress(): void {
  Object.assign(trail, { place: placeInAddress(), step: queryNow().get('step'), page: pageInAddress() })
}

function writeLate(): void {
  if (trail.late !== undefined) writeAddress(trail.late)
  trail.late = undefined
}

function move(change: AddressChange, isHalfway: boolean): void {
  writeLate()
  writeAddress(change, trail.isHalfway ? 'replace' : 'push')
  trail.isHalfway = isHalfway
  noteAddress()
}

/** Names the open page. `query` may end in a heading. Each `part` of a page gets an entry of its own. */
export function namePage(query: string, part?: string): void {
  const { dialog, embedded } = get()
  if (embedded || !isPage(dialog)) return
  const [page = '', anchor] = query.split('#')
  const change = { page, part, hash: linkOr(anchor) }
  trail.queries.set(dialog, page)
  if (trail.returning > 0) return
  const isHere = pageInAddress() === dialog && (entryNow().part ?? part) === part
  if (!isHere) return page === '' ? undefined : move(change, false)
  trail.page = dialog
  if (entryNow().part !== part) return writeAddress(change)
  if (trail.late === undefined) setTimeout(writeLate, DELAY_MS)
  trail.late = change
}

/** Puts a lesson's step, counted from 1, into the address. */
export function nameStep(step: number): void {
  if (trail.returning > 0) return
  writeAddress({ step })
  trail.step = String(step)
}

/** Notes a story's beat in the current entry. */
export function nameBeat(beat: number): void {
  if (trail.returning === 0 && !get().embedded) writeAddress({ beat })
}

/** Opens the page that the address names. */
export async function openPageOfAddress(): Promise<void> {
  const page = pageInAddress()
  if (page === undefined) return
  if (page !== 'manual' && page !== 'survey' && trail.queries.get(page) === queryOfPage()) actions.openDialog(page)
  else await features.pages[page](queryNow().get(PAGES[page]) ?? '')
}

/** Starts keeping the address in step. An embed does not, because it shares its history with the page around it. */
export function followAddress(): void {
  noteAddress()
  trail.own = isCovered(get()) ? '' : trail.place
  const { dialog } = get()
  if (isCoursePage(dialog)) namePage(dialog)
  beforeLeaving.add(() => {
    const left = captureRun()
    // A second visit in which the user did nothing does not replace the work of the first.
    if (left !== undefined && (left.hasActed || !leftRuns.get(trail.own)?.hasActed)) leftRuns.set(trail.own, left)
  })
  beforeLeaving.add(noteVisit)
  beforeUnloading.add(noteLastVisit)
  useStore.subscribe(followState)
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, () => (trail.isHalfway = false), true)
  addEventListener('popstate', () => {
    Object.assign(trail, { isHalfway: false, late: undefined, returning: trail.returning + 1 })
    // After two quick presses, the second entry must open last.
    trail.opening = trail.opening.then(followEntry, followEntry).finally(() => trail.returning--)
    willOpen(trail.opening)
  })
}

/** Opens a run as at the page's start, without a new entry. */
export async function restartTrail(open: () => Promise<unknown>): Promise<void> {
  trail.returning++
  await open().finally(() => trail.returning--)
  trail.queries.clear()
  noteAddress()
  trail.own = isCovered(get()) ? '' : trail.place
}

/** From the mode to the address. */
function followState(state: PageState, before: PageState): void {
  if (trail.returning > 0) return
  const { dialog } = state
  const closes = dialog !== before.dialog && !isPage(dialog) && pageInAddress() !== undefined
  const isNew = state.place !== before.place || (state.mode !== before.mode && placeOf(state) !== placeOf(before))
  if (isNew) namePlace(state)
  if (closes && pageInAddress() !== undefined) move({ page: '', hash: linkOr() }, true)
  if (isCoursePage(dialog) && before.dialog !== dialog) namePage(dialog)
}

/** Puts the run or comparison on screen into the address, unless a link names it. */
export function namePlace(state: PageState): void {
  const { dialog, embedded } = state
  if (embedded || hasLink()) return
  const place = placeOf(state)
  if (!isCovered(state)) trail.own = place
  if (place === placeInAddress()) leftRuns.delete(trail.own)
  else move({ place, hash: '', ...(!isPage(dialog) && { page: '' }) }, isPage(dialog))
}

/** From the address to the mode. */
async function followEntry(): Promise<void> {
  const was = { ...trail }
  noteAddress()
  const { place, step, page } = trail
  if (page === undefined && was.page !== undefined && isPage(get().dialog)) actions.openDialog(null)
  if (place !== was.place) {
    modes.endComparison()
    if (place !== trail.own) await returnTo(place)
    if (!isCovered(get())) trail.own = trail.place
    leftRuns.delete(trail.own)
  } else if (step !== null && step !== was.step) await (await import('../open/open-step.ts')).openBeat(Number(step) - 1)
  await openPageOfAddress()
}

/** A run that was left before a reload is only in the browser's storage. */
async function returnTo(place: string): Promise<void> {
  const query = queryNow()
  const { hash } = location
  if (hasLink()) return await openRunOf(query, hash)
  const { restoreWork } = await import('../keep/open-kept.ts')
  const left = leftRuns.get(place)
  if (left !== undefined) left.resume()
  else if (!(await restoreWork())) await openRunOf(query, hash)
}
