import { spelled } from '../../core/names.ts'
import type { Micros } from '../../../base/units.ts'
import { isWrong, type JudgedAnswer } from '../../../check/answers/judged-answer.ts'
import type { Frame, EventLine } from '../../../engine/messages.ts'
import type { Caption } from '../../../ui/lab-view.ts'
import { isFrozen } from '../../core/frozen.ts'
import { type PageState } from '../../core/state.ts'
import { guideOf, isByUser } from '../../core/time/next-stop.ts'
import { lastLineBy } from '../../core/time/scale.ts'
import { type Situation, toneOf } from '../../../contract/situation/situation.ts'
import { factOf, hintText } from '../../../contract/narration/hint.ts'

/** The caption's words. */
export interface CaptionWords {
  text: string
  hint: string
  tone: NonNullable<Caption['tone']>
  /** The event that *Why?* explains. */
  seq: number | null
  /** The scenario's own reason, which *Why?* gives first. */
  why?: string | undefined
  /** The wrong answer that it tells. */
  wrong?: JudgedAnswer | undefined
  /** The instant of the event that it tells. A sentence about the present has none. */
  at?: Micros | undefined
  /** When the timer expires that it waits for. */
  until?: Micros | undefined
}

/** During playback, a sentence stays at least this long. */
export const READ_MS = { plain: 700, good: 1_200, bad: 2_500, allowed: 2_500 }

export type Known = Pick<
  PageState,
  'run' | 'scenario' | 'script' | 'fired' | 'stories' | 'operations' | 'violations' | 'playing'
> & {
  lab: NonNullable<PageState['lab']>
  frame: Frame
  /** A button offers the thing to try, so the hint need not. */
  hasSuggestion?: boolean
  answers?: readonly JudgedAnswer[]
  situation?: Situation | undefined
  /** The events up to this instant have been on screen for long enough, and give way to the present. */
  readUpTo?: Micros | undefined
}

type Line = Omit<CaptionWords, 'hint'> & { hint?: string }
type Action = NonNullable<PageState['run']>['commands'][number]

/**
 * Chooses the caption. A single step is told by itself, except in a frozen run, whose steps have their own words.
 * A scenario narrates until the user acts. From then on the lab's situation is told. In a lab without one, only what
 * followed the last action counts, in this order: a refusal, a wrong answer or a violation, the latest loss or
 * outcome, the lab's standing sentence, the action itself, a routine event.
 */
export function captionOf(known: Known): CaptionWords {
  const { lab, frame, run, stories } = known
  const action = run?.commands.findLast((one) => isByUser(one) && one.at <= frame.moment.at)
  const since = storiesSince(stories, frame.seq, action).filter(({ at }) => !isRead(known, at))
  const violation = faultSince(known, action)
  const own = lab.view.caption?.(frame.view, frame.world) ?? {}
  const cause = violation ?? (own.why === undefined ? null : since.at(-1))
  if (own.overrides === true)
    return { text: '', tone: 'plain', ...own, hint: hintText(own.hint), seq: cause?.seq ?? null }
  const { stepped } = frame
  if (stepped && violation?.at !== frame.moment.at && !isFrozen(known))
    return { ...stepped, text: spelled(asSentence(stepped.text), known), tone: 'plain' }
  const narrated = action === undefined ? narration(known, since, violation?.at) : null
  if (narrated !== null) return narrated
  const refusal = lineOf(since.findLast(({ at, kind }) => at === action?.at && kind === 'refusal'))
  if (refusal === null && known.lab.engine.situation !== undefined) return situationOrFault(known, violation, action)
  const line = refusal ?? violation ?? eventOrStanding(known, since, own, action)
  const spell = (text: string) => spelled(text, known)
  return {
    tone: line.tone,
    seq: line.seq,
    wrong: line.wrong,
    at: line.at,
    text: spell(asSentence(line.text)),
    hint: spell(hintOf(known, own, line, since, action)),
  }
}

/** A wrong answer or a violation takes the headline, unless the situation tells it or something worse. */
function situationOrFault(known: Known, fault: Line | null, action: Action | undefined): CaptionWords {
  const { situation, frame, playing } = known
  if (situation === undefined) return { text: '', hint: '', tone: 'plain', seq: null }
  const { text, why, tells, waitsUntil, state } = situation
  const isOutdated = fault?.tone !== 'bad' && (state === 'stuck' || isRead(known, fault?.at ?? 0))
  if (fault !== null && state !== 'broken' && tells === undefined && !isOutdated)
    return { ...fault, text: spelled(asSentence(fault.text), known), hint: fault.hint ?? '' }
  return {
    text: spelled(text, known),
    hint: !playing && action?.at === frame.moment.at && state === 'busy' && !situation.phases ? PAUSED : '',
    tone: tells === undefined ? toneOf(situation) : tells.promise === 'broken' ? 'bad' : 'allowed',
    seq: (state === 'broken' ? fault?.seq : undefined) ?? null,
    why: why && spelled(why, known),
    wrong: tells,
    until: waitsUntil,
  }
}

const PAUSED = 'Paused. Press play to see what follows.'

/** The stories from the user's last action up to the event `seq`. */
function storiesSince(stories: readonly EventLine[], seq: number, action: Action | undefined): readonly EventLine[] {
  const end = lastLineBy(stories, seq) + 1
  if (action === undefined) return stories.slice(0, end)
  let start = end
  const isAfter = ({ at, steps }: EventLine) => at > action.at || (at === action.at && steps >= (action.within ?? 0))
  while (start > 0 && isAfter(stories[start - 1] as EventLine)) start--
  const since = stories.slice(start, end)
  // Several actions can share an instant. A request has no story of its own.
  const own = action.command.type === 'invoke' ? -1 : since.findLastIndex(({ tone }) => tone === 'user')
  return since.slice(Math.max(0, own))
}

/** The wrong answer to the user's request, or else the latest broken promise, or else the latest allowed fault. */
function faultSince(known: Known, action: Action | undefined): (Line & { at: Micros }) | null {
  const from = action?.at ?? 0
  const violation = violationSince(known, from)
  const { command } = action ?? {}
  const asked = known.operations.findLast(
    ({ client, call }) => command?.type === 'invoke' && client === command.client && call === from,
  )
  const all = known.answers?.filter((answer) => answer.at >= from && isWrong(answer)) ?? []
  const own = all.find(({ operation }) => operation === asked?.id)
  const wrong =
    own ?? all.findLast(({ verdict, promise }) => asked === undefined || verdict === 'lost' || promise === 'broken')
  if (wrong === undefined || (own === undefined && wrong.promise !== 'broken' && violation !== null)) return violation
  const promise = PROMISES[wrong.verdict] ?? known.violations.findLast(({ at }) => at === wrong.at)?.monitor
  const isAllowed = wrong.promise === 'allowed'
  const hint = isAllowed
    ? 'These settings allow that.'
    : `Broken promise${promise === undefined ? '' : `: ${promise}`}.`
  return { text: wrong.text, hint, tone: isAllowed ? 'allowed' : 'bad', seq: wrong.seq, at: wrong.at, wrong }
}

const PROMISES: Partial<Record<JudgedAnswer['verdict'], string>> = {
  lost: 'a confirmed write must survive',
  stale: 'a read must not return an old value',
}

function violationSince({ violations, frame }: Known, from: Micros): (Line & { at: Micros }) | null {
  const found = violations.findLast(({ at, seq }) => at >= from && seq <= frame.seq)
  if (found === undefined) return null
  return {
    text: `A rule is broken: ${found.text.replace(/\.$/, '')} (${found.monitor})`,
    tone: 'bad',
    seq: found.seq,
    at: found.at,
  }
}

/** The scenario's latest words. They give way to a violation, and to important events once the script is over. */
function narration(known: Known, since: readonly EventLine[], violatedAt: Micros | undefined): CaptionWords | null {
  const { scenario, script, fired, frame } = known
  if (scenario === null || scenario.challenge !== null) return null
  const past = fired.filter(({ at }) => at <= frame.moment.at)
  const told = past.findLast(({ index }) => (script[index]?.title ?? script[index]?.say ?? null) !== null)
  const part = told && script[told.index]
  const important = since.findLast(isImportant)
  const hasEnded =
    guideOf(scenario) === null &&
    past.length === script.length &&
    (part?.pause === true || frame.moment.at > scenario.until)
  if (guideOf(scenario) === null) {
    const isOver = hasEnded && ((important?.at ?? 0) > (told?.at ?? 0) || isRead(known, told?.at ?? 0))
    // A built-in script opens with words about its first state, which is gone when it waits for the speaker.
    const isOutdated = frame.awaits !== undefined && scenario.id !== '' && told?.at === 0 && important !== undefined
    if (isOver || isOutdated || (violatedAt ?? -1) > (told?.at ?? 0)) return null
  }
  const { title, say } = part ?? { title: scenario.title, say: scenario.about }
  const seq = (important ?? since.at(-1))?.seq ?? null
  return {
    text: title ?? say ?? '',
    hint: title === null ? '' : (say ?? ''),
    tone: 'plain',
    seq,
    why: part?.why,
    ...(hasEnded && { at: told?.at ?? 0 }),
  }
}

function eventOrStanding(known: Known, since: readonly EventLine[], own: Caption, action: Action | undefined): Line {
  const important = latestImportant(since)
  const request = action === undefined ? null : requestOf(known, action, since, important)
  const held = request?.held ?? lineOf(important)
  const latest = since.at(-1)
  const standing: Line | null =
    own.text === undefined ? null : { text: own.text, tone: 'plain', seq: latest?.seq ?? null }
  const done = lineOf(since.find((story) => story.tone === 'user'))
  const fresh = latest?.tone === 'user' ? done : null
  return (
    held ??
    fresh ??
    standing ??
    request?.waiting ??
    done ??
    lineOf(latest ?? known.stories[lastLineBy(known.stories, known.frame.seq)]) ??
    ALL_NORMAL
  )
}

const ALL_NORMAL: Line = { text: 'All is normal.', tone: 'plain', seq: null }

/** Of a loss and an outcome at the same instant, the loss is told. */
function latestImportant(since: readonly EventLine[]): EventLine | undefined {
  const last = since.findLast(isImportant)
  return since.findLast(({ at, tone }) => at === last?.at && tone === 'bad') ?? last
}

/** The state of the user's request. Its answer holds the caption, unless an important event tells more. */
function requestOf(
  known: Known,
  { command, at }: Action,
  since: readonly EventLine[],
  important: EventLine | undefined,
): { held?: Line; waiting?: Line } | null {
  const {
    lab: { engine },
    operations,
    frame,
  } = known
  if (command.type !== 'invoke') return null
  const asked = operations.findLast(({ client, call }) => client === command.client && call === at)
  if (asked === undefined || asked.callSeq > frame.seq) return null
  const request = engine.operationText(asked.what)
  const what = `You asked: ${request}`
  const seq = asked.returnSeq
  if (seq === null || seq > frame.seq) return { waiting: { text: `${what}. No answer yet`, tone: 'plain', seq: null } }
  if (isRead(known, asked.return ?? Infinity)) return null
  const { text, verdict, write } = engine.outcomeText(asked.outcome)
  // A refusal breaks no promise.
  const tone = verdict === 'ok' ? 'good' : 'allowed'
  if (important !== undefined && (important.seq > seq || tone === 'good')) return null
  // The answer to an accepted write would only repeat the request.
  const answer = write === undefined ? `${what}. Answer: ${text}` : `Done: ${request}`
  return {
    held: { text: since.find((story) => story.seq === seq)?.text ?? answer, tone, seq, at: asked.return ?? undefined },
  }
}

function hintOf(
  known: Known,
  own: Caption,
  line: Line,
  since: readonly EventLine[],
  action: Action | undefined,
): string {
  const { lab, frame, playing, scenario } = known
  if (!playing && action?.at === frame.moment.at && line.tone === 'plain') return PAUSED
  if (line.hint !== undefined) return line.hint
  // A lesson or challenge says what to do.
  if (guideOf(scenario) !== null) return ''
  if (known.hasSuggestion) return factOf(own.hint)
  if (own.hint !== undefined || lab.view.caption !== undefined) return hintText(own.hint)
  const latest = since.at(-1)
  if (action !== undefined && latest?.tone === 'plain' && latest.seq !== line.seq) return asSentence(latest.text)
  const { noun } = lab.view.page ?? {}
  return `Click a ${noun?.one ?? 'server'} to crash, restart or inspect it.`
}

const isRead = ({ readUpTo = -1 }: Known, at: Micros): boolean => at <= readUpTo

const isImportant = ({ tone }: EventLine): boolean => tone === 'good' || tone === 'bad'

function lineOf(story: EventLine | undefined): Line | null {
  if (story === undefined) return null
  return { text: story.text, tone: story.tone === 'user' ? 'plain' : story.tone, seq: story.seq, at: story.at }
}

const asSentence = (text: string): string => (/[.!?…:]”?$/.test(text) ? text : `${text}.`)
