import type { Command } from '../../../kernel/command.ts'
import type { LabTypes, MessageId, ProcessId, ProcessSetup, World } from '../../../kernel/types.ts'

/** The required fields of each type. */
export type RequestTypes = Readonly<Record<string, readonly string[]>>

/** What a field of a request holds. A `scalar` is a text, a number, true or false. A `process` is one of the run. */
export type FieldKind =
  | 'text'
  | 'number'
  | 'flag'
  | 'scalar'
  | 'process'
  | { readonly among: readonly string[] }
  | { readonly orNull: FieldKind }
  | { readonly listOf: FieldKind }
  /** An object with at least these fields. */
  | { readonly has: readonly string[] }
  /** An object with one of these types. */
  | { readonly types: RequestTypes }

/** The required fields of each type of action and operation, and what each field holds. */
export interface Requests<Action extends string = string, Operation extends string = string> {
  readonly actions: Readonly<Record<Action, readonly string[]>>
  readonly operations: Readonly<Record<Operation, readonly string[]>>
  /**
   * By the field's name, at any depth, or by `type.field` for a required field of one type. A required field that is not
   * listed is a `scalar`, and `via` is a `process`.
   */
  readonly fields?: Readonly<Record<string, FieldKind>>
  /** Actions that create something a later part of a script may name, such as a partition. */
  readonly creating?: readonly Action[]
  /** The field of an operation that holds the type and its fields, if they are nested. */
  readonly nestedIn?: string
}

/** How a scenario writes an operation or an action: the key that names it, and what follows. */
export interface Verb<T extends LabTypes> {
  name: string
  says: string
  example: Record<string, string>
  /** Additional keys allowed beside the name. */
  options?: readonly string[]
  /** The value, or this start of it, names processes, so its aliases are resolved first. The default without options. */
  namesProcesses?: boolean | RegExp
  /** The commands that a short form in a script stands for, or null if this is not one. */
  expand?(said: Readonly<Record<string, unknown>>): Record<string, string>[] | null
  /** Why a valid value probably does not say what its writer meant, or null. */
  warning?(value: string): string | null
  /** Returns the command or an error message. It passes names to `withServer`, `idOf` or, for a site, `serverAt`. */
  read(value: string, options: Record<string, string>, world: World<T>): { command: LabCommand<T> } | { error: string }
}

export type LabCommand<T extends LabTypes> =
  | { type: 'invoke'; client: ProcessId; operation: T['operation'] }
  | { type: 'act'; process: ProcessId; action: T['action'] }
  | { type: 'fire'; process: ProcessId; timer: T['timer'] }
  | { type: 'join'; process: ProcessSetup }
  | Extract<Command<T>, { type: 'network' | 'link' | 'disk' | 'inject' | 'restart' }>
  | { type: 'configure'; config: Partial<T['config']>; process: ProcessId; restart: boolean }
  | { type: 'message'; id: MessageId; do: 'drop' | { replace: T['message'] } }
  | { type: 'inject'; from: ProcessId; to: ProcessId; message: T['message'] }
