import { Fragment, memo } from 'react'
import { flushSync } from 'react-dom'
import book from 'virtual:chapters'
import type { Chapter } from '../../../files/scenario/course.ts'
import { plural } from '../../../kit/text.ts'
import { LinkButton } from '../../../ui/controls/buttons.tsx'
import type { Entry } from '../../frame/catalogue/entries.ts'
import { Card } from './Card.tsx'
import { ExerciseCard, ReviewLink } from './ExerciseCard.tsx'
import { isExercise } from './exercises.ts'
import { Reading } from './Reading.tsx'
import { exercisesIn, type List, type Section } from './sections.ts'

interface SectionListProps {
  sections: readonly Section[]
  onSwitch(list: List): void
}

/** The headings with their cards. */
export const SectionList = memo(function SectionList({ sections, onSwitch }: SectionListProps) {
  return sections.map(({ title, number, part, chapter, entries }, i) => {
    const minutes = entries.reduce((sum, { course }) => sum + (course?.minutes ?? 0), 0)
    const isExercises = entries.some(isExercise)
    return (
      <Fragment key={title}>
        {part === 'In practice' && sections[i - 1]?.part !== part && (
          <header className="course-part">
            <h2>In practice</h2>
            <p>These units follow the book. They have lessons, but no text or lecture.</p>
          </header>
        )}
        <section className="course-section" aria-label={title}>
          <h2 tabIndex={-1} id={chapter && headingId(chapter)}>
            {number !== undefined && <span>{number} </span>}
            {title} {minutes > 0 && <small>{minutes} min</small>}
          </h2>
          {chapter && <ChapterLinks chapter={chapter} to={isExercises ? 'lesson' : 'exercise'} onSwitch={onSwitch} />}
          <ul className="plain-list">
            {entries.map((entry) => (
              <li key={`${entry.kind} ${entry.id}`}>
                {isExercise(entry) ? <ExerciseCard exercise={entry} /> : <Card entry={entry} />}
              </li>
            ))}
          </ul>
          {chapter && isExercises && <ReviewLink chapter={chapter} />}
        </section>
      </Fragment>
    )
  })
})

const headingId = ({ name }: Chapter<Entry>): string => `contents-${name}`

interface ChapterLinksProps {
  chapter: Chapter<Entry>
  /** The list that is not on screen. */
  to: 'lesson' | 'exercise'
  onSwitch(list: List): void
}

/** Leads to a chapter's text and lecture, and from its lessons to its exercises or back. */
function ChapterLinks({ chapter, to, onSwitch }: ChapterLinksProps) {
  const text = book.find(({ name }) => name === chapter.name)
  const count = (to === 'lesson' ? chapter.lessons : exercisesIn(chapter)).length
  const switchList = () => {
    flushSync(() => onSwitch(to))
    const heading = document.getElementById(headingId(chapter))
    heading?.scrollIntoView()
    heading?.focus({ preventScroll: true })
  }
  const other = count > 0 && (
    <LinkButton onClick={switchList}>
      {plural(count, to)}
      <span className="visually-hidden">: {chapter.title}</span>
    </LinkButton>
  )
  if (text === undefined) return other && <p className="row course-reading">{other}</p>
  return (
    <Reading chapter={text} isUnderTitle>
      {other}
    </Reading>
  )
}
