/** The result of parsing input: the value, or a message that says how to fix the input. */
export type Result<T> = { ok: true; value: T } | Failure

export interface Failure {
  ok: false
  error: string
  /** The parts of `error`, for a caller that has its own name for the field. */
  about?: { field: string; problem: string }
}

export const ok = <T>(value: T): Result<T> => ({ ok: true, value })
export const failAt = (field: string, problem: string): Failure => ({
  ...fail(`${field}: ${problem}`),
  about: { field, problem: shortened(problem) },
})
export const fail = (error: string): { ok: false; error: string } => ({ ok: false, error: shortened(error) })

const LONGEST_ERROR = 5_000

/** An error may quote its input, and that may have any length. Its start names the field, and its end the fix. */
export const shortened = (error: string): string =>
  error.length <= LONGEST_ERROR
    ? error
    : `${error.slice(0, 300)}…${error.slice(-200)}`.replaceAll(/(\S{40})\S{40,}(\S{10})/g, '$1…$2')
