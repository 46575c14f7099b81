import { readFileLink } from '../../files/saved-runs/file-link.ts'
import { fail, ok, type Result } from '../../base/result.ts'
import { problemText } from '../assignment.ts'
import { writeTitledLink } from '../assignment-link.ts'
import { type CourseFile, forStudents } from './course-file.ts'
import { type Course, courseIn, type CourseSources } from './read-course.ts'

/** The students' link as a URL fragment without `#`. It has no speaker notes, secrets or model answers. */
export const writeCourseLink = (file: CourseFile): string => writeTitledLink('course', forStudents(file))

/** `most` is for a site or the browser's storage, which may hold more than a link. */
export async function readCourseLink(fragment: string, from: CourseSources, most?: number): Promise<Result<Course>> {
  const file = await readFileLink('course', fragment, most)
  if (!file.ok) return file
  const read = await courseIn(file.value, from)
  return 'why' in read ? fail(`This course cannot be opened. ${problemText(read)}`) : ok(read)
}
