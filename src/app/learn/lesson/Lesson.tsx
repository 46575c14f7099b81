import { useEffect, useLayoutEffect } from 'react'
import { useShallow } from 'zustand/react/shallow'
import type { Step } from '../../../files/scenario/steps.ts'
import { Button, QuietButton } from '../../../ui/controls/buttons.tsx'
import { useInputs } from '../../../ui/controls/row/inputs.ts'
import { useIsEdited } from './editing.ts'
import { actions } from '../../core/actions.ts'
import { openBytes } from '../../core/pages/open-bytes.ts'
import type { PageState, PlannedScenario } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { autoplay } from '../../core/time/autoplay.ts'
import { arrivalOf, isAt } from '../../core/time/next-stop.ts'
import { askWhy } from '../../core/answers/ask.ts'
import { Challenge } from '../challenge/Challenge.tsx'
import { useOnward } from '../story/use-onward.ts'
import { leaveLesson } from '../../core/lesson/detour.ts'
import { highlight, panelOf } from './highlight.ts'
import { follow, pageLesson } from '../../core/lesson/page-lesson.ts'
import { LessonView } from './LessonView.tsx'
import { useDrawingWords } from '../../frame/tools/search-picture.ts'
import { TaskTools } from './TaskTools.tsx'
import { useGlossary } from './use-glossary.ts'
import { useLabels } from '../../frame/caption/language.ts'
import { attemptOf, hasOneWay } from '../../core/lesson/task.ts'
import { useClickedWords, useIsRunNarrating } from '../story/narrator.ts'
import { makingOf } from '../../core/mode.ts'
import { panels } from '../../core/panels.ts'
import { features } from '../../core/features.ts'
import { willOpen } from '../../core/open/pending.ts'
import { narratorOf } from '../../core/time/playback-now.ts'

/** What stands below the stage in a lesson or challenge. Renders nothing for other runs. */
export function Guide() {
  const scenario = useStore((s) => s.scenario)
  const embedded = useStore((s) => s.embedded)
  const narrator = useStore(narratorOf)
  const isEdited = useIsEdited(scenario?.source)
  if (scenario === null) return null
  if (isEdited) return <EditedLesson scenario={scenario} />
  if (narrator === 'steps') return <Narrator scenario={scenario} />
  return scenario.challenge === null || embedded ? null : <Challenge scenario={scenario} task={scenario.challenge} />
}

function EditedLesson({ scenario }: { scenario: PlannedScenario }) {
  useHighlight(scenario.steps[useStore((s) => s.step)])
  useEffect(follow, [])
  return <features.BeatEditor />
}

function Narrator({ scenario }: { scenario: PlannedScenario }) {
  useEffect(follow, [])
  const inputs = useStore(authorsInputs)
  useLayoutEffect(() => inputs && useInputs.setState(inputs, true), [inputs])
  return useIsRunNarrating() ? <features.Caption /> : <Lesson scenario={scenario} />
}

/** The `inputs` of the step on screen, or of the one to which the run is playing. */
function authorsInputs(state: PageState) {
  const { scenario, step, frame } = state
  const isOnTheWay = (frame?.moment.at ?? 0) > (arrivalOf(state, step)?.at ?? Infinity)
  return scenario?.source?.steps?.[isOnTheWay ? step + 1 : step]?.inputs
}

/** A lesson about the page's own run. */
function Lesson({ scenario }: { scenario: PlannedScenario }) {
  const step = scenario.steps[useStore((s) => s.step)]
  const embedded = useStore((s) => s.embedded)
  useHighlight(step)
  const clicked = useClickedWords()
  return (
    <LessonView
      guide={scenario}
      controller={pageLesson}
      onward={useOnward()}
      drawing={useDrawingWords()}
      glossary={useGlossary()}
      meanwhile={useStore(useShallow(meanwhileOf)) ?? clicked}
      aside={<Aside />}
      tools={step?.task && <TaskTools task={step.task} />}
      onWhy={embedded ? undefined : explain}
    />
  )
}

/** The words of the latest script part on the way from a beat to the next. */
function meanwhileOf(state: PageState): { text: string; hint: string } | undefined {
  const { scenario, step, script, fired, frame } = state
  const { kind, run, part = 0, task } = scenario?.steps[step] ?? {}
  if (kind === undefined || isAt(frame?.moment, arrivalOf(state, step))) return undefined
  const coming = scenario?.steps[step + 1]?.answer?.meanwhile
  if (coming !== undefined) return { text: coming, hint: '' }
  const attempt = attemptOf(state)
  if (attempt === 'wrong' || attempt === 'missed') return undefined
  // The words of *Show me* may not fit the reader's own move.
  const from =
    attempt === undefined || hasOneWay(state) ? part : (task?.standIn ?? (state.aside === null ? Infinity : -1))
  const next = scenario?.steps[step + 1]
  const parts = fired
    .slice(from + 1, next?.run === run ? next?.part : undefined)
    .filter(({ at }) => at <= (frame?.moment.at ?? 0))
  const { title, say } = parts.map(({ index }) => script[index]).findLast((one) => one?.title ?? one?.say) ?? {}
  return title === undefined ? undefined : { text: title ?? say ?? '', hint: title === null ? '' : (say ?? '') }
}

function explain(text: string, authors: string): void {
  askWhy({ type: 'moment', at: useStore.getState().frame?.moment.at ?? 0 }, { text, authors })
}

const backToEditor = (): void => willOpen(features.backToEditor())

/** A beat's cut stays on the stage. Time starts with the reader's first action. */
function tryYourself(): void {
  const { scenario, step } = useStore.getState()
  leaveLesson()
  autoplay.isHeldBack = true
  panels.showCut(scenario?.steps[step]?.cut !== undefined)
}

/** The way out of the lesson: to the lab's controls, or from a preview to the editor. */
function Aside() {
  const say = useLabels()
  const isPreview = useStore((s) => makingOf(s) === 'preview')
  if (isPreview) return <Button onClick={backToEditor}>Edit</Button>
  return (
    <QuietButton className="lesson-try" onClick={tryYourself}>
      {say('tryYourself')}
    </QuietButton>
  )
}

/** Points out what the current step speaks of, and opens the panel that it names. */
function useHighlight(step: Step | undefined): void {
  const leader = useStore((s) => (s.frame?.view as { leader?: string | null } | undefined)?.leader ?? null)
  useEffect(() => {
    highlight(step?.highlight ?? [], leader)
    return () => highlight([], null)
  }, [step, leader])
  const panel = panelOf(step?.highlight ?? [])
  useEffect(() => {
    if (panel === null || panel === 'bytes') return
    const { details } = useStore.getState()
    panels.inspect(panel)
    return () => actions.showDetails(details)
  }, [panel])
  const type = step?.highlight.find((thing) => thing.startsWith('message '))?.split(' ')[1] ?? null
  const isWaiting = useStore((s) => !s.playing)
  useEffect(() => {
    if (panel !== 'bytes' || !isWaiting) return
    openBytes({ id: null, type })
    return () => {
      if (useStore.getState().dialog === 'bytes') actions.openDialog(null)
    }
  }, [panel, type, isWaiting])
  // A beat's calculator takes the place of the stage instead.
  const calculator = step?.kind ? undefined : step?.highlight.find((thing) => thing.startsWith('calculator '))
  useEffect(() => {
    if (calculator === undefined || !isWaiting) return
    let isWanted = true
    willOpen(import('../calculators/calculator-address.ts').then((code) => isWanted && code.openFromLesson(calculator)))
    return () => {
      isWanted = false
      if (useStore.getState().dialog === 'calculators') actions.openDialog(null)
    }
  }, [calculator, isWaiting])
}
