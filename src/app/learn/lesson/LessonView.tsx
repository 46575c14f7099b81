import { type ReactNode, useEffect } from 'react'
import { nameIds } from '../../../base/names.ts'
import type { Glossary } from '../../../features/definition/glossary.ts'
import { BackButton, NextButton } from '../../frame/caption/BeatButtons.tsx'
import { CaptionView } from '../../frame/caption/CaptionView.tsx'
import { suggestedLabel, useSuggest } from '../../frame/dock/suggestion.ts'
import { openBuiltIn } from '../../core/open/open-actions.ts'
import { OnwardButtons } from '../story/OnwardButtons.tsx'
import type { Attempt } from '../../core/lesson/lesson-controller.ts'
import { askedAt } from '../../core/lesson/pages.ts'
import { Choices, Mark, VerdictMark, verdictText } from './Questions.tsx'
import { Recap } from './recap/Recap.tsx'
import { StepDots } from './StepDots.tsx'
import { type LessonProps, type Paged, type PlayedLesson, usePages, usePlayedLesson } from './use-pages.ts'
import { Words } from './Words.tsx'
import { useLabels } from '../../frame/caption/language.ts'
import { features } from '../../core/features.ts'
import { onDemand } from '../../../ui/later.ts'
import { makingOf } from '../../core/mode.ts'
import { useStore } from '../../core/store.ts'
import { RulesButton } from '../../frame/controls/RulesButton.tsx'
import { QrButton } from '../../frame/dock/QrButton.tsx'
import { withWholeFormulas } from './formulas.ts'
import './lesson.css'
import './beats.css'

const LessonSurvey = onDemand(async () => (await import('../../play/survey/SurveyLinks.tsx')).LessonSurvey)

interface LessonViewProps extends LessonProps {
  glossary: Glossary
  /** Words on the way to the next step, which take the page's place. */
  meanwhile?: { text: string; hint: string } | undefined
  /** The way out of the lesson. */
  aside: ReactNode
  /** The controls for a task. */
  tools?: ReactNode
  /** Gets the title and, on the following lines, the reason. */
  onWhy?: ((caption: string, reason: string) => void) | undefined
}

/** A lesson in the story's form: one beat in the caption, between *Back* and one next step. */
export function LessonView(props: LessonViewProps) {
  const { controller, glossary } = props
  const lesson = usePlayedLesson(props)
  const { id, title, steps, step } = lesson
  const isPresenting = useStore((s) => s.presenting !== null)
  const isPreview = useStore((s) => makingOf(s) === 'preview')
  const aside = isPresenting ? <SpeakerButtons lesson={id} /> : props.aside
  const paged = usePages(lesson)
  const { page, reading, next, back } = paged
  const { isStory = false } = lesson.playback
  const isUndecided =
    page.kind === 'do'
      ? lesson.wrong === undefined && (!isStory || paged.step.task?.wrong !== undefined)
      : page.kind === 'ask' && reading.guessed[page.asked?.key ?? ''] === undefined
  useFocusOnWords(isStory ? null : id, '.top-course')
  // Otherwise one more Enter would skip the question, or give the task away.
  useFocusOnWords(isUndecided ? `${step} ${page.title}` : null, '.beat-next:focus-visible')
  if (page.kind === 'recap') {
    const asked = steps.flatMap((_, i) => askedAt(steps, i))
    const parts = { id, title, asked, reading, glossary, next, back }
    return <Recap {...parts} items={page.items ?? []} aside={(isPresenting || isPreview) && aside} />
  }
  const marks = { className: 'beats', 'data-kind': page.kind, 'data-undecided': isUndecided || undefined }
  // A story's stops are on the dock's scrubber.
  if (isStory)
    return (
      <section {...marks} aria-label="Intro" data-story="">
        <PageCaption {...props} {...{ lesson, paged }} />
      </section>
    )
  return (
    <section {...marks} aria-label="Lesson">
      <PageCaption {...props} {...{ lesson, paged }} />
      <footer className="beats-foot">
        <StepDots titles={steps.map((one) => nameIds(one.title))} step={step} onStep={controller.openStep} />
        <div className="beats-aside">{aside}</div>
      </footer>
    </section>
  )
}

/** A lesson has no dock to hold these. */
const SpeakerButtons = ({ lesson }: { lesson: string }) => (
  <>
    <LessonSurvey lesson={lesson} />
    <RulesButton />
    <QrButton />
  </>
)

/** At each new `occasion`, moves the focus to the caption if it is on an element that matches `from`. */
function useFocusOnWords(occasion: string | null, from: string): void {
  useEffect(() => {
    if (occasion !== null && document.activeElement?.matches(from))
      document.querySelector<HTMLElement>('.beats [data-words-top]')?.focus({ preventScroll: true })
  }, [occasion, from])
}

interface PageProps {
  lesson: PlayedLesson
  paged: Paged
}

function PageCaption({ lesson, glossary, meanwhile, tools, onWhy, paged }: LessonViewProps & PageProps) {
  const { attempt } = lesson
  const { page, step, reading, found, isPending, drawing, choose } = paged
  const say = useLabels()
  const { asked, kind, reminder } = page
  const guessed = reading.guessed[asked?.key ?? '']
  const guide = <Ways {...{ lesson, paged }} />
  if (isPending || drawing !== undefined) return <CaptionView text={drawing ?? ''} guide={guide} />
  if (lesson.playback.pace === 'replay' && (lesson.arrival === null || (kind === 'tell' && page.words === '')))
    return <features.Caption step={{ guide, title: lesson.arrival === null ? undefined : page.title }} />
  if (meanwhile !== undefined) return <CaptionView {...meanwhile} guide={guide} />
  // Without a guess, a story's reveal speaks for itself. An answer alone would puzzle whoever skipped the question.
  const isUnasked = guessed === undefined && page.title !== '' && lesson.playback.isStory
  const isRevealed = kind === 'reveal' && found !== undefined && !isUnasked
  const verdict = isRevealed ? nameIds(verdictText(found, guessed, say)) : ''
  const mark = isRevealed && <VerdictMark {...{ found, guessed }} />
  const text = nameIds(page.title) || verdict
  const { why } = step
  return (
    <CaptionView
      text={withWholeFormulas(text)}
      guide={guide}
      isLive
      isPast={lesson.playing && kind !== 'do'}
      above={
        page.title === ''
          ? reminder && nameIds(reminder)
          : isRevealed && (
              <b>
                {mark}
                {verdict}
              </b>
            )
      }
      mark={attempt === 'wrong' || attempt === 'missed' ? <Mark isRight={false} /> : page.title === '' && mark}
      onWhy={why === undefined || onWhy === undefined ? undefined : () => onWhy(text, nameIds(why.trim()))}
    >
      <div key={page.words} className="caption-words">
        <Words
          text={attempt === 'missed' ? (step.task?.hint ?? say('missed')) : page.words}
          glossary={glossary}
          onOpen={openBuiltIn}
        />
      </div>
      {kind === 'do' && attempt !== 'wrong' && tools}
      {kind === 'ask' && asked !== undefined && (
        <Choices {...{ asked, guessed }} isAnswered={found !== undefined} onGuess={choose} />
      )}
    </CaptionView>
  )
}

/** *Back* and the one next step. A story's task names its control there, because the dock has no room below the words. */
function Ways({ lesson: { playback, playing, onward, arrival, attempt }, paged }: PageProps) {
  const { step, page, next, back } = paged
  const say = useLabels()
  const { isStory = false } = playback
  // Highlighting the right control among wrong ones would give it away.
  const isOpen = page.kind === 'do' && attempt === undefined && step.task?.wrong === undefined
  const name = isOpen && step.task ? step.task.control : arrival === null || paged.following ? undefined : step.suggests
  const suggested = useSuggest(isStory || page.kind === 'do', name)
  const control = isStory && name !== undefined && !playing ? suggested : undefined
  return (
    <>
      <BackButton
        label={say(attempt === undefined || attempt === 'wrong' || step.cut !== undefined ? 'back' : 'tryAgain')}
        onClick={back}
        data-suggests={control?.label}
      />
      {next === undefined ? (
        onward &&
        (isStory ? (
          step.endsStory && <OnwardButtons onward={onward} />
        ) : (
          <NextButton onClick={onward.open}>{onward.label}</NextButton>
        ))
      ) : (
        <NextButton
          repeatsDock={control !== undefined && step.task === undefined}
          title={`${say('next')} (→)`}
          onClick={({ timeStamp }) => next(timeStamp)}
        >
          {control === undefined ? (
            <NextLabel {...paged} attempt={attempt} isSkip={playing && attempt !== 'missed'} />
          ) : (
            suggestedLabel(control)
          )}
        </NextButton>
      )}
    </>
  )
}

/** Names the next action. A screen reader hears “Next” before it. */
function NextLabel(props: Paged & { isSkip: boolean; attempt: Attempt | undefined }) {
  const { page, step, following, drawing, isSkip, attempt } = props
  const say = useLabels()
  if (following?.kind === 'recap') return say('finish')
  if (isSkip || drawing !== undefined) return say('skip')
  if (page.kind === 'do' && attempt !== 'done') return say(attempt === 'wrong' ? 'tryAgain' : 'showMe')
  if (following !== undefined || step.offer === null) return say('next')
  return (
    <span>
      <span className="visually-hidden">{say('next')}: </span>
      {nameIds(step.offer ?? '')}
    </span>
  )
}
