import { useEffect, useState } from 'react'
import { listOf, plural, who } from '../../../../kit/index.ts'
import { type LabProps, PanelDrawing, Section, ServerSelect, Tool } from '../../../../ui/index.ts'
import type { RingLabView, TreesView } from '../../view-model/view-types.ts'
import { act } from '../../view-model/act.ts'
import { levelsCompared, MerkleTree } from '../trees/MerkleTree.tsx'

/** Two servers' Merkle trees over their shared keys, showing differences and comparisons in flight. */
export function Trees({ view, selected, onSelect, dispatch, setWindow }: LabProps<RingLabView>) {
  const { servers } = view
  const [other, setOther] = useState<string | null>(null)
  const picked = servers.findIndex(({ id }) => id === selected)
  const a = Math.max(0, picked)
  const wished = servers.findIndex(({ id }) => id === other)
  const b = wished >= 0 && wished !== a ? wished : (a + 1) % Math.max(1, servers.length)
  // Frames include the two trees only while this panel is open.
  useEffect(() => {
    setWindow({ treeA: a, treeB: b })
    return () => setWindow({ treeA: -1, treeB: -1 })
  }, [a, b, setWindow])
  const left = servers[a]
  const right = servers[b]
  if (left === undefined || right === undefined || left === right) {
    return <p className="section dim">It takes two servers to compare.</p>
  }
  const others = servers.filter((server) => server !== left)
  const why =
    left.status !== 'up'
      ? `${who(left.id)} is ${left.status}`
      : view.layout === 'single' || view.layout === 'ranges'
        ? 'Each key has one copy'
        : null
  return (
    <Section title="Merkle trees over what both should hold">
      <div className="row ring-line-up">
        <ServerSelect label="First server" className="small" servers={servers} value={left.id} onChange={onSelect} />
        <span>with</span>
        <ServerSelect label="Second server" className="small" servers={others} value={right.id} onChange={setOther} />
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
    </Section>
  )
}

/** The first server's tree. It shows how far a comparison has come, and otherwise all that one would find. */
function TreeDiagram({ trees }: { trees: TreesView }) {
  const compared = trees.underWay[0] ? levelsCompared(trees) : trees.differ.length
  return (
    <>
      <PanelDrawing height={170}>
        {(width) => (
          <g className="drawing" aria-hidden="true">
            <MerkleTree {...{ trees, compared }} server={trees.a} box={{ x: 0, y: 0, width, height: 170 }} />
          </g>
        )}
      </PanelDrawing>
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
  return `${leaves} of 64 leaves ${leaves === 1 ? 'differs' : 'differ'}, with ${listOf(keys, { max: 7 })} in ${leaves === 1 ? 'it' : 'them'}.`
}
