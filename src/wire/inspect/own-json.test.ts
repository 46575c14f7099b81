import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { decodeBinary } from '../codec/decode.ts'
import { encode } from '../codec/encode.ts'
import { bytesOf, type Format, FORMATS, type Plain } from '../codec/schema.ts'
import { hexOf } from './decode-pasted.ts'
import { exchange } from './exchange.ts'
import { inferSchema } from './infer-schema.ts'

const bytes = (value: unknown, format: Format) => bytesOf(encode(inferSchema(value), value as Plain, format))

test('fields are numbered in their order, as in a .proto file written by hand', () => {
  expect(hexOf(bytes({ name: 'Ada', age: 36 }, 'protobuf'))).toBe('0a 03 41 64 61 10 24')
  expect(hexOf(bytes({ name: 'Ada', age: 36 }, 'tlv'))).toBe('01 00 03 41 64 61 02 00 01 24')
})

test.each([
  '{"type":"user","tags":["a","b"],"home":{"x":1.5,"y":-2},"none":null}',
  '[[1,2],[],[3]]',
  '[1,"two",null,[true],{"a":1}]',
  '[{"a":1},{"a":"one"}]',
  '"text"',
])('%s comes back from both binary formats', (text) => {
  const value: unknown = JSON.parse(text)
  for (const format of ['tlv', 'protobuf'] as const)
    expect(decodeBinary(inferSchema(value), bytes(value, format), format).message).toEqual(value)
})

test('the objects of a list share a type, also if one lacks a field with the name of a built-in', () =>
  expect(hexOf(bytes([{ constructor: 1 }, { b: 2 }], 'protobuf'))).toBe('0a 02 08 01 0a 02 10 02'))

test('any JSON has bytes that its schema reads without an unknown field', () =>
  fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 4 }), fc.constantFrom('tlv', 'protobuf'), (value, format) => {
      expect(decodeBinary(inferSchema(value), bytes(value, format), format, true).unknown).toEqual([])
    }),
  ))

test('JSON without a schema is refused with the limit', () => {
  const wide = Object.fromEntries(Array.from({ length: 256 }, (_, i) => [`f${i}`, i]))
  expect(() => inferSchema(wide)).toThrow('TLV allows 255 fields in an object or a mixed list, found 256')
  expect(() => inferSchema(JSON.parse(`${'['.repeat(150)}${']'.repeat(150)}`))).toThrow('at most 100 deep')
})

const age = { name: 'age', number: 2, type: 'int64', value: 36 }
const fates = (change: object) =>
  FORMATS.map((format) => exchange([{ ...age, ...change }], [age], format).slots[0]?.fate)

test('a new name misses a JSON reader, and a new number the others', () => {
  expect(fates({ name: 'years' })).toEqual(['lost', 'kept', 'kept'])
  expect(fates({ number: 3 })).toEqual(['kept', 'lost', 'lost'])
})

test('a reused number is misread', () =>
  expect(fates({ name: 'shoeSize', value: 41 })).toEqual(['lost', 'misread', 'misread']))
