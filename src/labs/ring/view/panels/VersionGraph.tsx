import { listOf, who } from '../../../../kit/index.ts'
import { Arrow, curved, DataTable, Label, type Point, Section } from '../../../../ui/index.ts'
import { isLater, stampText } from '../../protocol/store/versions.ts'
import type { KeyView, RingLabView } from '../../view-model/view-types.ts'
import { clockText, type Order, standingOf } from '../../view-model/standing.ts'
import { CopyBadge } from './CopyBadge.tsx'
import { versionGraph, type VersionNode } from './version-graph.ts'
import { ownVectorText, writeOf } from '../../view-model/vectors.ts'

const WIDTH = 156
const STEP = 180
const ROW = 56
const NEWEST = { fill: 'color-mix(in srgb, var(--ok) 16%, var(--panel))', stroke: 'var(--ok)' }
const SUPERSEDED = { fill: 'var(--panel)', stroke: 'var(--bad)', strokeDasharray: '4 3' }

/** The versions of one key as a small graph, and below it what each replica holds, with its version vector. */
export function VersionGraph({ view, entry }: { view: RingLabView; entry: KeyView }) {
  const nodes = versionGraph(entry)
  const spots = spotsOf(nodes)
  const labelOf = ({ version }: VersionNode) =>
    view.lastWrite ? stampText(version) : ownVectorText(writeOf(entry, version))
  const title = `Versions of ${entry.key}`
  const width = Math.max(0, ...nodes.map(({ depth }) => depth)) * STEP + WIDTH + 4
  const height = Math.max(0, ...[...spots.values()].map(({ y }) => y)) + ROW
  return (
    <Section className="ring-versions" label={title} title={`${title} on its replicas`}>
      {nodes.length > 0 && (
        <svg viewBox={`-2 -2 ${width} ${height}`} style={{ width }} role="img" aria-label={wordsOf(nodes, view)}>
          {nodes.flatMap((node) =>
            node.after.map((later) => (
              <Edge key={`${node.dot} ${later}`} from={spots.get(node.dot)} to={spots.get(later)} />
            )),
          )}
          {nodes.map((node) => (
            <Node key={node.dot} node={node} label={labelOf(node)} at={spots.get(node.dot) ?? { x: 0, y: 0 }} />
          ))}
        </svg>
      )}
      <p className="ring-says">{wordsOf(nodes, view)}</p>
      <p className="ring-caption">
        A dot names one write: {who('n1')}:2 is the second write of this key that {who('n1')} coordinated. A value’s
        vector is its dot, together with all that its writer had seen. A replica’s vector has the larger of each entry.
      </p>
      <Replicas view={view} entry={entry} />
    </Section>
  )
}

/** Each copy of the key, and each owner that lacks one. */
function Replicas({ view, entry }: { view: RingLabView; entry: KeyView }) {
  const missing = [...new Set(entry.owners)]
    .filter((id) => standingOf(entry, id, view) === 'missing')
    .map((server) => ({ server, hintFor: null, versions: null }))
  return (
    <DataTable
      columns={[
        { title: 'Replica', cell: ({ server, hintFor }) => <CopyBadge {...{ view, entry, server, hintFor }} /> },
        { title: 'Version vector', cell: ({ versions }) => (versions ? clockText(versions) : '–'), mono: true },
      ]}
      rows={[...entry.copies, ...missing]}
    />
  )
}

function spotsOf(nodes: readonly VersionNode[]): Map<string, Point> {
  const rowOf = (node: VersionNode) => nodes.filter(({ depth }) => depth === node.depth).indexOf(node)
  return new Map(nodes.map((node) => [node.dot, { x: node.depth * STEP, y: rowOf(node) * ROW }]))
}

const Node = ({ node: { value, after, dot }, label, at }: { node: VersionNode; label: string; at: Point }) => (
  <g className="drawing" transform={`translate(${at.x} ${at.y})`}>
    <rect width={WIDTH} height={44} rx={5} strokeWidth={1.4} {...(after.length > 0 ? SUPERSEDED : NEWEST)} />
    <Label text={value ?? '† deleted'} x={8} y={13} anchor="start" width={WIDTH - 16} weight={700} />
    <Label text={[label, `dot ${dot}`]} x={8} y={32} anchor="start" width={WIDTH - 12} size={14} />
  </g>
)

function Edge({ from, to }: { from: Point | undefined; to: Point | undefined }) {
  if (from === undefined || to === undefined) return null
  const a = { x: from.x + WIDTH, y: from.y + 22 }
  const b = { x: to.x - 2, y: to.y + 22 }
  return <Arrow route={curved(a, b)} width={1.4} />
}

const lastOf = (nodes: readonly VersionNode[], order: Order): VersionNode =>
  nodes.reduce((a, b) => (isLater(b.version, a.version, order) ? b : a))

function wordsOf(nodes: readonly VersionNode[], order: Order): string {
  if (nodes.length === 0) return 'No replica holds a version of it.'
  const newest = nodes.filter(({ after }) => after.length === 0)
  const old = nodes.filter(({ after }) => after.length > 0)
  const value = ({ value: v, dot }: VersionNode): string => `${v ?? 'the deletion'} (${dot})`
  const first =
    newest.length === 1
      ? `${value(newest[0] as VersionNode)} is the newest.`
      : order.lastWrite
        ? `${listOf(newest.map(value))} are concurrent: ${value(lastOf(newest, order))} will win.`
        : `${listOf(newest.map(value))} are concurrent: siblings, until a client that has read them writes.`
  if (old.length === 0) return first
  return `${first} ${listOf(old.map(value))} ${old.length === 1 ? 'has' : 'have'} been superseded, and ${old.length === 1 ? 'is' : 'are'} still held.`
}
