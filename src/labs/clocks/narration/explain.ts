import type { Explainer } from '../../../kit/index.ts'
import type { Clocks } from '../types.ts'
import { draw } from './cause/draw.ts'

export const explainer: Explainer<Clocks> = { draw }
