import { defineFacts } from '../../../kit/index.ts'

export const FACT = defineFacts('expelled')
