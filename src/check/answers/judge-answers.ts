import { who } from '../../base/names.ts'
import type { OperationId } from '../../kernel/types.ts'
import type { OperationRecord } from '../history.ts'
import { LINEARIZABILITY } from '../linearizability/linearizable.ts'
import { type Said, staleWords, wordsOf } from './answer-words.ts'
import { answeredIn, type Evidence, findingsOf, type JudgedLab } from './evidence.ts'
import type { JudgedAnswer, WrongAnswer } from './judged-answer.ts'
import { proofOfStale } from '../ledger/stale-read.ts'
import { type Access, accessOf } from '../ledger/store-access.ts'

/**
 * Judges the answers of a run, in the order in which they were decided.
 *
 * @param most Of the workload's answers, only this many of the latest are judged, and those that monitors name.
 * @param mostAsked The same for the answers that a command asked for.
 */
export function judgeAnswers(lab: JudgedLab, evidence: Evidence, most = Infinity, mostAsked = most): JudgedAnswer[] {
  const answered = answeredIn(evidence)
  const found = findingsOf(lab, evidence)
  const asked = new Set<OperationId>(
    answered
      .filter(({ byCommand }) => byCommand)
      .slice(-mostAsked)
      .map(({ id }) => id),
  )
  return answered
    .filter(({ id }, i) => i >= answered.length - most || asked.has(id) || found.has(id))
    .map((record) => withFinding(lab, evidence, record, found.get(record.id)))
    .toSorted((a, b) => a.seq - b.seq)
}

function withFinding(lab: JudgedLab, evidence: Evidence, record: OperationRecord, wrong?: WrongAnswer): JudgedAnswer {
  const answer = judgeOnce(lab, evidence, record)
  if (wrong === undefined) return answer
  const { promised, reason, ...rest } = wrong
  const words = wordsOf(wrong.verdict, saidOf(lab, record))
  if (reason !== undefined) words.text += ` ${reason}`
  return { ...answer, ...words, ...rest, promise: promised ? 'broken' : 'allowed' }
}

/** The verdict at the moment of the answer depends only on the past, so it is kept. */
const judged = new WeakMap<OperationRecord, JudgedAnswer>()

function judgeOnce(lab: JudgedLab, evidence: Evidence, record: OperationRecord): JudgedAnswer {
  let answer = judged.get(record)
  if (answer === undefined) judged.set(record, (answer = judge(lab, evidence, record)))
  return answer
}

function judge(lab: JudgedLab, evidence: Evidence, record: OperationRecord): JudgedAnswer {
  const said = saidOf(lab, record)
  const seq = record.returnSeq ?? 0
  const at = record.return ?? 0
  const common = { operation: record.id, client: record.client, seq, at, took: at - record.call, against: null }
  const { verdict: outcome } = lab.outcomeText(record.outcome)
  if (outcome !== 'ok') {
    const verdict = outcome === 'failed' ? 'refused' : 'unknown'
    return { ...common, verdict, promise: 'allowed', ...wordsOf(verdict, said) }
  }
  const violations = evidence.violations.filter((violation) => violation.seq === seq)
  const proof = said.access?.does === 'read' ? proofOfStale(said.access, onKey(lab, evidence, said.access)) : null
  if (said.access !== null && proof !== null) {
    const [own, other] = [record, proof.record].map((one) => lab.history?.cluster?.(one.outcome))
    const promise =
      violations.length > 0 || (lab.history?.promises === 'linearizable' && own === other) ? 'broken' : 'allowed'
    const words = staleWords(said.who, said.access, who(proof.record.client), proof)
    return { ...common, verdict: 'stale', promise, ...words, against: proof.record.id }
  }
  return violations.some(({ monitor }) => monitor === LINEARIZABILITY)
    ? { ...common, verdict: 'wrong', promise: 'broken', ...wordsOf('wrong', said) }
    : { ...common, verdict: 'right', promise: 'kept', ...wordsOf('right', said) }
}

function saidOf(lab: JudgedLab, record: OperationRecord): Said {
  return {
    who: who(record.client),
    request: lab.operationText(record.what),
    outcome: lab.outcomeText(record.outcome).text,
    access: lab.history === undefined ? null : accessOf(lab.history, record),
  }
}

/** Read once for all the answers that are judged together. */
const accesses = new WeakMap<Evidence, (Access | null)[]>()

function onKey({ history }: JudgedLab, evidence: Evidence, { key }: Access): Access[] {
  if (history === undefined) return []
  const all = accesses.get(evidence) ?? evidence.operations.map((record) => accessOf(history, record))
  accesses.set(evidence, all)
  return all.filter((access): access is Access => access?.key === key)
}
