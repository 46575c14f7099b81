import { type Damage, damageOf, NO_DAMAGE } from '../../../contract/run/damage.ts'
import type { PageState } from '../../core/state.ts'

/** The damage up to the moment on screen, of the page's run or of one side of a comparison. */
export const damageNow = ({
  run,
  frame,
  stories,
  violations,
}: Pick<PageState, 'run' | 'frame' | 'stories' | 'violations'>): Damage =>
  run && frame ? damageOf({ commands: run.commands, stories, violations }, frame.seq, frame.moment.at) : NO_DAMAGE
