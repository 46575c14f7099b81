import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { decodeMessage, DecodeError, encodeMessage } from '../index.ts'
import { encode } from './codec/encode.ts'
import { changeProblem } from './codec/schema-change.ts'
import { bytesOf, type Field, FORMATS, MAX_BYTES, type Schema } from './codec/schema.ts'
import { decodePasted, hexOf } from './inspect/decode-pasted.ts'
import { explainBytes } from './inspect/explain-bytes.ts'
import { readPasted } from './inspect/pasted-text.ts'
import { decodeSent } from './message-codec.ts'
import { protoFile } from './proto-file.ts'

const hex = (text: string): Uint8Array => Uint8Array.from(Buffer.from(text.replaceAll(' ', ''), 'hex'))
const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text)

const fields: Field[] = [
  { name: 'a', number: 1, type: 'int64' },
  { name: 'b', number: 2, type: 'string' },
  { name: 'c', number: 3, type: 'Test', absent: 'undefined' },
  { name: 'e', number: 5, type: 'int64', repeated: true },
  { name: 'z', number: 6, type: 'sint64' },
  { name: 'd', number: 7, type: 'double', absent: 'undefined' },
]
const schema: Schema = {
  Envelope: { kind: 'oneof', fields: [{ name: 'Test', number: 1, type: 'Test' }] },
  Test: { kind: 'record', tag: 'Test', fields },
}
const test = (more: object) => ({ type: 'Test', a: 0, b: '', e: [], z: 0, ...more })
const enveloped = (body: string): Uint8Array => Uint8Array.from([10, hex(body).length, ...hex(body)])

const VOTE = { type: 'RequestVote', term: 5, candidateId: 'n2', lastLogIndex: 7, lastLogTerm: 4, transfer: false }

describe('Protocol Buffers', () => {
  it.each([
    [{ a: 150 }, '08 96 01'],
    [{ b: 'testing' }, '12 07 74 65 73 74 69 6e 67'],
    [{ c: test({ a: 150 }) }, '1a 03 08 96 01'],
    [{ e: [1, 2, 3] }, '2a 03 01 02 03'],
    [{ z: -500 }, '30 e7 07'],
    [{ a: -2 }, '08 fe ff ff ff ff ff ff ff ff 01'],
    [{ d: 1.5 }, '39 00 00 00 00 00 00 f8 3f'],
  ])('encodes %j as the encoding guide does', (message, bytes) => {
    expect(bytesOf(encode(schema, test(message), 'protobuf'))).toEqual(enveloped(bytes))
    expect(decodeSent(schema, enveloped(bytes), 'protobuf')).toEqual(test(message))
  })

  it.each([
    ['the last value counts', '08 01 08 02', { a: 2 }],
    ['records are merged', '1a 02 08 01 1a 03 12 01 78', { c: test({ a: 1, b: 'x' }) }],
    ['lists may be packed or not', '28 01 2a 02 02 03', { e: [1, 2, 3] }],
    ['an unknown field is skipped', '78 05 08 01', { a: 1 }],
    ['an unknown group is skipped, with what it holds', '4b 08 07 53 54 4c 30 02', { z: 1 }],
    ['another wire type counts as unknown', '0a 02 31 39', {}],
  ])('reads as the specification says: %s', (_, bytes, message) => {
    expect(decodeSent(schema, enveloped(bytes), 'protobuf')).toEqual(test(message))
  })

  it('explains a varint', () => {
    const pieces = encode(schema, test({ a: 150 }), 'protobuf').slice(2)
    expect(explainBytes(schema, 'protobuf', pieces, 150).join()).toContain('10010110 00000001 → 22 + 1 × 128 = 150')
  })

  it('has a proto3 file', () => {
    expect(protoFile('test', schema)).toContain('message Envelope {\n  oneof one_of {\n    Test test = 1;')
  })
})

describe('the library', () => {
  it('encodes RequestVote in 100, 24 and 12 bytes, and decodes it', async () => {
    const all = await Promise.all(FORMATS.map((format) => encodeMessage('raft', VOTE, format)))
    expect(all).toEqual([
      utf8(JSON.stringify(VOTE)),
      hex('01 00 15  01 00 01 05  02 00 02 6e 32  03 00 01 07  04 00 01 04  05 00 01 00'),
      hex('0a 0a  08 05  12 02 6e 32  18 07  20 04'),
    ])
    for (const [i, format] of FORMATS.entries())
      expect(await decodeMessage('raft', all[i] as Uint8Array, format)).toEqual(VOTE)
  })

  it('sends a TLV value that two bytes cannot measure', async () => {
    const long = { ...VOTE, candidateId: 'é'.repeat(40_000) }
    expect(await decodeMessage('raft', await encodeMessage('raft', long, 'tlv'), 'tlv')).toEqual(long)
  })

  it.each([
    ['an unknown enum value', '7a020802', { type: 'JoinRequest', as: 2 }],
    ['a missing oneof', '1a0808022a0408011002', { term: 2, entries: [{ index: 1, term: 2, command: null }] }],
    ['an unknown case', '1a0d08022a09080110021a03c20600', { entries: [{ index: 1, term: 2, command: null }] }],
    ['an unknown group', '120808054b08014c1001', { term: 5, voteGranted: true }],
  ])('decodes %s, as protoc does', async (_, bytes, message) => {
    expect(await decodeMessage('raft', hex(bytes), 'protobuf')).toMatchObject(message)
  })

  it('names what is wrong with its arguments', async () => {
    await expect(encodeMessage('raft', { ...VOTE, term: 1.5 }, 'tlv')).rejects.toThrow('term: expected a whole number')
    await expect(encodeMessage('raft', { ...VOTE, trem: 1 }, 'json')).rejects.toThrow('trem: unknown field')
    await expect(encodeMessage('raft', { type: 'TimeoutNow' }, 'json')).rejects.toThrow('term: is missing')
    await expect(encodeMessage('rafts', VOTE, 'json')).rejects.toThrow('lab: expected one of')
    await expect(encodeMessage('raft', VOTE, 'xml' as never)).rejects.toThrow('format: expected one of')
    await expect(encodeMessage('workbench', VOTE, 'tlv')).rejects.toThrow('only json')
    expect(await decodeMessage('workbench', await encodeMessage('workbench', VOTE, 'json'), 'json')).toEqual(VOTE)
  })

  it.each([
    ['protobuf', hex('0a 0a 08 05'), 0, 'field 1 needs 10 bytes, but 2 are left'],
    ['protobuf', hex('0a 02 08 85'), 3, 'end inside a varint'],
    ['protobuf', hex('0a 04 12 02 6e ff'), 5, 'not valid UTF-8'],
    ['protobuf', hex('0a 09 08 81 80 80 80 80 80 80 10'), 3, '9007199254740993 is too large'],
    ['protobuf', hex('0a 03 4b 08 01'), 3, 'end inside group 9'],
    ['protobuf', hex('0a 02 4b 54'), 3, 'group 10 ends here'],
    ['protobuf', hex('4b'.repeat(200)), 101, 'nested at most 100'],
    ['protobuf', hex(''), 0, 'found none'],
    ['protobuf', new Uint8Array(MAX_BYTES + 1), MAX_BYTES, 'at most 4194304 bytes'],
    ['tlv', hex('01 00 02 01 00'), 4, 'end inside a length'],
    ['json', utf8('{"é":1,}'), 8, 'invalid JSON'],
    ['json', utf8('{"type":"TimeoutNow","term":"5"}'), 28, 'term: expected a whole number'],
    ['json', utf8('['.repeat(100_000)), 200, 'nested at most'],
  ] as const)('refuses bad %s with its offset (%#)', async (format, bytes, offset, words) => {
    const error: unknown = await decodeMessage('raft', bytes, format).catch((thrown: unknown) => thrown)
    expect(error).toMatchObject({ name: 'DecodeError', offset, message: expect.stringContaining(words) as unknown })
  })
})

describe('pasted text', () => {
  it.each(['08 96 01', '089601', '0x08, 0x96, 0x1', String.raw`\x08\x96\x01`, '08:96:01\r\n', 'CJYB', ' "CJ\nYB" '])(
    'may be spelled %j',
    (text) => expect(readPasted(text)).toMatchObject({ value: { bytes: hex('089601') } }),
  )

  it.each([
    ['08 96 0g', 'offset 2: expected two hex digits, found “0g”'],
    ['08960', 'offset 2: expected two hex digits, found “0”'],
    ['CJYB!', 'offset 3: expected hex or base64, found “!”'],
  ])('%j is refused', (text, error) => expect(readPasted(text)).toEqual({ ok: false, error }))

  it('is decoded without a schema', () => {
    expect(decodePasted(null, hex('1a 03 08 96 01 12 02 68 69'), 'detect').fields).toMatchObject([
      { offset: 0, number: 3, depth: 0 },
      { offset: 2, number: 1, depth: 1, value: '150, or 75 as zigzag' },
      { offset: 5, number: 2, value: '“hi”' },
    ])
  })

  it('may be nested 100 deep, with or without a schema', () => {
    const nested = (depth: number): object => test(depth === 1 ? { a: 1 } : { c: nested(depth - 1) })
    const bytes = (depth: number) => bytesOf(encode(schema, nested(depth) as never, 'protobuf'))
    expect(decodePasted(schema, bytes(100), 'protobuf').message).toEqual(nested(100))
    expect(() => decodeSent(schema, bytes(101), 'protobuf')).toThrow('nested at most 100 deep')
    expect(() => decodePasted(null, bytes(101), 'protobuf')).toThrow('nested at most 100 deep')
  })

  it('of any bytes comes back from hex and base64, and is decoded or refused with an offset', async () => {
    const property = fc.property(fc.uint8Array(), fc.constantFrom('detect' as const, ...FORMATS), (bytes, format) => {
      expect(readPasted(hexOf(bytes), 'hex')).toMatchObject({ value: { bytes } })
      expect(readPasted(Buffer.from(bytes).toString('base64'), 'base64')).toMatchObject({ value: { bytes } })
      try {
        decodePasted(schema, bytes, format)
      } catch (error) {
        expect(error).toBeInstanceOf(DecodeError)
      }
    })
    await fc.assert(property, { numRuns: 500 })
  })
})

it.each([
  ['delete Test.a', 'found “delete”'],
  ['rename Test.a', 'Expected “rename MESSAGE.FIELD to NAME”'],
  ['remove Tset.a', 'no message called “Tset”'],
  ['remove Test.x', 'Expected a field of Test (a, b, e, z, d)'],
  ['renumber Test.a to 2', 'Two fields of Test have the number 2'],
  ['renumber Test.a to 256', 'from 1 to 255'],
  ['remove Test.a then rename Test.a to x', 'Test has no a in that version'],
])('the schema change “%s” is refused', (change, words) => {
  expect(changeProblem(schema, change)).toContain(words)
})
