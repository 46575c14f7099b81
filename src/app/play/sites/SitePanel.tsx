import { memo, useCallback, useState } from 'react'
import { must } from '../../../base/assert.ts'
import { planOf } from '../../../contract/sites/plan.ts'
import { isSiteDown } from '../../../contract/sites/site-commands.ts'
import { SITE_QUESTION, SITE_SEEDS, siteReasons, siteRows, siteVerdict } from '../../../contract/survey/site-table.ts'
import { useLate } from '../../../ui/later.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { actions } from '../../core/actions.ts'
import { willOpen } from '../../core/open/pending.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { changePlan } from './change-plan.ts'
import { SiteTable } from './SiteTable.tsx'
import { joinedNote, type StageRun, useStageRun } from './stage-run.ts'
import { useSiteRuns } from './use-site-runs.ts'

/** *If a site fails*. The stage around it renders with every frame. */
export const SitePanel = memo(function SitePanel() {
  const stage = useStageRun()
  return stage && <Panel {...stage} />
})

/** The site that is down on the stage, if it is the only one. */
function siteDown({ frame }: PageState): number | undefined {
  const down = [...(frame?.world.sites ?? []).keys()].filter((site) => frame && isSiteDown(frame.world, site))
  return down.length === 1 ? down[0] : undefined
}

function Panel(stage: StageRun) {
  const { lab, run } = stage
  const { dots, isBusy, problem } = useSiteRuns(lab, run)
  const [showsWhy, showWhy] = useState(false)
  const down = useStore(siteDown)
  const rows = siteRows(run.setup, dots)
  const note = useStore(joinedNote) ?? 'Choose a cell to watch one.'
  return (
    <section className="outages" aria-label="If a site fails">
      <header>
        <h2>{SITE_QUESTION}</h2>
        <Tool
          className="link-button"
          label={showsWhy ? 'Back to the table' : 'Why? About this table'}
          onClick={() => showWhy(!showsWhy)}
        >
          {showsWhy ? 'Table' : 'Why?'}
        </Tool>
      </header>
      <p className="visually-hidden" aria-live="polite">
        {dots.length > 0 && siteVerdict(rows)}
      </p>
      {problem !== null && <p role="alert">The runs have stopped: {problem}</p>}
      <div
        className="outages-body"
        {...((showsWhy || isBusy) && { role: 'region', 'aria-label': 'About this table', tabIndex: 0 })}
      >
        {showsWhy ? (
          <Reasons {...stage} />
        ) : (
          <>
            <SiteTable {...{ stage, rows, isBusy, down }} />
            <p className="outages-note">
              Times are from {SITE_SEEDS.last} runs. {note}
            </p>
          </>
        )}
      </div>
      <footer>
        {lab.sites?.hasLeader && <LeaderIn {...stage} />}
        <Tool popup="dialog" onClick={() => actions.openDialog('sites')}>
          Names and distances…
        </Tool>
      </footer>
    </section>
  )
}

function Reasons({ lab, run }: StageRun) {
  const load = useCallback(() => must(lab.sites, 'a lab with sites').survey(), [lab])
  const survey = useLate(load, true)
  return survey && siteReasons(survey, run.setup).map((text) => <p key={text}>{text}</p>)
}

function LeaderIn(stage: StageRun) {
  const plan = must(planOf(stage.run.setup), 'a plan')
  const choose = (site: string) => willOpen(changePlan(stage, { ...plan, leaderIn: site === '' ? null : Number(site) }))
  return (
    <label title="The site of the first leader. A change starts the run again.">
      First leader
      <select className="input" value={plan.leaderIn ?? ''} onChange={({ target }) => choose(target.value)}>
        {plan.sites.map(({ name }, site) => (
          <option key={name} value={site}>
            {name}
          </option>
        ))}
        <option value="">any site</option>
      </select>
    </label>
  )
}
