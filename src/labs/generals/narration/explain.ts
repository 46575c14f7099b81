import type { Explainer } from '../../../kit/index.ts'
import type { Generals } from '../types.ts'
import { draw } from './cause/draw.ts'

export const explainer: Explainer<Generals> = { draw }
