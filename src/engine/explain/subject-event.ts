import type { Subject } from '../../features/cause/subject.ts'
import { originalOf } from '../../kernel/due.ts'
import type { OperationId, ProcessId } from '../../kernel/types.ts'
import type { AnyEvent, EventLine } from '../messages.ts'
import { wrongAnswersOf } from '../timeline/answers-of.ts'
import type { RunPast } from '../timeline/past.ts'
import type { Timeline } from '../timeline/timeline.ts'

/** The event at which a subject's chain of causes begins. Null for a state that only the lab can explain. */
export function eventOf(timeline: Timeline, subject: Subject, past: RunPast): AnyEvent | null {
  switch (subject.type) {
    case 'event':
    case 'headline':
      return past.event(subject.seq ?? 0)
    case 'operation':
      return past.event(seqOfOperation(timeline, subject.id))
    case 'process': {
      const { world, moment } = timeline
      const stop = world.has(subject.process) ? world.stopOf(subject.process) : 0
      return past.event(stop || lastToldSeq(timeline, moment.at, subject.process))
    }
    case 'moment':
      return past.event(lastToldSeq(timeline, subject.at, subject.of))
    case 'mark':
      return past.at(
        subject.at,
        (event) => event.type === subject.kind && 'process' in event && event.process === subject.process,
      )
    case 'message': {
      const original = originalOf(subject.id)
      const sent = past.at(subject.sentAt, (event) => event.type === 'sent' && event.id === original)
      const isLoss = (event: AnyEvent) => event.type === 'lost' && event.id === subject.id
      return sent && (past.first(sent.seq, timeline.seq, isLoss) ?? sent)
    }
    case 'item':
      return null
  }
}

/** The event that made its answer wrong, or else its answer, or else its start. */
function seqOfOperation(timeline: Timeline, id: OperationId): number {
  const wrong = wrongAnswersOf(timeline).find(({ operation }) => operation === id)
  const record = timeline.chronicle.operation(id)
  const answered = record?.returnSeq ?? Infinity
  return wrong?.seq ?? (answered <= timeline.seq ? answered : (record?.callSeq ?? 0))
}

function lastToldSeq({ chronicle, seq: now }: Timeline, until: number, process: ProcessId | undefined): number {
  const fits = ({ at, seq, about }: EventLine) =>
    at <= until && seq <= now && (process === undefined ? about.length > 0 : about.includes(process))
  return chronicle.stories.findLast(fits)?.seq ?? 0
}
