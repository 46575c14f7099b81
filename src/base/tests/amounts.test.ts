import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { parseDelay, parseShare, parseWhole, parseWholeRange } from '../typed/amounts.ts'
import { DELAY_PATTERN } from '../typed/patterns.ts'
import { parseDuration } from '../units.ts'

it.each(['..', ' .. ', '...', '…', '-', '–', ' — ', ' to ', ' TO '])('reads a range with “%s”', (mark) => {
  expect(parseWholeRange(`1${mark}1,000`)).toEqual({ first: 1, last: 1000 })
  for (const text of [`20${mark}30ms`, `20 ms${mark}30 MS`, `20,000µs${mark}0.03 seconds`]) {
    expect(parseDelay(text)).toEqual({ type: 'uniform', min: 20_000, max: 30_000 })
    expect(text).toMatch(DELAY_PATTERN)
  }
})

it.each(['', '5', '5..1', '1..', '-1..5', '1..2..3', '1..1.000', '1,2', '1..1,00'])(
  'finds no range in “%s”',
  (text) => {
    expect(parseWholeRange(text)).toBeNull()
  },
)

it.each(['', '20..30', '30..20ms', '500..2s', '-5ms', '1ms..2ms..3ms', '20ms..', '20ms 30ms'])(
  'finds no delay in “%s”',
  (text) => {
    expect(parseDelay(text)).toBeNull()
  },
)

it('reads shares, and refuses what may be something else', () => {
  expect(['.1', '10 %', '1,5%', '1,500%', '1', 1e-7].map(parseShare)).toEqual([0.1, 0.1, 0.015, 0.015, 1, 1e-7])
  for (const text of ['', '%', '5', '101%', '-1%', '1ms', '1,000,0']) expect(parseShare(text)).toBeNull()
  for (const text of ['', '1.000', '1,5', '-0', '0x10']) expect(parseWhole(text)).toBeNull()
})

// Fingerprints depend on the last bit.
it('divides per cents by 100, and rounds a time once', async () => {
  const digits = fc.stringMatching(/^\d{1,2}(\.\d{1,9})?$/)
  const units = fc.constantFrom(...Object.entries({ us: 1, µs: 1, ms: 1e3, s: 1e6, min: 6e7 }))
  await fc.assert(
    fc.property(digits, units, (text, [unit, length]) => {
      expect(parseShare(`${text}%`)).toBe(Number(text) / 100)
      expect(parseDuration(text + unit)).toBe(Math.round(Number(text) * length))
    }),
  )
})
