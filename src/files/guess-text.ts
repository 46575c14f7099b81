import { guess_bytes as guessBytes } from 'ftfy-js'
import { encodeText } from 'ftfy-js/bad-codecs'
import { notText } from '../base/decode-text.ts'
import { fail, ok, type Result } from '../base/result.ts'

export interface GuessedText {
  text: string
  /** For a file that is not Unicode. Its bytes do not say which code page it is in, so the user must check the guess. */
  warning: string | undefined
}

const CODE_PAGES: Readonly<Record<string, string>> = { 'sloppy-windows-1252': 'Windows-1252', macroman: 'Mac Roman' }

/**
 * Like `decodeText`, for files that may also be in Windows-1252, which includes Latin-1. The library chooses the
 * encoding. It is far slower than `decodeText`, so check the file's size first.
 */
export function guessText(bytes: Uint8Array, name: string): Result<GuessedText> {
  try {
    const [text, encoding] = guessBytes(bytes)
    if (text.includes('\0')) return fail(notText(name))
    const codePage = CODE_PAGES[encoding]
    return ok({ text: text.replace(/^\uFEFF/, ''), warning: codePage && warningOf(text, name, codePage) })
  } catch {
    return fail(notText(name))
  }
}

/** A file's new text, in the encoding of its old bytes. Whatever its real code page is, unchanged parts keep their bytes. */
export const encodeLike = (bytes: Uint8Array, text: string): Uint8Array => encodeText(text, guessBytes(bytes)[1])

function warningOf(text: string, name: string, codePage: string): string {
  const [word] = /\S{0,20}\P{ASCII}\S{0,20}/u.exec(text) ?? []
  return `${name} is not UTF-8, so it was read as ${codePage}, which gives “${word}”. If that is wrong, save the file with the encoding UTF-8`
}
