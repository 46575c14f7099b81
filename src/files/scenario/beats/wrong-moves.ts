import type { Known } from '../../../features/conditions/condition-names.ts'
import { firstProblem } from '../../shape/first-problem.ts'
import type { Path } from '../../shape/path.ts'
import { conditionProblem } from '../scenario-conditions.ts'
import { defined, done, micros, type Read, refuse, type Refused } from '../scenario-read.ts'
import type { BeatFile } from '../schema/beats.ts'
import type { Said, WrongMove } from '../steps.ts'
import type { RunFile } from './lesson-runs.ts'
import { readOpen } from './beat-open.ts'

/** Reads a run with this script. */
type RunReader = (
  source: RunFile,
  said: readonly Said[],
) => Read<{ scenario: Required<Pick<WrongMove, 'run' | 'script' | 'until'>>; known: Known }>

/** Reads the wrong moves of a beat. `said` is the script of its run, in which the beat stands at `place`. */
export function readWrongMoves(
  { beat, path, wrongRuns }: RunFile['beats'][number],
  { source, said, place }: { source: RunFile; said: readonly Said[]; place: number },
  readRun: RunReader,
): Read<WrongMove[]> {
  const moves: WrongMove[] = []
  for (const [k, move] of (beat.wrong ?? []).entries()) {
    const at = [...path, 'wrong', k]
    const { try: commands, control, label, when = null, delay = '0ms', tell, say = '', why, check = [] } = move
    const own = wrongRuns[k]
    const standIn: Said = {
      part: { ...said[place + 1]?.part, title: undefined, do: commands },
      path: at,
      fields: { do: 'try' },
      standsIn: commands === undefined ? (control ?? '') : true,
    }
    const read = moveProblem(beat, move, at) ?? readRun(own ?? source, own?.before ?? said.with(place + 1, standIn))
    if (!read.ok) return read
    const { scenario, known } = read.value
    const unclear =
      conditionProblem(when, known, [...at, 'when']) ??
      firstProblem(check, (one, i) => conditionProblem(one, known, [...at, 'check', i]))
    if (unclear !== null) return unclear
    const { script, until, run } = scenario
    const open = readOpen(move, { ...known, setup: run.setup }, [...at, 'open'])
    if (!open.ok) return open
    const rest = defined({ open: open.value, why, control, label, run: own && run })
    moves.push({ when, delay: micros(delay), title: tell, words: say, check, script, until, ...rest })
  }
  return done(moves)
}

function moveProblem(task: BeatFile, move: NonNullable<BeatFile['wrong']>[number], path: Path): Refused | null {
  const missing = (what: string) => refuse(path, `expected ${what}, found nothing`)
  if ((move.when ?? move.delay) === undefined)
    return missing('“when” or “delay”, which say where the move is explained')
  if (move.label !== undefined && task.label === undefined) return missing('a “label” for the task’s right move too')
  if (move.label !== undefined && [task, ...(task.wrong ?? [])].some((one) => one !== move && one.label === move.label))
    return refuse([...path, 'label'], `expected different labels, found “${move.label}” twice`)
  if (task.done !== undefined) {
    if (move.run !== undefined) return refuse([...path, 'run'], 'expected none, because this task starts no run')
    return (move.try ?? move.control) === undefined ? missing('“try” or “control”, which make the move') : null
  }
  if (move.try !== undefined) return refuse([...path, 'try'], 'expected the commands in the “script” of its “run”')
  if (move.run === undefined) return missing('“run”, because this task starts a run')
  if (move.run.expect !== undefined) return refuse([...path, 'run', 'expect'], 'expected “check” beside “run” instead')
  if (move.run.question !== undefined) return refuse([...path, 'run', 'question'], 'expected none: the task’s stays')
  return (move.control ?? move.label) === undefined ? missing('“control” or “label”, which make the move') : null
}
