import { fail, ok, type Result } from '../../base/result.ts'
import { MAX_LINK } from './link.ts'
import { cleanLink } from './link-text.ts'
import { unpack } from './read-link.ts'

/** The unchecked file in a link of at most `most` characters. */
export async function readFileLink(
  kind: 'lesson' | 'assignment' | 'course',
  fragment: string,
  most = MAX_LINK,
): Promise<Result<unknown>> {
  const text = cleanLink(fragment)
  const [format = '', , packed = ''] = text.slice(`${kind}=`.length).split('.')
  if (text.length > most)
    return fail(`This link is too long: expected at most ${most} characters, found ${text.length}`)
  if (/^\d{1,6}$/.test(format) && format !== '1')
    return fail(`This ${kind} link has format ${format}, and this page reads only format 1`)
  const file = await unpack(packed)
  return file === null
    ? fail(`This ${kind} link is damaged: a part is missing or was changed. Copy it again`)
    : ok(file)
}
