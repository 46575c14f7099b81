import { expect, it } from 'vitest'
import { shellWord } from '../print.ts'

it.each([
  ['linux', 'mine/a.yaml', 'mine/a.yaml'],
  ['darwin', "it's mine", String.raw`'it'\''s mine'`],
  ['win32', 'raft/leader-crash', 'raft/leader-crash'],
  ['win32', String.raw`C:\My runs\a.yaml`, String.raw`"C:\My runs\a.yaml"`],
  ['win32', "it's $5", "'it''s $5'"],
] as const)('on %s, a printed command spells %s as %s', (platform, word, quoted) => {
  expect(shellWord(word, platform)).toBe(quoted)
})
