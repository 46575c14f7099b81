import { who } from '../../base/names.ts'
import { isWrong } from '../../check/answers/judged-answer.ts'
import type { Link, ProcessId } from '../../kernel/types.ts'
import { type Subject, subjects } from '../cause/subject.ts'
import type { WorldView } from '../narration/world-view.ts'
import { type Fault, faultKindsText } from './fault.ts'
import { asSentence, joinSentences, LONGEST_HEADLINE } from './sentences.ts'
import { type Headline, isUnderWay, type Situation, toneOf } from './situation.ts'
import type { Request, SuggestionContext, ToldEvent } from './suggestion.ts'

export const WHAT_HAPPENED = 'what-happened'

export const NO_FAULT = 'No fault is in force.'
/** With fewer answers, their count says little. */
const FEWEST_ANSWERS = 4

/** The lab's situation as the page tells it. A wipe is announced when it happens, also if the lab has no words for it. */
export function withinLimits(own: Headline, context: SuggestionContext): Situation {
  // After a pause, a timer may be overdue.
  const waitsUntil = own.waitsUntil && Math.max(context.at, own.waitsUntil)
  const situation = trusted({ ...own, waitsUntil, suggestions: own.suggestions ?? [] }, context)
  const { wiped, last } = context
  if (!wiped || last?.type !== 'wipe' || situation.tells !== undefined || toneOf(situation) === 'bad') return situation
  const isTold = situation.text.includes(wiped.clause)
  const text = isTold ? situation.text : joinSentences(asSentence(wiped.clause), [situation.text, ''])
  return { ...situation, text, tone: 'allowed' }
}

/**
 * Under a fault that the lab does not account for, a headline that is neither certain nor a fact gives way to what
 * happened. The phases, suggestions and pace stay the lab's.
 */
function trusted(situation: Situation, context: SuggestionContext): Situation {
  const { state, isCertain, tells, waitsUntil, phases, causes, isRoutine, suggestions } = situation
  if (isCertain === true || context.unaccounted.every((fault) => isMoot(fault, context.world))) return situation
  if (situation.isFact === true) return withFaults(situation, context)
  if (state === 'broken' || tells !== undefined) return { ...situation, why: undefined }
  const headline = whatHappened(context, situation.served, situation.servedSubject)
  const pace = isUnderWay(situation) && { state, waitsUntil }
  return { ...headline, ...pace, isRoutine, phases, causes, suggestions }
}

/**
 * A lab names a lone fault as the cause. Among several it cannot tell the cause, and a bare “n1 leads.” would read as if
 * all were well. A success or a wrong answer needs no such warning.
 */
function withFaults(situation: Situation, context: SuggestionContext): Situation {
  const { text, why, tone, tells } = situation
  const all = allFaults(context).filter(({ undo, kind }) => undo.length > 0 || kind === 'wipe')
  const isUnclear = all.length > 1 && all.some((one) => context.unaccounted.includes(one))
  const unnamed = all.filter(({ clause }) => !text.toLowerCase().includes(clause.toLowerCase()))
  if (!isUnclear || unnamed.length === 0 || tone === 'good' || tells !== undefined) return situation
  const full = joinSentences(text, faultWords(unnamed))
  return {
    ...situation,
    text: full.length <= LONGEST_HEADLINE ? full : text,
    why: [why, joined(all.map(clauseOf))].filter(Boolean).join('\n'),
  }
}

const allFaults = ({ faults, unaccounted }: SuggestionContext): Fault[] =>
  [...new Set([...faults, ...unaccounted])].filter(({ isFutile }) => isFutile !== true)

/** Whether a fault lies only on links to servers that are down. A client's links count as its server's. */
function isMoot({ kind, undo }: Fault, { processes }: WorldView): boolean {
  const down = new Set(processes.flatMap(({ id, status }) => (status === 'down' ? id : [])))
  const isDown = (id: ProcessId) => down.has(processes.find((one) => one.id === id)?.beside ?? id)
  const isDead = ({ from, to }: Link) => down.has(from) || down.has(to)
  const links = undo.flatMap((one) => (one.type === 'mend' ? one.links : one.type === 'link' ? one.link : []))
  return kind !== 'cut' && links.some(isDead) && links.every(({ from, to }) => isDown(from) || isDown(to))
}

/** Says what clients last got or else the latest outcome, and then names the faults. It explains and predicts nothing. */
export function whatHappened(context: SuggestionContext, served?: string, about?: Subject | null): Headline {
  const all = allFaults(context)
  const named = faultWords(all)
  const alone = all.length > 0 && all.every(isOver) ? named.map((one) => `${NO_FAULT} ${one}`) : named
  const outcomes = outcomesOf(context, served, about).flatMap(({ wordings, subject }) =>
    named.flatMap((end) => wordings.map((outcome) => ({ text: `${outcome} ${end}`, subject }))),
  )
  const choices = [...outcomes, ...alone.map((text) => ({ text, subject: null }))]
  return {
    id: WHAT_HAPPENED,
    state: context.request?.verdict === 'waiting' ? 'busy' : 'calm',
    ...(choices.find(({ text }) => text.length <= LONGEST_HEADLINE) ?? { text: NO_FAULT, subject: null }),
    about: all[0]?.about,
    isCertain: true,
  }
}

const isOver = ({ kind, undo }: Fault): boolean => undo.length === 0 && kind !== 'wipe' && kind !== 'message'
const clauseOf = (fault: Fault): string => (isOver(fault) ? `earlier, ${fault.clause}` : fault.clause)
const joined = (clauses: readonly string[]): string =>
  asSentence([clauses.slice(0, -1).join(', '), clauses.at(-1)].filter(Boolean).join(', and '))

/** All faults in one sentence, so that none reads as the cause. Each wording is shorter than the one before. */
function faultWords(all: readonly Fault[]): string[] {
  const present = all.filter((one) => !isOver(one))
  if (all.length === 0) return [NO_FAULT]
  if (present.length === 0) return [joined(all.map(clauseOf)), 'The faults have just ended.']
  return [
    joined(all.map(clauseOf)),
    joined(present.map(clauseOf)),
    `${present.length === 1 ? 'Fault' : 'Faults'}: ${present.map(({ label }) => label).join('; ')}.`,
    faultKindsText(present),
    faultKindsText(present, 2),
  ]
}

/** Something that has happened, in one or more wordings. */
interface Outcome {
  wordings: readonly string[]
  subject: Subject | null
}

/** The most telling first. */
function outcomesOf(context: SuggestionContext, served?: string, about: Subject | null = null): Outcome[] {
  const { request, last, actedAt, firstActedAt = 0, answers, events, world } = context
  const since = answers.filter(({ at }) => at >= actedAt)
  const right = since.filter((one) => one.verdict === 'right').length
  const wrong = answers.find((one) => one.operation === request?.id && isWrong(one))
  const told = request === undefined ? [] : requestWords(request, wrong?.verdict)
  const answeredAt = request?.answeredAt ?? Infinity
  const isLatest = last?.type === 'invoke' || answeredAt >= actedAt
  // Under a workload, the latest outcome would change with every answer.
  const event = world.workload === null ? latestOutcome(events) : undefined
  const lead =
    event === undefined || event.at >= actedAt ? '' : event.at < firstActedAt ? 'Before you began: ' : 'Last result: '
  const news = event ? [event.text, event.brief ?? event.text].map((text) => lead + asSentence(text)) : []
  const ofRequest = { wordings: told, subject: subjects.request(request) }
  const ofEvent = { wordings: news, subject: subjects.event(event) }
  const fresh = isLatest ? told.map((one) => (served === undefined ? one : `${served} ${one}`)) : []
  const count = since.length >= FEWEST_ANSWERS ? [`Of the last ${since.length} requests, ${right} succeeded.`] : []
  return [
    { ...ofRequest, wordings: fresh },
    { wordings: served === undefined ? [] : [served], subject: about },
    { wordings: count, subject: null },
    ...((event?.at ?? 0) > answeredAt ? [ofEvent, ofRequest] : [ofRequest, ofEvent]),
  ]
}

/** A refusal is no outcome, and neither is the unsynced write that a crash drops. */
function latestOutcome(events: readonly ToldEvent[]): ToldEvent | undefined {
  const crashes = new Set(events.flatMap(({ command, at }) => (command === 'crash' ? at : [])))
  return events.findLast(
    ({ tone, isRoutine, kind, at }) =>
      (tone === 'good' || (tone === 'bad' && !crashes.has(at))) && isRoutine !== true && kind === undefined,
  )
}

const VERDICTS = { waiting: 'has no answer yet', ok: 'was answered', failed: 'failed', open: 'was not confirmed' }

/** In full, then in short. */
function requestWords({ client, verdict, words, plain }: Request, wrong: string | undefined): string[] {
  const end = wrong === 'lost' ? 'was confirmed, but is lost' : wrong ? 'got a wrong answer' : VERDICTS[verdict]
  const isRight = verdict === 'ok' && !wrong
  const answer = isRight && words.answer !== undefined ? `: ${words.answer}` : ''
  const full = `${plain?.request ?? `request “${words.asked}”`} ${(isRight && plain?.success) || end + answer}`
  return [full, `request ${end}`].map((rest) => asSentence(`${plain?.owner ?? who(client)}’s ${rest}.`))
}
