import { type ComponentProps, type FormEvent, Fragment, type ReactNode, useEffect, useRef, useState } from 'react'
import type { Part } from '../../../features/practice/kind.ts'
import type { Sketch } from '../../../features/practice/sketch.ts'
import { faultOf, instructionOf, isComplete, readResponse, type Responses } from '../../../practice/answer.ts'
import { plural } from '../../../kit/text.ts'
import { blanksIn } from '../../../practice/picture/draw.ts'
import type { Question } from '../../../practice/question.ts'
import { sheetElement } from '../../frame/catalogue/sheet-parts.tsx'
import { kindById } from './kinds.ts'
import { type Answering, chosenIn, inputOf, pick, verdictOf } from './answering.ts'
import { Badge, Picture } from './Picture.tsx'
import { Rule } from './Rule.tsx'
import './question.css'

interface QuestionFormProps {
  question: Question
  responses: Responses
  marks?: Answering['marks']
  firstMarks?: Answering['firstMarks']
  sketch?: Sketch | undefined
  onChange(responses: Responses): void
  /** Called only with an answer that is complete and well formed, or already marked. */
  onSubmit(): void
  /** Beside the title. */
  aside: ReactNode
  /** Below the fields: the feedback and the buttons. */
  children: ReactNode
}

/** One question, for practice or as homework. Give it a new `key` for each. */
export function QuestionForm(props: QuestionFormProps) {
  const { question, responses, marks = null, firstMarks = null, sketch, onChange, onSubmit, aside, children } = props
  const { title, text, parts } = question
  const [hasTried, setTried] = useState(false)
  const [active, setActive] = useState<Part | undefined>(parts.find(({ picks }) => picks))
  const answering: Answering = {
    responses,
    marks,
    hasNegatives: kindById(question.variant.kind)?.hasNegatives === true,
    firstMarks,
    set: ({ id }, response) => onChange({ ...responses, [id]: response }),
    problemOf(part) {
      const read = readResponse(part, responses[part.id])
      return hasTried && marks === null && !read.ok ? read.error : null
    },
  }
  const onPicked = (part: Part) => {
    const following = parts.find((one) => one !== part && one.picks && !responses[one.id])
    setActive(part.type === 'set' || part.type === 'list' ? part : (following ?? part))
  }
  // A second press of Enter must not use up the second try.
  const isUnchanged = marks === null && firstMarks !== null && parts.every((part) => verdictOf(part, answering))
  const submit = (event: FormEvent) => {
    event.preventDefault()
    const isReady = marks !== null || (isComplete(question, responses) && !isUnchanged)
    setTried(!isReady)
    if (isReady) onSubmit()
  }
  return (
    <form className="practice-question" aria-label={title} onSubmit={submit}>
      <header className="row">
        <Heading>{title}</Heading>
        {aside}
      </header>
      <div>
        <p>{text}</p>
        <Picture {...{ question, answering, sketch, active, onPicked }} />
      </div>
      <div className="sheet-card sheet-panel practice-answer">
        {marks === null && <Fields {...{ question, answering, active, setActive }} />}
        {hasTried && isUnchanged && <p role="alert">This is your first answer again. Change it, or show the answer.</p>}
        {children}
      </div>
    </form>
  )
}

/** A view begins at its heading, because the button that led here is gone. */
export function Heading({ children }: { children: ReactNode }) {
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    heading.current?.focus()
    sheetElement()?.scrollTo(0, 0)
  }, [])
  return (
    <h1 ref={heading} tabIndex={-1}>
      {children}
    </h1>
  )
}

/** It takes the focus, so that it is spoken, and brings the first wrong part into view. */
export function Verdict({ text }: { text: string }) {
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    heading.current?.focus()
    const rule = heading.current?.parentElement?.querySelector('.practice-rule')
    const part = rule?.closest('fieldset, .practice-feedback > div') ?? rule
    part?.scrollIntoView({ block: 'nearest' })
  }, [])
  return (
    <h2 ref={heading} tabIndex={-1}>
      {text}
    </h2>
  )
}

/** The buttons below the fields. While they stick to the window's edge and cover something, they say so. */
export function Footer({ children, ...props }: ComponentProps<'footer'>) {
  const footer = useRef<HTMLElement>(null)
  const [isStuck, setStuck] = useState(false)
  useEffect(() => {
    const observer = new IntersectionObserver((seen) => setStuck((seen.at(-1)?.intersectionRatio ?? 1) < 0.99), {
      rootMargin: '0px 0px -4px',
      threshold: 0.99,
    })
    if (footer.current) observer.observe(footer.current)
    return () => observer.disconnect()
  }, [])
  const scroll = () => sheetElement()?.scrollBy(0, innerHeight / 2)
  return (
    <footer ref={footer} {...props}>
      {isStuck && (
        <button type="button" className="practice-more" tabIndex={-1} onClick={scroll}>
          More below ↓
        </button>
      )}
      {children}
    </footer>
  )
}

interface FieldsProps {
  question: Question
  answering: Answering
  active: Part | undefined
  setActive(part: Part): void
}

function Fields({ question, answering, active, setActive }: FieldsProps) {
  const { assumptions, figure, parts } = question
  const marks = answering.firstMarks ?? []
  const wrong = marks.filter(({ score }) => score < 1)
  const hintsFor = (ids: readonly string[]) =>
    wrong
      .filter(({ part }) => ids.includes(part.id))
      .map((mark) => (
        <Fragment key={mark.part.id}>
          {ids.length === 1 && faultOf(mark) && verdictOf(mark.part, answering) && (
            <p className="practice-fault">{faultOf(mark)}</p>
          )}
          <Rule {...{ question, mark, marks }} />
        </Fragment>
      ))
  const blanks = blanksIn(figure)
  const unread = parts.find((part) => blanks.includes(part.id) && answering.problemOf(part))
  const wrongBlanks = wrong.filter(({ part }) => blanks.includes(part.id))
  const hasSeveral = parts.filter(({ picks }) => picks).length > 1
  return (
    <>
      {wrong.length > 0 && <Verdict text="Not yet. Try once more" />}
      <p>{assumptions}</p>
      {blanks.length > 0 && (
        <b>
          {wrongBlanks.length > 0
            ? `Look again at ${plural(wrongBlanks.length, 'box', 'boxes')} in the picture.`
            : wrong.length > 0
              ? 'The boxes of the picture are right.'
              : `Fill in the ${blanks.length} boxes of the picture.`}
        </b>
      )}
      {hintsFor(blanks)}
      {unread && <p role="alert">{`${unread.label}: ${answering.problemOf(unread)}`}</p>}
      {parts.map(
        (part) =>
          !blanks.includes(part.id) && (
            <Field
              key={part.id}
              {...{ part, answering }}
              isActive={hasSeveral && part === active}
              onEnter={() => setActive(part)}
            >
              {hintsFor([part.id])}
            </Field>
          ),
      )}
    </>
  )
}

interface FieldProps {
  part: Part
  answering: Answering
  isActive: boolean
  onEnter(): void
  children: ReactNode
}

function Field({ part, answering, isActive, onEnter, children }: FieldProps) {
  const problem = answering.problemOf(part)
  const chosen = chosenIn(part, answering)
  return (
    <fieldset data-type={part.type} data-active={isActive || undefined} onFocus={onEnter}>
      <legend>
        <Badge verdict={verdictOf(part, answering)} /> {part.label} <small>{instructionOf(part)}</small>
      </legend>
      {'options' in part ? (
        part.options.map((option) => (
          <label key={option} data-chosen={chosen.includes(option) || undefined}>
            <input
              type={part.type === 'set' ? 'checkbox' : 'radio'}
              name={part.id}
              checked={chosen.includes(option)}
              onChange={() => pick(part, option, answering)}
            />
            {option}
          </label>
        ))
      ) : (
        <input {...inputOf(part, answering)} />
      )}
      {problem && <p role="alert">{problem}</p>}
      {children}
    </fieldset>
  )
}
