import { answerTasks } from '../pool.ts'
import { playBatch } from './batches.ts'

answerTasks(playBatch)
