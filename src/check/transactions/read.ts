import { type Edn, ednText } from '../formats/edn.ts'
import { type JepsenEvent, unexpected } from '../formats/jepsen.ts'
import { same } from '../plain.ts'
import type { Step, Transaction } from './transaction.ts'

/**
 * Pairs the calls and completions of a file into transactions. A completion without a call is a transaction by itself.
 */
export function transactionsOf(events: readonly JepsenEvent[]): Transaction[] {
  const all: { call: JepsenEvent | null; at: number; end: JepsenEvent | null; endAt: number }[] = []
  const open = new Map<string, (typeof all)[number]>()
  for (const [at, event] of events.entries()) {
    const begun = open.get(event.process)
    if (event.type === 'invoke') {
      if (begun !== undefined)
        throw unexpected(
          event.line,
          `process ${event.process} to return from line ${begun.call?.line} first`,
          ':invoke',
        )
      const next = { call: event, at, end: null, endAt: Infinity }
      open.set(event.process, next)
      all.push(next)
    } else if (begun === undefined) all.push({ call: null, at: -1, end: event, endAt: at })
    else {
      open.delete(event.process)
      begun.end = event.key === undefined ? { ...event, key: begun.call?.key } : event
      begun.endAt = at
    }
  }
  const transactions = all.map(({ call, at, end, endAt }): Transaction => {
    const outcome = end?.type === 'ok' ? 'committed' : end?.type === 'fail' ? 'aborted' : 'unknown'
    // Only a commit has the values that were read.
    const told = end?.type === 'ok' && end.value !== null ? end : (call ?? end)
    if (call !== null && end?.type === 'ok') checkAnswer(call, end)
    return {
      process: told?.process ?? '',
      ...(told?.isAnonymous === true && { isAnonymous: true }),
      steps: told === null ? [] : stepsOf(told),
      outcome,
      call: at,
      return: outcome === 'unknown' ? Infinity : endAt,
      lines: [call?.line ?? null, end?.line ?? null],
    }
  })
  checkKinds(transactions)
  return transactions
}

/** A commit repeats the steps of its call, with what was read. One that only writes may leave all of them out. */
function checkAnswer(call: JepsenEvent, end: JepsenEvent): void {
  const asked = stepsOf(call)
  if (asked.length === 0) return
  const told = end.value === null ? asked.filter(({ does }) => does !== 'read') : stepsOf(end)
  const isRepeated = ({ does, key, value }: Step, i: number): boolean =>
    does === told[i]?.does && key === told[i].key && (does === 'read' || same(value, told[i].value))
  if (told.length !== asked.length || !asked.every(isRepeated))
    throw unexpected(end.line, `every step of the call in line ${call.line}, with what was read`, end.value)
}

const DOES: Readonly<Record<string, Step['does']>> = { r: 'read', w: 'write', append: 'append' }

function stepsOf({ line, key, value }: JepsenEvent): Step[] {
  if (value === null) return []
  if (!Array.isArray(value)) throw unexpected(line, 'a transaction such as [[:r 1 nil] [:append 2 3]]', value)
  return value.map((step) => {
    const [f, of, what = null, more] = Array.isArray(step) ? step : []
    const does = typeof f === 'string' ? DOES[keyText(f)] : undefined
    if (does === undefined || of === undefined || more !== undefined)
      throw unexpected(line, '[:r key value], [:w key value] and [:append key value] in a transaction', step)
    return { does, key: key === undefined ? keyText(of) : `${keyText(key)}/${keyText(of)}`, value: what }
  })
}

/** `:x` and `x` are the same key: JSON has no keywords. */
export const keyText = (key: Edn): string => ednText(key).replace(/^:/, '')

/** Rejects a history that mixes lists and registers. */
function checkKinds(all: readonly Transaction[]): void {
  const find = (wrong: (step: Step) => boolean): { line: number; step: Step } | null => {
    for (const { steps, lines } of all) {
      const step = steps.find(wrong)
      if (step !== undefined) return { line: lines[1] ?? lines[0] ?? 1, step }
    }
    return null
  }
  if (find(({ does }) => does === 'append') === null) return
  const write = find(({ does }) => does === 'write')
  if (write !== null) throw unexpected(write.line, 'only :append, as in other transactions', `:w ${write.step.key}`)
  const read = find(({ does, value }) => does === 'read' && value !== null && !Array.isArray(value))
  if (read !== null)
    throw unexpected(read.line, `a list for :r ${read.step.key}, as it is appended to`, read.step.value)
}
