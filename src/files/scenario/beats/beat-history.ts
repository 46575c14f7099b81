import { fail, ok, type Result } from '../../../base/result.ts'
import { CONSISTENCY_MODELS, type ConsistencyModel, judgeModel } from '../../../check/textbook/judge.ts'
import { readTextbookHistory } from '../../../check/textbook/read.ts'
import type { TextbookHistory } from '../../../check/textbook/textbook-history.ts'

const MODES = ['yes', 'no', 'hide', 'edit'] as const

export interface HistoryBeat {
  history: TextbookHistory
  model: ConsistencyModel
  /** The verdict that the beat's words claim; or none is shown; or the reader may change the history. */
  mode: (typeof MODES)[number]
}

/** Reads what follows `history` in a beat's `point`: `causal no P1: W(x)1; P2: R(x)1 R(x)0`. */
export function readHistoryBeat(text: string): Result<HistoryBeat> {
  const [first, second, ...rows] = text.split(' ')
  const model = CONSISTENCY_MODELS.find((one) => one === first)
  const mode = MODES.find((one) => one === second)
  if (model === undefined || mode === undefined)
    return fail(`expected one of ${CONSISTENCY_MODELS.join(', ')} after “history”, and then one of ${MODES.join(', ')}`)
  const read = readTextbookHistory(rows.join(' '))
  if (!read.ok) return read
  if (read.value.operations.length === 0) return fail('expected operations, as in “P1: W(x)1”, found none')
  const verdict = mode === 'yes' || mode === 'no' ? judgeModel(read.value, model).verdict : mode
  return verdict === mode
    ? ok({ history: read.value, model, mode })
    : fail(`expected the verdict ${mode} for ${model}, found ${verdict}`)
}
