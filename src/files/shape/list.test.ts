import { globSync, readFileSync } from 'node:fs'
import { basename } from 'node:path'
import * as v from 'valibot'
import { expect, test } from 'vitest'
import { list, mapping, pair } from './list.ts'

let checked = 0
const neverValid = v.custom(() => ++checked < 0)

function checksOf(schema: v.GenericSchema, value: unknown): [number, string[]] {
  checked = 0
  const { issues = [] } = v.safeParse(schema, value)
  return [checked, issues.map(({ type }) => type)]
}

test('a list of the wrong length is refused before any item is checked', () => {
  expect(checksOf(list(neverValid, 2), [1, 2, 3])).toEqual([0, ['max_length']])
  expect(checksOf(pair(neverValid, 'sides', 'expected a list'), [1, 2, 3])).toEqual([0, ['length']])
})

test('checking ends at the first bad item, at any depth', () => {
  const row = [1, 2, 3]
  expect(checksOf(list(list(neverValid, 3), 3), [row, row, row])).toEqual([1, ['custom']])
  expect(checksOf(mapping(v.string(), list(neverValid, 3)), { a: row, b: row })).toEqual([1, ['custom']])
})

test('no file format has a list or a mapping that escapes these rules', () => {
  const sources = globSync('src/{files,assignments}/**/*.ts').filter((path) => basename(path) !== 'list.ts')
  expect(sources.length).toBeGreaterThan(100)
  expect(sources.filter((path) => /\bv\.(array|record)\(/.test(readFileSync(path, 'utf8')))).toEqual([])
})
