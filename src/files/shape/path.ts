/** The keys and indices that lead to a nested value. */
export type Path = readonly (string | number)[]

/** `script[2].at` */
export function pathText(path: Path): string {
  let text = ''
  for (const step of path)
    text += typeof step === 'number' ? `[${step}]` : `${text === '' ? '' : '.'}${step.slice(0, 60)}`
  return text
}

/** A value in a few words, for an error message. */
export function foundText(value: unknown): string {
  if (Array.isArray(value)) return 'a list'
  if (typeof value === 'object' && value !== null) return 'an object'
  return JSON.stringify(value)?.slice(0, 60) ?? 'nothing'
}
