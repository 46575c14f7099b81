import { expect, test } from 'vitest'
import { readHostedAddress } from './hosted-address.ts'

test.each([
  [' example.edu/netsplit/ ', 'https://example.edu/netsplit/'],
  ['http://192.0.2.7:5173', 'http://192.0.2.7:5173/'],
  ['https://example.edu/my class/netsplit.html', 'https://example.edu/my%20class/netsplit.html'],
])('reads “%s”', (typed, value) => {
  expect(readHostedAddress(typed)).toEqual({ ok: true, value })
})

test.each([
  ['', 'a web address'],
  ['my site', 'a web address'],
  ['javascript:alert(1)', 'a web address'],
  ['file:///netsplit.html', 'a web address'],
  ['https://ada:secret@example.edu/', 'a web address'],
  ['example.edu/?lab=raft', '? or #'],
  ['localhost:5173', 'only on this computer'],
  [`example.edu/${'a'.repeat(200)}`, 'at most 200'],
])('refuses “%s”', (typed, words) => {
  expect(readHostedAddress(typed)).toEqual({ ok: false, error: expect.stringContaining(words) })
})
