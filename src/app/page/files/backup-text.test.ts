import { expect, it } from 'vitest'
import { readBackupText } from './backup-text.ts'

const backupOf = (browser: object, tab = {}) => JSON.stringify({ netsplit: 'backup', format: 1, browser, tab })
const LONG = Array.from({ length: 100_001 }, () => 0)

it.each([
  ['that is cut off', '{"netsplit":"backup","format":1,"brow', /damaged or incomplete/],
  ['with a long list', backupOf({ runs: LONG }), /^browser\.runs: expected fewer items/],
  ['with a long list in a key', backupOf({ runs: JSON.stringify(LONG) }), /^browser\.runs: expected fewer items/],
  ['that is nested too deeply', backupOf({}, { marks: '['.repeat(1e6) }), /^tab\.marks: expected at most 1,000 levels/],
])('refuses a backup %s', (_, text, problem) => {
  expect(readBackupText(text)).toEqual({ ok: false, error: expect.stringMatching(problem) as string })
})

it('reads a backup with a preference, damaged data and a deeply nested hand-in', () => {
  const text = backupOf({ theme: 'dark', runs: '[{"cut off' }, { marks: '['.repeat(200) + ']'.repeat(200) })
  expect(readBackupText(text)).toEqual({ ok: true, value: JSON.parse(text) as unknown })
})
