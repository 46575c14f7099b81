import { CONSISTENCY_MODELS, judgeModel } from '../../check/textbook/judge.ts'
import { valueOf } from '../../check/textbook/operation-text.ts'
import { readTextbookHistory } from '../../check/textbook/read.ts'
import { hasTimes } from '../../check/textbook/textbook-history.ts'
import { firstValuesText, MODEL_WORDS, VERDICT_WORDS, verdictLines } from '../../check/textbook/verdict-words.ts'
import { BadInput, orBadInput } from '../bad-input.ts'
import type { Given } from '../command-list.ts'
import { complain, print, printJson } from '../print.ts'

type Options = Given<'model' | 'level' | 'initial', 'json'>

/** Judges a typed history by each model. Returns 0 if it keeps `level`, by default the strongest that can be judged. */
export function tellTextbookHistory(title: string, text: string, options: Options, maxSteps = 2_000_000): number {
  const notes: string[] = []
  const read = orBadInput(readTextbookHistory(text, notes), `${title}: `)
  for (const note of notes) complain(`note: ${title}: ${note}`)
  const { operations, initial } = read
  const { initial: first, level: asked = hasTimes(read) ? 'linearizable' : 'sequential' } = options
  const levels = CONSISTENCY_MODELS.join(', ')
  if (operations.length === 0) throw new BadInput(`${title}: expected operations, as in “P1: W(x)1”, found none`)
  if (options.model !== undefined)
    throw new BadInput(`--model: ${title} is a typed history, which takes --level ${levels}`)
  if (first !== undefined && Object.keys(initial).length > 0)
    throw new BadInput(`--initial: ${title} gives its own first values`)
  const level = CONSISTENCY_MODELS.find((model) => model === asked.toLowerCase())
  if (level === undefined) throw new BadInput(`--level: expected ${levels}, found “${asked}”`)
  const history = {
    operations,
    initial: first === undefined ? initial : Object.fromEntries(operations.map(({ key }) => [key, valueOf(first)])),
  }
  const judged = new Map(CONSISTENCY_MODELS.map((model) => [model, judgeModel(history, model, maxSteps)]))
  if (options.json === true) printJson({ ...history, level, ...Object.fromEntries(judged) })
  else {
    print(`${title}: ${firstValuesText(history)}`)
    for (const [model, found] of judged) {
      print('', `${MODEL_WORDS[model].name}: ${VERDICT_WORDS[found.verdict]}`)
      for (const line of verdictLines(history, model, found)) print(`  ${line}`)
    }
  }
  return judged.get(level)?.verdict === 'yes' ? 0 : 1
}
