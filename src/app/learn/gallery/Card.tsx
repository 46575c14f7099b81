import type { ReactNode } from 'react'
import { DIFFICULTIES, type Difficulty } from '../../../files/scenario/course.ts'
import { LinkButton } from '../../../ui/controls/buttons.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { Meter } from '../../frame/catalogue/sheet-parts.tsx'
import { isRead, type Reached, useProgress } from '../lesson/progress.ts'
import { type Entry, labTitle, plainText } from '../../frame/catalogue/entries.ts'
import { nextLesson, openEntry } from './open-entry.ts'
import { isOnShortPath } from './short-path.ts'
import { Thumbnail } from '../../frame/catalogue/Thumbnail.tsx'
import { willOpen } from '../../core/open/pending.ts'
import './card.css'

/** A lesson, lab or scenario. */
export function Card({ entry }: { entry: Entry }) {
  const reached = useProgress((s) => (entry.kind === 'lesson' ? s.progress[entry.id] : undefined))
  const isNext = useProgress((s) => entry.kind === 'lesson' && nextLesson(s.progress)?.id === entry.id)
  const picture = <Thumbnail id={entry.id} />
  return (
    <CardView
      kind={entry.kind}
      title={entry.question ?? entry.title}
      line={lineOf(entry)}
      onOpen={() => willOpen(openEntry(entry))}
      {...{ picture, isNext }}
    >
      <Facts entry={entry} />
      {reached === undefined ? isNext && <b>Start</b> : <State reached={reached} />}
    </CardView>
  )
}

interface CardViewProps {
  kind: string
  title: string
  line: string
  picture: ReactNode
  isNext: boolean
  onOpen(): void
  /** The facts in its last line. */
  children: ReactNode
}

export function CardView({ kind, title, line, picture, isNext, onOpen, children }: CardViewProps) {
  return (
    <button
      type="button"
      className="sheet-choice course-card"
      data-kind={kind}
      data-chosen={isNext || undefined}
      onClick={onOpen}
    >
      <span className="course-picture">{picture}</span>
      <span className="course-card-text">
        <strong>{title}</strong>
        <span className="course-card-line">{line}</span>
        <span className="row course-card-facts">{children}</span>
      </span>
    </button>
  )
}

/** A lesson's question, a challenge's goal, or whole sentences from the start of the summary. */
export function lineOf({ kind, course, goal, about }: Entry): string {
  if (goal !== undefined) return `Goal: ${goal}.`
  const text = plainText(about)
  return course?.question ?? (kind === 'lab' ? text : (/^.{50,}?[.?!](?= \p{Lu})/u.exec(text)?.[0] ?? text))
}

function Facts({ entry: { id, kind, lab, topic, number, course } }: { entry: Entry }) {
  if (course === undefined)
    return <span>{kind === 'lab' ? 'Lab' : [labTitle(lab), topic].filter(Boolean).join(' · ')}</span>
  return (
    <span>
      <span className="course-card-kind">Lesson </span>
      {number} · {course.minutes} min
      {isOnShortPath(id) && <b className="course-short"> ★ Short path</b>}
    </span>
  )
}

export function Level({ difficulty }: { difficulty: Difficulty }) {
  return (
    <b className="course-level">
      {DIFFICULTIES.map((level, i) => (
        <i key={level} data-on={i <= DIFFICULTIES.indexOf(difficulty) || undefined} />
      ))}
      <span>{difficulty}</span>
    </b>
  )
}

export const Done = ({ label }: { label: string }) => (
  <b className="course-done">
    <Icon name="check" />
    {label}
  </b>
)

/** `label` replaces “Step 2 of 9”. */
export function State({ reached, label }: { reached: Reached; label?: string | undefined }) {
  if (isRead(reached)) return <Done label="Done" />
  const step = reached.left ?? reached.step
  return (
    <>
      <b>{label ?? `Step ${step} of ${reached.of}`}</b>
      <Meter share={step / reached.of} />
    </>
  )
}

export function LessonLink({ lesson, prefix }: { lesson: Entry; prefix: string }) {
  return (
    <LinkButton onClick={() => willOpen(openEntry(lesson))}>
      {prefix} {lesson.number}: {lesson.title}
    </LinkButton>
  )
}
