import { type SyntheticEvent, useId, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { create } from 'zustand'
import { must } from '../../../base/assert.ts'
import { namerOf } from '../../../features/narration/namer.ts'
import { nameWarnings } from '../../../features/sites/name-problem.ts'
import { MOST_SITES } from '../../../features/sites/plan-problem.ts'
import { layoutOf, planOf } from '../../../features/sites/plan.ts'
import { copiesOf, longestRoundTrip } from '../../../features/sites/sites.ts'
import { clientAt } from '../../../features/survey/outage.ts'
import { type SiteSystem, systemOf } from '../../../features/survey/site-system.ts'
import { hasExampleTrips } from '../../../ui/stage/sites/site-state.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { actions } from '../../core/actions.ts'
import { willOpen } from '../../core/open/pending.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { Modal } from '../../frame/controls/Modal.tsx'
import { changePlan, isRenaming } from './change-plan.ts'
import { type Draft, draftOf, EXAMPLES, withNewSite } from './draft.ts'
import { LeftOutLink } from './LeftOutLink.tsx'
import { SiteFields, SystemFields, TripFields, whyNoMoreServers } from './PlanFields.tsx'
import { type StageRun, useSiteSurvey, useStageRun } from './stage-run.ts'
import { areNear, readForm, type SystemDraft } from './system-draft.ts'
import './plan-dialog.css'

/** What was typed, by the plan that it began from. Escape and a click beside the form keep it. */
const useDrafts = create<Record<string, { draft: Draft; chosen: SystemDraft }>>()(() => ({}))

/** The sites, and whether they are zones or data centres. An example replaces both. */
interface WholePlan extends Pick<SystemDraft, 'areZones'> {
  draft: Draft
}

const EXAMPLE_PLANS = Object.entries(EXAMPLES).map(([label, draft]) => ({ label, draft, areZones: areNear(draft) }))

/** The user's own plan that was applied last, so that the other lab can have it too. */
const useApplied = create<{ plan?: WholePlan }>()(() => ({}))

function close(): void {
  actions.openDialog(null)
  useDrafts.setState({}, true)
}

export function PlanDialog() {
  const stage = useStageRun()
  const survey = useSiteSurvey(stage?.lab)
  if (!stage || !survey) return null
  return (
    <Modal title="System and sites" className="plan-dialog">
      <Form stage={stage} systems={survey.systems} />
    </Modal>
  )
}

/** *Your own servers and sites* proposes the real system, as long as the stage has only an example. */
const isProposing = ({ dialog, frame }: PageState): boolean =>
  dialog === 'ownSites' && (frame === null || hasExampleTrips(frame.world)) && !useApplied.getState().plan

function useForm(stage: StageRun, systems: readonly SiteSystem[]) {
  const { setup } = stage
  const system = (useStore(isProposing) && systems[0]) || systemOf(systems, setup.config)
  const key = JSON.stringify(setup)
  const { draft, chosen } = useDrafts((drafts) => drafts[key]) ?? {
    draft: draftOf(must(planOf(setup), 'a plan')),
    chosen: { system, typed: {} },
  }
  const [hasTried, setTried] = useState(false)
  const problemId = useId()
  const { plan, next, problem } = readForm(stage, systems, draft, chosen)
  const shown = hasTried ? problem : null
  const marks = (name: string) => ({
    name,
    ...(shown?.field === name && { 'aria-invalid': true, 'aria-describedby': problemId }),
  })
  const onChange = (sites: Draft) => useDrafts.setState({ [key]: { draft: sites, chosen } })
  const choose = (other: SystemDraft) => useDrafts.setState({ [key]: { draft, chosen: other } })
  const replace = (other: WholePlan) =>
    useDrafts.setState({ [key]: { draft: other.draft, chosen: { ...chosen, areZones: other.areZones } } })
  function submit(event: SyntheticEvent<HTMLFormElement>): void {
    event.preventDefault()
    setTried(true)
    if (problem !== null) return focus(event.currentTarget, problem.field)
    const areZones = chosen.system.inZones ? copiesOf(next.config).length === 0 : areNear(draft)
    if (!Object.values(EXAMPLES).includes(draft)) useApplied.setState({ plan: { draft, areZones } })
    close()
    willOpen(changePlan(stage, next))
  }
  return { fields: { draft, onChange, marks }, chosen, choose, replace, next, plan, shown, problemId, submit }
}

function focus(form: HTMLFormElement | null, field: string): void {
  form?.querySelector<HTMLElement>(`[name="${field}"]`)?.focus()
}

function Form({ stage, systems }: { stage: StageRun; systems: readonly SiteSystem[] }) {
  const { fields, chosen, choose, replace, next, plan, shown, problemId, submit } = useForm(stage, systems)
  const { draft, onChange } = fields
  const form = useRef<HTMLFormElement>(null)
  const usual = namerOf(stage.lab, { ...stage.run.setup, ...layoutOf(stage.lab, { ...plan, clients: [] }) })
  function setSites(sites: Draft): void {
    flushSync(() => onChange(sites))
    focus(form.current, `site ${sites.length - 1}`)
  }
  const [warning = chosen.system.warning(next.config, longestRoundTrip(next))] = nameWarnings(layoutOf(stage.lab, plan))
  const whyNoMore = draft.length < MOST_SITES ? whyNoMoreServers(draft) : `${MOST_SITES} sites is the most`
  return (
    <form data-first="" ref={form} onSubmit={submit}>
      <SystemFields
        {...{ systems, chosen }}
        lab={stage.lab}
        config={next.config}
        marks={fields.marks}
        onChange={choose}
      />
      <Examples plan={{ draft, areZones: chosen.areZones }} onChange={replace} />
      <div className="plan-sites">
        {draft.map((site, place) => (
          <SiteFields
            key={site.id}
            {...fields}
            site={site}
            hasCopies={plan.copies !== undefined}
            usualClient={usual(clientAt(place))}
            onRemove={() => setSites(draft.toSpliced(place, 1))}
          />
        ))}
      </div>
      <TripFields {...fields} />
      <footer className="row">
        <p id={problemId} role="alert" data-warns={!shown || undefined}>
          {shown?.text ?? (warning && `Warning: ${warning}.`)}
        </p>
        <Tool disabled={whyNoMore} onClick={() => setSites(withNewSite(draft))}>
          Add a site
        </Tool>
        <span className="dim" aria-live="polite">
          {isRenaming(stage.setup, next) ? 'New names keep your run.' : 'This plan starts the run again.'}
        </span>
        <LeftOutLink />
        <Tool onClick={close}>Cancel</Tool>
        <Tool className="button primary" submits>
          Apply
        </Tool>
      </footer>
    </form>
  )
}

/** A second press brings back what the example replaced. */
function Examples({ plan, onChange }: { plan: WholePlan; onChange(plan: WholePlan): void }) {
  const [own, setOwn] = useState(plan)
  const applied = useApplied().plan
  const examples = [...EXAMPLE_PLANS, ...(applied ? [{ label: 'My last plan', ...applied }] : [])]
  const isShown = ({ draft, areZones }: WholePlan) => draft === plan.draft && areZones === plan.areZones
  function choose(example: WholePlan): void {
    if (!examples.some(isShown)) setOwn(plan)
    onChange(isShown(example) ? own : example)
  }
  return (
    <div className="plan-examples row" role="group" aria-label="Examples">
      <span className="dim">Examples</span>
      {examples.map((example) => (
        <Tool key={example.label} pressed={isShown(example)} onClick={() => choose(example)}>
          {example.label}
        </Tool>
      ))}
    </div>
  )
}
