import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { encodeLike, guessText } from './guess-text.ts'

const TEXT = 'title: Teil 1 für 5 €\r\n'
const WINDOWS_1252 = Buffer.from(TEXT.replace('€', '\u0080'), 'latin1')
const UTF_16 = Buffer.from(`\uFEFF${TEXT}`, 'utf16le')

const warningOf = (word: string, codePage = 'Windows-1252') =>
  `c.yaml is not UTF-8, so it was read as ${codePage}: “${word}”. Letters of other code pages come out wrong, so save the file with the encoding UTF-8`

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${TEXT}`)],
  ['UTF-16, as PowerShell writes it', UTF_16],
  ['UTF-16, big end first', Buffer.from(UTF_16).swap16()],
])('%s is read without a warning', (_name, bytes) => {
  expect(guessText(bytes, 'c.yaml')).toEqual({ ok: true, value: { text: TEXT } })
})

test('any text in UTF-8 is read as it is', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'binary' }), (random) => {
      const text = `a${random.replaceAll('\0', '')}`
      expect(guessText(Buffer.from(text), 'c.yaml')).toEqual({ ok: true, value: { text } })
    }),
  )
})

test('Windows-1252 is read, with words to check', () => {
  expect(guessText(WINDOWS_1252, 'c.yaml')).toEqual({ ok: true, value: { text: TEXT, warning: warningOf('für”, “€') } })
})

test.each([
  ['“Курс” in Windows-1251', 'title: \xCA\xF3\xF0\xF1\n', warningOf('Êóðñ')],
  ['“Wzór Część” in Windows-1250', 'title: Wz\xF3r Cz\xEA\x9C\xE6\n', warningOf('Wzór”, “Czêœæ')],
  ['a title beside a secret', '{"secret":"abcdef","title":"\xDCbung"}', warningOf('Übung')],
  ['“课程” in GBK', 'title: \xBF\xCE\xB3\xCC\n', warningOf('¿Î³Ì')],
  ['a file with the line ends of an old Mac', 'title: f\x9Fr\r', warningOf('für', 'Mac Roman')],
])('the warning shows what became of %s', (_name, bytes, warning) => {
  expect(guessText(Buffer.from(bytes, 'latin1'), 'c.yaml')).toMatchObject({ ok: true, value: { warning } })
})

test.each([
  ['UTF-16 without a byte order mark', UTF_16.subarray(2)],
  ['UTF-16 that is cut within a character', UTF_16.subarray(0, -1)],
  ['UTF-8 with a byte order mark and a line in Latin-1', Buffer.concat([Buffer.from('\uFEFF'), WINDOWS_1252])],
  ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0])],
])('%s is refused', (_name, bytes) => {
  expect(guessText(bytes, 'c.yaml')).toEqual({
    ok: false,
    error: 'c.yaml: expected text, found a binary file or another encoding; save it as UTF-8 text',
  })
})

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${TEXT}`)],
  ['UTF-16', UTF_16],
  ['Windows-1252', WINDOWS_1252],
])('a file in %s is written back with its own bytes', (_name, bytes) => {
  expect([...encodeLike(bytes, TEXT)]).toEqual([...bytes])
})
