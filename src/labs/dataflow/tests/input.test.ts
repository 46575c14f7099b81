import { expect, it } from 'vitest'
import { netsplit, scratch } from '../../../cli/tests/netsplit.testing.ts'

const { file } = scratch()
const TEXT = 'Ворон rook\r\nворон ВОРОН rook jay\r\n'

it.each([
  ['word-count', Buffer.from(TEXT)],
  ['intro-spark', Buffer.from(`\ufeff${TEXT}`, 'utf16le')],
  ['intro', Buffer.from(TEXT)],
  ['intro-storm', Buffer.from(TEXT)],
  ['lambda', Buffer.from(TEXT)],
  ['at-least-once', Buffer.from(`\ufeff${TEXT.replaceAll('\n', '')}`)],
])('counts the file that --input names in %s', async (scenario, bytes) => {
  const { status, stdout } = await netsplit('run', `dataflow/${scenario}`, '--input', file('own.txt', bytes))
  expect(stdout).toContain('ворон 3, rook 2, jay 1')
  expect(stdout).not.toMatch(/poem|1,090/)
  expect(status).toBe(0)
})

it.each([
  ['dataflow/word-count', 'raven '.repeat(50_000), 'at most 250 kB'],
  ['dataflow/word-count', '1 2 3', 'at least one word'],
  ['dataflow/word-count', 'PK\u0003\u0004\u0014\0\0\0word/document.xml', 'found a binary file'],
  ['dataflow/word-count', Buffer.from('%PDF-1.4\n%\xE2\xE3\xCF\xD3\n1 0 obj\0', 'latin1'), 'found a binary file'],
  ['ping/a-server-crashes', 'raven', 'a lab that counts a text'],
])('refuses an input that %s cannot count (%#)', async (scenario, text, error) => {
  const { status, stderr } = await netsplit('run', scenario, '--input', file('bad.txt', text))
  expect([status, stderr]).toEqual([2, expect.stringContaining(error)])
})
