import type { Explainer } from '../../../kit/index.ts'
import type { Broadcast } from '../types.ts'
import { draw } from './cause/draw.ts'

export const explainer: Explainer<Broadcast> = { draw }
