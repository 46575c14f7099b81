import type { ItemFile } from '../../../assignments/course/course-file.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { openAssignments } from '../../core/pages/open-assignments.ts'

interface AddToCourseProps {
  item: ItemFile
  className?: string
}

/** Puts a lesson into the teacher's course, and shows it there. */
export function AddToCourse({ item, ...tool }: AddToCourseProps) {
  const add = async () => {
    await (await import('./draft.ts')).addOwn(item)
    openAssignments('course')
  }
  return (
    <Tool {...tool} onClick={() => void add()}>
      Add to my course
    </Tool>
  )
}
