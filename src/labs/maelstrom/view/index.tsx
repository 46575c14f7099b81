import { formatInstant, who, tryThis } from '../../../kit/index.ts'
import { type Caption, type Column, DataTable, type LabProps, type LabView, Section } from '../../../ui/index.ts'
import { isByHand } from '../view-model/controls.ts'
import type { LineView, MaelstromView } from '../view-model/view-types.ts'
import { MaelstromStage, shownNode } from './MaelstromStage.tsx'
import './maelstrom.css'

export const view: LabView<MaelstromView> = {
  Stage: MaelstromStage,
  caption,
  panels: [{ id: 'output', title: 'Messages and log', Component: Output }],
  actions: async () => () => [],
  page: { noun: { one: 'node', many: 'nodes' }, without: ['workload'] },
  describe: (_view, world, id) =>
    `${who(id)}, ${world.processes.find((process) => process.id === id)?.status ?? 'unknown'}`,
}

function caption(shown: MaelstromView): Caption {
  const { nodes } = shown
  if (isByHand(shown)) return { hint: 'You play the programs. Can n2 read an old sum after it has caught up?' }
  if (nodes.some(({ lines }) => lines.some(({ way }) => way === 'to')))
    return { hint: 'Click a node to see its last messages and its log.' }
  return {
    text: 'Programs run on the command line. This page shows their recordings.',
    hint: tryThis('netsplit maelstrom -w echo --bin ./your-program --open'),
  }
}

const COLUMNS: readonly Column<LineView & { place: number }>[] = [
  { title: 'At', cell: ({ at }) => formatInstant(at) },
  { title: 'Peer', cell: ({ way, peer }) => `${way} ${peer}` },
  { title: 'Body', cell: ({ body }) => <code className="maelstrom-text">{body}</code> },
]

function Output({ view, selected }: LabProps<MaelstromView>) {
  const node = shownNode(view, selected)
  if (node === undefined) return null
  const rows = node.lines.map((line, place) => ({ ...line, place }))
  return (
    <Section title={`Last messages of ${node.id}`}>
      <DataTable columns={COLUMNS} rows={rows} />
      <h3 className="section-title">Last log lines of {node.id}</h3>
      <p className="maelstrom-text">{node.log.length === 0 ? 'None yet.' : node.log.join('\n')}</p>
    </Section>
  )
}
