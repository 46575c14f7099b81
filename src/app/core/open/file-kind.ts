import { roughText } from '../../../base/decode-text.ts'
import { MAX_BYTES } from '../../../files/scenario/limits.ts'

/** `class` is a zip or a hand-in. */
export async function kindOf(file: File): Promise<'class' | 'assignment' | 'course' | null> {
  if (/\.zip$/i.test(file.name)) return 'class'
  const text = file.size > MAX_BYTES ? '' : await roughTextOf(file)
  const kind = /(?:^|[{,]\s*)["']?netsplit["']?\s*:\s*["']?(hand-in|assignment)\b/im.exec(text)?.[1]
  if (kind === 'hand-in') return 'class'
  // A course may hold assignments. One that lacks its first line must still get a course's errors.
  if (/^[ {]{0,8}["']?netsplit["']?\s*:\s*["']?course\b|^weeks\s*:|"weeks"\s*:\s*\[/im.test(text)) return 'course'
  return kind === undefined ? null : 'assignment'
}

/** Empty if the file cannot be read. */
export const bytesOf = async (file: Blob): Promise<Uint8Array> =>
  new Uint8Array(await file.arrayBuffer().catch(() => new ArrayBuffer(0)))

export const roughTextOf = async (file: Blob): Promise<string> => roughText(await bytesOf(file))
