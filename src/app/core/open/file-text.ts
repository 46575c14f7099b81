import { decodeText } from '../../../base/decode-text.ts'
import { fail, type Result } from '../../../base/result.ts'
import { sizeProblem } from '../../../files/scenario/limits.ts'
import { bytesOf } from './file-kind.ts'

/** The text of a course, an assignment or one of their parts. */
export async function textOf(file: File): Promise<Result<string>> {
  const tooLarge = sizeProblem(file.name, 'a file', file.size)
  return tooLarge === null ? decodeText(await bytesOf(file), file.name) : fail(tooLarge)
}
