import { type JudgedAnswer, listOf, nameIds, type ProcessId, subjects, who, whoAll } from '../../../../kit/index.ts'
import {
  durationOf,
  type Speech,
  type Speeches,
  useMarkedFaults,
  usePicture,
  useSpeeches,
} from '../../../../ui/index.ts'
import type { Operation, Outcome } from '../../protocol/operations.ts'
import { isOverwritten } from '../../view-model/focus.ts'
import type { ClientView, RingLabView } from '../../view-model/view-types.ts'

interface Unseen {
  /** A fault that we can see and the client cannot, in wordings from long to short. */
  unseen?: { text: readonly string[]; color: string }
}

export type Words = Speech & Unseen

type Answer = JudgedAnswer & { what: Operation; outcome: Outcome }

const UNSEEN: Readonly<Record<string, readonly string[]>> = {
  lost: ['⚠ lost, with no error', '⚠ lost'],
  stale: ['⚠ a stale read', '⚠ stale'],
}

/**
 * The words of the ring's clients. With `namesSource`, a stale read says which servers had the old value. With
 * `timesStories`, an answer has its time outside free play too.
 */
export function useWords(
  view: RingLabView,
  { namesSource = false, timesStories = false } = {},
): Speeches<ClientView, Unseen> {
  const isFree = useMarkedFaults() !== null
  const isLesson = usePicture() !== undefined
  return useSpeeches<ClientView, Unseen>({
    isTimed: isFree || timesStories,
    request: ({ id, asking }) =>
      asking && { ...requestOf(asking.what, asking.server), color: 'var(--dim)', subject: subjects.process(id) },
    answer(judged, { receipt }, usual) {
      const answer = judged as Answer
      const { verdict, operation, what } = answer
      if (verdict !== 'lost' && isOvertaken(answer, view)) return null
      const told = { ...usual, ...answerOf(answer), subject: subjects.request({ id: operation }) }
      if (verdict === 'right')
        // A client is not told of a later write.
        return what.type === 'put' && !isLesson && isOverwritten(view, answer)
          ? { title: [`Saved ${what.value}`], text: ['since overwritten'], color: 'var(--dim)', mood: 'calm' }
          : told
      const unseen = isLesson && operation === receipt?.operation && UNSEEN[verdict]
      if (unseen) return withUnseen(told, answer, unseen)
      const title = [...usual.title, ...shortOf(answer)]
      const reason =
        verdict === 'stale' ? staleText(answer, namesSource, isLesson) : failureText(answer, receipt?.isReply)
      const words = { ...usual, title, ...(reason && { text: reason }), ...failureOf(answer) }
      // A loss comes after the answer, so the answer's time would mislead.
      return isFree && verdict !== 'lost' ? withTime(words, durationOf(answer)) : words
    },
  })
}

const list = (ids: readonly string[]): string => listOf(whoAll(ids), { max: 3 })

/** In a narrow bubble the reason gives way to the time, because the caption gives it too. */
const withTime = (words: Speech, time: string): Speech => ({
  ...words,
  text: [...words.text.map((reason) => `${reason}, ${time}`), `after ${time}`, time],
  took: `after ${time}`,
})

function staleText({ outcome, note }: Answer, namesSource: boolean, isLesson: boolean): string[] | null {
  if (outcome.type !== 'read') return null
  const isEmpty = outcome.values.length === 0
  // In the past tense, because a read repair may have replaced the value on the stage by now.
  const had = `${list(outcome.from)} had ${isEmpty ? 'nothing' : 'that'}`
  if (namesSource) return [`${had} when asked`, `${had} then`, 'out of date']
  // It names no writer, because the missed value may be one that the page has prepared.
  if (isEmpty && !isLesson) return ['it had a value', 'out of date']
  return note === '' ? null : [note, 'out of date']
}

function failureText({ verdict, what }: Answer, isReply = false): string[] | null {
  if (verdict !== 'unknown' && !(verdict === 'refused' && what.type === 'get')) return null
  return [isReply ? `too few ${what.type === 'get' ? 'answered' : 'confirmed'}` : 'no reply in time']
}

/** A lost write looks like a success to its client. A wrong read disappoints, and an empty one needs no badge. */
function withUnseen(told: Speech, { outcome }: Answer, text: readonly string[]): Words {
  const unseen = { text, color: told.color ?? 'var(--warn)' }
  if (outcome.type !== 'read') return { ...told, color: 'var(--ok)', mood: 'happy', unseen }
  const [title = '', ...short] = told.title
  return outcome.values.length === 0
    ? { ...told, title: ['Nothing on record', ...short] }
    : { ...told, title: [title.replace('✓ ', ''), ...short], unseen }
}

/** A later write of the key by somebody else makes an answer history. */
const isOvertaken = ({ what, at, outcome }: Answer, { clients }: RingLabView): boolean =>
  outcome.type !== 'written' &&
  'key' in what &&
  clients.some(
    ({ written }) => written !== null && written.at > at && 'key' in written.what && written.what.key === what.key,
  )

function requestOf(what: Operation, server: ProcessId): Pick<Speech, 'title' | 'text'> {
  if (what.type === 'find') return { title: [`Who likes ${what.value}?`], text: ['waiting for answers'] }
  const title = { get: `Read ${what.key}`, delete: `Delete ${what.key}`, put: `Write ${'value' in what && what.value}` }
  return { title: [title[what.type]], text: [`waiting for ${who(server)}`] }
}

function answerOf({ what, outcome }: Answer): Pick<Speech, 'title' | 'text'> {
  switch (outcome.type) {
    case 'read':
      return {
        title: [`✓ Got ${outcome.values.join(' and ') || 'nothing'}`, outcome.values.join(', ') || 'nothing'],
        text: [`${list(outcome.from)} answered`, `${outcome.from.length} answered`],
      }
    case 'written':
      return {
        title: [what.type === 'put' ? `✓ Saved ${what.value}` : '✓ Deleted', '✓ Saved'],
        text: [`${list(outcome.acks)} confirmed`, `${outcome.acks.length} confirmed`],
      }
    case 'found':
      return { title: [`✓ Found ${outcome.keys.length}`], text: [`asked ${list(outcome.from)}`] }
    default:
      return { title: ['No answer'], text: [nameIds(outcome.why)] }
  }
}

function failureOf({ outcome, what }: Answer) {
  if (outcome.type !== 'failed') return null
  if (!outcome.unavailable) return what.type === 'get' && { title: ['Timed out'] }
  return { title: ['Unavailable'], text: [what.type === 'get' ? 'too few are up' : 'nothing written'] }
}

function shortOf({ verdict, what, outcome }: Answer): string[] {
  if (verdict === 'unknown' && what.type === 'put') return ['Saved?']
  if (verdict === 'lost' && what.type === 'put') return [`Lost: ${what.value}`]
  return verdict === 'stale' && outcome.type === 'read' ? [`Old: ${outcome.values.join(', ') || 'none'}`] : []
}
