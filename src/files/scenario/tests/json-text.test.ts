import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { isCutOff, jsonOffset, parseJson, readJson, withoutPadding } from '../json-text.ts'

const PAD = ' \t'.repeat(500)

test('the scanner never gets a long run of blanks between tokens', () => {
  const text = withoutPadding(`${PAD}{"a":${PAD}1}${PAD}`)
  expect(text.replaceAll(/\/\*\s*\*\//g, '')).toBe(' {"a": 1} ')
  expect(withoutPadding(`{}${' '.repeat(18e6)}`).slice(0, 5)).toBe('{} /*')
})

test('padding changes no value, place or error', () => {
  const spaces = ' '.repeat(100)
  const text = `{${PAD}"a": "${spaces}", /*${PAD}*/ //${PAD}\n"b":${PAD}2,}${PAD}`
  expect(parseJson(text)).toEqual({ a: spaces, b: 2 })
  expect(jsonOffset(text, ['b'])).toBe(text.indexOf('"b"'))
  expect(readJson(`{}${PAD}/${PAD}`)).toEqual({ ok: false, problem: { at: PAD.length + 2, why: null } })
  expect(isCutOff(`{"a": 1,${PAD}`)).toBe(true)
})

test('comments and trailing commas change no value', async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), (value) => {
      const strict = JSON.stringify(value, null, 1)
      const loose = strict.replaceAll(/\n(?= *[\]}])/g, ', /* ], */\n').replaceAll('\n', ' // "a", }\n')
      expect(JSON.stringify(parseJson(loose), null, 1)).toBe(strict)
    }),
  )
  expect(Object.keys(parseJson('{"__proto__": {"a": 1},}') as object)).toEqual(['__proto__'])
})

test.each([
  [[], '{"a": 1'],
  [['b'], '"b"'],
  [['b', 1], '{"c": 3'],
  [['b', 1, 'c'], '"c": 3'],
  [['b', 1, 'missing'], '{"c": 3'],
  [['a', 'c'], '"a"'],
  [['d', 0, 0], '4'],
])('the place of %j is that of its key, its item or its nearest ancestor', (path, start) => {
  const text = ' {"a": 1, "b": [{"c": 2}, {"c": 3}], "d": [[4]]}'
  expect(jsonOffset(text, path)).toBe(text.indexOf(start))
})
