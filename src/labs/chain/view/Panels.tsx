import { useState } from 'react'
import { percent } from '../../../kit/index.ts'
import { type Column, DataTable, type LabProps, Section } from '../../../ui/index.ts'
import { overtakes } from '../studies/odds.ts'
import type { ChainView, NodeView } from '../view-model/view-types.ts'

export function MinersPanel({ view: { nodes, counted } }: LabProps<ChainView>) {
  const columns: Column<NodeView>[] = [
    { title: 'Node', cell: ({ id }) => id },
    { title: 'Power', cell: ({ share }) => percent(share) },
    { title: 'Blocks', cell: ({ earned }) => percent(earned / Math.max(1, counted)) },
    { title: 'Height', cell: ({ height }) => height },
    { title: 'Difficulty', cell: ({ difficulty }) => difficulty.toFixed(2) },
    { title: 'Mempool', cell: ({ mempool }) => mempool },
  ]
  return (
    <Section title={`Hash power, and share of the last ${counted} blocks`}>
      <DataTable columns={columns} rows={nodes} dense />
    </Section>
  )
}

const DEPTHS = [1, 2, 3, 6, 10, 20, 50, 100]

export function OddsPanel({ view }: LabProps<ChainView>) {
  const [power, setPower] = useState(view.config.power || 30)
  const column = (title: string, kind: 'ahead' | 'level' | 'nakamoto'): Column<number> => ({
    title,
    cell: (depth) => percent(overtakes(power / 100, depth)[kind], 3),
  })
  const columns: Column<number>[] = [
    { title: 'Confirmations', cell: (depth) => depth },
    column('Gets ahead', 'ahead'),
    column('Draws level', 'level'),
    column('Nakamoto', 'nakamoto'),
  ]
  return (
    <Section title="How many confirmations are enough?">
      <label>
        Attacker’s hash power: {power} %{' '}
        <input type="range" min={1} max={90} value={power} onChange={({ target }) => setPower(Number(target.value))} />
      </label>
      <DataTable columns={columns} rows={DEPTHS} dense />
      <p>
        Nodes keep the first of two equal branches, so the attacker must get ahead. The white paper approximates the
        odds of drawing level.
      </p>
    </Section>
  )
}
