import { answerTasks } from '../pool.ts'
import { carryOut } from './orders.ts'

answerTasks(carryOut)
