import { who } from '../../base/names.ts'
import { toMs } from '../../base/units.ts'
import { answersIn } from '../../check/answers/answers.ts'
import { isLostWrite, isWrong, type JudgedAnswer } from '../../check/answers/judged-answer.ts'
import { accessOf } from '../../check/ledger/store-access.ts'
import type { OperationRecord } from '../../check/history.ts'
import { canonical } from '../../check/plain.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { ordinalsOf } from '../../features/narration/ordinals.ts'
import { timeOf } from '../../features/outcome/amounts.ts'
import type { RunResult } from '../../features/outcome/result.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { ANSWERS_TOPIC, otherAnswers } from './other-answers.ts'

/** The results that depend only on what clients were told. With `isOverdue`, an open request counts as failed. */
export function requestResults(timeline: Timeline, isOverdue: boolean): RunResult[] {
  return [...ownAnswers(timeline, isOverdue), ...otherAnswers(timeline)]
}

/** The answer to each of the user's requests, and its wait. */
function ownAnswers({ lab, ledger, chronicle, seq }: Timeline, isOverdue: boolean): RunResult[] {
  const own = ledger.ownRequests()
  const all = chronicle.history.records
  const answers = answersIn(lab, own, seq)
  const answerOf = new Map(answers.map((answer) => [answer.operation, answer]))
  const counts = new Map<string, number>()
  const ordinals = ordinalsOf(own.map(({ client, what }) => `${client} ${canonical(what)}`))
  return own.flatMap((record, i): RunResult[] => {
    const { client, call } = record
    const made = `${client} at ${toMs(call)} ms`
    const count = (counts.get(made) ?? 0) + 1
    counts.set(made, count)
    const key = count > 1 ? `${made} (${count})` : made
    const answer = answerOf.get(record.id)
    const common = {
      topic: ANSWERS_TOPIC,
      subject: { type: 'operation', id: record.id },
      replacedAt: all.find((one) => one.client === client && one.call > call)?.call ?? Infinity,
    } as const
    const isOpen = ledger.isOpen(record.id)
    const { request, ...words } = wordsOf(lab, record, answer, ordinals[i] ?? '', isOpen)
    const harm = harmOf(answer, isOpen && !isOverdue)
    const result = { id: `answer ${key}`, request, ...words, ...harm, ...common, at: answer?.at }
    if (answer?.took === undefined || hasFailed(answer)) return [result]
    const wait = timeOf(`${request} takes`, 'Time until the answer', answer.took)
    return [result, { id: `wait ${key}`, ...wait, weight: 20, ...common, at: call + answer.took }]
  })
}

const hasFailed = ({ verdict }: JudgedAnswer): boolean => verdict === 'refused' || verdict === 'unknown'

function harmOf(answer: JudgedAnswer | undefined, mayStillEnd: boolean): Partial<RunResult> & { weight: number } {
  if (mayStillEnd) return { isSetback: true, weight: 60 }
  if (answer === undefined || hasFailed(answer)) return { kind: 'failed', grade: 'allowed', weight: 60 }
  if (!isWrong(answer)) return { weight: 30 }
  const kind = answer.verdict === 'lost' ? 'loss' : 'wrong'
  const grade = answer.promise === 'broken' ? 'broken' : 'allowed'
  return { kind, grade, weight: 100, isRepeat: isLostWrite(answer) }
}

function wordsOf(
  lab: AnyLab,
  record: OperationRecord,
  answer: JudgedAnswer | undefined,
  ordinal: string,
  isOpen: boolean,
) {
  const name = who(record.client)
  const verdict = answer?.verdict ?? 'unknown'
  const asked = lab.history && accessOf(lab.history, { ...record, return: null })
  const access = (answer && lab.history && accessOf(lab.history, record)) ?? asked
  const value = access?.values.join(' and ')
  const pair = value ? `${access?.key} = ${value}` : undefined
  const isWrite = access?.does === 'write'
  const isRead = access?.does === 'read'
  const own = lab.requestWords?.(record.what, answer && record.outcome, answer?.code)
  const what = own?.request ?? (isRead ? `read of “${access.key}”` : isWrite && pair ? `write “${pair}”` : undefined)
  // A client may be named after its owner: “Alice’s client”.
  const owner = own?.owner ?? name.replace(/’s .*/, '')
  const request = `${owner}’s ${ordinal}${what ?? `request “${lab.operationText(record.what)}”`}`
  if (isRead && verdict === 'right') {
    const found = ordinal ? `${request} returns ${value}` : `${name} reads ${pair}`
    const says = pair ? found : `${request} finds no value`
    return { request, state: `read ${value}`.trim(), says }
  }
  if (isRead && verdict === 'stale') {
    const old = ordinal ? `${request} returns the old value ${value}` : `${name} reads the old value ${pair}`
    return { request, state: verdict, says: pair ? old : `${request} finds nothing, although a value was saved` }
  }
  const fate = {
    right: own?.success ?? (isWrite ? 'is saved' : 'succeeds'),
    stale: own?.wrong ?? 'gets an old value',
    lost: own?.wrong ?? 'is acknowledged and then lost',
    wrong: own?.wrong ?? 'gets a wrong answer',
    refused: own?.refusal ?? 'is refused',
    unknown: isOpen ? 'is still waiting' : isWrite ? 'is not confirmed' : 'gets no answer',
  }[verdict]
  return { request, state: verdict, says: `${request} ${fate}` }
}
