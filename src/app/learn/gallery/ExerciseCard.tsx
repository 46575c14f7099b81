import type { Chapter } from '../../../files/scenario/course.ts'
import { plural } from '../../../kit/text.ts'
import { keptPrograms } from '../../../storage/programs.ts'
import { LinkButton, PrimaryButton } from '../../../ui/controls/buttons.tsx'
import { willOpen } from '../../core/open/pending.ts'
import { openPractice } from '../../core/pages/open-practice.ts'
import { Thumbnail } from '../../frame/catalogue/Thumbnail.tsx'
import { scores } from '../be-the-server/scores.ts'
import { isRead, useProgress } from '../lesson/progress.ts'
import { KindPicture } from '../practice/KindPicture.tsx'
import { kindById, kinds, taughtBy } from '../practice/kinds.ts'
import { practised } from '../practice/progress.ts'
import { missedOf } from '../practice/session.ts'
import { CardView, Done, Level, lineOf } from './Card.tsx'
import { type Exercise, exercises, FORMS } from './exercises.ts'
import { openEntry } from './open-entry.ts'
import { hasPassed } from './solved.ts'

/** An exercise of any form, with the student's progress. */
export function ExerciseCard({ exercise }: { exercise: Exercise }) {
  const { id, kind, title, difficulty, lessons } = exercise
  const question = kind === 'question' ? kindById(id) : undefined
  const answers = practised.use(({ value }) => question && value.kinds[id])
  const isMet = useProgress((s) => kind === 'challenge' && isRead(s.progress[id]))
  const isPassed = keptPrograms.use(() => hasPassed(exercise))
  const score = scores.use(({ value }) => (kind === 'role' ? value[id] : undefined))
  const isSolved = isMet || isPassed
  const stage = <Thumbnail id={kind === 'challenge' ? id : (lessons[0] ?? '')} />
  const picture = kind === 'program' ? <code aria-hidden="true">{'{ }'}</code> : stage
  return (
    <CardView
      {...{ kind, title }}
      line={question ? exercise.about : lineOf(exercise)}
      picture={question ? <KindPicture kind={question} /> : picture}
      isNext={false}
      onOpen={() => willOpen(openEntry(exercise))}
    >
      <span>{FORMS[kind]}</span>
      {answers && <b>{`${answers.right} of ${answers.tried} right`}</b>}
      {score && !isSolved && <b>{`${score.right} of ${score.of} right`}</b>}
      {difficulty && !isSolved && <Level difficulty={difficulty} />}
      {isSolved && <Done label="Solved" />}
    </CardView>
  )
}

/** The introduction above the list of exercises. */
export function ExercisesOverview() {
  const missed = practised.use(() => missedOf(kinds).length)
  return (
    <>
      <h1>Test what you know</h1>
      <p>{exercises.length} exercises, in the order of the lessons. Your progress stays in this browser.</p>
      <PrimaryButton onClick={() => openPractice('review')}>
        {missed === 0 ? 'Mixed review' : `Review: ${plural(missed, 'question')} missed`}
      </PrimaryButton>
    </>
  )
}

export function ReviewLink({ chapter }: { chapter: Chapter<unknown> }) {
  if (taughtBy(chapter.name).own.length === 0) return null
  return <LinkButton onClick={() => openPractice(`review.${chapter.name}`)}>Review up to “{chapter.title}”</LinkButton>
}
