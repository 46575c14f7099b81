import { type ClipboardEvent, useId, useState } from 'react'
import { withModelAnswer } from '../../../../assignments/model-answers.ts'
import {
  MAX_MODEL_ANSWER,
  MAX_WRITTEN_QUESTION,
  type WrittenFigure,
  writtenKey,
  type WrittenQuestion,
} from '../../../../assignments/written-task.ts'
import { LinkButton } from '../../../../ui/controls/buttons.tsx'
import { Switch } from '../../../../ui/controls/Switch.tsx'
import { TextField } from '../../../../ui/controls/TextField.tsx'
import { Markdown, WrittenText } from '../../../learn/assignment/WrittenText.tsx'
import { MissingAnswer } from '../MissingAnswer.tsx'
import { modelAnswerOf, useAnswersRead } from '../saved-answers.ts'
import { editWritten, setDraftAside } from './draft.ts'
import { FigureField } from './FigureField.tsx'
import { readImage } from './read-image.ts'

const PROSE = { rows: 4, spellCheck: true, autoCapitalize: 'sentences', dir: 'auto' }

const MARKDOWN = 'Write **bold**, `code`, lists, and TeX such as $Q_1 \\cap Q_2$.'

/** The fields for a question's words and figure, with a preview. */
export function QuestionText({ written }: { written: WrittenQuestion }) {
  const { title, question, markdown = false, figure } = written
  const switchId = useId()
  const [problem, setProblem] = useState<string | null>(null)
  const edit = (part: Partial<WrittenQuestion>) => editWritten(writtenKey(title), (old) => ({ ...old, ...part }))
  function setFigure(next: WrittenFigure | undefined): void {
    if (figure !== undefined && figure.image !== next?.image) setDraftAside()
    editWritten(writtenKey(title), (old) => {
      const { figure: _, ...rest } = old
      return next === undefined ? rest : { ...rest, figure: next }
    })
  }
  async function takeImage(file: File): Promise<void> {
    const read = await readImage(file)
    setProblem(read.ok ? null : read.error)
    if (read.ok) setFigure({ description: figure?.description ?? '', image: read.value })
  }
  function onPaste(event: ClipboardEvent): void {
    const { files, types } = event.clipboardData
    // A word processor adds a picture of the text that it copies.
    if (files[0] === undefined || types.includes('text/plain')) return
    event.preventDefault()
    void takeImage(files[0])
  }
  return (
    <>
      <TextField
        {...PROSE}
        label="Written question"
        maxLength={MAX_WRITTEN_QUESTION}
        hint={markdown ? MARKDOWN : 'Students see the text as you type it.'}
        value={question}
        onChange={(text) => edit({ question: text })}
        onPaste={onPaste}
      />
      <label className="set-hints" htmlFor={switchId}>
        Markdown and mathematics
        <Switch id={switchId} on={markdown} onSwitch={(on) => edit({ markdown: on })} />
      </label>
      <FigureField figure={figure} problem={problem} onFile={(file) => void takeImage(file)} onChange={setFigure} />
      {((markdown && question.trim() !== '') || figure) && (
        <div className="set-preview" role="group" aria-label="Preview of the question">
          <small>Students see</small>
          <WrittenText written={written} showsMistakes />
        </div>
      )}
    </>
  )
}

/** The field for a question's model answer, with a preview. */
export function ModelAnswerField({ written }: { written: WrittenQuestion }) {
  useAnswersRead()
  const [isReplaced, setReplaced] = useState(false)
  const text = modelAnswerOf(written)
  const write = (next: string) => editWritten(writtenKey(written.title), (old) => withModelAnswer(old, next))
  if (text === null)
    return (
      <MissingAnswer written={written}>
        <LinkButton onClick={() => (setDraftAside(), setReplaced(true), write(''))}>Write another one</LinkButton>
      </MissingAnswer>
    )
  return (
    <>
      <TextField
        {...PROSE}
        rows={3}
        // oxlint-disable-next-line jsx-a11y/no-autofocus -- it takes the place of the button that had the focus
        autoFocus={isReplaced}
        label="Model answer (optional)"
        maxLength={MAX_MODEL_ANSWER}
        hint="In Markdown. You see it while you mark. Students never get it."
        value={text}
        onChange={write}
      />
      {text.trim() !== '' && (
        <div className="set-preview" role="group" aria-label="Preview of the model answer">
          <small>Only you see</small>
          <Markdown text={text} showsMistakes />
        </div>
      )}
    </>
  )
}
