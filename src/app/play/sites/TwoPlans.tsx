import { type ReactNode, useMemo, useRef, useState } from 'react'
import { must } from '../../../base/assert.ts'
import { formatDuration } from '../../../base/units.ts'
import { same } from '../../../check/plain.ts'
import { pairsOf } from '../../../features/sites/plan-problem.ts'
import { copiesOf, serversAt } from '../../../features/sites/sites.ts'
import { harmsChanged, type MatchedRow, matchedRows } from '../../../features/survey/site-plans.ts'
import { type SiteSystem, systemOf } from '../../../features/survey/site-system.ts'
import { allUp, isSlower, middleOf, outagesOf } from '../../../features/survey/site-table.ts'
import { timesText } from '../../../features/survey/site-words.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { actions } from '../../core/actions.ts'
import { type ComparedPlans, features } from '../../core/features.ts'
import { willOpen } from '../../core/open/pending.ts'
import { Modal } from '../../frame/controls/Modal.tsx'
import { changePlan } from './change-plan.ts'
import { usePreviousPlan } from './previous-plan.ts'
import { type StageRun, useSiteSurvey, useStageRun } from './stage-run.ts'
import { fieldText } from './system-draft.ts'
import { useSiteRuns } from './use-site-runs.ts'
import { Select } from '../../frame/fields/Select.tsx'
import './site-panel.css'

type Setup = StageRun['setup']
type Side = ReturnType<typeof useSide>

/** What each failure does to the previous plan and to the present one. */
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
  const [maintained, maintain] = useState('')
  const before = useSide(stage, previous, hasFaults, maintained)
  const after = useSide(stage, stage.setup, hasFaults, maintained)
  const table = useRef<HTMLTableElement>(null)
  function goBack(): void {
    actions.openDialog(null)
    willOpen(changePlan(stage, previous))
  }
  const [was, is] = [before, after].map(({ stage: { setup }, rows }) => rows && { sites: siteNames(setup), rows })
  const matched = was && is ? matchedRows(was, is) : null
  const problem = before.problem ?? after.problem
  const harms = harmsChanged(matched ?? [])
  const times = matched && timesChanged(before, after)
  const shared = siteNames(stage.setup).filter((name) => siteNames(previous).includes(name))
  const context = maintained && `While a server in ${maintained} is down for maintenance`
  return (
    <>
      <div role="status">
        {harms.map((text) => (
          <p key={text}>
            <strong>{text}</strong>
          </p>
        ))}
        <p>{times ?? problem ?? 'Trying each site, cable and server…'}</p>
      </div>
      <div className="outages plans-table">
        <table ref={table} aria-label="Each failure in both plans" aria-busy={matched === null}>
          <thead>
            <tr>
              <td />
              <PlanHead title="Previous plan" side={before} other={after}>
                <Tool className="link-button" onClick={goBack}>
                  Go back to it
                </Tool>
              </PlanHead>
              <PlanHead title="This plan" side={after} other={before} />
            </tr>
          </thead>
          <tbody>
            {matched?.map((row) => (
              <Failure key={row.name} {...row} />
            ))}
          </tbody>
        </table>
      </div>
      <footer>
        <label>
          Down for maintenance <Select options={maintenanceOf(shared)} value={maintained} onChange={maintain} />
        </label>
        <Exports
          of={times === null ? null : () => ({ table: must(table.current, 'the table'), context, harms, times })}
        />
      </footer>
    </>
  )
}

const siteNames = ({ sites = [] }: Setup): string[] => sites.map(({ name }) => name)

const maintenanceOf = (sites: readonly string[]) =>
  ['', ...sites].map((value) => ({ value, label: value === '' ? 'nothing' : `a server in ${value}` }))

const FORMATS = { svg: 'SVG', png: 'PNG', pptx: 'PowerPoint slide' } as const

/** `of` is null until all runs have ended. */
function Exports({ of }: { of: (() => ComparedPlans) | null }) {
  const [problem, setProblem] = useState('')
  const save = (format: keyof typeof FORMATS) =>
    of &&
    features.savePlans(of(), format).then(
      () => setProblem(''),
      (error: Error) => setProblem(error.message),
    )
  return (
    <div role="group" aria-label="Save as">
      <span role="alert">{problem}</span> Save as
      {Object.entries(FORMATS).map(([format, label]) => (
        <Tool
          key={format}
          disabled={of ? null : 'the runs have not ended'}
          onClick={() => void save(format as keyof typeof FORMATS)}
        >
          {label}
        </Tool>
      ))}
    </div>
  )
}

const FAULTS = new Set(['crash', 'restart', 'pause', 'resume', 'cut', 'mend'])

/** Maintenance takes the last server of its site down from the start, in place of the stage's faults. */
function useSide({ lab, run, outages }: StageRun, setup: Setup, hasFaults: boolean, maintained: string) {
  const stage = useMemo(() => {
    const process = maintained ? serversAt(setup, siteNames(setup).indexOf(maintained)).at(-1) : undefined
    const faults = run.commands.filter(({ command }) => hasFaults && FAULTS.has(command.type))
    const commands = process ? [{ at: 0, within: 0, command: { type: 'crash', process } as const }] : faults
    const first = process ? `A server in ${maintained} is down` : 'All are up'
    const left = !process && faults.length > 0 ? outages : outagesOf(allUp(setup, process), first)
    return { lab, setup, run: { ...run, setup, commands }, outages: left }
  }, [lab, run, outages, setup, hasFaults, maintained])
  const survey = useSiteSurvey(lab)
  return { stage, facts: survey ? factsOf(stage, systemOf(survey.systems, setup.config)) : [], ...useSiteRuns(stage) }
}

function PlanHead({ title, side, other, children }: { title: string; side: Side; other: Side; children?: ReactNode }) {
  return (
    <th scope="col">
      <strong>{title}</strong> {children}
      <p className="plan-facts">
        {side.facts
          .filter((fact) => !other.facts.includes(fact))
          .map((fact) => (
            <span key={fact}>{fact} </span>
          ))}
      </p>
    </th>
  )
}

const toneOf = (harm: string): string =>
  harm === 'none' ? 'all' : harm === 'stops' || harm === 'stopsReads' ? 'none' : 'some'

function Failure({ name, sides: [was, is] }: MatchedRow) {
  return (
    <tr>
      <th scope="row">{name}</th>
      {Object.entries({ was, is }).map(([plan, side]) => (
        <td key={plan}>
          {side ? (
            <span className="outages-cell" data-saved={toneOf(side.harm)}>
              <strong>
                {side.harm === 'none' ? '✓' : '✕'} {side.text}
              </strong>{' '}
              {side.delays.length > 0 && `(${side.delays.join('; ')})`}
            </span>
          ) : (
            'not in this plan'
          )}
        </td>
      ))}
    </tr>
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
