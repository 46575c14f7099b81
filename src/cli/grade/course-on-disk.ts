import { dirname, resolve } from 'node:path'
import { type Course, readCourseText } from '../../assignments/course/read-course.ts'
import { fail, ok, type Result } from '../../base/result.ts'
import { BadInput } from '../bad-input.ts'
import { builtInNames } from '../built-in.ts'
import { nameOf, readTeachersText } from '../files.ts'
import { catalogueOnDisk } from './catalogue.ts'

export interface CourseOnDisk extends Course {
  /** The texts of the course file and of the files that it names, by path. */
  texts: ReadonlyMap<string, string>
}

/** Reads the course at this path. A file that is among the `known` texts is not read again. */
export async function courseAt(path: string, known: ReadonlyMap<string, string> = new Map()): Promise<CourseOnDisk> {
  const texts = new Map(known)
  const textAt = async (file: string, expected: string): Promise<Result<string>> => {
    try {
      const text = texts.get(file) ?? (await readTeachersText(file, expected))
      texts.set(file, text)
      return ok(text)
    } catch (error) {
      if (error instanceof BadInput) return fail(error.message)
      throw error
    }
  }
  const text = await textAt(path, 'a course file')
  if (!text.ok) throw new BadInput(text.error)
  const read = await readCourseText(text.value, nameOf(path), {
    ...catalogueOnDisk(),
    builtIn: builtInNames(),
    textOf: (name) => textAt(resolve(dirname(path), name.replaceAll('\\', '/')), 'a file'),
  })
  if (!read.ok) throw new BadInput(read.error)
  return { ...read.value, texts }
}
