import { casRegister, keyValue, register } from './store-models.ts'
import { mutex } from './mutex-model.ts'
import type { AnyModel } from './operation.ts'

/**
 * The built-in models, under the names used by the command line and Jepsen, and in camelCase. docs/JUDGING-HISTORIES.md lists
 * their inputs and outputs. A model is data: `{ ...models.register, init: () => 0 }` begins with 0.
 */
export const models = {
  register,
  casRegister,
  'cas-register': casRegister,
  keyValue,
  'key-value': keyValue,
  mutex,
} as const satisfies Record<string, AnyModel>

/** The names to write on a command line. */
export const MODEL_NAMES = ['register', 'cas-register', 'key-value', 'mutex'] as const
export type ModelName = (typeof MODEL_NAMES)[number]

/** The initial value of each key. */
export interface Initial {
  value: unknown
}

/** The model, whose keys start empty unless `initial` is given. */
export function modelNamed(name: ModelName, initial: Initial | null): AnyModel {
  // Files use null for no value, but models reserve null for an illegal step.
  return initial === null ? models[name] : { ...models[name], init: (): unknown => initial.value ?? undefined }
}

/** The simplest model that supports all calls. `f` is the name in the file and `asks` its normalised type. */
export function suggestModel(calls: readonly { f: string; asks: string }[]): ModelName {
  const asked = new Set(calls.map(({ asks }) => asks))
  if (asked.has('acquire') || asked.has('release')) return 'mutex'
  if (asked.has('append') || asked.has('delete') || calls.some(({ f }) => f === 'put' || f === 'get'))
    return 'key-value'
  return asked.has('cas') ? 'cas-register' : 'register'
}
