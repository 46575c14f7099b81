import { type ReactNode, useMemo } from 'react'
import { formatDuration } from '../../../base/units.ts'
import { same } from '../../../check/plain.ts'
import { pairsOf } from '../../../contract/sites/plan-problem.ts'
import { copiesOf, serversAt } from '../../../contract/sites/sites.ts'
import { type SiteSystem, systemOf } from '../../../contract/survey/site-system.ts'
import { allUp, isSlower, middleOf, outagesOf } from '../../../contract/survey/site-table.ts'
import { harmsChanged, siteVerdict, timesText } from '../../../contract/survey/site-words.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { actions } from '../../core/actions.ts'
import { willOpen } from '../../core/open/pending.ts'
import { Modal } from '../../frame/controls/Modal.tsx'
import { changePlan } from './change-plan.ts'
import { usePreviousPlan } from './previous-plan.ts'
import { SiteTable } from './SiteTable.tsx'
import { type StageRun, useSiteSurvey, useStageRun } from './stage-run.ts'
import { fieldText } from './system-draft.ts'
import { useSiteRuns } from './use-site-runs.ts'

type Setup = StageRun['setup']
type Side = ReturnType<typeof useSide>

/** The tables of the previous plan and the present one. */
export function TwoPlans() {
  const stage = useStageRun()
  const previous = usePreviousPlan()
  return (
    <Modal title="This plan against the previous one" className="two-plans">
      {stage && previous && <Both {...{ stage, previous }} />}
    </Modal>
  )
}

function Both({ stage, previous }: { stage: StageRun; previous: Setup }) {
  // Crashes and cuts mean the same in both plans only if these have the same members.
  const hasFaults =
    same(previous.processes, stage.setup.processes) &&
    !stage.run.commands.some(({ command }) => command.type === 'join' || command.type === 'act')
  const before = useSide(stage, previous, hasFaults)
  const after = useSide(stage, stage.setup, hasFaults)
  function goBack(): void {
    actions.openDialog(null)
    willOpen(changePlan(stage, previous))
  }
  return (
    <>
      <div role="status">
        {before.rows &&
          after.rows &&
          harmsChanged(before.rows, after.rows).map((text) => (
            <p key={text}>
              <strong>{text}</strong>
            </p>
          ))}
        <p>{timesChanged(before, after)}</p>
      </div>
      <div className="two-tables">
        <Plan title="Previous plan" side={before} other={after}>
          <Tool className="link-button" onClick={goBack}>
            Go back to it
          </Tool>
        </Plan>
        <Plan title="This plan" side={after} other={before} />
      </div>
    </>
  )
}

const FAULTS = new Set(['crash', 'restart', 'pause', 'resume', 'cut', 'mend'])

function useSide({ lab, run, outages }: StageRun, setup: Setup, hasFaults: boolean) {
  const stage = useMemo(() => {
    const commands = run.commands.filter(({ command }) => hasFaults && FAULTS.has(command.type))
    const left = commands.length > 0 ? outages : outagesOf(allUp(setup), 'All are up')
    return { lab, setup, run: { ...run, setup, commands }, outages: left }
  }, [lab, run, outages, setup, hasFaults])
  const survey = useSiteSurvey(lab)
  return { stage, facts: survey ? factsOf(stage, systemOf(survey.systems, setup.config)) : [], ...useSiteRuns(stage) }
}

function Plan({ title, side, other, children }: { title: string; side: Side; other: Side; children?: ReactNode }) {
  const { stage, rows, problem, facts } = side
  return (
    <section className="outages" aria-label={title}>
      <header>
        <h3>{title}</h3>
        {children}
      </header>
      <p className="plan-facts">
        {facts
          .filter((fact) => !other.facts.includes(fact))
          .map((fact) => (
            <span key={fact}>{fact} </span>
          ))}
      </p>
      <p>
        <strong>{rows ? siteVerdict(rows) : problem}</strong>
      </p>
      <SiteTable {...{ stage, rows }} />
    </section>
  )
}

function factsOf({ lab, setup }: StageRun, system: SiteSystem): string[] {
  const { sites = [], config } = setup
  return [
    system.name,
    ...sites.map(({ name }, site) => `Servers in ${name}: ${serversAt(setup, site).length}`),
    ...copiesOf(config).map((count, site) => `Copies in ${sites[site]?.name}: ${count}`),
    `First leader: ${sites.find(({ leads }) => leads)?.name ?? 'any site'}`,
    ...pairsOf(sites).map(({ a, b, key }) => `${key}: ${formatDuration(sites[a]?.roundTrips[b] ?? 0)}`),
    ...system.fields.map((one) => `${one.label}: ${fieldText(lab, config, one)}${one.among ? '' : ' ms'}`),
  ]
}

function timesChanged(before: Side, after: Side): string {
  const changes = (after.stage.setup.sites ?? []).flatMap(({ name }) => {
    const [was, is] = [before, after].map(
      ({ stage, rows }) => rows?.[0]?.cells[stage.setup.sites?.findIndex((site) => site.name === name) ?? -1],
    )
    if (!was || !is || !(isSlower(was, is) || isSlower(is, was))) return []
    const [from, to] = [was, is].map(({ times }) => timesText([middleOf(times) ?? 0]))
    return `${isSlower(is, was) ? 'slower' : 'faster'} from ${name} (${to}, was ${from})`
  })
  return changes.length === 0 ? '' : `With this plan, writes are ${new Intl.ListFormat('en-GB').format(changes)}.`
}
