import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { labsOnDisk } from '../../cli/loaders.ts'
import { DecodeError, FORMATS } from '../../wire/codec/schema.ts'
import { decodeSent, decodeWith, encodeWith } from '../../wire/message-codec.ts'
import { anyMessages } from '../../wire/messages.testing.ts'
import { toWire } from '../../wire/wire.ts'
import { sentMessages } from './support/sent-messages.testing.ts'

const labs = await Promise.all(Object.values(labsOnDisk()).map((load) => load()))
const wires = await Promise.all(labs.map(async (lab) => ({ name: lab.id, wire: await lab.wire?.() })))

const plain = (value: unknown): unknown => JSON.parse(JSON.stringify(value))

/** Raft's servers describe themselves in headers of the transport, which are not encoded. */
const NO_HEADERS = { cluster: undefined, isWiped: undefined, identity: undefined, isLearner: undefined }
const bodyOf = (lab: string, message: object): object => (lab === 'raft' ? { ...message, ...NO_HEADERS } : message)

/** Damage can give what is decoded but never encoded: NaN, an unknown enum value, or a oneof without a case. */
const NEVER_SENT = /expected a number|expected one of .*, found -?\d+$|expected an object, found null$/

describe.each(wires.flatMap(({ name, wire }) => (wire ? [[name, wire] as const] : [])))(
  'the messages of the %s lab',
  (name, wire) => {
    const { schema } = wire

    it('that its runs send come back unchanged in every format', { timeout: 60_000 }, async () => {
      const messages = await sentMessages(name, 600, 1)
      expect(messages.length).toBeGreaterThan(0)
      const advice = `Run npm run schemas -- ${name}. For a fraction, change int64 to double in its wire/schema.ts`
      for (const [i, message] of messages.entries()) {
        const format = FORMATS[i % FORMATS.length] ?? 'json'
        expect(() => encodeWith(wire, message, format), advice).not.toThrow()
        const back = decodeWith(wire, encodeWith(wire, message, format), format)
        expect(plain([back, toWire(wire, back)])).toEqual(plain([bodyOf(name, message), toWire(wire, message)]))
      }
    })

    it('come back unchanged with any contents; damaged, they are decoded or refused with an offset', {
      timeout: 60_000,
    }, async () => {
      const damage = fc.record({
        at: fc.nat(),
        remove: fc.constantFrom(0, 1, 2, 1_000_000),
        insert: fc.uint8Array({ maxLength: 2 }),
      })
      for (const [, any] of anyMessages(schema)) {
        const property = fc.property(any, damage, (message, { at, remove, insert }) => {
          for (const format of FORMATS) {
            const bytes = encodeWith({ schema }, message, format)
            expect(decodeSent(schema, bytes, format)).toEqual(message)
            const damaged = Uint8Array.from([...bytes].toSpliced(at % bytes.length, remove, ...insert))
            try {
              encodeWith({ schema }, decodeSent(schema, damaged, format), format === 'json' ? 'protobuf' : format)
            } catch (error) {
              if (error instanceof TypeError && NEVER_SENT.test(error.message)) continue
              expect(error).toBeInstanceOf(DecodeError)
              expect((error as DecodeError).offset).toBeLessThanOrEqual(damaged.length)
            }
          }
        })
        await fc.assert(property, { numRuns: 8 })
      }
    })
  },
)
