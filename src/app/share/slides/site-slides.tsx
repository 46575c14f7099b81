import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { must } from '../../../base/assert.ts'
import { formatInstant, toMs } from '../../../base/units.ts'
import {
  SITE_QUESTION,
  SITE_SEEDS,
  siteJobs,
  siteReasons,
  type SiteRow,
  siteRows,
  siteVerdict,
} from '../../../contract/survey/site-table.ts'
import { spelled } from '../../core/names.ts'
import { useStore } from '../../core/store.ts'
import { runSurvey, type SurveyProgress } from '../../core/worker/survey-pool.ts'
import { freePlayReader } from '../../frame/caption/use-free-play.ts'
import { SiteTable } from '../../play/sites/SiteTable.tsx'
import { joinedNote, runOnStage, type StageRun } from '../../play/sites/stage-run.ts'
import { drawImage } from '../image-export/draw.ts'
import { pngAddressOf } from '../image-export/png.ts'
import type { Slide } from './deck.ts'
import { printable } from './notes.ts'
import './site-slides.css'

/**
 * The map has no room for the lab's record, so an action's phases stand below it. The notes give their times, and the
 * answer to *Why?*. The speaker's own words and notes come first.
 */
export async function outcomeOnMap(own: Pick<Slide, 'words' | 'notes'>): Promise<typeof own> {
  const state = useStore.getState()
  const { phases = [], headline } = (await freePlayReader(state))(state) ?? {}
  const reached = phases
    .filter((phase) => phase.state !== 'coming' && state.step > 0)
    .map((phase) => ({ at: phase.at, text: printable(spelled(phase.text)) + (phase.state === 'now' ? '…' : '') }))
  const times = reached.flatMap(({ at, text }) => (at === undefined ? [] : `${formatInstant(at)}: ${text}`))
  const acted = state.run?.commands.findLast(({ at }) => at < (state.frame?.moment.at ?? 0))?.at ?? Infinity
  const took = Math.round(toMs((reached.at(-1)?.at ?? 0) - acted))
  const line = [
    { text: reached.map(({ text }) => text).join(' › ') },
    ...(took > 0
      ? [{ text: ` after ${took < 1000 ? `${took} ms` : `${(took / 1000).toFixed(1)} s`}`, bold: true }]
      : []),
  ]
  return {
    words: own.words.length > 0 ? own.words : [line],
    notes: own.notes.trim() || asMarkdown([...spelled(headline?.why ?? '').split('\n'), ...times]),
  }
}

/** *If a site fails*, for the plan and the settings on the stage. */
export async function tableSlide(): Promise<Slide> {
  const state = useStore.getState()
  const [lab, run] = [must(state.lab, 'a lab').engine, must(runOnStage(state), 'a run with sites')]
  const { dots, problem } = await new Promise<SurveyProgress>((resolve) => {
    runSurvey(siteJobs(lab, run), SITE_SEEDS, (progress) => progress.isBusy || resolve(progress))
  })
  if (problem !== null) throw new Error(`the runs of “If a site fails” have stopped: ${problem}`)
  const rows = siteRows(run.setup, dots)
  const first = run.setup.sites?.find(({ leads }) => leads)
  const about = [
    `Times are from ${SITE_SEEDS.last} simulated runs, so others may take longer.`,
    first && `The first leader is in ${first.name}.`,
    joinedNote(state),
  ]
  return {
    kind: 'tell',
    above: SITE_QUESTION,
    title: siteVerdict(rows),
    words: [[{ text: about.filter(Boolean).join(' ') }]],
    choices: [],
    picture: await pictureOf({ lab, run }, rows),
    notes: asMarkdown(siteReasons(await must(lab.sites, 'a lab with sites').survey(), run.setup)),
    link: null,
  }
}

async function pictureOf(stage: StageRun, rows: readonly SiteRow[]): Promise<string> {
  const place = Object.assign(document.createElement('div'), { className: 'outages outages-slide' })
  const root = createRoot(document.body.appendChild(place))
  flushSync(() => root.render(<SiteTable {...{ stage, rows }} isBusy={false} />))
  const drawn = await drawImage(place, '', 0)
  root.unmount()
  place.remove()
  return await pngAddressOf(drawn)
}

/** Names and values stay text. */
const asMarkdown = (paragraphs: readonly string[]): string =>
  paragraphs.join('\n\n').replaceAll(/[\\`*_~[\]<>&#|.@:]/g, '\\$&')
