import type { Micros } from '../../../base/units.ts'
import type { OperationRecord } from '../../../check/history.ts'
import type { Ledger } from '../../../check/ledger/ledger.ts'
import type { LabTypes, World } from '../../../kernel/types.ts'

/**
 * A condition on the world. Capitalized words in its pattern are placeholders: SERVER, CLIENT, PROCESS, KEY, VALUE,
 * NUMBER, OPERATION, LEVEL, WORD.
 */
export interface Predicate<T extends LabTypes> {
  pattern: string
  says: string
  /**
   * Set if only notes, operations and commands can change the result. The predicate is then not evaluated after every
   * event, which is much faster in large clusters.
   */
  noted?: boolean
  /** The allowed values of `WORD` or `LEVEL`. If omitted, any value is accepted. */
  words?: readonly string[]
  /** Set if its keys, values and words need not occur in the run, as a computed result or a schema's field need not. */
  anyName?: boolean
  /** Set if `holds` understands a site's name in place of a process. */
  takesSites?: boolean
  /** Set if it is about lost acknowledged writes. A check that uses it gets no note about them. */
  isAboutLoss?: true
  holds(world: World<T>, args: readonly string[], seen: Seen): boolean
  /** Why there is nothing to judge now, such as `no server is running`; otherwise null. A check then gets a warning. */
  vacuous?(world: World<T>, args: readonly string[], seen: Seen): string | null
}

/** Context for predicates, beyond the current world state. */
export interface Seen {
  /** Changes after every note, operation and command. */
  readonly told: number
  violations: readonly { monitor: string; at?: Micros }[]
  /** Monitors that cannot reach a verdict. */
  undecided(): readonly string[]
  /** What the monitor of this name `shows`. Read it with `shownBy`, which knows its type. */
  shown?(monitor: string): unknown
  outcome(operation: string): { done: boolean; outcome: unknown; what?: unknown }
  /** What clients were told, and which writes are lost. A search keeps no ledger. */
  ledger?(): Ledger
  /** The client history. Long runs keep only the latest part. */
  readonly history?: { readonly records: readonly OperationRecord[] }
}

/** One argument for each word of the pattern that is in capitals. */
type Arguments<Pattern extends string> = Pattern extends `${infer First} ${infer Rest}`
  ? [...Arguments<First>, ...Arguments<Rest>]
  : Pattern extends Uppercase<Pattern>
    ? Pattern extends Lowercase<Pattern>
      ? []
      : [string]
    : []

/** A lab's predicates see only its own outcomes. */
interface SeenIn<T extends LabTypes> extends Seen {
  outcome(operation: string): { done: boolean; outcome: T['outcome'] | null }
}

/** A predicate without its pattern. */
export interface Meaning<T extends LabTypes, Args = readonly string[]>
  extends Omit<Predicate<T>, 'pattern' | 'holds' | 'vacuous'> {
  holds: (world: World<T>, args: Args, seen: SeenIn<T>) => boolean
  vacuous?: (world: World<T>, args: Args, seen: SeenIn<T>) => string | null
}

/** Lists the predicates of a table. The arguments of each get their type from its pattern. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- it is inferred from the table's keys
export function byPattern<T extends LabTypes, Patterns extends string>(
  table: { [Pattern in Patterns]: Meaning<NoInfer<T>, Arguments<Pattern>> },
): Predicate<T>[] {
  return Object.entries<Meaning<T, never>>(table).map(([pattern, meaning]) => ({ pattern, ...meaning }))
}
