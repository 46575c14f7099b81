import type { Micros } from '../../base/units.ts'
import { isWrong, type JudgedAnswer } from '../../check/answers/judged-answer.ts'
import type { Violation } from '../../check/monitor.ts'
import { type Subject, subjects } from '../cause/subject.ts'
import { withFullStop } from './sentences.ts'
import { type Situation, toneOf } from './situation.ts'
import type { SuggestionContext } from './suggestion.ts'

/** The headline that the user reads. */
export interface ShownHeadline {
  text: string
  hint: string
  tone: NonNullable<Situation['tone']>
  /** The event that it tells. */
  seq: number | null
  /** What *Why?* explains. */
  subject: Subject | null
  /** An author's reason, or the lab's answer to *Why?* if it draws nothing for the subject. */
  why?: string | undefined
  /** The wrong answer that it tells. */
  wrong?: JudgedAnswer | undefined
  /** The instant of the event that it tells. A sentence about the present has none. */
  at?: Micros | undefined
  /** When the timer expires that it waits for. */
  until?: Micros | undefined
  /** The instant of the violation or wrong answer that it tells, in the checker's words or the lab's. */
  failedAt?: Micros | undefined
}

type BadNews = ShownHeadline & { seq: number; at: Micros }

/**
 * Chooses the headline of free play, for the page, the pace and every export. A violation, a wrong answer or a refusal
 * stays until the user's next action. Without a situation and without such news, there is no headline.
 */
export function headlineOf(situation: Situation, context: SuggestionContext): ShownHeadline
export function headlineOf(situation: Situation | undefined, context: SuggestionContext): ShownHeadline | undefined
export function headlineOf(situation: Situation | undefined, context: SuggestionContext): ShownHeadline | undefined {
  const failure = worstFailure(situation, context)
  const refusal = refusalOf(context)
  if (refusal !== undefined && refusal.seq > (failure?.seq ?? 0)) return refusal
  if (situation === undefined || (failure !== undefined && !isToldBy(situation, failure))) return failure
  const { text, why, tells, waitsUntil, state } = situation
  return {
    text,
    hint: '',
    tone: tells === undefined ? toneOf(situation) : toneOfAnswer(tells),
    seq: state === 'broken' ? (failure?.seq ?? null) : null,
    subject: subjectOf(situation) ?? (state === 'broken' ? (failure?.subject ?? null) : null),
    why,
    wrong: tells,
    until: waitsUntil,
    failedAt: failure?.at,
  }
}

/** A headline that tells a wrong answer is about that request. */
export const subjectOf = ({ tells, subject }: Situation): Subject | null =>
  tells === undefined ? subject : { type: 'operation', id: tells.operation }

/** Whether the lab's own words tell a failure of this kind, or a worse one. */
const isToldBy = ({ state, tells }: Situation, { tone, wrong }: BadNews): boolean =>
  state === 'broken' || tells?.promise === 'broken' || (tone === 'allowed' && tells?.verdict === wrong?.verdict)

/** Since the last action: a broken promise, or else a wrong answer that the settings allow. */
function worstFailure(situation: Situation | undefined, context: SuggestionContext): BadNews | undefined {
  const { answers, violations, actedAt, actedSeq, last, request, requests } = context
  const isNew = ({ at, seq }: Violation | JudgedAnswer) => (actedSeq === undefined ? at >= actedAt : seq >= actedSeq)
  const all = answers.filter((one) => isWrong(one) && isNew(one))
  const asked = last?.type === 'invoke' ? request?.id : undefined
  const ownOrLatest = (some: JudgedAnswer[]) => some.find(({ operation }) => operation === asked) ?? some.at(-1)
  const broken = ownOrLatest(all.filter(({ promise }) => promise === 'broken'))
  const violation = violations.findLast(isNew)
  if (broken === undefined && violation !== undefined) return violationNews(violation)
  const lost = all.filter(({ verdict }) => verdict === 'lost')
  const ofUser = all.filter(({ operation }) => requests.some(({ id }) => id === operation))
  const loss = ownOrLatest(lost)
  const answer = ownOrLatest(ofUser)
  const lasting = (loss?.seq ?? 0) > (answer?.seq ?? 0) && answer?.verdict !== 'lost' ? loss : answer
  // A workload may get old values all the time. They must not hide the user's request, or that the system is stuck.
  const background = asked === undefined && situation?.state !== 'stuck' ? all.at(-1) : undefined
  const wrong = broken ?? lasting ?? background
  return wrong && answerNews(wrong, violations)
}

const PROMISES: Partial<Record<JudgedAnswer['verdict'], string>> = {
  lost: 'a confirmed write must survive',
  stale: 'a read must not return an old value',
}

const toneOfAnswer = ({ promise }: JudgedAnswer) => (promise === 'broken' ? 'bad' : 'allowed')

function answerNews(wrong: JudgedAnswer, violations: readonly Violation[]): BadNews {
  const { text, verdict, promise, seq, at } = wrong
  const name = PROMISES[verdict] ?? violations.findLast((one) => one.at === at)?.monitor
  const hint = promise === 'broken' ? `Broken promise${name ? `: ${name}` : ''}.` : 'These settings allow that.'
  const subject = subjects.request({ id: wrong.operation })
  return { text: withFullStop(text), hint, tone: toneOfAnswer(wrong), seq, subject, at, failedAt: at, wrong }
}

function violationNews({ text, monitor, seq, at }: Violation): BadNews {
  const words = `A property is broken: ${text.replace(/\.$/, '')} (${monitor}).`
  return { text: words, hint: '', tone: 'bad', seq, subject: subjects.event({ seq }), at, failedAt: at }
}

/** Several actions can share an instant, and only the last counts. A request has no command line. */
function refusalOf({ events, last, actedAt, request }: SuggestionContext): BadNews | undefined {
  const line =
    last && events.findLast(({ at, kind, tone }) => at === actedAt && (kind === 'refusal' || tone === 'user'))
  if (line?.kind !== 'refusal' || line.seq < (request?.cause.seq ?? 0)) return undefined
  return { text: withFullStop(line.text), hint: '', tone: 'bad', seq: line.seq, subject: null, at: line.at }
}
