import { dirname, resolve } from 'node:path'
import { type Course, readCourseText } from '../../assignments/course/read-course.ts'
import { fail, ok, type Result } from '../../base/result.ts'
import { badInputText, orBadInput } from '../bad-input.ts'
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
      return fail(badInputText(error))
    }
  }
  const text = orBadInput(await textAt(path, 'a course file'))
  const read = await readCourseText(text, nameOf(path), {
    ...catalogueOnDisk(),
    builtIn: builtInNames(),
    textOf: (name) => textAt(resolve(dirname(path), name.replaceAll('\\', '/')), 'a file'),
  })
  return { ...orBadInput(read), texts }
}
