import { create } from 'zustand'
import { fail, ok, type Result } from '../../../base/result.ts'
import type { Micros } from '../../../base/units.ts'
import { same } from '../../../check/plain.ts'
import { readScenario } from '../../../files/scenario/scenario.ts'
import { scenarioOfRun } from '../../../files/scenario/scenario-export.ts'
import type { ScenarioFile } from '../../../files/scenario/scenario-schema.ts'
import { actions } from '../../core/actions.ts'
import { frameAfter } from '../../core/lesson/steps.ts'
import { loadLab } from '../../core/open/catalogue.ts'
import { engineLoaders } from '../../core/open/engines.ts'
import { enterLab } from '../../core/open/enter-lab.ts'
import { openScenario } from '../../core/open/open-scenario.ts'
import { useStore } from '../../core/store.ts'
import { client, displayedMoment } from '../../core/time/playback.ts'
import { copySteps, stepsToCopy } from './copy-lesson.ts'
import { type Draft, type DraftStep, fileOf, hasWords, newStep, problemOf, withoutOpenStep, withStep } from './draft.ts'
import { closeDraft, drafts, hasChangedElsewhere, keepDraft, takeDraft } from './kept-drafts.ts'
import { listActions, useActionList } from './played/action-list.ts'
import { isPlayedByHand, withoutActions } from './played/played-draft.ts'
import { setInputs, useInputs } from '../../../ui/controls/row/inputs.ts'
import { viewOf } from '../../core/keep/shared-view.ts'
import { isExperiment, makingOf } from '../../core/mode.ts'
import { modes } from '../../core/mode-actions.ts'
import { leaveLink } from '../../core/address/entries.ts'
import { willOpen } from '../../core/open/pending.ts'

interface MakerState {
  draft: Draft | null
  /** What the writer must fix before the lesson can be shown. */
  problem: string | null
  /** The step that was deleted last, until the next change. */
  deleted: DraftStep | null
  /** The draft before an action was removed, until the next change. */
  withAction: Draft | null
}

export const useMaker = create<MakerState>()(() => ({ draft: null, problem: null, deleted: null, withAction: null }))

const get = useStore.getState
const complain = (text: string): void => actions.say({ text, tone: 'bad' })

export function change(edit: (draft: Draft) => Draft): void {
  const before = useMaker.getState().draft
  if (before === null) return
  const draft = edit(before)
  useMaker.setState({ draft, problem: null, deleted: null, withAction: null })
  keepDraft(draft)
}

// The editor follows what another tab writes in the same draft.
drafts.use.subscribe(({ value }) => {
  const { draft } = useMaker.getState()
  const stored = value.find(({ id }) => id === draft?.id)
  if (draft === null || stored === undefined || makingOf(get()) !== 'edit' || !hasChangedElsewhere(stored)) return
  // `keepDraft` is under way if it has found the change itself. It then keeps both versions.
  queueMicrotask(() => {
    if (useMaker.getState().draft !== draft || !hasChangedElsewhere(stored) || !drafts.value.includes(stored)) return
    takeDraft(stored.id)
    const theirs = { ...stored, open: Math.min(draft.open, stored.steps.length - 1) }
    if (same(stored.run, draft.run)) useMaker.setState({ draft: theirs, deleted: null, withAction: null })
    else willOpen(openDraft(theirs))
  })
})

/** Opens an earlier version of a draft in place of the current one. */
export async function restoreDraft(version: Draft): Promise<void> {
  const current = takeDraft(version.id)
  if (current !== undefined) drafts.setAside([current.id], current)
  await openDraft(version)
}

export const changeStep = (edit: Partial<DraftStep>): void =>
  change((draft) => ({
    ...draft,
    steps: draft.steps.map((step, i) => (i === draft.open ? { ...step, ...edit } : step)),
  }))

/** Opens the editor on the run on screen, or on a copy of the open lesson or story. */
export async function makeLesson(): Promise<void> {
  const { scenario, speed, step } = get()
  const copied = stepsToCopy(get())
  const lesson = copied.length > 0 ? scenario : null
  actions.openDialog(null)
  if (lesson === null && isPlayedByHand(get())) {
    const played = await listActions()
    return played.ok ? void (await openDraft(played.value)) : complain(`${played.error}.`)
  }
  // A sandbox was prepared before the user saw it.
  const start = isExperiment(get()) ? timeOnScreen() : 0
  const steps = lesson === null ? [newStep(start, speed)] : await copySteps(copied, lesson)
  if (steps === null) return complain('This run does not reach every step of the lesson. Open the lesson again first.')
  const run = await runFile(Math.max(get().reached, endOf(steps)), lesson?.about ?? '')
  if (!run.ok) return complain(`${run.error}.`)
  const title = lesson?.title ?? ''
  const recap = lesson?.recap?.map((line) => line.replaceAll(/\s+/g, ' ')).join('\n') ?? ''
  const { lang, labels, pace } = lesson?.source ?? {}
  await openDraft({
    id: String(Date.now()),
    run: run.value,
    title,
    recap,
    language: { ...(lang && { lang }), ...(labels && { labels }) },
    ...(pace && { pace }),
    steps,
    open: step,
  })
}

/** Opens a draft that this browser keeps. Returns false if there is none of this id. */
export async function continueDraft(id: string): Promise<boolean> {
  const draft = takeDraft(id)
  return draft !== undefined && (await openDraft(draft))
}

export function backToEditor(): void {
  const { draft } = useMaker.getState()
  if (draft !== null) willOpen(openDraft({ ...draft, open: get().step }))
}

export async function openDraft(given: Draft): Promise<boolean> {
  // The draft's run becomes the page's, so its removed actions are gone, and the list must not overwrite it.
  const draft = { ...given, ...(given.played && { played: { ...given.played, removed: [] } }) }
  useActionList.setState({ draft: null })
  const read = await readScenario(engineLoaders, draft.run)
  if (!read.ok) complain(`This draft cannot be opened. ${read.error}.`)
  const lab = read.ok ? await loadLab(read.value.lab.id, { version: read.value.lab.version }) : null
  if (!read.ok || lab === null) return false
  const { run, until, picture } = read.value.scenario
  leaveLink()
  useMaker.setState({ draft, deleted: null })
  enterLab(lab, {
    mode: { type: 'editor' },
    dialog: null,
    playing: false,
    speed: draft.steps[0]?.speed ?? lab.engine.defaults.speed,
  })
  setInputs({ picture })
  await frameAfter(() => client.open(run, [], [], Math.max(until, endOf(draft.steps))))
  // The editor is on screen while the run opens, so the writer may have chosen or deleted a step.
  const { open, steps } = useMaker.getState().draft ?? draft
  const { deleted } = useMaker.getState()
  const opening = openStep(Math.min(open, steps.length - 1))
  useMaker.setState({ deleted })
  await opening
  return true
}

/** The last step or command, whichever is later. */
const endOf = (steps: readonly DraftStep[]): Micros =>
  Math.max(steps.at(-1)?.at ?? 0, get().run?.commands.at(-1)?.at ?? 0)

async function runFile(until: Micros, about: string): Promise<Result<ScenarioFile>> {
  const { lab, run, violations } = get()
  if (lab === null || run === null) return { ok: false, error: 'No run is open' }
  const broken = [...new Set(violations.filter(({ at }) => at <= until).map(({ monitor }) => monitor))]
  const { title } = lab.engine.about
  const { picture } = viewOf(get())
  return await scenarioOfRun(lab.engine, run, { title, about, until, broken, picture, marksScripted: true })
}

/** Copies the page's run into the draft. */
async function keepRun(): Promise<void> {
  const { draft } = useMaker.getState()
  if (draft === null) return
  const run = await runFile(Math.max(get().reached, endOf(draft.steps)), draft.run.about ?? '')
  if (run.ok) change((now) => ({ ...now, run: run.value }))
  else useMaker.setState({ problem: `${run.error}.` })
}

useStore.subscribe((state, before) => {
  const making = makingOf(state)
  const { run } = state
  if (making === null && makingOf(before) !== null) closeDraft()
  if (making !== 'edit' || run === null || before.run === null || run === before.run) return
  // The engine sends a run back after opening it. That is no change, and must not end an offer to undo.
  if (!same(run, before.run)) void keepRun()
})

/** Counts the calls of `openStep`, so that only the last one moves the run. */
let turns = 0

/** Opens a step in the editor and shows its moment, which is before the commands of its instant. */
export async function openStep(open: number): Promise<void> {
  const turn = ++turns
  change((draft) => ({ ...draft, open }))
  const { at = 0, inputs } = useMaker.getState().draft?.steps[open] ?? {}
  if (inputs) useInputs.setState(inputs, true)
  const command = get().run?.commands.find((one) => one.at === at)
  actions.pause()
  if (command === undefined) return await frameAfter(() => actions.seek(at))
  if (at > 0) await frameAfter(() => actions.seek(at - 1))
  if (turn !== turns) return
  const before = at > 0 ? (get().frame?.moment.steps ?? 0) : 0
  await frameAfter(() => client.showMoment({ at, steps: before + (command.within ?? 0) }))
}

/** The time for a step that shows what is on screen: just after any command of this instant. */
function timeOnScreen(): Micros {
  actions.pause()
  const at = displayedMoment()?.at ?? 0
  return get().run?.commands.some((command) => command.at === at) === true ? at + 1 : at
}

export const addStep = (): void => change((draft) => withStep(draft, newStep(timeOnScreen(), get().speed)))

export const moveStep = (): void =>
  change((draft) =>
    withStep(withoutOpenStep(draft), { ...(draft.steps[draft.open] as DraftStep), at: timeOnScreen(), isMoved: true }),
  )

export function deleteStep(): void {
  const { draft } = useMaker.getState()
  if (draft === null) return
  if (draft.steps.slice(draft.open, draft.open + 1).some(hasWords)) drafts.setAside([draft.id], draft, 'edited')
  change(withoutOpenStep)
  willOpen(openStep(Math.max(0, draft.open - 1)))
  useMaker.setState({ deleted: draft.steps[draft.open] ?? null })
}

export function restoreStep(step: DraftStep): void {
  change((draft) => withStep(draft, step))
  willOpen(openStep(useMaker.getState().draft?.open ?? 0))
}

/** Takes the action of a deleted step out of the run, and replays the others. */
export async function removeAction(draft: Draft, deleted: DraftStep): Promise<void> {
  const next = await withoutActions(draft, [deleted])
  if (!next.ok) return useMaker.setState({ problem: `${next.error}.` })
  drafts.setAside([draft.id], withStep(draft, deleted), 'edited')
  if (await openDraft(next.value)) useMaker.setState({ withAction: withStep(draft, deleted) })
}

/** The draft with the words on screen, for *Share*. */
export async function draftOnScreen(): Promise<Result<Draft> | null> {
  await keepRun()
  const { draft } = useMaker.getState()
  const problem = draft && problemOf(draft)
  return problem ? fail(`Step ${problem.step + 1} cannot be exported yet. ${problem.text}`) : draft && ok(draft)
}

/** Brings the draft's run up to date. If something is missing, opens that step, says so, and returns false. */
async function complete(): Promise<boolean> {
  const { draft } = useMaker.getState()
  if (draft === null) return false
  const problem = problemOf(draft)
  if (problem !== null) {
    await openStep(problem.step)
    useMaker.setState({ problem: problem.text })
    return false
  }
  // The file expects the violations of the whole run, so the run must have been played to its end.
  actions.pause()
  await frameAfter(() => actions.seek(Math.max(get().reached, endOf(draft.steps))))
  await keepRun()
  await openStep((useMaker.getState().draft ?? draft).open)
  return true
}

/** Shows the draft as a reader would see it. */
export async function preview(presenting: boolean): Promise<void> {
  const draft = (await complete()) ? useMaker.getState().draft : null
  if (draft === null || (await openScenario(fileOf(draft))) !== null) return
  const { scenario } = get()
  if (scenario !== null) modes.retell({ ...scenario, isDraft: true })
  actions.openDialog(null)
  if (presenting) actions.setPresenting('on')
  keepDraft(draft)
}

/** Offers the lesson as a link or a file. */
export async function finish(): Promise<void> {
  if (await complete()) actions.openDialog('lesson')
}

/** Closes the editor. The run stays, and the browser keeps the draft. */
export function closeEditor(): void {
  modes.closeEditor()
  actions.say({ text: 'Your draft is kept. Share lists it.', tone: 'plain' })
}
