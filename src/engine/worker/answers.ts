import { inReport, namerOf } from '../../features/narration/namer.ts'
import { withNames } from '../../base/names.ts'
import { SECOND } from '../../base/units.ts'
import type { RunOutcome } from '../../features/outcome/result.ts'
import type { Answer, Question, TestQuestion } from '../messages.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { traceOf } from '../explain/trace.ts'

/** Questions that are answered without moving the timeline. */
type PlainQuestion =
  | TestQuestion
  | Extract<
      Question,
      { type: 'fingerprint' | 'overview' | 'trace' | 'outcome' | 'why' | 'questions' | 'message' | 'bytes' }
    >

/** Answers at once, or returns a promise if code has to load first. */
export function answerPlain(timeline: Timeline, question: PlainQuestion): Answer | Promise<Answer> {
  switch (question.type) {
    case 'fingerprint':
      return { type: 'fingerprint', fingerprint: timeline.fingerprint() }
    case 'overview':
      return { type: 'overview', overview: timeline.overview(question.from, question.to, question.columns) }
    case 'trace':
      return { type: 'trace', events: traceOf(timeline, question.from, Math.min(question.to, timeline.reached)) }
    case 'outcome':
      return outcome(timeline)
    case 'why':
    case 'questions':
      return import('./why-answers.ts').then(({ answerWhy }) => answerWhy(timeline, question))
    case 'message':
      return contents(timeline, question)
    case 'bytes':
      return bytes(timeline, question)
    default:
      return import('./test-answers.ts').then(({ answerTest }) => answerTest(timeline, question))
  }
}

/** The page asks often, so only the first question about a lab waits for code. */
const outcomeReaders = new WeakMap<object, (timeline: Timeline) => RunOutcome>()

function outcome(timeline: Timeline): Answer | Promise<Answer> {
  const read = outcomeReaders.get(timeline.lab)
  if (read !== undefined) return { type: 'outcome', outcome: read(timeline) }
  return import('../outcome/outcome.ts').then(async ({ loadOutcomeParts, outcomeOf }) => {
    const parts = await loadOutcomeParts(timeline.lab)
    outcomeReaders.set(timeline.lab, (one) => outcomeOf(one, parts))
    return outcome(timeline)
  })
}

async function contents({ lab, world }: Timeline, { id }: Extract<Question, { type: 'message' }>): Promise<Answer> {
  const { readMessage } = await import('../../features/narration/contents.ts')
  const message = withNames(namerOf(lab, world), () => readMessage(lab, world, id))
  const speech = await lab.speech?.()
  return {
    type: 'message',
    message: message && { ...message, says: inReport(world, () => speech?.says(message.message)) },
  }
}

/** Counting the traffic of a larger cluster would take too long. */
const MOST_COUNTED = 120

async function bytes(timeline: Timeline, { id }: Extract<Question, { type: 'bytes' }>): Promise<Answer> {
  const { messageBytes } = await import('../../wire/inspect/message-bytes.ts')
  const wire = (await timeline.lab.wire?.()) ?? null
  const { lab, world } = timeline
  const isCounted = wire !== null && world.now >= SECOND && world.processes.length <= MOST_COUNTED
  const events = isCounted ? traceOf(timeline, world.now - SECOND, world.now) : null
  const recent = events?.flatMap((event) => (event.type === 'sent' ? [event.message] : [])) ?? null
  return { type: 'bytes', bytes: messageBytes(lab, wire, world, id, recent) }
}
