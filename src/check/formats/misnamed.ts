/** `ClientId`, `client_id` and `:client-id` are one name. */
export const plainName = (name: string): string => name.replaceAll(/[^a-z]/gi, '').toLowerCase()

const LIKE_AN_ANSWER =
  /^(?:results?|res|response|resp|reply|answer|out|outputs?|outcome|ret|retval|returned|returnvalue)$/

export const isLikeAnAnswer = (name: string): boolean => LIKE_AN_ANSWER.test(plainName(name))

interface Lack {
  /** What is missing, and where it belongs: `the answer as “output”`. */
  expected: string
  /** The fields that mean something else. */
  known: readonly string[]
  /** Whether any other field may be the missing one. If not, only one that is named like an answer may. */
  isNeeded: boolean
}

/** An error's text if a record has fields that may be the one that it lacks. Null if it has none. */
export function misnamed(record: object, { expected, known, isNeeded }: Lack): string | null {
  const names = Object.entries(record).flatMap(([name, value]) => {
    const mayBe = isNeeded ? value !== undefined : value != null && isLikeAnAnswer(name)
    return mayBe && !known.includes(name) ? `“${name.slice(0, 40)}”` : []
  })
  if (names.length === 0) return null
  const fix = names.length === 1 ? 'rename that field' : 'rename the one that holds it'
  return `expected ${expected}, found ${names.slice(0, 5).join(', ')}; ${fix}`
}
