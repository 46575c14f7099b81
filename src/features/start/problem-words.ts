import { isMapping } from '../../base/formats/json.ts'
import type { ProcessId } from '../../kernel/types.ts'
import type { Given, StartRefusal } from './given.ts'
import { typedText } from './rows.ts'
import type { StartModel, StartViolation } from './start-model.ts'

/** A broken invariant in the user's own names: `a (n2)`. */
export function withNames(problem: StartViolation, { names }: Given): StartViolation {
  const seen = new Set<ProcessId>()
  const text = problem.text.replaceAll(/\b[a-z]\d+\b/g, (id) => {
    const name = names.nameOf(id)
    const isFirst = !seen.has(id)
    seen.add(id)
    return name === undefined ? id : isFirst ? `${name} (${id})` : name
  })
  return { ...problem, text }
}

/** Bad input, with the user's name for its row. If the message shows no right form, one of the lab's examples does. */
export function refusalOf({ path, message }: StartRefusal, { names }: Given, model: StartModel): StartViolation {
  const [field = '', row] = path
  const whole = model.examples.map(({ start }) => start[field]).find((one) => one !== undefined)
  const example = row !== undefined && isMapping(whole) ? Object.values(whole)[0] : whole
  const name = row === undefined ? undefined : names.nameOf(row)
  return { path, text: `${name === undefined ? '' : `for ${name}, `}${withExample(message, example)}` }
}

export const withExample = (message: string, example: unknown): string =>
  example !== undefined &&
  message.startsWith('expected') &&
  !/such as|as in|; /.test(message.replace(/found “.*?”/, ''))
    ? `${message}; write it like “${typedText(example)}”`
    : message
