import type { ProcessId } from '../../../kit/index.ts'
import type { Action } from '../types.ts'

export const act = (process: ProcessId, action: Action) => ({ type: 'act', process, action }) as const
