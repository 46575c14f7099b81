import { lostWritesOf } from '../../../contract/outcome/lost-writes.ts'
import { type Damage, damageOf, NO_DAMAGE } from '../../../contract/run/damage.ts'
import type { PageState } from '../../core/state.ts'

type Known = Pick<PageState, 'lab' | 'run' | 'frame' | 'stories' | 'violations' | 'operations'>

/** The damage up to the moment on screen, of the page's run or of one side of a comparison. */
export function damageNow({ lab, run, frame, stories, violations, operations }: Known): Damage {
  if (lab === null || frame === null || run?.lab !== lab.engine.id) return NO_DAMAGE
  const { seq, watched, view, moment } = frame
  const wrongAnswers = watched.flatMap((one) => one.wrongAnswers ?? [])
  const lost = lostWritesOf(lab.engine, { seq, operations, violations, stories, wrongAnswers }, () => view)
  return damageOf({ commands: run.commands, stories, violations, lost }, seq, moment.at)
}
