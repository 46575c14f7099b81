import type { Explainer } from '../../../kit/index.ts'
import type { Gossip } from '../types.ts'
import { draw } from './cause/draw.ts'
import { reasons } from './reasons/reasons.ts'

export const explainer: Explainer<Gossip> = { draw, reasons: () => reasons }
