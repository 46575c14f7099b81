import * as fc from 'fast-check'
import { assemble, type Composite, type Field, isMap, type Plain, type Schema } from './codec/schema.ts'

const whole = fc.oneof(fc.nat(300), fc.maxSafeInteger())

const SCALARS: Readonly<Record<string, fc.Arbitrary<unknown>>> = {
  int64: whole,
  sint64: whole,
  // JSON has no −0.
  double: fc.double({ noNaN: true, noDefaultInfinity: true }).map((value) => value + 0),
  bool: fc.boolean(),
  string: fc.oneof(fc.string({ maxLength: 4 }), fc.string({ unit: 'binary' })),
}

/** Lists are empty from this depth on, which ends recursive types. */
const DEEPEST = 6

/** Random messages of each type of a schema, as they are sent. */
export const anyMessages = (schema: Schema): [string, fc.Arbitrary<Plain>][] =>
  (schema['Envelope'] as Composite).fields.map(({ name, type }) => [
    name,
    anyValue(schema, type, 0) as fc.Arbitrary<Plain>,
  ])

function anyValue(schema: Schema, name: string, depth: number): fc.Arbitrary<unknown> {
  const type = schema[name]
  if (type === undefined) return SCALARS[name] as fc.Arbitrary<unknown>
  if (type.kind === 'enum') return fc.constantFrom(...type.values)
  const fields = type.fields.map((field) => anyField(schema, field, depth + 1))
  return type.kind === 'oneof' ? fc.oneof(...fields) : fc.tuple(...fields).map((values) => assemble(type, values))
}

function anyField(schema: Schema, field: Field, depth: number): fc.Arbitrary<unknown> {
  if (field.absent !== undefined) {
    const nil = field.absent === 'null' ? null : undefined
    return depth > DEEPEST ? fc.constant(nil) : fc.option(anyValue(schema, field.type, depth), { nil, freq: 3 })
  }
  if (!field.repeated) return anyValue(schema, field.type, depth)
  const list = depth > DEEPEST ? fc.constant([]) : fc.array(anyValue(schema, field.type, depth), { maxLength: 3 })
  return isMap(schema, field) ? list.map((entries) => Object.fromEntries(entries as [string, unknown][])) : list
}
