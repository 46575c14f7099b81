import { nameIds } from '../../../base/names.ts'
import { useState } from 'react'
import { formatInstant } from '../../../base/units.ts'
import { Button, IconButton, LinkButton, PrimaryButton } from '../../../ui/controls/buttons.tsx'
import { Segments } from '../../../ui/controls/Segments.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import { useStore } from '../../core/store.ts'
import { type Draft, type DraftStep, MOST_STEPS, NEW_QUESTION } from './draft.ts'
import { Field } from './Field.tsx'
import { FinishDialog } from './FinishDialog.tsx'
import * as maker from './maker-controller.ts'
import { QuestionForm } from './QuestionForm.tsx'
import { willOpen } from '../../core/open/pending.ts'
import '../../learn/lesson/lesson.css'
import './maker.css'

/** The lesson editor. It looks like the lesson card, and the dock below it stays in use. */
export function Maker() {
  const draft = maker.useMaker((s) => s.draft)
  const isFinishing = useStore((s) => s.dialog === 'lesson')
  const step = draft?.steps[draft.open]
  if (draft === null || step === undefined) return null
  return (
    <section className="lesson maker" aria-label="Lesson editor">
      <StepForm key={`${draft.open} ${draft.steps.length}`} step={step} number={draft.open + 1} />
      <footer>
        <Steps draft={draft} />
        <Status draft={draft} step={step} />
        <div className="maker-row">
          <Button onClick={() => willOpen(maker.preview(false))}>Preview</Button>
          <PrimaryButton onClick={() => void maker.finish()}>Finish</PrimaryButton>
          <IconButton
            icon="close"
            className="quiet"
            label="Close the editor"
            title="Close the editor; the draft is kept"
            onClick={maker.closeEditor}
          />
        </div>
      </footer>
      {isFinishing && <FinishDialog draft={draft} />}
    </section>
  )
}

const SIDES = [
  { value: 'words', label: 'Words' },
  { value: 'notes', label: 'Speaker notes' },
] as const

function StepForm({ step, number }: { step: DraftStep; number: number }) {
  const { title, words, notes, offer, questions } = step
  const [side, setSide] = useState<'words' | 'notes'>('words')
  const edit = maker.changeStep
  return (
    <div className="maker-body">
      <div className="maker-text">
        <div className="maker-row">
          <Field
            label="Title"
            placeholder={`Title of step ${number}`}
            className="maker-title"
            value={title}
            isFirst
            onChange={(text) => edit({ title: text })}
          />
          <Segments<'words' | 'notes'> label="Write" options={SIDES} value={side} onChange={setSide} />
        </div>
        {side === 'words' ? (
          <Field
            label="Words"
            placeholder="What should the class notice here? About 30 words."
            lines={3}
            value={words}
            onChange={(text) => edit({ words: text })}
          />
        ) : (
          <Field
            label="Speaker notes"
            placeholder="Only you see these, in the notes window while presenting."
            lines={3}
            value={notes}
            onChange={(text) => edit({ notes: text })}
          />
        )}
      </div>
      <div className="maker-side">
        <Questions questions={questions} />
        {(side === 'notes' || offer !== '') && (
          <Field
            caption="Next:"
            label="Text of the Next button"
            placeholder="what happens then (optional)"
            value={offer}
            onChange={(text) => edit({ offer: text })}
          />
        )}
      </div>
    </div>
  )
}

function Questions({ questions }: Pick<DraftStep, 'questions'>) {
  const edit = maker.changeStep
  return (
    <>
      {questions.map((question, i) => (
        <QuestionForm
          // oxlint-disable-next-line react/no-array-index-key
          key={i}
          question={question}
          onChange={(next) => edit({ questions: next === null ? questions.toSpliced(i, 1) : questions.with(i, next) })}
        />
      ))}
      {questions.length === 0 && (
        <button type="button" className="maker-add" onClick={() => edit({ questions: [NEW_QUESTION] })}>
          <b>
            <Icon name="plus" /> Add a question
          </b>
          The class predicts, and the next step answers.
        </button>
      )}
    </>
  )
}

/** The time on screen, rounded as it is displayed, so that the editor renders rarely. Null while playing. */
const useTimeText = (): string | null =>
  useStore(({ playing, frame }) => (playing ? null : formatInstant(frame?.moment.at ?? 0)))

function Steps({ draft: { steps, open } }: { draft: Draft }) {
  return (
    <div className="maker-row">
      <ol className="plain-list maker-steps" aria-label="Steps">
        {steps.map(({ title, at }, i) => (
          // oxlint-disable-next-line react/no-array-index-key
          <li key={i}>
            <button
              type="button"
              aria-label={`Step ${i + 1}`}
              title={`${nameIds(title)} (${formatInstant(at)})`}
              aria-current={i === open ? 'step' : undefined}
              onClick={() => willOpen(maker.openStep(i))}
            >
              {i + 1}
            </button>
          </li>
        ))}
      </ol>
      <Tool
        disabled={steps.length < MOST_STEPS ? null : `A lesson has at most ${MOST_STEPS} steps`}
        title="Play or drag the scrubber to a moment, then add a step there"
        onClick={maker.addStep}
      >
        <Icon name="plus" />
        Add step here
      </Tool>
    </div>
  )
}

/** A problem, or else when the open step stands and what can be done with it. */
function Status({ draft, step }: { draft: Draft; step: DraftStep }) {
  const problem = maker.useMaker((s) => s.problem)
  const deleted = maker.useMaker((s) => s.deleted)
  const withAction = maker.useMaker((s) => s.withAction)
  const now = useTimeText()
  const at = formatInstant(step.at)
  if (problem !== null)
    return (
      <p className="maker-status" role="alert">
        {problem}
      </p>
    )
  if (deleted !== null)
    return (
      <p className="maker-status">
        Step deleted <LinkButton onClick={() => maker.restoreStep(deleted)}>Undo</LinkButton>
        {deleted.outcome?.action && (
          <LinkButton onClick={() => willOpen(maker.removeAction(draft, deleted))}>Remove its action too</LinkButton>
        )}
      </p>
    )
  if (withAction !== null)
    return (
      <p className="maker-status">
        Action removed, the rest replayed{' '}
        <LinkButton onClick={() => willOpen(maker.openDraft(withAction))}>Undo</LinkButton>
      </p>
    )
  return (
    <p className="maker-status">
      Step {draft.open + 1} is at {at}
      {now !== null && now !== at && <LinkButton onClick={maker.moveStep}>Move to {now}</LinkButton>}
      {draft.steps.length > 1 && <LinkButton onClick={maker.deleteStep}>Delete step</LinkButton>}
      {draft.steps.length === 1 && now === at && <span>Play to the next moment, then add a step.</span>}
    </p>
  )
}
