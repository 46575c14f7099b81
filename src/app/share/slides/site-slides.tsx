import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { must } from '../../../base/assert.ts'
import {
  SITE_SEEDS,
  siteJobs,
  siteReasons,
  type SiteRow,
  siteRows,
  siteVerdict,
} from '../../../contract/survey/site-table.ts'
import { useStore } from '../../core/store.ts'
import { runSurvey, type SurveyProgress } from '../../core/worker/survey-pool.ts'
import { SiteTable } from '../../play/sites/SiteTable.tsx'
import { joinedNote, runOnStage, type StageRun } from '../../play/sites/stage-run.ts'
import { drawImage } from '../image-export/draw.ts'
import { pngAddressOf } from '../image-export/png.ts'
import { damageOnPage } from '../image-export/stamp.ts'
import type { Slide } from './deck.ts'
import { asMarkdown, printable } from './notes.ts'
import './site-slides.css'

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
    'Assumes that all servers are up and have their data, and that no cable is cut.',
    `Times are from ${SITE_SEEDS.last} simulated runs, so others may take longer.`,
    first && `The first leader is in ${first.name}.`,
    joinedNote(state),
  ]
  return {
    kind: 'tell',
    above: 'Not this run: what if one site of a healthy cluster failed?',
    title: siteVerdict(rows),
    words: [[{ text: about.filter(Boolean).join(' ') }]],
    choices: [],
    damage: damageOnPage() && printable(`This run: ${damageOnPage()}`),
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
