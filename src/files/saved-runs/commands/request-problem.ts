import { isMapping } from '../../../base/formats/json.ts'
import { listText } from '../../../features/conditions/condition-names.ts'
import type { FieldKind, Requests, RequestTypes } from '../../../features/definition/parts/verb.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import { firstProblem } from '../../shape/first-problem.ts'
import { foundText } from '../../shape/path.ts'

type Processes = readonly { readonly id: ProcessId }[]

interface Context {
  fields: NonNullable<Requests['fields']>
  processes: Processes
}

/** Why a lab cannot take this action, or null. The error begins with the path of the field. */
export const actionProblem = ({ actions, fields = {} }: Requests, action: unknown, processes: Processes) =>
  typedProblem('.action', action, actions, { fields, processes })

/** The same for a client's operation. */
export function operationProblem(requests: Requests, operation: unknown, processes: Processes): string | null {
  const { operations: types, nestedIn, fields = {} } = requests
  const context = { fields, processes }
  if (nestedIn === undefined) return typedProblem('.operation', operation, types, context)
  const request = isMapping(operation) ? operation[nestedIn] : undefined
  return (
    typedProblem(`.operation.${nestedIn}`, request, types, context) ??
    objectProblem('.operation', operation, [], context)
  )
}

/** A user's program defines its own types of request. */
export function programRequestProblem(operation: unknown): string | null {
  const type = isMapping(operation) ? operation['type'] : undefined
  return typeof type === 'string' ? null : mismatch('.operation.type', 'a text', type)
}

/** Whether one of the errors above says that the lab has no such type of request. */
export const isUnknownType = (problem: string): boolean => /^[^:]*\.type:/.test(problem)

function typedProblem(path: string, value: unknown, types: RequestTypes, context: Context): string | null {
  const type = isMapping(value) ? value['type'] : undefined
  const required = typeof type === 'string' && Object.hasOwn(types, type) ? types[type] : undefined
  return required === undefined
    ? mismatch(`${path}.type`, listText(Object.keys(types)), type)
    : objectProblem(path, value, required, context, type as string)
}

function objectProblem(
  path: string,
  value: unknown,
  required: readonly string[],
  context: Context,
  type = '',
): string | null {
  if (!isMapping(value)) return mismatch(path, 'an object', value)
  const kinds: Context['fields'] = { via: 'process', ...context.fields }
  for (const field of new Set([...required, ...Object.keys(kinds)])) {
    const item = value[field]
    if (item === undefined && required.includes(field)) return mismatch(`${path}.${field}`, 'this field', item)
    const kind = kinds[`${type}.${field}`] ?? kinds[field] ?? 'scalar'
    const problem = item === undefined ? null : kindProblem(`${path}.${field}`, item, kind, context)
    if (problem !== null) return problem
  }
  return null
}

function kindProblem(path: string, value: unknown, kind: FieldKind, context: Context): string | null {
  const unless = (fits: boolean, expected: string) => (fits ? null : mismatch(path, expected, value))
  const among = (words: readonly string[]) => unless(words.includes(value as string), listText(words))
  switch (kind) {
    case 'text':
      return unless(typeof value === 'string', 'a text')
    case 'number':
      return unless(Number.isFinite(value), 'a number')
    case 'flag':
      return unless(typeof value === 'boolean', 'true or false')
    case 'scalar':
      return unless(typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value), 'a text')
    case 'process':
      return among(context.processes.map(({ id }) => id))
    default:
  }
  if ('among' in kind) return among(kind.among)
  if ('orNull' in kind) return value === null ? null : kindProblem(path, value, kind.orNull, context)
  if ('has' in kind) return objectProblem(path, value, kind.has, context)
  if ('types' in kind) return typedProblem(path, value, kind.types, context)
  if (!Array.isArray(value)) return mismatch(path, 'a list', value)
  return firstProblem<unknown, string>(value, (item, i) => kindProblem(`${path}[${i}]`, item, kind.listOf, context))
}

const mismatch = (path: string, expected: string, found: unknown): string =>
  `${path}: expected ${expected}, found ${foundText(found)}`
