import { parseWhole } from '../../../base/typed/amounts.ts'
import { cleanQuery, isFileLink, isLessonLink, isRunLink } from '../../../files/saved-runs/address-text.ts'
import { actions, openLab } from '../actions.ts'
import { labIds, loadLab, scenarioFile } from '../open/catalogue.ts'
import { recall } from '../preferences.ts'
import { draftBefore } from '../keep/tab.ts'
import type { PageSize, Theme } from '../state.ts'
import { update, useStore } from '../store.ts'
import { DEFAULT_LAB, entryNow, writeAddress } from './entries.ts'
import { clusterIn } from './place.ts'
import { features } from '../features.ts'
import { autoplay } from '../time/autoplay.ts'

const THEMES: readonly string[] = ['paper', 'night']
const SIZES: readonly string[] = ['desk', 'projector']
const CONTROLS: readonly string[] = ['all', 'play', 'none']

/** The address that the page was loaded with, and what was wrong with it. */
export const firstAddress = {
  query: new URLSearchParams(),
  fragment: '',
  complaints: [] as string[],
  /** Null if its link has opened as it was shared. */
  linkProblem: undefined as string | null | undefined,
}

/** Call when the link in a fragment has just been opened. An error notice then says why that failed. */
export function noteLinkProblem(fragment: string): void {
  if (fragment === firstAddress.fragment && firstAddress.linkProblem === undefined)
    firstAddress.linkProblem = useStore.getState().notices.bad
}

/**
 * Opens what the URL requests: `?scenario=raft/leader-crash`, `&step=4&page=2`, `?lab=ping`, `?servers=3`, `?seed=7`,
 * `&topic=log`, `&sandbox`, `&experiment`, `&paused`, `?theme=night`, `?size=projector`, `?tools=all`, `?embed&controls=none`. A shared run (`#run=…`) takes precedence.
 * Invalid parameters are reported and ignored.
 *
 * `before` is the run shown before a reload. Returns true if it was restored.
 */
export async function openAddress(search: string, fragment = '', before: string | null = null): Promise<boolean> {
  const query = new URLSearchParams(cleanQuery(search))
  const { complaints } = Object.assign(firstAddress, { query, fragment })
  if (['paused', 'ask', 'setting', 'rules'].some((name) => query.has(name)) && !query.has('embed')) writeAddress({})
  update({ embedded: query.has('embed') })
  if (!query.has('embed')) applyFrame(query, fragment)
  applyTheme(query.get('theme'), complaints)
  const isSlide = query.has('embed') && query.get('size') === 'slide'
  document.documentElement.toggleAttribute('data-slide', isSlide)
  applySize(isSlide ? 'projector' : query.get('size'), complaints)
  if (query.has('embed'))
    applyControls(query.has('still') ? 'none' : (query.get('controls') ?? (isSlide ? 'none' : 'all')), complaints)
  const stray = query.has('survey') ? undefined : [...query.keys()].find((key) => key.startsWith('survey.'))
  if (stray) complaints.push(`${stray.slice(0, 40)}: it needs a survey; add one, as in survey=gossip/rounds.`)
  const draft = query.has('embed') ? null : draftBefore()
  if (draft && (await features.continueDraft(draft))) return false
  const { beat } = entryNow()
  // A kept run has no words, so a lesson link is opened again instead.
  if (!isLessonLink(fragment) && before !== null && (await restore(before))) {
    actions.endWelcome()
    const step = Number(query.get('step') ?? (beat ?? -1) + 1)
    // The user may have chosen another run during the replay.
    const isShown = (await import('../keep/keeper.ts')).keptId() === before
    if (step > 0 && isShown) await (await import('../open/open-step.ts')).resumeStep(step - 1)
    return true
  }
  autoplay.isOff = query.has('paused')
  await openRunOf(query, fragment, complaints).finally(() => (autoplay.isOff = false))
  return false
}

/** Opens the shared run, lesson, scenario or lab that an address names. */
export async function openRunOf(query: URLSearchParams, fragment: string, complaints: string[] = []): Promise<void> {
  const { beat = 0 } = entryNow()
  const isOwn = isLessonLink(fragment) && (await openFragment(fragment))
  if (isRunLink(fragment) && (await openFragment(fragment))) {
    if (query.has('rewind') && !query.has('embed')) await (await import('../open/open-step.ts')).rewindLink()
    else if (query.has('step') && !query.has('embed'))
      await (await import('../open/open-step.ts')).chooseStep(query, readWhole)
    if (query.has('present')) actions.setPresenting('on')
    return
  }
  const seed = readWhole(query, 'seed', 0, 4_294_967_295, complaints)
  if (query.has('embed') && isFileLink(fragment)) {
    await (await import('../open/open-file-link.ts')).openFileLink(fragment, seed === null ? {} : { seed })
    if (complaints.length > 0) actions.say({ text: complaints.join(' '), tone: 'bad' })
    return
  }
  const id = query.get('scenario')
  const opened = isOwn || (id !== null && (await openNamedScenario(id, seed, complaints)))
  if (opened && query.has('step') && !query.has('embed')) {
    const { openStep } = await import('../open/open-step.ts')
    await openStep(query, complaints, readWhole)
  } else if (opened && query.has('caption') && !query.has('embed')) {
    await (await import('../open/open-step.ts')).openCaption(query, complaints, readWhole)
  } else if (opened && beat > 0) await (await import('../open/open-step.ts')).openBeat(beat)
  // If the scenario fails to open, an embed shows the error and a normal page falls back to a lab.
  if (!opened && !(query.has('embed') && (id !== null || isLessonLink(fragment))))
    await openNamedLab(query, seed, complaints)
  if (query.has('present')) actions.setPresenting('on')
  if (complaints.length > 0) actions.say({ text: complaints.join(' '), tone: 'bad' })
}

/** Inspect and Timeline are as the user left them; `tools=all` opens both. Only a bare address shows the welcome. */
function applyFrame(query: URLSearchParams, fragment: string): void {
  const isOpen = (part: 'details' | 'timeline') => query.get('tools') === 'all' || recall(part) === 'open'
  const isBare = !isRunLink(fragment) && !isLessonLink(fragment) && !NOT_BARE.some((name) => query.has(name))
  const isKnown = (['welcome', 'tools', 'hints', 'details', 'timeline'] as const).some((key) => recall(key) !== null)
  update({ details: isOpen('details'), timeline: isOpen('timeline'), welcome: isBare && !isKnown })
}

const NOT_BARE = [
  'lab',
  'scenario',
  'servers',
  'seed',
  'topic',
  'experiment',
  'sandbox',
  'tools',
  'present',
  'dev',
  'calculator',
  'bytes',
  'history',
  'practice',
  'exercises',
  'survey',
  'be',
  'rules',
]

async function restore(run: string): Promise<boolean> {
  const { restoreRun } = await import('../keep/open-kept.ts')
  return await restoreRun(run)
}

/** Opens a shared run or lesson. Returns whether it, or at least its lab, was opened. */
export async function openFragment(fragment: string): Promise<boolean> {
  if (!isLessonLink(fragment) && !isRunLink(fragment)) return false
  const opened = isLessonLink(fragment)
    ? await (await import('../open/open-lesson.ts')).openLessonLink(fragment)
    : await (await import('../open/open-shared.ts')).openLink(fragment)
  noteLinkProblem(fragment)
  return opened
}

async function openNamedScenario(id: string, seed: number | null, complaints: string[]): Promise<boolean> {
  const [file, { openScenario }] = await Promise.all([scenarioFile(id), import('../open/open-scenario.ts')])
  if (file === null) {
    complaints.push(`scenario: there is no scenario called “${id}”.`)
    return false
  }
  const problem = await openScenario(file, id, seed === null ? {} : { seed })
  return problem === null
}

async function openNamedLab(query: URLSearchParams, seed: number | null, complaints: string[]): Promise<void> {
  const choosesRun = !query.has('lab') || query.get('survey') === `${query.get('lab')}/sites`
  const surveyed = labIds.find((id) => choosesRun && query.get('survey')?.startsWith(`${id}/`))
  const asked = surveyed ?? query.get('lab')
  if (asked !== null && !labIds.includes(asked)) {
    complaints.push(`lab: there is no lab called “${asked}”; expected one of ${labIds.join(', ')}.`)
    if (query.has('embed')) return
  }
  const id = asked !== null && labIds.includes(asked) ? asked : DEFAULT_LAB
  const limits = query.has('servers') ? ((await loadLab(id))?.engine.defaults ?? null) : null
  const servers = limits === null ? null : readWhole(query, 'servers', limits.minServers, limits.maxServers, complaints)
  const change = { ...(seed !== null && { seed }), ...(servers !== null && { servers }) }
  if (surveyed !== undefined)
    return await (await import('../open/open-topic.ts')).openSurveyed(id, query, change, complaints)
  const isWelcome = query.has('welcome') && !query.has('embed') && id === DEFAULT_LAB && (seed ?? servers) === null
  if (!query.has('topic') && !clusterIn(query)) return void (await openLab(id, isWelcome ? { welcome: '' } : change))
  await (await import('../open/open-topic.ts')).openTopic(id, query, change, complaints)
}

export function applyTheme(asked: string | null, complaints: string[]): void {
  if (asked !== null && !THEMES.includes(asked)) complaints.push(`theme: expected paper or night, found “${asked}”.`)
  const kept = recall('theme')
  const system = matchMedia('(prefers-color-scheme: dark)').matches ? 'night' : 'paper'
  const theme = [asked, kept, system].find((name): name is Theme => name !== null && THEMES.includes(name)) as Theme
  document.documentElement.dataset['theme'] = theme
  update({ theme })
}

function applySize(asked: string | null, complaints: string[]): void {
  if (asked !== null && !SIZES.includes(asked)) complaints.push(`size: expected desk or projector, found “${asked}”.`)
  const size = [asked, recall('size')].find((name): name is PageSize => name !== null && SIZES.includes(name)) ?? 'desk'
  document.documentElement.dataset['size'] = size
  update({ size })
}

/** Sets which time controls an embedded lab shows. */
function applyControls(asked: string, complaints: string[]): void {
  if (CONTROLS.includes(asked)) document.documentElement.dataset['controls'] = asked
  else complaints.push(`controls: expected all, play or none, found “${asked.slice(0, 40)}”.`)
}

function readWhole(query: URLSearchParams, key: string, min: number, max: number, complaints: string[]): number | null {
  const text = query.get(key)
  if (text === null) return null
  const value = parseWhole(text, min, max)
  if (value !== null) return value
  complaints.push(`${key}: expected a whole number from ${min} to ${max}, found “${text.slice(0, 40)}”.`)
  return null
}
