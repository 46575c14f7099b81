import { detection } from './detection.ts'
import { rounds } from './rounds.ts'

export const surveys = [rounds, detection]
