import type { Host } from '../../engine/script/run-scenario.ts'
import { trustPrograms } from '../program/labs.ts'
import { carryOutForProgram, type ProgramAnswer, type ProgramOrder } from '../program/orders.ts'
import { type FileAnswer, type FileOrder, runFile } from './run-file.ts'

/** One piece of a check, as plain data for a child process. */
export type Order = FileOrder | ProgramOrder

export type AnswerTo<One extends Order> = One extends FileOrder ? FileAnswer : ProgramAnswer

export function carryOut(order: Order, host: Host = {}): Promise<AnswerTo<Order>> {
  trustPrograms(order.isTrusted)
  return 'submission' in order ? carryOutForProgram(order) : runFile(order, host)
}
