import { balance } from './balance.ts'
import { oldReads } from './old-reads.ts'

export const surveys = [balance, oldReads]
