import type { Named } from '../../../features/narration/namer.ts'
import { hasSites } from '../../../features/sites/sites.ts'
import type { LabView } from '../../../ui/lab-view.ts'
import { panelsFor } from '../../inspect/side/panels-for.ts'
import { client } from '../../core/time/playback.ts'
import { nextFrame, painted } from '../../core/worker/wait-for-frame.ts'
import { panels } from '../../core/panels.ts'

/** A part of the page that can be drawn. */
export interface ImageSubject {
  id: string
  title: string
  /** The panel to open first, or null if it is not in a panel. */
  panel: string | null
  /** Relative to the panel if there is one, otherwise to the page. */
  selector: string
  /** The message shown if it is not found. */
  absence: string
}

export const STAGE: ImageSubject = {
  id: 'stage',
  title: 'Stage',
  panel: null,
  selector: '.stage-slot',
  absence: 'The stage is still loading.',
}

/** It is drawn on request, so it has no place in the page. */
export const CAUSE: ImageSubject = {
  id: 'why',
  title: 'Why? (the cause)',
  panel: null,
  selector: '',
  absence: 'This run has no result whose cause a diagram would show. Break something first.',
}

const OUTAGES: ImageSubject = {
  id: 'outages',
  title: 'If a site fails',
  panel: null,
  selector: '.outages table',
  absence: 'Open the table “If a site fails” on the stage first.',
}

/** The exportable pictures for this lab and setup. */
export function subjectsOf(view: LabView<unknown>, setup: Named<object>): readonly ImageSubject[] {
  return [
    STAGE,
    CAUSE,
    ...(hasSites(setup) ? [OUTAGES] : []),
    {
      id: 'space-time',
      title: 'Space-time diagram',
      panel: null,
      selector: '.frontier-tool, .space-time .lane-diagram',
      absence: 'The page has no room for the diagram: make the window higher.',
    },
    ...panelsFor(view.panels, setup.config).map(({ id, title }) => ({
      id,
      title,
      panel: id,
      selector: ':scope > *',
      absence: `${title} is still loading.`,
    })),
    {
      id: 'history',
      title: 'Client history',
      panel: 'client',
      selector: '.history',
      absence: 'No client has asked anything yet.',
    },
  ]
}

/** How long to wait for a panel's code to load. */
const PATIENCE_MS = 4_000

/** Keeps the subject rendered until `release` is called. Returns an error message if it is unavailable. */
export async function findSubject({
  id,
  panel,
  selector,
  absence,
}: ImageSubject): Promise<{ element: Element; release(): void } | string> {
  const needsTimeline = id === 'space-time' && document.querySelector('.frontier-tool') === null
  // Inspect and Timeline are rendered only while they are open.
  const release = panels.borrow({
    ...(panel !== null && { panel, details: true }),
    ...(needsTimeline && { timeline: true }),
  })
  const end = performance.now() + PATIENCE_MS
  while (performance.now() < end) {
    await painted()
    const element = lookFor(panel, selector)
    // A panel that is only a form so far says what to do first.
    const advice = element?.querySelector('[data-picture-absence]')?.getAttribute('data-picture-absence')
    if (advice) {
      release()
      return advice
    }
    if (element !== null) {
      await settled()
      return { element, release }
    }
  }
  release()
  return absence
}

function lookFor(panel: string | null, selector: string): Element | null {
  const place = panel === null ? document : document.querySelector(`.tab-panel[aria-labelledby$="-${panel}"]`)
  const element = place?.querySelector(selector) ?? null
  const isLoading =
    element?.matches('.panel-skeleton, .frontier-tool[aria-busy="true"]') === true ||
    element?.querySelector('[data-diagram="empty"]') != null
  return element === null || isLoading || element.getBoundingClientRect().width === 0 ? null : element
}

/** Lets components measure themselves, and waits for what they then ask of the engine, such as more log entries. */
async function settled(): Promise<void> {
  await painted()
  if (!client.waiting) return
  await nextFrame()
  await painted()
}
