import { useId, useState } from 'react'
import { MAX_TITLE, protectionOf } from '../../../../assignments/assignment.ts'
import {
  MAX_WRITTEN_ANSWER,
  MAX_WRITTEN_POINTS,
  writtenKey,
  type WrittenQuestion,
} from '../../../../assignments/written-task.ts'
import { NumberInput, useNumberDraft } from '../../../../ui/controls/NumberInput.tsx'
import { TextField } from '../../../../ui/controls/TextField.tsx'
import { Icon } from '../../../../ui/icons.tsx'
import { Tool } from '../../../../ui/Tool.tsx'
import { editWritten, pick, useDraft } from './draft.ts'
import { keyOf } from './kept-draft.ts'
import { ModelAnswerField, QuestionText } from './QuestionText.tsx'

export const POINTS = {
  unit: 'points',
  min: 1,
  max: MAX_WRITTEN_POINTS,
  whole: true,
  range: `1 to ${MAX_WRITTEN_POINTS}`,
}

const EARLIER_FORMAT = 'This assignment has an earlier format. First click “Save my copy with a new secret”'

const LIMIT = `Students answer in up to ${MAX_WRITTEN_ANSWER.toLocaleString('en')} characters.`

const isTaken = (title: string): boolean =>
  useDraft.getState().file.tasks.some((task) => keyOf(task) === writtenKey(title))

function addQuestion(): void {
  let number = 1
  while (isTaken(`Written question ${number}`)) number++
  pick({ written: { title: `Written question ${number}`, question: '', points: 5, markdown: true } }, true)
  requestAnimationFrame(() => document.querySelector<HTMLElement>('.set-written > div:last-of-type textarea')?.focus())
}

/** The teacher's questions that are marked by hand. */
export function WrittenQuestions() {
  const file = useDraft((s) => s.file)
  const questions = file.tasks.flatMap((task) => ('written' in task ? task.written : []))
  return (
    <section className="stack set-written" aria-label="Written questions">
      {[...questions.entries()].map(([i, written]) => (
        <QuestionCard key={i} written={written} />
      ))}
      <p className="row">
        <Tool disabled={protectionOf(file) === 'earlier-format' ? EARLIER_FORMAT : null} onClick={addQuestion}>
          <Icon name="plus" />
          Add a written question
        </Tool>
        <small>You read the answers and give the points.</small>
      </p>
    </section>
  )
}

function QuestionCard({ written }: { written: WrittenQuestion }) {
  const { title, points } = written
  const problemId = useId()
  const edit = (part: Partial<WrittenQuestion>) => editWritten(writtenKey(title), (old) => ({ ...old, ...part }))
  const draft = useNumberDraft(POINTS, points, (typed) => (edit({ points: typed }), null))
  // A title that is empty or taken never reaches the draft, which could not be opened with it.
  const [refused, setRefused] = useState<{ text: string; over: string; why: string } | null>(null)
  const shown = refused?.over === title ? refused : null
  const rename = (text: string) => {
    const isRepeated = writtenKey(text) !== writtenKey(title) && isTaken(text)
    const why = text.trim() === '' ? 'Give it a heading.' : isRepeated ? 'Another question has this heading.' : null
    setRefused(why === null ? null : { text, over: title, why })
    if (why === null) edit({ title: text })
  }
  return (
    <div className="sheet-card stack" role="group" aria-label={title}>
      <QuestionText written={written} />
      <TextField
        label="Heading"
        maxLength={MAX_TITLE}
        hint="It names the answers, so keep it once you have sent the link."
        problem={shown?.why}
        value={shown?.text ?? title}
        onChange={rename}
      />
      <p className="row">
        <NumberInput draft={draft} name="Points" describedBy={problemId} />
        <small>{LIMIT}</small>
        <small id={problemId} role="alert">
          {draft.problem}
        </small>
      </p>
      <ModelAnswerField written={written} />
    </div>
  )
}
