import { Fragment, type ReactNode, useEffect, useRef, useState } from 'react'
import { LinkButton, PrimaryButton } from '../../../ui/controls/buttons.tsx'
import { Meter, sheetElement } from '../../frame/catalogue/sheet-parts.tsx'
import { isRead, useProgress } from '../lesson/progress.ts'
import { course } from '../../frame/catalogue/lessons.ts'
import { nextLesson, openEntry } from './open-entry.ts'
import type { Section } from './sections.ts'
import { continuedOnShortPath, shortPath } from './short-path.ts'
import { willOpen } from '../../core/open/pending.ts'

/** The course's title, the reader's progress, and the button that starts or continues it. */
export function Overview() {
  const progress = useProgress((s) => s.progress)
  const left = course.filter(({ id }) => !isRead(progress[id]))
  const done = course.length - left.length
  const minutes = left.reduce((sum, lesson) => sum + lesson.course.minutes, 0)
  const time = minutes < 90 ? `${minutes} minutes` : `${Math.round(minutes / 60)} hours`
  const next = nextLesson(progress)
  const hasBegun = course.some(({ id }) => id in progress)
  return (
    <>
      <h1>
        Distributed systems, <br />
        step by step
      </h1>
      <p className="course-motto">Predict it, break it, and see why.</p>
      <Meter share={done / course.length} />
      <p>
        {done} of {course.length} done{next && ` · about ${time} left`}
      </p>
      {next && (
        <PrimaryButton onClick={() => willOpen(openEntry(next))}>
          {hasBegun ? 'Continue' : 'Start'}: {next.title}
        </PrimaryButton>
      )}
      <ShortPath />
    </>
  )
}

function ShortPath() {
  const progress = useProgress((s) => s.progress)
  const left = shortPath.filter(({ id }) => !isRead(progress[id]))
  const next = continuedOnShortPath(progress)
  if (next === undefined) return null
  const minutes = left.reduce((sum, lesson) => sum + lesson.course.minutes, 0)
  return (
    <p className="course-motto">
      Little time? Take the lessons marked ★ first: {minutes} minutes{left.length < shortPath.length && ' left'}.{' '}
      {next.id !== nextLesson(progress)?.id && (
        <LinkButton onClick={() => willOpen(openEntry(next))}>Next on the short path: {next.title}</LinkButton>
      )}
    </p>
  )
}

interface Titled {
  title: string
  number?: number | string | undefined
  part?: string
}

interface ContentsProps<S> {
  sections: readonly S[]
  /** What stands behind a section's title. */
  summary(section: S): ReactNode
}

const headings = () => [...document.querySelectorAll<HTMLElement>('.course-section > h2')]

/** The index of the section that is being read. */
function sectionInView(page: HTMLElement): number {
  const tops = headings().map((heading) => heading.getBoundingClientRect().top)
  if (page.scrollTop === 0) return 0
  if (page.scrollTop + page.clientHeight >= page.scrollHeight - 1) return tops.length - 1
  const passed = tops.findLastIndex((top) => top < page.clientHeight / 4)
  return Math.max(0, passed)
}

/** The list of sections, which follows the scroll. */
export function Contents<S extends Titled>({ sections, summary }: ContentsProps<S>) {
  const [current, setCurrent] = useState(0)
  /** Where a click scrolled to. Its section stays marked, even if it cannot reach the top. */
  const jumpedTo = useRef<number>(undefined)
  useEffect(() => {
    const element = sheetElement()
    if (element === null || sections.length === 0) return
    const follow = () => element.scrollTop !== jumpedTo.current && setCurrent(sectionInView(element))
    jumpedTo.current = undefined
    follow()
    element.addEventListener('scroll', follow, { passive: true })
    return () => element.removeEventListener('scroll', follow)
  }, [sections])
  const jump = (index: number) => {
    const heading = headings()[index]
    heading?.scrollIntoView()
    heading?.focus({ preventScroll: true })
    jumpedTo.current = sheetElement()?.scrollTop
    setCurrent(index)
  }
  if (sections.length === 0) return null
  return (
    <nav className="course-contents" aria-label="Contents">
      {[...sections.entries()].map(([i, section]) => (
        <Fragment key={i}>
          {section.part !== undefined && section.part !== sections[i - 1]?.part && <b>{section.part}</b>}
          <button type="button" aria-current={i === current || undefined} onClick={() => jump(i)}>
            <small>{section.number}</small> <span>{section.title}</span> {summary(section)}
          </button>
        </Fragment>
      ))}
    </nav>
  )
}

/** The progress in a chapter of lessons, or else the number of entries. */
export function SectionSummary({ number, entries }: Section) {
  const progress = useProgress((s) => s.progress)
  if (number === undefined || entries[0]?.kind !== 'lesson') return <small>{entries.length}</small>
  const next = nextLesson(progress)?.id
  return <Dots states={entries.map(({ id }) => (isRead(progress[id]) ? 'done' : id === next ? 'next' : undefined))} />
}

/** One dot for each item: filled when it is done, a ring when it is next. */
export function Dots({ states }: { states: readonly ('done' | 'next' | undefined)[] }) {
  const done = states.filter((state) => state === 'done').length
  return (
    <span className="course-dots" role="img" aria-label={`${done} of ${states.length} done`}>
      {[...states.entries()].map(([i, state]) => (
        <i key={i} data-state={state} />
      ))}
    </span>
  )
}
