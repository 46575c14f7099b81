/** The part of Automerge that the suites use. Types are checked without the package, which only the suites install. */
declare module '@automerge/automerge' {
  export type Doc<T> = { readonly [K in keyof T]: T[K] }
  export type Change = Uint8Array
  type Heads = string[]
  type Options = { actor: string }

  export class Counter {
    constructor(value: number)
    value: number
    increment(by: number): number
  }
  export class ImmutableString {
    constructor(value: string)
    toString(): string
  }

  export function init<T>(): Doc<T>
  export function from<T>(state: T, options: Options): Doc<T>
  export function clone<T>(doc: Doc<T>, options: Options): Doc<T>
  export function free(doc: object): void
  export function change<T>(doc: Doc<T>, edit: (state: T) => void): Doc<T>
  export function splice(state: object, path: string[], index: number, remove: number, insert: string): void
  export function merge<T>(doc: Doc<T>, other: Doc<T>): Doc<T>
  export function applyChanges<T>(doc: Doc<T>, changes: Change[]): [Doc<T>]
  export function getLastLocalChange(doc: object): Change | undefined
  export function getHeads(doc: object): Heads
  export function hasHeads(doc: object, heads: Heads): boolean
  export function getConflicts(map: object, key: string): Record<string, ImmutableString> | undefined
}
