import { didYouMean } from '../base/did-you-mean.ts'
import { shortened } from '../base/result.ts'

/** What is wrong with the options of a call, or null. Types do not help here, because most test runners skip them. */
export function optionsProblem(call: string, options: unknown, known: readonly string[]): string | null {
  if (options === undefined) return null
  const expected = known.length === 0 ? 'no options' : `{ ${known.join(', ')} }`
  if (typeof options !== 'object' || options === null)
    return shortened(`${call}: expected ${expected}, found ${JSON.stringify(options)}`)
  const unknown = Object.keys(options).find((name) => !known.includes(name))
  if (unknown === undefined) return null
  const hint = known.length === 1 ? `; did you mean ${known[0]}?` : didYouMean(unknown, known)
  return shortened(`${call}: unknown option “${unknown}”${hint || `; expected ${expected}`}`)
}
