import { type Course, type CourseSources, readCourseText } from '../../../assignments/course/read-course.ts'
import { ok, type Result } from '../../../base/result.ts'
import { textOf } from '../../core/open/file-text.ts'
import { sources } from '../../learn/own-course/items.ts'
import { namedFiles } from '../../learn/own-course/named-files.ts'

interface CourseHomework extends Course {
  /** Those of the chosen files that it names. */
  parts: readonly File[]
  /** Why each assignment that was left out could not be read. */
  missing: readonly string[]
}

/** Reads a course file for its homework. An item whose file is not among the `chosen` ones is left out. */
export async function readCourseHomework(course: File, chosen: readonly File[]): Promise<Result<CourseHomework>> {
  const { find, unused } = namedFiles(chosen)
  const missing: string[] = []
  const from: CourseSources = {
    ...sources,
    leavesOut(name, kind) {
      const file = find(name)
      if (!file.ok && kind === 'assignment') missing.push(file.error)
      return !file.ok
    },
    async textOf(name) {
      const file = find(name)
      return file.ok ? await textOf(file.value) : file
    },
  }
  const text = await textOf(course)
  const read = text.ok ? await readCourseText(text.value, course.name, from) : text
  const others = new Set(unused())
  return read.ok ? ok({ ...read.value, parts: chosen.filter((file) => !others.has(file)), missing }) : read
}
