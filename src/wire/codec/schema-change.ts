import { fail, ok, type Result } from '../../base/result.ts'
import { type Composite, compositeOf, type Field, SCALARS, type Schema } from './schema.ts'

/** A field as one version writes it. `key` is its name in the program. */
export interface VersionField extends Field {
  readonly key: string
  /** A second name and number for the same value. */
  readonly isCopy?: true
}

/** The message types that differ from the lab's schema, with their fields. */
export type Version = ReadonlyMap<string, readonly VersionField[]>

interface Edit {
  verb: string
  message: string
  key: string
  /** The words after “to”. */
  to: readonly string[]
}

const FORMS: Readonly<Record<string, readonly [RegExp, string]>> = {
  add: [/^$/, ''],
  remove: [/^$/, ''],
  rename: [/^to [A-Za-z]\w*$/, ' to NAME'],
  renumber: [/^to \d+$/, ' to NUMBER'],
  retype: [new RegExp(`^to (${SCALARS.join('|')})$`), ` to ${SCALARS.join('|')}`],
  copy: [/^to [A-Za-z]\w* \d+$/, ' to NAME NUMBER'],
}

/** The text of each new version in `EDIT, EDIT then EDIT`. */
export const stepsOf = (change: string): string[] =>
  change.trim() === ''
    ? []
    : change
        .trim()
        .replaceAll(/\s+/g, ' ')
        .split(/,? then /)

/** Why a change is invalid, or null. */
export function changeProblem(schema: Schema, change: string): string | null {
  const found = versionOf(schema, change, change)
  return found.ok ? null : found.error
}

/** The version that has the edits of `installed`. It lacks the fields that `planned` adds later. */
export function versionOf(schema: Schema, installed: string, planned: string): Result<Version> {
  const steps = readChange(schema, installed)
  const plan = readChange(schema, planned)
  if (!steps.ok) return steps
  const version = new Map<string, readonly VersionField[]>()
  const apply = (edit: Edit): string | null => {
    const fields = edited(schema, fieldsIn(schema, version, edit.message), edit)
    if (fields.ok) version.set(edit.message, fields.value)
    return fields.ok ? null : fields.error
  }
  for (const edit of [...steps.value, ...(plan.ok ? plan.value : [])].flat())
    if (edit.verb === 'add') apply({ ...edit, verb: 'remove' })
  for (const step of steps.value) {
    const problem = step.map(apply).find(Boolean) ?? clashIn(version)
    if (problem) return fail(problem)
  }
  return ok(version)
}

const recordOf = (schema: Schema, message: string): Composite | null =>
  compositeOf(schema, (schema['Envelope'] as Composite).fields.find(({ name }) => name === message)?.type ?? '')

export const fieldsIn = (schema: Schema, version: Version, message: string): readonly VersionField[] =>
  version.get(message) ?? recordOf(schema, message)?.fields.map((field) => ({ ...field, key: field.name })) ?? []

export function schemaOf(schema: Schema, version: Version): Schema {
  const changed = (schema['Envelope'] as Composite).fields.flatMap(({ name, type }) => {
    const fields = version.get(name)
    return fields === undefined ? [] : [[type, { ...schema[type], fields }]]
  })
  return { ...schema, ...Object.fromEntries(changed) } as Schema
}

function readChange(schema: Schema, change: string): Result<Edit[][]> {
  const steps: Edit[][] = []
  for (const step of stepsOf(change)) {
    const edits = step === 'nothing' ? [] : step.split(',').map((text) => readEdit(schema, text.trim()))
    const wrong = edits.find((edit) => !edit.ok)
    if (wrong !== undefined) return wrong
    steps.push(edits.flatMap((edit) => (edit.ok ? [edit.value] : [])))
  }
  return ok(steps)
}

function readEdit(schema: Schema, text: string): Result<Edit> {
  const [verb = '', subject = '', ...rest] = text.split(' ')
  const form = Object.hasOwn(FORMS, verb) ? FORMS[verb] : undefined
  if (form === undefined) return fail(`Expected one of ${Object.keys(FORMS).join(', ')} or nothing, found “${verb}”.`)
  const [message = '', key, more] = subject.split('.')
  if (key === undefined || more !== undefined || !form[0].test(rest.join(' ')))
    return fail(`Expected “${verb} MESSAGE.FIELD${form[1]}”, found “${text}”.`)
  const fields = recordOf(schema, message)?.fields.filter((one) => compositeOf(schema, one.type) === null)
  if (fields === undefined) return fail(`There is no message called “${message}”.`)
  const names = fields.map(({ name }) => name)
  if (!names.includes(key)) return fail(`Expected a field of ${message} (${names.join(', ')}), found “${key}”.`)
  return ok({ verb, message, key, to: rest.slice(1) })
}

function edited(schema: Schema, fields: readonly VersionField[], edit: Edit): Result<readonly VersionField[]> {
  const { verb, message, key, to } = edit
  const others = fields.filter((one) => one.key !== key)
  const original = fieldsIn(schema, new Map(), message).find((one) => one.key === key) as VersionField
  const own = verb === 'add' ? original : fields.find((one) => one.key === key && !one.isCopy)
  if (own === undefined) return fail(`${message} has no ${key} in that version.`)
  if (verb === 'remove') return ok(others)
  const [word = ''] = to
  const number = verb === 'renumber' || verb === 'copy' ? Number(to.at(-1)) : own.number
  if (number < 1 || number > 255) return fail(`Expected a number from 1 to 255, which fits TLV, found ${to.at(-1)}.`)
  if (verb === 'retype' && (own.absent !== undefined || schema[own.type] !== undefined))
    return fail(`${message}.${key} is optional or an enum, so its type cannot change.`)
  const name = verb === 'rename' || verb === 'copy' ? word : own.name
  const next = { ...own, name, number, ...(verb === 'retype' && { type: word }) }
  // A copy ends when the field itself takes its name or number.
  const copies = fields.filter((one) => one.key === key && one.isCopy && one.name !== name && one.number !== number)
  const made = verb === 'copy' ? [own, { ...next, isCopy: true as const }] : [next]
  return ok([...others, ...copies, ...made].toSorted((a, b) => a.number - b.number))
}

function clashIn(version: Version): string | null {
  for (const [message, fields] of version) {
    for (const [i, { name, number }] of fields.entries()) {
      const before = fields.slice(0, i)
      if (before.some((one) => one.number === number)) return `Two fields of ${message} have the number ${number}.`
      if (name === 'type' || before.some((one) => one.name === name))
        return `Two fields of ${message} are called “${name}”.`
    }
  }
  return null
}
