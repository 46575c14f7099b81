import { type Box, column, inset, middleOf } from '../../../../ui/index.ts'
import type { FlowView } from '../../view-model/view-types.ts'
import type { LambdaLayout } from './layout.ts'

export const [BATCH, SPEED] = ['var(--blue)', 'var(--green)']
export const UNREAD = 'var(--dim)'
const ROWS = 6

export type Drawn = { view: FlowView; layout: LambdaLayout }

/** The lines that have arrived, each with the layer that answers for it. */
export function rowsOf({ page, lambda }: FlowView, log: Box) {
  const cells = column(inset(log, 5), ROWS)
  return page
    .filter(({ number }) => number <= Math.max(lambda.sent, lambda.appended))
    .map((line, i) => ({
      ...line,
      box: cells[i] as Box,
      color: line.number <= lambda.batchLines ? BATCH : line.number <= lambda.sent ? SPEED : UNREAD,
    }))
}

export const heightOf = (view: FlowView, log: Box, line: number | undefined): number =>
  middleOf(rowsOf(view, log).find(({ number }) => number === line)?.box ?? log).y
