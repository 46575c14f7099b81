import type { Fault } from '../../../kit/index.ts'
import type { Action } from '../types.ts'
import type { FlowView } from './view-types.ts'

const FULL_SPEED: Action = { type: 'throttle', factor: 1 }

export const slowWorkers = ({ machines }: FlowView): Fault[] =>
  machines
    .filter(({ slowdown, status }) => slowdown > 1 && status === 'up')
    .map(({ id, slowdown }) => ({
      id: `throttle ${id}`,
      kind: 'slow',
      label: `${id}’s tasks ${slowdown}× slower`,
      clause: `${id} runs tasks ${slowdown} times slower`,
      about: [id],
      undo: [{ type: 'act', process: id, action: FULL_SPEED }],
    }))
