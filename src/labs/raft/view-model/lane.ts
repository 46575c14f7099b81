import type { LaneStyle, ProcessId, World } from '../../../kit/index.ts'
import { ROLE_NAMES } from '../narration/labels.ts'
import type { Raft } from '../types.ts'
import { serverState } from './observe.ts'
import { termHue } from './term-hue.ts'

/** A leader's lane is bold, a candidate's dashed; the colour is the term. */
export function lane(world: World<Raft>, process: ProcessId): LaneStyle {
  const state = serverState(world, process)
  if (state === null) return { weight: 'thin', hue: null, label: '' }
  const { role, currentTerm } = state
  const weight = role === 'leader' ? 'bold' : role === 'follower' ? 'thin' : 'dashed'
  return { weight, hue: termHue(currentTerm), label: `${ROLE_NAMES[role]} in term ${currentTerm}` }
}
