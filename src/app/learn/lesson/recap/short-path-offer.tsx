import { isOnShortPath, nextOnShortPath } from '../../gallery/short-path.ts'
import { useFollowedCourse } from '../../own-course/current.ts'
import { useProgress } from '../progress.ts'

/** The lesson after this one on the short path. A teacher's course has its own order. */
export function useNextOnShortPath(lesson: string) {
  const next = useProgress((s) => nextOnShortPath(s.progress, lesson))
  const isInOwnCourse = useFollowedCourse() !== null
  return isOnShortPath(lesson) && !isInOwnCourse ? next : undefined
}

export const NEXT_ON_SHORT_PATH = (
  <>
    <span aria-hidden="true">★ </span>Next on the short path
  </>
)
