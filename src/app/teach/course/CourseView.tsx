import { useState } from 'react'
import { MAX_TITLE } from '../../../assignments/assignment.ts'
import { MAX_NOTE, type WeekFile } from '../../../assignments/course/course-file.ts'
import { LinkButton } from '../../../ui/controls/buttons.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { useLate } from '../../../ui/later.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { Problem } from '../../frame/catalogue/sheet-parts.tsx'
import { change, isUntouched, restored, undo, useCourseDraft } from './draft.ts'
import { addWeek } from './edit-weeks.ts'
import { Outputs } from './Outputs.tsx'
import { WeekCard } from './WeekCard.tsx'
import '../assignment/set/set.css'
import './course-view.css'

const whenRestored = () => restored

const FEW_WEEKS = 3

/** The weeks of the teacher's course, beside its title and its link. */
export function CourseView() {
  const { file, week: chosen } = useCourseDraft()
  const [isPicking, setPicking] = useState(false)
  const isSample = isUntouched()
  if (useLate(whenRestored, true) === null) return null
  return (
    <div className="sheet-columns build">
      <div>
        <h1>{isSample ? 'A sample semester' : 'Your course'}</h1>
        <p className="sheet-lead">
          {isSample
            ? 'Change any week to fit your course, and send your students the link.'
            : 'Fill each week with lessons, reading, exercises and assignments: ours or your own.'}
        </p>
        {file.weeks.length > FEW_WEEKS && <Weeks weeks={file.weeks} />}
        {[...file.weeks.entries()].map(([i, week]) => (
          <WeekCard key={i} index={i} week={week} isPicking={isPicking && i === chosen} onPicking={setPicking} />
        ))}
        <Tool className="set-own build-more" onClick={addWeek}>
          <Icon name="plus" />
          Add a week
        </Tool>
      </div>
      <section className="sheet-card sheet-panel set-summary" aria-label="Your course">
        <input
          className="sheet-title set-title"
          aria-label="Title of the course"
          placeholder="Untitled course"
          maxLength={MAX_TITLE}
          value={file.title}
          onChange={({ target }) => change({ title: target.value })}
        />
        <label className="sheet-field">
          About the course
          <textarea
            className="input"
            rows={2}
            maxLength={MAX_NOTE}
            placeholder="Tuesdays at 10, room 204."
            value={file.about}
            onChange={({ target }) => change({ about: target.value })}
          />
        </label>
        <Outputs file={file} />
      </section>
      <News />
    </div>
  )
}

function goToWeek(index: number): void {
  const card = document.querySelector(`.build-week[data-week="${index}"]`)
  card?.scrollIntoView()
  card?.querySelector<HTMLElement>('button')?.focus({ preventScroll: true })
}

/** The whole semester at a glance. */
function Weeks({ weeks }: { weeks: readonly WeekFile[] }) {
  return (
    <nav className="build-weeks" aria-label="Weeks">
      {[...weeks.entries()].map(([i, { title }]) => (
        <LinkButton key={i} onClick={() => goToWeek(i)}>
          <small>{i + 1}</small> {title.trim() || `Week ${i + 1}`}
        </LinkButton>
      ))}
    </nav>
  )
}

/** It stays in view, because the week that changed may be far down the page. */
function News() {
  const { done, problem } = useCourseDraft()
  return (
    <div className="build-news">
      <Problem text={problem} />
      <div role="status">
        {done !== null && problem === null && (
          <p className="sheet-card">
            <span>{done.text}.</span>
            <LinkButton onClick={undo}>Undo</LinkButton>
          </p>
        )}
      </div>
    </div>
  )
}
