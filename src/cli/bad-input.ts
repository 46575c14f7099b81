import type { Result } from '../base/result.ts'

/** An error in the user's input. Its message goes to standard error, and the exit code is 2. */
export class BadInput extends Error {}

/** The value of a result. Its error is thrown as `BadInput`, after the `prefix`. */
export function orBadInput<T>(result: Result<T>, prefix = ''): T {
  if (result.ok) return result.value
  throw new BadInput(prefix + result.error)
}

/** Throws the problem, if there is one, as `BadInput`. */
export function refuseProblem(problem: string | null, prefix = ''): void {
  if (problem !== null) throw new BadInput(prefix + problem)
}

/** The message of a caught `BadInput`. Any other error is thrown again. */
export function badInputText(error: unknown): string {
  if (error instanceof BadInput) return error.message
  throw error
}
