import { type ReactNode, useEffect, useRef } from 'react'
import type { Glossary } from '../../lab/definition/glossary.ts'
import { Icon } from '../../ui/icons.tsx'
import { actions } from '../actions.ts'
import { lessonAfter } from '../gallery/lessons.ts'
import { useLessonKeys } from './LessonCard.tsx'
import type { Asked } from './Questions.tsx'
import { scrollable } from './scrollable.ts'
import { Words } from './Words.tsx'

interface RecapProps {
  id: string
  title: string
  /** Markdown sentences. */
  recap: readonly string[]
  /** All questions of the lesson. */
  asked: readonly Pick<Asked, 'guessed' | 'found'>[]
  glossary: Glossary
  /** Buttons beside Back. */
  children?: ReactNode
  onBack(): void
  onOpen(id: string): void
}

/** The card that ends a lesson: what to remember, and where to go next. It rises over the stage. */
export function Recap({ id, title, recap, asked, glossary, children, onBack, onOpen }: RecapProps) {
  const next = lessonAfter(id)
  const tried = asked.filter(({ guessed, found }) => guessed !== undefined && found !== undefined)
  const right = tried.filter(({ guessed, found }) => found?.includes(guessed ?? '')).length
  const heading = useRef<HTMLHeadingElement>(null)
  useLessonKeys({ onBack })
  // The button that had the focus is gone.
  useEffect(() => heading.current?.focus(), [])
  return (
    <div className="lesson-place">
      <section className="lesson lesson-recap" aria-label="Lesson">
        <header>
          <Icon name="check" />
          <h2 ref={heading} tabIndex={-1}>
            {recap.length > 0 ? `${title}: what to remember` : `${title}: the end`}
          </h2>
          {tried.length > 0 && <p>{`You answered ${right} of ${tried.length} correctly`}</p>}
        </header>
        {recap.length > 0 && (
          <ol className="lesson-text" ref={scrollable}>
            {recap.map((sentence) => (
              <li key={sentence}>
                <Words text={sentence} glossary={glossary} />
              </li>
            ))}
          </ol>
        )}
        <footer>
          <div>
            <button type="button" className="button" onClick={onBack}>
              Back
            </button>
            {children}
          </div>
          {next === undefined ? (
            <button type="button" className="button primary" onClick={() => actions.openDialog('course')}>
              See the course
            </button>
          ) : (
            <button type="button" className="button primary" onClick={() => onOpen(next.id)}>
              <span>
                Next lesson<span className="lesson-offer">: {next.title}</span>
              </span>
            </button>
          )}
        </footer>
      </section>
    </div>
  )
}
