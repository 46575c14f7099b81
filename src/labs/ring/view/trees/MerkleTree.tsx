import { who } from '../../../../kit/index.ts'
import { group, mean } from 'd3'
import { type Box, clamp, Label, Mark, type Point, type Size, useShows } from '../../../../ui/index.ts'
import type { TreesView } from '../../view-model/view-types.ts'

interface TreeProps {
  box: Box
  trees: TreesView
  /** How many levels have been compared, from the root down. */
  compared: number
  server: string
  /** The side of the root on which the word “root” stands: -1 for the left, 1 for the right. */
  side?: -1 | 1
  /** The hashes that the reader has uncovered in both trees, each as `depth index`. */
  uncovered?: readonly string[]
  onUncover?(node: string): void
}

const FAN_OUT = 4
const STATES = {
  same: { sign: '=', color: 'var(--ok)', tint: 16 },
  differs: { sign: '≠', color: 'var(--orange)', tint: 38 },
  open: { sign: '', color: 'var(--line-strong)', tint: 0 },
  skipped: { sign: '', color: 'var(--line-strong)', tint: 0 },
}
type State = keyof typeof STATES
const FADED = { strokeOpacity: 0.6, fillOpacity: 0.35 }

/** The leaves in which either server has a key. Empty branches are not drawn. */
export const leavesOf = ({ nodes: { a, b } }: TreesView) =>
  (a.at(-1) ?? [])
    .map(({ keys }, index) => ({ index, keys: [...new Set([...keys, ...(b.at(-1)?.[index]?.keys ?? [])])] }))
    .filter(({ keys }) => keys.length > 0)

/** How many levels both servers have compared. At rest, equal roots count as compared. */
export function levelsCompared({ underWay, differ }: TreesView): number {
  if (underWay.length === 0) return differ[0]?.[0] === true ? 0 : 1
  return Math.max(...underWay.map(({ depth, hasKeys }) => (hasKeys ? depth + 1 : depth)))
}

/** A node is `skipped` below a hash that both servers have, and `open` until it is compared. */
function stateOf({ trees: { differ }, compared }: TreeProps, depth: number, index: number): State {
  const above = Math.min(depth, compared) - 1
  if (above >= 0 && differ[above]?.[Math.floor(index / FAN_OUT ** (depth - above))] === false) return 'skipped'
  if (depth >= compared) return 'open'
  return differ[depth]?.[index] === true ? 'differs' : 'same'
}

function Branch({ child, parent, gap, state }: { child: Point; parent: Point; gap: number; state: State }) {
  const middle = (child.y + parent.y) / 2
  const d = `M${child.x} ${child.y - gap}C${child.x} ${middle} ${parent.x} ${middle} ${parent.x} ${parent.y + gap}`
  const look = {
    stroke: state === 'open' ? 'var(--scene-wood)' : STATES[state].color,
    ...(state === 'skipped' && FADED),
  }
  return <path d={d} fill="none" strokeWidth={state === 'differs' ? 5 : 3} {...look} />
}

/** One server's tree, with the first digits of each hash. */
export function MerkleTree(props: TreeProps) {
  const { box, trees, server, side = -1 } = props
  const nodes = trees.nodes[server === trees.a ? 'a' : 'b']
  const leaves = leavesOf(trees)
  const hasHashes = useShows('hashes')
  const hasBranches = useShows('branches')
  const isSearch = useShows('write-buttons', false) && !hasHashes
  const hasDifferences = useShows('differences', false)
  const stateAt = (depth: number, index: number): State => {
    const differs = trees.differ[depth]?.[index] === true
    if (isSearch && props.uncovered?.includes(`${depth} ${index}`)) return differs ? 'differs' : 'same'
    if (hasDifferences) return differs ? 'differs' : 'open'
    return stateOf(props, depth, index)
  }
  const height = clamp(box.height * 0.15, 20, 40)
  const pitch = box.width / leaves.length
  const levels = nodes.map((level, depth) => {
    if (!hasBranches && depth < nodes.length - 1) return []
    const below = group(leaves.keys(), (i) =>
      Math.floor((leaves[i]?.index ?? 0) / FAN_OUT ** (nodes.length - 1 - depth)),
    )
    return Array.from(below, ([index, columns]) => ({
      index,
      depth,
      x: box.x + pitch * ((mean(columns) ?? 0) + 0.5),
      y: box.y + height / 2 + (depth * (box.height - height)) / (nodes.length - 1),
      width: Math.min(height * 2.6, pitch * columns.length - 3),
      digits: ((level[index]?.hash ?? 0) >>> 0).toString(16).padStart(8, '0').slice(0, 3),
      state: stateAt(depth, index),
    }))
  })
  return (
    <g>
      {levels.flat().map(({ x, y, depth, index, state }) => {
        const parent = levels[depth - 1]?.find((one) => one.index === Math.floor(index / FAN_OUT))
        return (
          parent && <Branch key={`${depth} ${index}`} child={{ x, y }} parent={parent} gap={height / 2} state={state} />
        )
      })}
      {levels.flatMap((level) =>
        level.map(({ x, y, depth, index, ...hash }, i) => {
          const node = `${depth} ${index}`
          const face = <Hash {...hash} height={height} root={depth === 0 ? side : null} />
          const label = `Hash ${i + 1} on level ${depth} of ${who(server)}: ${hash.state === 'open' ? 'covered' : hash.state}`
          const onPress = () => props.onUncover?.(node)
          return isSearch ? (
            <Mark key={node} id={`${server} ${node}`} {...{ label, onPress }} at={{ x, y }}>
              {face}
            </Mark>
          ) : (
            <g key={node} transform={`translate(${x} ${y})`}>
              {face}
            </g>
          )
        }),
      )}
    </g>
  )
}

type HashProps = Size & { digits: string; state: State; root: number | null }

function Hash({ width, height, digits, state, root }: HashProps) {
  const anchor = root === -1 ? 'end' : 'start'
  const { sign, color, tint } = STATES[state]
  const isShown = useShows('hashes') || sign !== ''
  const paint = { fill: `color-mix(in srgb, ${color} ${tint}%, var(--panel))`, stroke: color, strokeWidth: 1.5 }
  return (
    <g data-state={state}>
      <rect
        x={-width / 2}
        y={-height / 2}
        {...{ width, height }}
        rx={7}
        {...paint}
        {...(state === 'skipped' && FADED)}
      />
      {root !== null && <Label text="root" x={root * (width / 2 + 8)} anchor={anchor} size={17} color="var(--dim)" />}
      <Label
        text={isShown ? [`${sign} ${digits}`.trim(), digits, sign, ''] : ['?', '']}
        width={width - 2}
        size={height > 30 ? 19 : 14}
        weight={700}
        color={state === 'skipped' ? 'var(--dim)' : undefined}
      />
    </g>
  )
}
