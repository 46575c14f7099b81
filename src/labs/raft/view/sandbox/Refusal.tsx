import { hueColor, Label } from '../../../../ui/index.ts'
import { entryText } from '../../narration/labels.ts'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'
import { hasCommand } from '../describe.ts'
import type { Grid } from './grid.ts'
import { cellWords, type LogRow, refusalIn } from './rows.ts'

interface Props {
  view: RaftView
  server: ServerView
  rows: readonly LogRow[]
  grid: Grid
  /** Where the rows begin. */
  top: number
}

/** A failed consistency check, in the follower's log: the gap or the entry that differs, and the entry that did not fit. */
export function Refusal({ view, server, rows, grid, top }: Props) {
  const refusal = refusalIn(server, view, rows)
  if (refusal === null) return null
  const { misfit, isGap, refused } = refusal
  const { width } = grid.cell
  const frame = (height: number) => ({ x: -width / 2, y: 1 - height / 2, width, height: height - 2, rx: 7 })
  return (
    <g fill="none" strokeWidth={2} pointerEvents="none" data-refusal={server.id} aria-hidden="true">
      <g transform={`translate(0 ${top + misfit.y + misfit.height / 2})`}>
        <rect {...frame(misfit.height)} stroke="var(--bad)" strokeDasharray={isGap ? '5 4' : undefined} />
        {isGap && <Label text={['missing', 'gap']} width={width - 4} size={14} weight={700} color="var(--bad)" />}
      </g>
      {refused && (
        <g transform={`translate(2 ${top + refused.row.y + refused.row.height / 2 + 1}) rotate(-2)`}>
          <rect {...frame(refused.row.height)} style={{ fill: 'var(--panel)', stroke: hueColor(refused.entry.hue) }} />
          <Label text={crossedWords(refused.entry, width)} width={width - 4} size={14} weight={620} />
        </g>
      )}
    </g>
  )
}

function crossedWords({ kind, text, term }: ServerView['recent'][number], width: number): string[] {
  const words = hasCommand(kind) ? cellWords(entryText(text), kind === 'read', width) : [`term ${term}`, `t${term}`]
  return words.map((one) => `✕ ${one}`)
}
