import { fromBase64Url } from '../../base/base64url.ts'
import { inflate } from '../../base/deflate.ts'
import { jsonIn } from '../../base/formats/json.ts'
import type { AnyLab, LabLoaders } from '../../features/definition/definition.ts'
import { checkSum, MAX_LINK } from './link.ts'
import { cleanLink, endingsOf } from './link-text.ts'
import { type FindScenario, formatText, readShared, type SharedRead } from './read.ts'
import { FORMATS } from './shape.ts'

/** Maximum decompressed size of a link, in bytes. */
const MAX_DATA = 4_000_000

/**
 * Reads an untrusted URL fragment, with or without its `#`. `most` limits its length; a run kept by the browser may be
 * longer than a link. `what` names it in errors.
 */
export async function readLink(
  labs: LabLoaders,
  fragment: string,
  find: FindScenario,
  most = MAX_LINK,
  what = 'This link',
): Promise<SharedRead> {
  const text = cleanLink(fragment)
  const [, format = '', id = '', packed = ''] = /^run=([^.]*)\.?([^.]*)\.?(.*)$/s.exec(text) ?? []
  const lab = Object.hasOwn(labs, id) ? ((await labs[id]?.()) ?? null) : null
  const refuse = (error: string): SharedRead => ({ ok: false, error, lab })
  if (text.length > most)
    return refuse(
      `${what} is too long: expected at most ${most} characters, found ${text.length}; a longer run comes as a file`,
    )
  if (/^\d{1,6}$/.test(format) && !FORMATS.some((known) => String(known) === format))
    return refuse(`${what} is in ${formatText(format)}`)
  const data = await unpack(packed)
  if (data === null) return refuse(damageText(what, id, lab))
  return await readShared(labs, data, find, what)
}

function damageText(what: string, id: string, lab: AnyLab | null): string {
  const holds = lab === null ? '' : ` Only the name of its lab, ${lab.about.title}, can still be read`
  const cut = `${what} is damaged: a part is missing or was changed on its way.`
  return `${cut}${holds || ` Not even its lab can be read${id === '' ? '' : ` (“${id.slice(0, 40)}”)`}`}`
}

/** The data that `pack` wrote, or null if the text is damaged. */
export const unpack = async (packed: string): Promise<unknown> =>
  (await Promise.all(endingsOf(packed).map(unpackExactly))).find((read) => read !== null) ?? null

async function unpackExactly(packed: string): Promise<unknown> {
  const all = fromBase64Url(packed)
  if (all === null || all.length < 5) return null
  const sum = new DataView(all.buffer).getInt32(0)
  const body = all.subarray(4)
  if (checkSum(body) !== sum) return null
  const text = await inflate(body, MAX_DATA)
  return text === null ? null : (jsonIn(text) ?? null)
}
