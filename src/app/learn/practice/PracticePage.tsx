import { useMemo, useState } from 'react'
import { markQuestion, missedIn } from '../../../practice/answer.ts'
import { type Question, variantText } from '../../../practice/question.ts'
import { Button, LinkButton, PrimaryButton, QuietButton } from '../../../ui/controls/buttons.tsx'
import { Segments } from '../../../ui/controls/Segments.tsx'
import { onDemand } from '../../../ui/later.ts'
import { actions } from '../../core/actions.ts'
import { Sheet } from '../../frame/catalogue/Sheet.tsx'
import { Problem } from '../../frame/catalogue/sheet-parts.tsx'
import { useAddress } from '../../frame/tools/use-address.ts'
import { OwnButton } from '../own-numbers/OwnButton.tsx'
import { Feedback } from './Feedback.tsx'
import { kindById, LEVELS } from './kinds.ts'
import { openPractice } from '../../core/pages/open-practice.ts'
import { Badge } from './Picture.tsx'
import { Footer, Heading, QuestionForm } from './QuestionForm.tsx'
import { Replay } from './Replay.tsx'
import { check, next, type Review, useSession } from './session.ts'
import { watch } from './watch.ts'
import { PageTitle } from '../../frame/controls/PageTitle.tsx'
import { willOpen } from '../../core/open/pending.ts'
import './practice.css'

const ExportView = onDemand(async () => (await import('./ExportView.tsx')).ExportView)
const OwnNumbers = onDemand(async () => (await import('../own-numbers/OwnNumbers.tsx')).OwnNumbers)

/** Generated questions: one question, a review, or a teacher's export. */
export function PracticePage() {
  const { question, review, isExport, isOwn, student, problem } = useSession()
  const place =
    review?.address ?? (question ? variantText(question.variant) + (isOwn ? '.own' : '') : isExport ? 'export' : '')
  useAddress(student === null && place !== '' ? `practice=${place}` : null, 'question')
  const tool = <QuietButton onClick={() => actions.openDialog('exercises')}>All exercises</QuietButton>
  return (
    <Sheet title="Exercises" tools={tool}>
      {question && isOwn ? (
        <OwnNumbers question={question} />
      ) : question ? (
        <Asked key={`${variantText(question.variant)} ${review?.results.length}`} question={question} />
      ) : review ? (
        <ReviewEnd {...review} />
      ) : isExport ? (
        <ExportView />
      ) : (
        <div className="practice-column">
          <Problem text={problem} />
        </div>
      )}
    </Sheet>
  )
}

function Asked({ question }: { question: Question }) {
  const { responses, firstTry, isChecked, student } = useSession()
  const [step, setStep] = useState<number | null>(null)
  const marked = isChecked ? markQuestion(question, responses) : null
  const firstMarks = firstTry && markQuestion(question, firstTry).marks
  const missed = missedIn(marked?.marks ?? []) || missedIn(firstMarks ?? [])
  const replay = useMemo(() => question.replay?.() ?? [], [question])
  const reasons = useMemo(() => (isChecked ? question.reasons?.(missed) : undefined), [question, isChecked, missed])
  const onward = useOnward()
  return (
    <QuestionForm
      {...{ question, firstMarks }}
      aside={<Aside question={question} />}
      responses={step === null ? responses : {}}
      marks={step === null ? (marked?.marks ?? null) : []}
      sketch={step === null ? reasons : replay[step]}
      onChange={(changed) => useSession.setState({ responses: changed })}
      onSubmit={marked ? onward.go : check}
    >
      <PageTitle name={`${kindById(question.variant.kind)?.title} · Exercises`} />
      {step !== null ? (
        <Replay tells={replay.map(({ tell }) => tell)} step={step} onStep={setStep} />
      ) : (
        <>
          {marked && <Feedback {...{ question, responses }} {...marked} isSecondTry={firstTry !== null} />}
          {/* The second click of a double click must not skip the feedback. */}
          <Footer onClickCapture={(event) => event.detail > 1 && (event.preventDefault(), event.stopPropagation())}>
            <PrimaryButton type="submit">{marked ? onward.label : firstTry ? 'Check again' : 'Check'}</PrimaryButton>
            {!marked && <QuietButton onClick={() => check({ givesUp: true })}>Show the answer</QuietButton>}
            {marked && (question.story ?? question.history) && (
              <Button onClick={() => (replay.length > 0 ? setStep(0) : willOpen(watch(question, missed)))}>
                {question.story ? 'Watch it run' : 'See it judged'}
              </Button>
            )}
            {student === null && <OwnButton question={question} />}
          </Footer>
        </>
      )}
    </QuestionForm>
  )
}

function useOnward() {
  const { review, student } = useSession()
  if (student !== null) return { label: 'Back to the marks', go: () => actions.openDialog('teacher') }
  const isLast = review !== null && review.results.length + 1 === review.variants.length
  return { label: isLast ? 'Finish' : 'Next question', go: next }
}

function Aside({ question }: { question: Question }) {
  const { review, student } = useSession()
  const { kind, difficulty } = question.variant
  const place =
    student === null
      ? review && `${review.title}: ${review.results.length + 1} of ${review.variants.length}`
      : `The answer of ${student}`
  return place ? (
    <p>{place}</p>
  ) : (
    <Segments
      label="Difficulty"
      options={LEVELS}
      value={difficulty}
      onChange={(level) => level !== difficulty && openPractice(`${kind}.${level}`)}
    />
  )
}

function ReviewEnd({ address, title, variants, results }: Review) {
  const right = results.filter(Boolean).length
  return (
    <div className="practice-column">
      <Heading>
        {right} of {results.length} right
      </Heading>
      <p className="sheet-lead">
        {title}. {right < results.length && 'The next review brings back what you missed.'}
      </p>
      {[...variants.entries()].map(([i, { kind }]) => (
        <p key={i}>
          <Badge verdict={results[i] ? 'right' : 'wrong'} />{' '}
          <LinkButton onClick={() => openPractice(kind)}>{kindById(kind)?.title}</LinkButton>
        </p>
      ))}
      <p>
        <PrimaryButton onClick={() => openPractice(address)}>Review again</PrimaryButton>
      </p>
    </div>
  )
}
