import type { ReactNode } from 'react'
import { Button, LinkButton } from '../../../../ui/controls/buttons.tsx'
import { willOpen } from '../../../core/open/pending.ts'
import { lessonAfter } from '../../../frame/catalogue/lessons.ts'
import { exerciseAfter, FORMS } from '../../gallery/exercises.ts'
import { openEntry } from '../../gallery/open-entry.ts'
import { NEXT_ON_SHORT_PATH, useNextOnShortPath } from './short-path-offer.tsx'

/** The one task that ends a lesson: its exercise, or else `children`, the lesson's own suggestion. */
export function Task({ lesson, children }: { lesson: string; children: ReactNode }) {
  const exercise = exerciseAfter(lesson)
  return (
    <>
      {exercise === undefined ? (
        children
      ) : (
        <Button className="lesson-exercise" onClick={() => willOpen(openEntry(exercise))}>
          Exercise: {exercise.title} <small>{FORMS[exercise.kind]}</small>
        </Button>
      )}
      <ShortPathLink lesson={lesson} />
    </>
  )
}

/** Leads on along the short path, where the main button leaves it. */
function ShortPathLink({ lesson }: { lesson: string }) {
  const next = useNextOnShortPath(lesson)
  if (next === undefined || next === lessonAfter(lesson)) return null
  return (
    <LinkButton className="lesson-short-path" onClick={() => willOpen(openEntry(next))}>
      {NEXT_ON_SHORT_PATH}: {next.title}
    </LinkButton>
  )
}
