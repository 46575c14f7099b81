import { guess_bytes as guessBytes } from 'ftfy-js'
import { encodeText } from 'ftfy-js/bad-codecs'
import { hasByteOrderMark, notText } from '../base/decode-text.ts'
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
    const codePage = CODE_PAGES[encoding]
    // A byte order mark promises Unicode, so such a file has mixed encodings.
    if (text.includes('\0') || (codePage !== undefined && hasByteOrderMark(bytes))) return fail(notText(name))
    return ok({ text: text.replace(/^\uFEFF/, ''), warning: codePage && warningOf(text, name, codePage) })
  } catch {
    return fail(notText(name))
  }
}

/** Encodes a file's new text. Its unchanged parts keep their bytes, and its byte order mark stays. */
export function encodeLike(bytes: Uint8Array, text: string): Uint8Array {
  const [before, encoding] = guessBytes(bytes)
  return encodeText(before.startsWith('\uFEFF') ? `\uFEFF${text}` : text, encoding)
}

/** It stops at digits and punctuation, so it never reaches into a secret. */
const WORD_BEYOND_ASCII = /[A-Za-z]{0,12}(?:\P{ASCII}[A-Za-z]{0,12}){1,12}/gu
const QUOTED_WORDS = 5

function warningOf(text: string, name: string, codePage: string): string {
  const words = [...new Set(text.match(WORD_BEYOND_ASCII))].slice(0, QUOTED_WORDS)
  return `${name} is not UTF-8, so it was read as ${codePage}: “${words.join('”, “')}”. Letters of other code pages come out wrong, so save the file with the encoding UTF-8`
}
