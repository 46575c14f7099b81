import { useState } from 'react'
import { type Flying, type ProcessId, who } from '../../../../kit/index.ts'
import {
  type Box,
  clamp,
  Indoors,
  inset,
  Label,
  type LabProps,
  type Look,
  Mark,
  middleOf,
  type Placed,
  type Layout,
  Plate,
  type Room,
  row,
  Scene,
  useShows,
} from '../../../../ui/index.ts'
import type { Facts } from '../../view-model/facts.ts'
import { copyOf, valuesText } from '../../view-model/standing.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { Cup, isDrink } from '../copies/Cup.tsx'
import { lookOf } from '../stage/messages.ts'
import { Robot } from '../stage/Robot.tsx'
import { leavesOf, levelsCompared, MerkleTree } from './MerkleTree.tsx'

interface TreesLayout extends Layout {
  /** Each server's tree, with the row of its keys at the bottom. */
  halves: readonly Box[]
  robot: number
  keysHeight: number
}

const least = (narrow: boolean) => (narrow ? { width: 340, height: 400 } : { width: 760, height: 300 })
const under = ({ halves }: TreesLayout, { width, height }: Room) => (
  <>
    <Indoors {...{ width, height }} floor={height + 9} panels={0} />
    {halves.map((box) => (
      <rect key={`${box.x} ${box.y}`} {...inset(box, -6, -7)} rx={14} style={{ fill: 'var(--scene-wall-cool)' }} />
    ))}
  </>
)

/** The servers stand between the roots. */
const sideBySide = ({ width, height }: Room) => ({
  halves: [0, 1].map((i) => ({ x: 20 + (i * width) / 2, y: 22, width: width / 2 - 40, height: height - 36 })),
  across: [0.84, 0.16],
  robot: clamp(height * 0.16, 48, 80),
  keysHeight: 72,
})

/** A message crosses a tree, where a pill would cover the hashes. */
const stacked = ({ width, height }: Room) => ({
  halves: [0, 1].map((i) => ({ x: 8, y: 10 + (i * height) / 2, width: width - 16, height: height / 2 - 18 })),
  across: [0.07, 0.07],
  robot: 40,
  keysHeight: 48,
  mostPills: 0,
})

function layoutOf(room: Room, processes: readonly Placed[]): TreesLayout {
  const { across, ...layout } = (room.narrow ? stacked : sideBySide)(room)
  const servers = processes.filter(({ beside }) => beside === null)
  const spots = layout.halves.map(({ x, y, width }, i) => {
    const spot = { x: x + width * (across[i] ?? 0), y: y + layout.robot * 0.6, r: layout.robot / 2 }
    return [servers[i]?.id ?? '', spot] as const
  })
  return { ...layout, spots: new Map(spots) }
}

/** Without branches, each server stands in their place. */
function bareLayoutOf(room: Room, processes: readonly Placed[]): TreesLayout {
  const layout = layoutOf(room, processes)
  const robot = (layout.halves[0]?.height ?? 0) * 0.4
  const spots = [...layout.spots.keys()].map((id, i) => {
    const { x, y, width } = layout.halves[i] as Box
    return [id, { x: x + width / 2, y: y + robot * 0.9, r: robot / 2 }] as const
  })
  return { ...layout, robot, spots: new Map(spots) }
}

const messageOf = (flight: Flying): Look | null =>
  flight.type === 'Tree'
    ? { color: 'var(--violet)', text: (flight.facts as Facts).depth === 0 ? 'root hash' : 'hashes' }
    : lookOf(flight)

/** The Merkle trees of a cluster of two over their keys, as far as anti-entropy has compared them. */
export function TreesStage(props: LabProps<RingLabView>) {
  const { view } = props
  const { trees } = view
  const hasComparison = useShows('comparison')
  const [uncovered, setUncovered] = useState(['0 0'])
  const layOut = useShows('branches') ? layoutOf : bareLayoutOf
  const half = ({ halves, robot, keysHeight }: TreesLayout, index: number) => {
    const box = halves[index]
    const server = view.servers[index]
    if (box === undefined || server === undefined || trees === null) return null
    const leaves = leavesOf(trees)
    const compared = hasComparison ? levelsCompared(trees) : 0
    const cells = row({ ...box, y: box.y + box.height - keysHeight + 4, height: keysHeight - 4 }, leaves.length)
    return (
      <g key={server.id}>
        <MerkleTree
          box={{ ...box, height: box.height - keysHeight }}
          server={server.id}
          side={index === 0 ? -1 : 1}
          onUncover={(node) => setUncovered([...uncovered, node])}
          {...{ trees, compared, uncovered }}
        />
        <Robot {...{ view, server }} size={robot} color="var(--teal)" />
        {leaves.map((leaf, i) => (
          <Leaf key={leaf.index} {...props} server={server.id} names={leaf.keys} box={cells[i] as Box} />
        ))}
      </g>
    )
  }
  return (
    <Scene {...props} {...{ under, least }} layout={layOut} label="Two Merkle trees" message={messageOf} cuts="none">
      {(layout) => [half(layout, 0), half(layout, 1)]}
    </Scene>
  )
}

type LeafProps = LabProps<RingLabView> & { server: ProcessId; names: readonly string[]; box: Box }

/** The key of a leaf. Where a lesson allows it, a press writes mocha to it at this server. */
function Leaf({ view, dispatch, server, names, box }: LeafProps) {
  const hasValues = useShows('values')
  const isButton = useShows('write-buttons', false)
  const key = view.keys.find((one) => one.key === names[0])
  if (key === undefined) return null
  const value = hasValues ? valuesText(copyOf(key, server)) : '?'
  const width = box.width - 3
  const { height } = box
  const name = [names.length > 1 ? `${names.length} keys` : key.key, '']
  const face = (
    <>
      <Plate {...{ width, height }} stroke={isButton ? 'var(--accent)' : 'var(--line-strong)'} strokeWidth={1.5} />
      <Label text={name} y={height / 2 - 11} width={width} size={height > 50 ? 16 : 13} weight={640} />
      {isDrink(value) ? (
        <Cup drink={value} x={0} y={-9} size={Math.min(width, height - 24)} />
      ) : (
        <Label text={[value, '']} y={-10} width={width} />
      )}
    </>
  )
  const at = middleOf(box)
  if (!isButton) return <g transform={`translate(${at.x} ${at.y})`}>{face}</g>
  const operation = { type: 'put', key: key.key, value: 'mocha', via: server }
  const client = (view.clients[view.servers.findIndex((one) => one.id === server)] ?? view.clients[0])?.id ?? ''
  const onPress = () => dispatch({ type: 'invoke', client, operation })
  return (
    <Mark id={`${key.key} ${server}`} label={`Write ${key.key} = mocha at ${who(server)}`} {...{ at, onPress }}>
      {face}
    </Mark>
  )
}
