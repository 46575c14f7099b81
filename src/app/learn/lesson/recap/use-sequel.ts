import { openBuiltIn } from '../../../core/open/open-actions.ts'
import { willOpen } from '../../../core/open/pending.ts'
import { lessonAfter } from '../../../frame/catalogue/lessons.ts'
import { itemAfter, useFollowedCourse } from '../../own-course/current.ts'
import { progressKey } from '../progress.ts'

/** What follows a lesson: in a teacher's course if one is open, or else in ours. */
export function useSequel(lesson: { id: string; title: string }) {
  const own = useFollowedCourse()
  const item = own === null ? undefined : itemAfter(own, progressKey(lesson))
  if (item !== undefined)
    return {
      ...item,
      open: () => willOpen(import('../../own-course/open-item.ts').then((code) => code.openItem(item))),
    }
  const next = own === null ? lessonAfter(lesson.id) : undefined
  return next && { kind: 'lesson' as const, title: next.title, open: () => openBuiltIn(next.id) }
}
