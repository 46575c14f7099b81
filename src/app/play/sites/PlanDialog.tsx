import { type SyntheticEvent, useId, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { create } from 'zustand'
import { must } from '../../../base/assert.ts'
import { namerOf } from '../../../contract/narration/namer.ts'
import { nameWarnings } from '../../../contract/sites/name-problem.ts'
import { MOST_SITES } from '../../../contract/sites/plan-problem.ts'
import { layoutOf, planOf } from '../../../contract/sites/plan.ts'
import { clientAt } from '../../../contract/survey/outage.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { actions } from '../../core/actions.ts'
import { willOpen } from '../../core/open/pending.ts'
import { Modal } from '../../frame/controls/Modal.tsx'
import { changePlan, isRenaming } from './change-plan.ts'
import { type Draft, draftOf, EXAMPLES, readDraft, withNewSite } from './draft.ts'
import { SiteFields, TripFields, whyNoMoreServers } from './PlanFields.tsx'
import { type StageRun, useStageRun } from './stage-run.ts'
import './plan-dialog.css'

/** What was typed, by the plan that it began from. Escape and a click beside the form keep it. */
const useDrafts = create<Record<string, Draft>>()(() => ({}))

/** The user's own plan that was applied last, so that the other lab can have it too. */
const useApplied = create<{ draft?: Draft }>()(() => ({}))

function close(): void {
  actions.openDialog(null)
  useDrafts.setState({}, true)
}

export function PlanDialog() {
  const stage = useStageRun()
  return (
    <Modal title="Names and distances" className="plan-dialog">
      {stage && <Form {...stage} />}
    </Modal>
  )
}

function useForm(stage: StageRun) {
  const { setup } = stage.run
  const first = draftOf(must(planOf(setup), 'a plan'))
  const key = JSON.stringify(first)
  const draft = useDrafts((drafts) => drafts[key]) ?? first
  const [[hasTried, setTried], problemId] = [useState(false), useId()]
  const { plan, problem } = readDraft(stage.lab, draft, setup.config)
  const shown = hasTried ? problem : null
  const marks = (name: string) => ({
    name,
    ...(shown?.field === name && { 'aria-invalid': true, 'aria-describedby': problemId }),
  })
  const onChange = (next: Draft) => useDrafts.setState({ [key]: next })
  function submit(event: SyntheticEvent<HTMLFormElement>): void {
    event.preventDefault()
    setTried(true)
    if (problem !== null) return focus(event.currentTarget, problem.field)
    if (!Object.values(EXAMPLES).includes(draft)) useApplied.setState({ draft })
    close()
    willOpen(changePlan(stage, plan))
  }
  return { fields: { draft, onChange, marks }, plan, shown, problemId, submit }
}

function focus(form: HTMLFormElement | null, field: string): void {
  form?.querySelector<HTMLElement>(`[name="${field}"]`)?.focus()
}

function Form(stage: StageRun) {
  const { fields, plan, shown, problemId, submit } = useForm(stage)
  const { draft, onChange } = fields
  const form = useRef<HTMLFormElement>(null)
  const usual = namerOf(stage.lab, { ...stage.run.setup, ...layoutOf(stage.lab, { ...plan, clients: [] }) })
  function setSites(next: Draft): void {
    flushSync(() => onChange(next))
    focus(form.current, `site ${next.length - 1}`)
  }
  const [warning] = nameWarnings(layoutOf(stage.lab, plan))
  const whyNoMore = draft.length < MOST_SITES ? whyNoMoreServers(draft) : `${MOST_SITES} sites is the most`
  return (
    <form ref={form} onSubmit={submit}>
      <Examples {...fields} />
      <div className="plan-sites" data-first="">
        {draft.map((site, place) => (
          <SiteFields
            key={site.id}
            {...fields}
            site={site}
            usualClient={usual(clientAt(place))}
            onRemove={() => setSites(draft.toSpliced(place, 1))}
          />
        ))}
      </div>
      <TripFields {...fields} />
      <footer>
        <p id={problemId} role="alert">
          {shown?.text ?? (warning && `${warning}.`)}
        </p>
        <Tool disabled={whyNoMore} onClick={() => setSites(withNewSite(draft))}>
          Add a site
        </Tool>
        <span className="dim" aria-live="polite">
          {isRenaming(stage, plan) ? 'New names keep your run.' : 'This plan starts the run again.'}
        </span>
        <Tool onClick={close}>Cancel</Tool>
        <Tool className="button primary" submits>
          Apply
        </Tool>
      </footer>
    </form>
  )
}

/** A second press brings back what the example replaced. */
function Examples({ draft, onChange }: { draft: Draft; onChange(draft: Draft): void }) {
  const [own, setOwn] = useState(draft)
  const applied = useApplied().draft
  const examples = { ...EXAMPLES, ...(applied && { 'My last plan': applied }) }
  function choose(example: Draft): void {
    if (!Object.values(examples).includes(draft)) setOwn(draft)
    onChange(draft === example ? own : example)
  }
  return (
    <div className="plan-examples" role="group" aria-label="Examples">
      <span className="dim">Examples</span>
      {Object.entries(examples).map(([label, example]) => (
        <Tool key={label} pressed={draft === example} onClick={() => choose(example)}>
          {label}
        </Tool>
      ))}
    </div>
  )
}
