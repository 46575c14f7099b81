/** Limits for scenarios in files and shared runs. Documented in `docs/SCENARIO-REFERENCE.md`. */
export const MOST_PARTS = 10_000
export const MOST_COMMANDS_OF_PART = 1_000
export const MOST_EXPECTATIONS = 1_000
export const MOST_CHARACTERS = 10_000

/** Limits for any JSON, which are checked before it is parsed. A saved run of 20 MB stays within them. */
export const JSON_LIMITS = {
  /** In one list, or the fields of one object. */
  items: 100_000,
  listsAndObjects: 1_000_000,
  values: 3_000_000,
  /** Levels of nesting. */
  depth: 50,
}

export const atMost = (n: number, what: string): string => `expected at most ${n.toLocaleString('en')} ${what}`

/** The most characters in a file of SQL. */
export const MAX_SQL_CHARACTERS = 200_000

/** The size limit of a scenario, a saved run or a file of settings. */
export const MAX_BYTES = 20_000_000

/** An error message if a file of this `kind` is too large; otherwise null. */
export function sizeProblem(name: string, kind: string, bytes: number, max = MAX_BYTES): string | null {
  if (bytes <= max) return null
  return `${name}: expected ${kind} of at most ${max / 1e6} MB, found ${bytes.toLocaleString('en')} bytes`
}
