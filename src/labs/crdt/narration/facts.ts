import { defineFacts } from '../../../kit/index.ts'

export const FACT = defineFacts('merged')
