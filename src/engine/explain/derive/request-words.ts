import { who } from '../../../base/names.ts'
import { roughDuration } from '../../../base/units.ts'
import { answersIn } from '../../../check/answers/answers.ts'
import type { JudgedAnswer } from '../../../check/answers/judged-answer.ts'
import { asked, typeNamed } from '../../../check/formats/input.ts'
import type { OperationRecord } from '../../../check/history.ts'
import type { Timeline } from '../../timeline/timeline.ts'

const accessIn = ({ lab: { history } }: Timeline, { what }: OperationRecord) => {
  const input = history?.input(what) as { type?: string } | undefined
  return input?.type !== undefined && typeNamed(input.type) !== undefined ? asked(input) : null
}

export const isRead = (timeline: Timeline, request: OperationRecord): boolean =>
  accessIn(timeline, request)?.type === 'read'

/** The stored key that a request is about. */
export function keyOf(timeline: Timeline, request: OperationRecord): string | undefined {
  const access = accessIn(timeline, request)
  return access && 'key' in access && typeof access.key === 'string' ? access.key : undefined
}

/** `Ada’s x = 5`, `Ada’s read of x`. */
export function requestName(timeline: Timeline, request: OperationRecord): string {
  const key = keyOf(timeline, request)
  const access = accessIn(timeline, request)
  const [words] = timeline.lab.operationText(request.what).split(' via ')
  const isDelete = words === `delete ${key}`
  return `${who(request.client)}’s ${access?.type === 'read' ? `read of ${key}` : isDelete ? `delete of ${key}` : words}`
}

export const judged = ({ lab }: Timeline, record: OperationRecord, seq: number): JudgedAnswer | undefined =>
  answersIn(lab, [record], seq)[0]

/** The question about a request, as it stands at an event. */
export function questionOf(timeline: Timeline, record: OperationRecord, seq: number): string {
  const name = requestName(timeline, record)
  const answer = judged(timeline, record, seq)
  const verdict = answer?.verdict
  if (verdict === undefined)
    return timeline.ledger.isOpen(record.id) ? `Why has ${name} no answer yet?` : `Why did ${name} get no answer?`
  const { text } = timeline.lab.outcomeText(record.outcome)
  return {
    right: isRead(timeline, record)
      ? `Why did ${name} return ${text}?`
      : `Why did ${name} succeed, after ${roughDuration(answer?.took ?? 0)}?`,
    stale: `Why was ${name} stale?`,
    lost: `Why was ${name} lost?`,
    wrong: `Why did ${name} get a wrong answer?`,
    refused: `Why did ${name} fail?`,
    unknown: isRead(timeline, record) ? `Why did ${name} get no answer?` : `Why was ${name} not confirmed?`,
  }[verdict]
}
