import { who } from '../../base/names.ts'
import { toMs } from '../../base/units.ts'
import { isLostWrite, isWrong, type JudgedAnswer } from '../../check/answers/judged-answer.ts'
import { accessOf } from '../../check/ledger/store-access.ts'
import type { OperationRecord } from '../../check/history.ts'
import { canonical } from '../../check/plain.ts'
import type { AnyLab } from '../../contract/definition/definition.ts'
import { timeOf } from '../../contract/outcome/amounts.ts'
import type { RunResult } from '../../contract/outcome/result.ts'

const topic = 'the answers to requests'

export interface Requests {
  /** The requests that the user or a script made. */
  own: readonly OperationRecord[]
  /** Those requests, and the workload's. */
  all: readonly OperationRecord[]
  answers: readonly JudgedAnswer[]
  /** Whether a request that is still open counts as failed. */
  isOverdue: boolean
}

/** The answer to each of the user's requests, and its wait. */
export function ownAnswers(lab: AnyLab, { own, all, answers, isOverdue }: Requests): RunResult[] {
  const answerOf = new Map(answers.map((answer) => [answer.operation, answer]))
  const counts = new Map<string, number>()
  const ordinals = ordinalsOf(own)
  return own.flatMap((record, i): RunResult[] => {
    const { client, call } = record
    const made = `${client} at ${toMs(call)} ms`
    const count = (counts.get(made) ?? 0) + 1
    counts.set(made, count)
    const key = count > 1 ? `${made} (${count})` : made
    const answer = answerOf.get(record.id)
    const common = {
      topic,
      subject: { type: 'operation', id: record.id },
      replacedAt: all.find((one) => one.client === client && one.call > call)?.call ?? Infinity,
    } as const
    const { request, ...words } = wordsOf(lab, record, answer, ordinals[i] ?? '')
    const result = { id: `answer ${key}`, request, ...words, ...harmOf(answer, isOverdue), ...common, at: answer?.at }
    if (answer?.took === undefined || hasFailed(answer)) return [result]
    const wait = timeOf(`${request} takes`, 'Time until the answer', answer.took)
    return [result, { id: `wait ${key}`, ...wait, weight: 20, ...common, at: call + answer.took }]
  })
}

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth']
const ENDINGS = ['th', 'st', 'nd', 'rd']

const ordinalOf = (n: number): string =>
  ORDINALS[n - 1] ?? `${n}${(Math.floor(n / 10) % 10 !== 1 && ENDINGS[n % 10]) || 'th'}`

/** A prefix such as `second ` for each request that its client makes several times. It is empty for the others. */
function ordinalsOf(records: readonly OperationRecord[]): string[] {
  const totals = new Map<string, number>()
  const places = records.map(({ client, what }) => {
    const key = `${client} ${canonical(what)}`
    const place = (totals.get(key) ?? 0) + 1
    totals.set(key, place)
    return { key, place }
  })
  return places.map(({ key, place }) => (totals.get(key) === 1 ? '' : `${ordinalOf(place)} `))
}

const hasFailed = ({ verdict }: JudgedAnswer): boolean => verdict === 'refused' || verdict === 'unknown'

const gradeOfWrong = (wrong: readonly JudgedAnswer[]) =>
  wrong.some(({ promise }) => promise === 'broken') ? 'broken' : 'allowed'

function harmOf(answer: JudgedAnswer | undefined, isOverdue: boolean): Partial<RunResult> & { weight: number } {
  if (answer === undefined && !isOverdue) return { isSetback: true, weight: 60 }
  if (answer === undefined || hasFailed(answer)) return { kind: 'failed', grade: 'allowed', weight: 60 }
  if (!isWrong(answer)) return { weight: 30 }
  const kind = answer.verdict === 'lost' ? 'loss' : 'wrong'
  return { kind, grade: gradeOfWrong([answer]), weight: 100, isRepeat: isLostWrite(answer) }
}

function wordsOf(lab: AnyLab, record: OperationRecord, answer: JudgedAnswer | undefined, ordinal: string) {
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
    unknown: answer === undefined ? 'is still waiting' : isWrite ? 'is not confirmed' : 'gets no answer',
  }[verdict]
  return { request, state: verdict, says: `${request} ${fate}` }
}

/** Sums up the requests of a workload, and those that prepared the run. */
export function otherAnswers(answers: readonly JudgedAnswer[], hasWorkload: boolean): RunResult[] {
  if (answers.length === 0) return []
  const one = hasWorkload ? 'automatic request' : 'request before your first action'
  const many = one.replace('request', 'requests')
  const wrong = answers.filter(isWrong)
  const failed = answers.filter(hasFailed)
  const amount = { title: 'Failed requests', value: (100 * failed.length) / answers.length, unit: '%', margin: 10 }
  return [
    wrong.length > 0
      ? wrongAnswersSummary(wrong, one, many)
      : { id: 'other answers', topic, state: 'right', weight: 0, says: `no ${one} gets a wrong answer` },
    {
      id: 'other failures',
      topic: 'the share of failed requests',
      weight: 28,
      amount,
      says: `no ${one} fails`,
      ...(failed.length > 0 && {
        kind: 'failed',
        grade: 'allowed',
        says: `${failed.length} of ${answers.length} ${many} ${failed.length > 1 ? 'fail' : 'fails'}`,
        generally: `some ${many} fail`,
        ...firstOccurrence(failed),
      }),
    },
  ]
}

function wrongAnswersSummary(wrong: readonly JudgedAnswer[], one: string, many: string): RunResult {
  const { length } = wrong.filter(({ verdict }) => verdict !== 'lost')
  const isRepeat = wrong.every(isLostWrite)
  const loss = isRepeat ? 'an acknowledged write is lost' : 'a write is sent and then lost'
  return {
    id: 'other answers',
    topic,
    kind: length > 0 ? 'wrong' : 'loss',
    grade: gradeOfWrong(wrong),
    state: 'wrong',
    weight: 70,
    says: length > 0 ? `${length} ${length > 1 ? `${many} get` : `${one} gets`} a wrong answer` : loss,
    generally: length > 0 ? `some ${many} get a wrong answer` : loss,
    isRepeat,
    ...firstOccurrence(wrong),
  }
}

const firstOccurrence = ([first]: readonly JudgedAnswer[]) =>
  first && ({ at: first.at, subject: { type: 'operation', id: first.operation } } as const)
