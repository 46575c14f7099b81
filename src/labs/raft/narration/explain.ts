import type { Explainer } from '../../../kit/index.ts'
import type { Raft } from '../types.ts'
import { draw } from './cause/draw.ts'
import { reasons } from './reasons/reasons.ts'

export const explainer: Explainer<Raft> = { draw, reasons: () => reasons }
