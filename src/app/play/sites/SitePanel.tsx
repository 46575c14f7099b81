import { memo, useState } from 'react'
import { must } from '../../../base/assert.ts'
import { layoutOf, planOf } from '../../../features/sites/plan.ts'
import { systemName } from '../../../features/survey/site-system.ts'
import { SITE_SEEDS } from '../../../features/survey/site-table.ts'
import { siteReasons, siteVerdict } from '../../../features/survey/site-words.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { actions } from '../../core/actions.ts'
import { willOpen } from '../../core/open/pending.ts'
import { useStore } from '../../core/store.ts'
import { changePlan } from './change-plan.ts'
import { LeftOutLink } from './LeftOutLink.tsx'
import { usePreviousPlan } from './previous-plan.ts'
import { SITE_QUESTION, SiteTable } from './SiteTable.tsx'
import { isTableRun, type StageRun, useSiteSurvey, useStageRun, useWatched } from './stage-run.ts'
import { useSiteRuns } from './use-site-runs.ts'

const HOW = `Each failure is tried in ${SITE_SEEDS.last} runs. Choose a result in the table to watch it.`

/** *If a site fails*. The stage around it renders with every frame. */
export const SitePanel = memo(function SitePanel() {
  const stage = useStageRun()
  return stage && <Panel {...stage} />
})

function Panel(stage: StageRun) {
  const { lab, setup } = stage
  const { rows, problem } = useSiteRuns(stage)
  const survey = useSiteSurvey(lab)
  const [showsWhy, showWhy] = useState(false)
  const isWatching = useStore(isTableRun)
  const { outage } = useWatched()
  const system = survey && systemName(survey.systems, setup.config)
  const hasPrevious = usePreviousPlan() !== null
  return (
    <section className="outages" aria-label="If a site fails">
      <header>
        <h2>{SITE_QUESTION}</h2>
        {hasPrevious && (
          <Tool
            className="link-button"
            label="Compare with the previous plan"
            popup="dialog"
            onClick={() => actions.openDialog('plans')}
          >
            Compare
          </Tool>
        )}
        <Tool
          className="link-button"
          label={showsWhy ? 'Back to the table' : 'Why? About this table'}
          onClick={() => showWhy(!showsWhy)}
        >
          {showsWhy ? 'Table' : 'Why?'}
        </Tool>
      </header>
      <p className="visually-hidden" aria-live="polite">
        {rows && siteVerdict(rows)}
      </p>
      {problem !== null && <p role="alert">The runs have stopped: {problem}</p>}
      <div
        className="outages-body"
        {...((showsWhy || !rows) && { role: 'region', 'aria-label': 'About this table', tabIndex: 0 })}
      >
        {showsWhy
          ? survey && [HOW, ...siteReasons(survey, setup)].map((text) => <p key={text}>{text}</p>)
          : problem === null && (
              <SiteTable {...{ stage, rows, system }} watched={isWatching ? outage : undefined} mayWatch />
            )}
      </div>
      <footer>
        {lab.sites?.hasLeader && <LeaderIn {...stage} />}
        <Tool popup="dialog" onClick={() => actions.openDialog('sites')}>
          System and sites…
        </Tool>
        <LeftOutLink />
      </footer>
    </section>
  )
}

function LeaderIn(stage: StageRun) {
  const plan = must(planOf(stage.setup), 'a plan')
  const choose = (site: string) => {
    const layout = layoutOf(stage.lab, { ...plan, leaderIn: site === '' ? null : Number(site) })
    willOpen(changePlan(stage, { ...stage.setup, ...layout }))
  }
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
