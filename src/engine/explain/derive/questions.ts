import type { Question } from '../../../features/cause/question.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import type { Claims, Decision } from './claims.ts'
import { subjectOf } from './decisions.ts'
import { keyOf, questionOf } from './request-words.ts'

/** The list looks at the stretches around this many told events, and at this many requests and servers. */
const MOST_TOLD = 40
const MOST_REQUESTS = 12
const MOST_SERVERS = 16
const MOST_STRETCHES = 8
/** The events before and after a told one that are searched with it. */
const AROUND = 600

/** The recent decisions that are no routine, newest first. */
export function listedDecisions(claims: Claims): Decision[] {
  const { record } = claims
  const told = record.timeline.chronicle.stories.filter(({ seq, isRoutine }) => seq <= record.end && !isRoutine)
  const stretches: [from: number, to: number][] = []
  for (const seq of [
    record.end,
    ...told
      .slice(-MOST_TOLD)
      .toReversed()
      .map((line) => line.seq),
  ]) {
    const later = stretches.at(-1)
    if (later === undefined || seq < later[0])
      stretches.push([seq - AROUND, Math.min(seq + AROUND, (later?.[0] ?? Infinity) - 1)])
  }
  const turns = new Set(stretches.slice(0, MOST_STRETCHES).flatMap(([from, to]) => record.turns(from, to).toReversed()))
  return [...turns].flatMap((turn) => claims.of(turn).toReversed()).filter(({ claim }) => !claim.isRoutine)
}

/** The questions that a reader can ask, newest first. `selected` is a server that a large cluster must not leave out. */
export function listQuestions(claims: Claims, selected: ProcessId | null): Question[] {
  const { record, reasons } = claims
  const { timeline, end } = record
  const { world, moment, chronicle } = timeline
  const scene = claims.sceneAt(end)
  const servers = world.ids('server').filter((id, i) => i < MOST_SERVERS || id === selected)
  const standing = servers
    .flatMap((id) => reasons.standing?.(id, scene) ?? [])
    .flatMap((claim): Question | [] => {
      if (!claim || claim.isRoutine) return []
      const { question: text, on, about = [], key, series = text } = claim
      return { text, subject: { type: 'item', process: on, name: text }, at: null, about: [on, ...about], key, series }
    })
  const decisions = listedDecisions(claims).map((decision): Question => {
    const { question: text, about = [], key, series = text } = decision.claim
    const { process, trigger } = decision.turn
    return { text, subject: subjectOf(decision), at: trigger.at, about: [process, ...about], key, series }
  })
  const all = chronicle.history.records.filter(({ callSeq }) => callSeq <= end)
  const notable = all.filter(({ byCommand, findings }) => byCommand || findings)
  const requests = [...new Set([...notable.slice(-MOST_REQUESTS), ...all.slice(-2)])].map((request): Question => {
    const { id, client, returnSeq } = request
    const text = questionOf(timeline, request, end)
    const at = (returnSeq ?? Infinity) <= end ? request.return : timeline.ledger.isOpen(id) ? null : request.call
    const key = keyOf(timeline, request)
    return { text, subject: { type: 'operation', id }, at, about: [client], key, series: text }
  })
  const timeOf = ({ at }: Question) => at ?? moment.at + 1
  return [...requests, ...standing, ...decisions].toSorted((a, b) => timeOf(b) - timeOf(a))
}
