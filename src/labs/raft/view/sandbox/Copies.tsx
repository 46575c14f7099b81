import { Label } from '../../../../ui/index.ts'
import { plainText, withOwner } from '../../narration/labels.ts'
import type { RaftConfig } from '../../protocol/config.ts'
import { holds, isSaving } from '../../view-model/reach.ts'
import { hasCommand } from '../describe.ts'
import type { Grid } from './grid.ts'
import type { SandboxLayout } from './layout.ts'
import type { LogRow } from './rows.ts'
import type { PartProps } from '../part-props.ts'

type CopiesProps = PartProps<SandboxLayout> & { rows: readonly LogRow[]; grid: Grid }

/** Frames every copy of one entry, and counts them: a committed entry that the leader lacks, or the one that it counts. */
export function Copies({ view: { servers, leader: id }, world, layout, rows, grid }: CopiesProps) {
  const leader = servers.find((one) => one.id === id)
  if (leader?.status !== 'up') return null
  const { recent, term } = leader
  const lost = servers
    .flatMap((one) => one.recent)
    .find((entry) => entry.committed && recent.some((own) => own.index === entry.index && own.term !== entry.term))
  const countsOld = (world.config as RaftConfig).mistakes.commitEarlierTerms
  const old = countsOld ? recent.findLast((one) => one.term < term && hasCommand(one.kind)) : undefined
  const entry = lost ?? old ?? recent.at(-1)
  const row = rows.find(({ index }) => index === entry?.index)
  if (entry === undefined || row === undefined) return null
  const columns = servers.flatMap((one) =>
    holds(one, entry) && !isSaving(one, entry) ? (layout.spots.get(one.id)?.x ?? []) : [],
  )
  const name = entry.kind === 'noop' ? `“term ${entry.term} begins”` : withOwner(entry.client, plainText(entry.text))
  const count = `${columns.length} of ${servers.length}`
  const [verdict, color] = lost
    ? ['✕ committed, then erased', 'var(--bad)']
    : entry.committed
      ? ['✓ committed', 'var(--ok)']
      : ['not committed', 'var(--ink)']
  const { step, rowStep, paper, foot } = grid
  const size = Math.max(14, Math.min(24, foot * 0.5))
  const frame = { y: row.y, height: row.height, rx: 10, style: { fill: 'none', stroke: color, strokeWidth: 3.5 } }
  return (
    <g data-stage-part="copies" transform={`translate(0 ${layout.bands.logs.y})`}>
      {(lost ? [] : columns).map((column) => (
        <rect key={column} x={column - paper / 2} width={paper} {...frame} />
      ))}
      <Label
        className="raft-outlined"
        text={[`${name} is in ${count} logs: ${verdict}`, `${count} logs: ${verdict}`]}
        x={layout.sizes.first + (step * (servers.length - 1)) / 2}
        y={grid.most * rowStep + foot / 2}
        width={step * servers.length - 8}
        weight={700}
        {...{ size, color }}
      />
    </g>
  )
}
