import { hashString } from '../../../base/hash.ts'
import { canonical } from '../../../check/plain.ts'
import { topicIdOf } from '../address/whereabouts.ts'
import type { Controller } from '../controller/controller.ts'
import { isExperiment } from '../mode.ts'
import type { PageState } from '../state.ts'
import type { KeptRun } from './kept-runs.ts'
import { futureOf, hasActed } from './origin.ts'
import { packRun } from './pack-run.ts'
import { futuresOf, planOf } from './shared-now.ts'
import { viewOf } from './shared-view.ts'
import { withUnanswered } from './unanswered.ts'

const MOST_ACTIONS = 3
const LONGEST_SUMMARY = 300

/** All that is stored of the run on screen, at the address `query`. Null while a run from elsewhere is opening. */
export function snapshotOf(page: Controller, query: string): KeptRun | null {
  const { client, host } = page
  const { state, moment } = withUnanswered(page)
  const { lab, run, scenario, fired } = state
  if (lab === null || run === null || moment === null) return null
  const inputs = page.inputs.getState()
  const plan = planOf(state, client.expectations)
  const shared = { run, plan, fired, moment, view: viewOf(state, inputs), fingerprint: null, futures: futuresOf(state) }
  const topics = scenario === null ? (lab.engine.topics ?? []) : []
  const about = {
    id: client.identity.id,
    title: scenario?.title ?? (isExperiment(state) ? 'Free play' : 'Free run'),
    topic: topics.length > 1 ? topics.find(({ id }) => id === topicIdOf(state, inputs))?.title : undefined,
    summary: summaryOf(state),
    reached: futureOf(state),
    savedAt: host.clock.date(),
    query,
    hasActed: hasActed(state),
    work: workOf(state),
  }
  return packRun(lab.engine, shared, about)
}

/** A hash of the run without what playing changes: the moment, the view, and the commands of its script. */
function workOf({ run, scenario, tree }: PageState): number {
  const futures = [{ name: tree.name, commands: run?.commands ?? [] }, ...tree.branches]
  const done = futures.map(({ name, commands }) => [name, commands.filter(({ scripted }) => scripted !== true)])
  return hashString(canonical([run?.setup, scenario?.title, done]))
}

/** The last actions and the latest result after them, in the words of *Events*. */
function summaryOf({ stories }: PageState): string {
  const actions = stories.filter(({ kind }) => kind === 'command').slice(-MOST_ACTIONS)
  const since = actions.at(-1)?.seq ?? 0
  const result = stories.findLast(({ tone, seq }) => seq > since && (tone === 'good' || tone === 'bad'))
  const text = [...actions, ...(result ? [result] : [])].map((line) => line.text.replace(/\.?$/, '.')).join(' ')
  return text.length > LONGEST_SUMMARY ? `…${text.slice(-LONGEST_SUMMARY)}` : text
}
