import type { Path } from '../../shape/path.ts'
import { refuse, type Refused } from '../scenario-read.ts'
import type { BeatFile } from '../schema/beats.ts'

const COMMON = [
  'say',
  'why',
  'notes',
  'run',
  'at',
  'when',
  'delay',
  'before',
  'stage',
  'cut',
  'open',
  'check',
  'speed',
  'then',
] as const
const TOLD = [...COMMON, 'after', 'next'] as const

/** The fields that each kind of beat may have. */
const FIELDS = {
  tell: [...TOLD, 'cases', 'suggest'],
  ask: [...TOLD, 'choices', 'among', 'right', 'answer'],
  reveal: [...TOLD, 'cases', 'suggest'],
  do: [
    ...COMMON,
    'done',
    'showMe',
    'control',
    'also',
    'actions',
    'wait',
    'meanwhile',
    'wrong',
    'label',
    'during',
    'hint',
  ],
  story: ['runs', 'stage', 'next', 'after', 'then'],
} as const satisfies Record<string, readonly (keyof BeatFile)[]>

/** A beat about one lab or two. */
type AnyBeat = { [Field in keyof BeatFile]?: unknown }

type Kind = keyof typeof FIELDS
const KINDS = Object.keys(FIELDS) as Kind[]

/** The kind of a beat that has passed `beatsProblem`. */
export const kindOf = (beat: AnyBeat): Kind => KINDS.find((kind) => beat[kind] !== undefined) ?? 'tell'

/** Checks that each beat has the fields of its kind, and that each question has its answer. */
export function beatsProblem(beats: readonly AnyBeat[]): Refused | null {
  let open: number | null = null
  for (const [i, beat] of beats.entries()) {
    const path = ['beats', i]
    const problem = fieldsProblem(beat, path) ?? taskProblem(beat, beats[i + 1], path)
    if (problem !== null) return problem
    if (beat.reveal !== undefined && open === null) return refuse(path, 'expected an “ask” beat before it, found none')
    if (beat.ask !== undefined && open !== null) break
    open = beat.ask !== undefined ? i : beat.reveal === undefined ? open : null
  }
  return open === null
    ? null
    : refuse(['beats', open], 'expected a “reveal” beat before the next question or the end, found none')
}

/** The index of the beat that answers a question. An included story in between answers its own questions. */
export function revealOf(beats: readonly { beat: AnyBeat }[], asked: number): number {
  let open = 0
  return beats.findIndex(({ beat }, i) => {
    if (i >= asked) open += Number(beat.ask !== undefined) - Number(beat.reveal !== undefined)
    return i > asked && open === 0
  })
}

function fieldsProblem(beat: AnyBeat, path: Path): Refused | null {
  const kinds = KINDS.filter((kind) => beat[kind] !== undefined)
  if (kinds.length !== 1)
    return refuse(path, `expected exactly one of ${KINDS.join(', ')}, found ${kinds.join(' and ') || 'none'}`)
  const kind = kindOf(beat)
  const allowed: readonly string[] = FIELDS[kind]
  const stray = Object.keys(beat).find((field) => field !== kind && !allowed.includes(field))
  if (stray === undefined) return null
  return refuse([...path, stray], `expected a field of a “${kind}” beat (${allowed.join(', ')}), found “${stray}”`)
}

function taskProblem(beat: AnyBeat, next: AnyBeat | undefined, path: Path): Refused | null {
  if (beat.do === undefined) return null
  if (next === undefined) return refuse(path, 'expected a beat after it that shows the result, found none')
  if (beat.cut !== undefined) return cutTaskProblem(beat, next, path)
  // Such a control starts a new run, which is the next beat's.
  const startsRun = (beat.control ?? beat.label) !== undefined && next.run !== undefined
  if (startsRun && (beat.done ?? beat.showMe ?? beat.during) === undefined) return null
  if (beat.done === undefined) return refuse(path, 'expected “done”, the condition that ends the task, found nothing')
  if ((beat.showMe ?? beat.control) === undefined)
    return refuse(path, 'expected “control” or “showMe”, which do the task for the reader, found neither')
  if (next.run === undefined && next.story === undefined) return null
  return refuse(path, 'expected a beat after it that shows the result, found a fresh run')
}

/** The reader moves a line, and gives the run no command. */
function cutTaskProblem(beat: AnyBeat, next: AnyBeat, path: Path): Refused | null {
  const stray = FIELDS.do.slice(COMMON.length).find((field) => beat[field] !== undefined)
  if (stray !== undefined) return refuse([...path, stray], 'expected none, because “cut” has the goal of this task')
  const goesOn = next.cut !== undefined && next.run === undefined && !Object.hasOwn(next.cut as object, 'at')
  return goesOn ? null : refuse(path, 'expected a beat after it that shows the result with “cut: {}”, found another')
}

/** Only a story suggests a control at its end, and only a lesson has a recap. */
export function endingProblem(file: {
  beats?: readonly AnyBeat[] | undefined
  ending?: string | undefined
  recap?: unknown
}): Refused | null {
  const { beats, ending, recap } = file
  if (beats === undefined)
    return ending === undefined ? null : refuse(['ending'], 'expected beats before an ending, found none')
  if (ending === 'free-play' && recap !== undefined)
    return refuse(['recap'], 'expected a recap or “ending: free-play”, found both')
  const i = beats.findIndex(({ suggest }) => suggest !== undefined)
  return i < 0 || (ending === 'free-play' && i === beats.length - 1)
    ? null
    : refuse(['beats', i, 'suggest'], 'expected it only in the last beat of a story; elsewhere, write a “do” beat')
}
