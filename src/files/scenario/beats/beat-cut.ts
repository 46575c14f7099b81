import type { ProcessSetup } from '../../../kernel/types.ts'
import type { CutBeat } from '../../../contract/cuts/cut-beat.ts'
import type { Path } from '../../shape/path.ts'
import { defined, done, type Read, refuse } from '../scenario-read.ts'
import type { BeatFile } from '../schema/beats.ts'

/** Reads a beat's `cut`. Without `at`, it goes on from the cut of the beat `before`. */
export function readCut(
  { cut: said, do: task }: BeatFile,
  before: CutBeat | undefined,
  processes: readonly ProcessSetup[],
  path: Path,
): Read<CutBeat | undefined> {
  if (said === undefined) return done(undefined)
  const { at, is, goal, showMe, fixed = [] } = said
  for (const [field, value] of Object.entries({ goal, showMe })) {
    if (task !== undefined && value === undefined)
      return refuse(path, `expected “${field}”, because this is a task, found nothing`)
    if (task === undefined && value !== undefined)
      return refuse([...path, field], 'expected it only in a “do” beat, found it in another')
  }
  const ids = processes.map(({ id }) => id)
  for (const [field, value] of Object.entries({ at, showMe, fixed })) {
    const named = Array.isArray(value) ? value : typeof value === 'object' ? Object.keys(value) : []
    const wrong = named.find((id) => !ids.includes(id))
    if (wrong !== undefined)
      return refuse([...path, field], `expected one of ${ids.slice(0, 12).join(', ')}, found “${wrong}”`)
  }
  const left = before === undefined ? [] : before.at.concat(before.showMe ?? [])
  const continues = at === undefined && before !== undefined
  return done({ at: at === undefined ? left : [at], continues, fixed, ...defined({ is, goal, showMe }) })
}
