import type { Explainer } from '../../../kit/index.ts'
import type { Gossip } from '../types.ts'
import { draw } from './cause/draw.ts'

export const explainer: Explainer<Gossip> = { draw }
