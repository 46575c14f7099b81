import type { Explainer } from '../../../kit/index.ts'
import type { Raft } from '../types.ts'
import { draw } from './cause/draw.ts'

export const explainer: Explainer<Raft> = { draw }
