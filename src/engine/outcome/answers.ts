import { who } from '../../base/names.ts'
import { toMs } from '../../base/units.ts'
import { isWrong, type JudgedAnswer } from '../../check/answers/judged-answer.ts'
import { accessOf } from '../../check/answers/store-access.ts'
import type { OperationRecord } from '../../check/history.ts'
import type { Violation } from '../../check/monitor.ts'
import type { AnyLab } from '../../contract/definition/definition.ts'
import { amountOf, timeOf } from '../../contract/outcome/amounts.ts'
import type { Observation } from '../../contract/what-if/model.ts'

type Records = readonly OperationRecord[]

/** The answer to each of these requests, and its wait. `all` also has a workload's requests. */
export function ownAnswers(lab: AnyLab, records: Records, all: Records, answers: readonly JudgedAnswer[]) {
  return records.flatMap((record, i): Observation[] => {
    const { client, call } = record
    const before = records.slice(0, i).filter((one) => one.client === client && one.call === call).length
    const request = `${client} at ${toMs(call)} ms${before > 0 ? ` (${before + 1})` : ''}`
    const answer = answers.find(({ operation }) => operation === record.id)
    const verdict = answer?.verdict ?? 'unknown'
    const harm = verdict === 'right' ? 0 : answer && isWrong(answer) ? 2 : 1
    const subject = { type: 'operation', id: record.id } as const
    const weight = [30, 60, 100][harm] as number
    const replacedAt = all.find((one) => one.client === client && one.call > call)?.call ?? Infinity
    const { named, ...words } = wordsOf(lab, record, verdict)
    const result = {
      id: `answer ${request}`,
      request: named,
      ...words,
      harm,
      weight,
      subject,
      at: answer?.at,
      replacedAt,
    } as const
    if (harm === 1 || record.return === null) return [result]
    const isOnly = records.every((one) => one === record || one.client !== client)
    const wait = timeOf(
      isOnly ? `${who(client)} waits` : `${named} takes`,
      'Time until the answer',
      record.return - call,
    )
    return [result, { id: `wait ${request}`, ...wait, weight: 20, subject, at: record.return, replacedAt }]
  })
}

type Results = readonly Observation[]

const answersOnlyIn = (these: Results, those: Results) =>
  these.filter(({ id, request }) => request !== undefined && !those.some((one) => one.id === id))

/** Gives the same requests at other instants the same ids, in order. A wrong answer always gets a counterpart. */
export function paired(own: Results, twin: Results): readonly [Results, Results] {
  const free = answersOnlyIn(own, twin)
  const ids = new Map<string, string>()
  for (const { id, request } of answersOnlyIn(twin, own)) {
    const place = free.findIndex((one) => one.request === request)
    const [same] = place < 0 ? [] : free.splice(place, 1)
    if (same) ids.set(id, same.id).set(id.replace('answer', 'wait'), same.id.replace('answer', 'wait'))
  }
  const other = twin.map((one) => ({ ...one, id: ids.get(one.id) ?? one.id }))
  const completed = (these: Results, those: Results): Results => [
    ...these,
    ...answersOnlyIn(those, these).flatMap(({ id, request, harm }) =>
      harm === 2 ? { id, state: 'not made', weight: 0, says: `${request} is not made` } : [],
    ),
  ]
  return [completed(own, other), completed(other, own)]
}

function wordsOf(lab: AnyLab, record: OperationRecord, verdict: JudgedAnswer['verdict']) {
  const name = who(record.client)
  const access = lab.history && (accessOf(lab.history, record) ?? accessOf(lab.history, { ...record, return: null }))
  const value = access?.values.join(' and ')
  const pair = value ? `${access?.key} = ${value}` : undefined
  const isWrite = access?.does === 'write'
  const request =
    access?.does === 'read' ? `read of ${access.key}` : (isWrite && pair) || `“${lab.operationText(record.what)}”`
  // A client may be named after its owner: “Alice’s client”.
  const named = `${name.replace(/’s .*/, '')}’s ${request}`
  if (access?.does === 'read' && verdict === 'right')
    return { named, state: `read ${value}`.trim(), says: `${name} reads ${pair ?? `no ${access.key}`}` }
  if (access?.does === 'read' && verdict === 'stale')
    return {
      named,
      state: verdict,
      says: `${name} ${pair ? `reads the old ${pair}` : `misses the saved ${access.key}`}`,
    }
  const fate = {
    right: isWrite ? 'is saved' : 'succeeds',
    stale: 'gets an old value',
    lost: 'is confirmed and then lost',
    wrong: 'gets a wrong answer',
    refused: 'is refused',
    unknown: record.return === null ? 'is still waiting' : isWrite ? 'is not confirmed' : 'gets no answer',
  }[verdict]
  return { named, state: verdict, says: `${named} ${fate}` }
}

/** Sums up the requests of a workload, and those that prepared the run. */
export function otherAnswers(answers: readonly JudgedAnswer[]): Observation[] {
  if (answers.length === 0) return []
  const wrong = answers.filter(isWrong)
  const failed = answers.filter(({ verdict }) => verdict === 'refused' || verdict === 'unknown')
  const place = ([first]: JudgedAnswer[]) =>
    first && ({ at: first.at, subject: { type: 'operation', id: first.operation } } as const)
  const share = { title: 'Failed requests', value: (100 * failed.length) / answers.length, unit: '%', margin: 10 }
  const says = wrong[0]?.verdict === 'lost' ? 'a confirmed write is lost' : 'a client gets a wrong answer'
  return [
    wrong.length > 0
      ? { id: 'other answers', state: 'wrong', harm: 2, weight: 70, says, ...place(wrong) }
      : { id: 'other answers', state: 'right', weight: 0, says: 'no other write is lost or answer wrong' },
    { id: 'other failures', weight: 28, ...amountOf('the share of failed requests is', share), ...place(failed) },
  ]
}

export function rules(violations: readonly Violation[]): Observation {
  const [first] = violations
  if (first === undefined) return { id: 'rules', state: 'kept', weight: 0, says: 'no rule breaks' }
  const names = [...new Set(violations.map(({ monitor }) => `“${monitor}”`))]
  const others = names.length > 2 ? `${names.length - 1} more` : names[1]
  const says = others ? `the rules ${names[0]} and ${others} break` : `the rule ${names[0]} breaks`
  const which = names.toSorted().join()
  const subject = { type: 'event', seq: first.seq } as const
  return {
    id: 'rules',
    state: 'broken',
    which,
    harm: 2,
    weight: 90,
    says,
    generally: 'a rule breaks',
    at: first.at,
    subject,
  }
}
