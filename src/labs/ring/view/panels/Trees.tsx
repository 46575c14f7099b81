import { useEffect, useState } from 'react'
import { listOf, plural, who } from '../../../../kit/index.ts'
import { type LabProps, ServerSelect, Tool } from '../../../../ui/index.ts'
import type { RingLabView, TreesView } from '../../view-model/view-types.ts'
import { act } from '../act.ts'

/** Two servers' Merkle trees over their shared keys, showing differences and comparisons in flight. */
export function Trees(props: LabProps<RingLabView>) {
  const { view, selected, dispatch, setWindow } = props
  const [other, setOther] = useState<string | null>(null)
  const a = Math.max(
    0,
    view.servers.findIndex(({ id }) => id === selected),
  )
  const wished = view.servers.findIndex(({ id }) => id === other)
  const b = wished >= 0 && wished !== a ? wished : (a + 1) % Math.max(1, view.servers.length)
  // Frames include the two trees only while this panel is open.
  useEffect(() => {
    setWindow({ treeA: a, treeB: b })
    return () => setWindow({ treeA: -1, treeB: -1 })
  }, [a, b, setWindow])
  const left = view.servers[a]
  const right = view.servers[b]
  if (left === undefined || right === undefined || left === right) {
    return <p className="section dim">It takes two servers to compare.</p>
  }
  const why =
    left.status !== 'up'
      ? `${who(left.id)} is ${left.status}`
      : view.layout === 'single' || view.layout === 'ranges'
        ? 'Each key has one copy'
        : null
  return (
    <section className="section">
      <h3 className="section-title">Merkle trees over what both should hold</h3>
      <div className="ring-trees-head">
        <ServerSelect
          label="First server"
          className="small"
          servers={view.servers}
          value={left.id}
          onChange={props.onSelect}
        />
        <span>with</span>
        <ServerSelect
          label="Second server"
          className="small"
          servers={view.servers.filter((server) => server !== left)}
          value={right.id}
          onChange={setOther}
        />
        <Tool
          className="button small"
          disabled={why}
          title={`${who(left.id)} sends the root of its tree to ${who(right.id)}`}
          onClick={() => dispatch(act(left.id, { type: 'compareWith', server: right.id }))}
        >
          Compare now
        </Tool>
      </div>
      {view.trees === null ? <p className="dim">…</p> : <TreeDiagram trees={view.trees} />}
    </section>
  )
}

const WIDTH = 384
const LEVEL = 44
const TALL = [26, 24, 20, 16]

/** Draws the tree's four levels. Nodes with different hashes are marked, and nodes being compared are framed. */
function TreeDiagram({ trees }: { trees: TreesView }) {
  const asked = new Set(trees.underWay.flatMap(({ depth, nodes }) => nodes.map((node) => `${depth} ${node}`)))
  return (
    <>
      <svg className="ring-tree" viewBox={`0 0 ${WIDTH} ${LEVEL * 4}`} role="img" aria-label={wordsOf(trees)}>
        {trees.differ.map((level, depth) =>
          level.map((differs, node) => {
            const width = WIDTH / level.length
            const x = (node + 0.5) * width
            const y = depth * LEVEL + 14
            const w = Math.min(60, width - (depth === 3 ? 1.4 : 4))
            const tall = TALL[depth] ?? 16
            const parent = WIDTH / (level.length / 4)
            return (
              // oxlint-disable-next-line react/no-array-index-key -- a node is its place in the tree
              <g key={node} data-differs={differs || undefined} data-asked={asked.has(`${depth} ${node}`) || undefined}>
                {depth > 0 && (
                  <path
                    d={`M${x} ${y - tall / 2}L${(Math.floor(node / 4) + 0.5) * parent} ${y - LEVEL + (TALL[depth - 1] ?? 0) / 2}`}
                  />
                )}
                <rect x={x - w / 2} y={y - tall / 2} width={w} height={tall} rx={2} />
                {differs && depth < 3 && (
                  <text x={x} y={y + 4}>
                    ≠
                  </text>
                )}
                {!differs && depth < 2 && (
                  <text x={x} y={y + 4}>
                    =
                  </text>
                )}
              </g>
            )
          }),
        )}
      </svg>
      <p className="ring-says" aria-live="polite">
        {wordsOf(trees)}
      </p>
      {trees.underWay.map(({ from, depth, nodes }) => (
        <p key={`${from} ${depth}`} className="ring-caption">
          {depth < 3
            ? `${who(from)} asks about ${plural(nodes.length, 'node')} of level ${depth + 1}.`
            : `${who(from)} asks about ${plural(nodes.length, 'leaf', 'leaves')}.`}
        </p>
      ))}
      <p className="ring-caption">
        Two servers send each other the hashes of one level; only below nodes that differ do they go on, and only leaves
        that differ are sent.
      </p>
    </>
  )
}

function wordsOf({ a, b, differ, keys, shared }: TreesView): string {
  const leaves = (differ.at(-1) ?? []).filter(Boolean).length
  if (shared.a + shared.b === 0) return `${who(a)} and ${who(b)} have no key in common.`
  if (leaves === 0)
    return `The roots are equal: ${who(a)} and ${who(b)} hold the same ${plural(shared.a, 'key')}. One message shows it.`
  const named = keys.length > 6 ? `${keys.slice(0, 6).join(', ')} and ${keys.length - 6} more` : listOf(keys)
  return `${leaves} of 64 leaves ${leaves === 1 ? 'differs' : 'differ'}, with ${named} in ${leaves === 1 ? 'it' : 'them'}.`
}
