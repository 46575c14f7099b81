import { defineFacts } from '../../../kit/index.ts'

export const FACT = defineFacts('suspected', 'declared', 'refuted', 'joined', 'reconnected')
