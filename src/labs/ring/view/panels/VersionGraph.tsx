import { listOf, who } from '../../../../kit/index.ts'
import { Arrow, curved, DataTable, fitName, Label, roomForNames } from '../../../../ui/index.ts'
import { isLater, stampText, type Versions } from '../../protocol/store/versions.ts'
import type { KeyView, RingLabView } from '../../view-model/view-types.ts'
import { ownerColor } from '../colours.ts'
import {
  clockText,
  type Order,
  type Standing,
  STANDING_WORDS,
  standingOf,
  valuesText,
} from '../../view-model/standing.ts'
import { versionGraph, type VersionNode } from './version-graph.ts'
import { ownVectorText, writeOf } from '../../view-model/vectors.ts'

const WIDTH = 156
const STEP = 180
const HOLDER_LINE = 22
const MOST_HOLDERS = 5

/** The width of a holder's plate, and how many stand in one line. */
function holderRoom() {
  const width = 30 + roomForNames(14, WIDTH - 30)
  return { width, across: Math.floor((WIDTH + 4) / (width + 2)) }
}

function rowHeight(nodes: readonly VersionNode[]): number {
  const holders = Math.min(MOST_HOLDERS, Math.max(1, ...nodes.map((node) => node.holders.length)))
  return 56 + HOLDER_LINE * Math.ceil(holders / holderRoom().across)
}

/** The versions of one key as a small graph, and below it what each replica holds, with its version vector. */
export function VersionGraph({ view, entry }: { view: RingLabView; entry: KeyView }) {
  const nodes = versionGraph(entry)
  const index = new Map(view.servers.map(({ id }, i) => [id, i]))
  const spots = spotsOf(nodes)
  const deep = Math.max(0, ...nodes.map(({ depth }) => depth))
  const height = Math.max(0, ...[...spots.values()].map(({ y }) => y)) + rowHeight(nodes)
  return (
    <section className="section ring-versions" aria-label={`Versions of ${entry.key}`}>
      <h3 className="section-title">Versions of {entry.key} on its replicas</h3>
      {nodes.length > 0 && (
        <svg
          viewBox={`-2 -2 ${deep * STEP + WIDTH + 4} ${height}`}
          style={{ width: deep * STEP + WIDTH + 4 }}
          role="img"
          aria-label={wordsOf(nodes, view)}
        >
          {nodes.flatMap((node) =>
            node.after.map((later) => (
              <Edge key={`${node.dot} ${later}`} from={spots.get(node.dot)} to={spots.get(later)} />
            )),
          )}
          {nodes.map((node) => (
            <Node
              key={node.dot}
              label={view.lastWrite ? stampText(node.version) : ownVectorText(writeOf(entry, node.version))}
              node={node}
              at={spots.get(node.dot) ?? { x: 0, y: 0 }}
              index={index}
            />
          ))}
        </svg>
      )}
      <p className="ring-says">{wordsOf(nodes, view)}</p>
      <p className="ring-caption">
        A dot names one write: {who('n1')}:2 is the second write of this key that {who('n1')} coordinated. A value’s
        vector is its dot, together with all that its writer had seen. A replica’s vector has the larger of each entry.
      </p>
      <Replicas view={view} entry={entry} />
    </section>
  )
}

/** A copy of the key, or an owner that lacks one. */
interface Replica {
  server: string
  hintFor: string | null
  versions: Versions | null
  standing: Standing | 'hint'
}

function Replicas({ view, entry }: { view: RingLabView; entry: KeyView }) {
  const copies = entry.copies.map(
    (copy): Replica => ({ ...copy, standing: copy.hintFor === null ? standingOf(entry, copy.server, view) : 'hint' }),
  )
  const missing = [...new Set(entry.owners)]
    .filter((id) => standingOf(entry, id, view) === 'missing')
    .map((server): Replica => ({ server, hintFor: null, versions: null, standing: 'missing' }))
  const name = ({ server, hintFor }: Replica) => (
    <>
      {who(server)}
      {hintFor !== null && <span className="dim"> for {who(hintFor)}</span>}
      {hintFor === null && !entry.owners.includes(server) && <span className="dim"> no owner</span>}
    </>
  )
  return (
    <DataTable
      columns={[
        { title: 'Replica', cell: name },
        { title: 'Value', cell: valueCell, mono: true },
        {
          title: 'Version vector',
          cell: ({ versions }) => (versions === null ? '–' : clockText(versions)),
          mono: true,
        },
      ]}
      rows={[...copies, ...missing]}
      rowKey={(_, index) => index}
      rowMarks={({ standing }) => ({ 'data-standing': standing })}
    />
  )
}

function valueCell({ versions, standing }: Replica) {
  if (versions === null) return <i>lacks it</i>
  return (
    <>
      {valuesText(versions)}
      {standing !== 'hint' && standing !== 'current' && <i> {STANDING_WORDS[standing]}</i>}
    </>
  )
}

interface Spot {
  x: number
  y: number
}

function spotsOf(nodes: readonly VersionNode[]): Map<string, Spot> {
  const used = new Map<number, number>()
  return new Map(
    nodes.map(({ dot, depth }) => {
      const row = used.get(depth) ?? 0
      used.set(depth, row + 1)
      return [dot, { x: depth * STEP, y: row * rowHeight(nodes) }]
    }),
  )
}

function Node({
  node,
  label,
  at,
  index,
}: {
  node: VersionNode
  label: string
  at: Spot
  index: ReadonlyMap<string, number>
}) {
  const { value, holders, after } = node
  const { width, across } = holderRoom()
  return (
    <g className="version" transform={`translate(${at.x} ${at.y})`} data-old={after.length > 0 || undefined}>
      <rect width={WIDTH} height={44} rx={5} />
      <Label text={value ?? '† deleted'} x={8} y={13} anchor="start" width={WIDTH - 16} weight={700} />
      <Label text={[label, `dot ${node.dot}`]} x={8} y={32} anchor="start" width={WIDTH - 12} size={14} />
      {holders.slice(0, MOST_HOLDERS).map(({ server, hintFor }, i) => (
        <g
          key={`${server} ${hintFor ?? ''}`}
          transform={`translate(${width / 2 + (i % across) * (width + 2)} ${58 + Math.floor(i / across) * HOLDER_LINE})`}
        >
          <rect
            className="holder"
            x={-width / 2}
            y={-10}
            width={width}
            height={20}
            rx={hintFor === null ? 8 : 2}
            style={{ stroke: ownerColor(index.get(server) ?? 0) }}
          />
          <Label text={fitName(server, width - 8, 14)} size={14} />
        </g>
      ))}
    </g>
  )
}

function Edge({ from, to }: { from: Spot | undefined; to: Spot | undefined }) {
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
