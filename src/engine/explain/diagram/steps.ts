import { type CauseStep, MOST_STEPS } from '../../../features/cause/diagram.ts'
import type { Draft, DraftMark } from './draft.ts'
import type { Recording } from './recording.ts'

type Told = Pick<DraftMark, 'event' | 'tell' | 'mistake'>

/** The marks in the order of time. Marks at one place become one. */
export function joinMarks(recording: Recording, marks: readonly DraftMark[]): DraftMark[] {
  const all: DraftMark[] = []
  for (const mark of marks) {
    const same = all.find(({ on, event }) => on === mark.on && recording.isSameStep(event, mark.event))
    if (same === undefined) all.push({ ...mark })
    else Object.assign(same, joined(same, mark))
  }
  return all.toSorted((a, b) => a.event.seq - b.event.seq)
}

function joined(first: DraftMark, second: DraftMark): Partial<DraftMark> {
  const main = second.verdict || first.label === '' ? second : first
  return {
    label: main.label,
    verdict: main.verdict,
    shows: main.shows ?? first.shows ?? second.shows ?? [],
    tell: [...new Set([first.tell, second.tell])].filter(Boolean).join(' ') || undefined,
    mistake: first.mistake ?? second.mistake,
  }
}

/** Those that get a number. Of too many, the first has the cause and the last the result, and a mistake always stays. */
export function numbered<One extends Told>(all: readonly One[]): One[] {
  const told = all.filter(({ tell }) => tell !== undefined)
  const preferred = [told.at(-1), told.findLast(({ mistake }) => mistake), told[0], told.at(-2), told[1], told.at(-3)]
  const kept = [...new Set(preferred)].filter((one) => one !== undefined).slice(0, MOST_STEPS)
  return told.filter((one) => kept.includes(one))
}

export const stepOf = (recording: Recording, { tell = '', event, mistake }: Told): CauseStep => ({
  text: tell,
  when: recording.instantOf(event),
  ...(mistake !== undefined && { mistake }),
})

/** The steps of a draft that is not drawn. */
export function sentencesOf(recording: Recording, { marks, sentences }: Draft): CauseStep[] {
  const all = [...joinMarks(recording, marks), ...sentences].toSorted((a, b) => a.event.seq - b.event.seq)
  return numbered<Told>(all).map((one) => stepOf(recording, one))
}
