import { type Micros, type ProcessId, stateOfKind, type World } from '../../../../kit/index.ts'
import { chordSize, fingerStarts, idOf, isNodeName, nameOf, successorOf } from '../../protocol/chord/ids.ts'
import type { ChordState } from '../../protocol/chord/types.ts'
import { givenRing } from '../../protocol/store/positions.ts'
import type { Ring } from '../../types.ts'
import type { ChordView, NodeView } from './view-types.ts'

export const nodeState = (world: World<Ring>, name: ProcessId) => stateOfKind(world, name, 'chord')

const allIds = (world: World<Ring>): number[] =>
  world
    .ids('server')
    .filter((name) => isNodeName(name, world.config))
    .map(idOf)
    .toSorted((a, b) => a - b)

export const liveIds = (world: World<Ring>): number[] =>
  allIds(world).filter((id) => world.status(nameOf(id)) !== 'down')

export function observeChord(world: World<Ring>): ChordView {
  const { config } = world
  const lookup = latestLookup(world)
  return {
    layout: 'chord',
    size: chordSize(config),
    hasFingers: config.fingers,
    isAutomatic: config.stabilizeInterval > 0,
    nodes: viewNodes(world),
    keys: [...new Set(givenRing(config)?.keys.map(([, id]) => id))],
    lookup,
    lookupTimeoutAt: lookup && timeoutOf(world, lookup),
  }
}

function timeoutOf(world: World<Ring>, { query, next }: NonNullable<ChordState['handled']>): Micros | null {
  const holder = nameOf(query.path.at(-1) ?? 0)
  if (world.status(holder) !== 'up') return null
  const open = nodeState(world, holder)?.calls.findLast((one) => one.to === next && one.query?.purpose === 'lookup')
  return world.timers(holder).find(({ timer }) => timer === `call ${open?.call}`)?.dueAt ?? null
}

export const latestLookup = (world: World<Ring>): ChordState['handled'] =>
  world
    .ids('server')
    .flatMap((name) => nodeState(world, name)?.handled ?? [])
    .toSorted((a, b) => b.at - a.at || Number(a.isDone) - Number(b.isDone))[0] ?? null

export function viewNodes(world: World<Ring>): NodeView[] {
  const live = liveIds(world)
  return allIds(world).map((id) => {
    const name = nameOf(id)
    const self = nodeState(world, name)
    const pointer = (to: number | null | undefined, right: number | undefined) => ({
      to: to ?? null,
      isOutdated: self !== null && to !== right,
    })
    return {
      name,
      id,
      status: world.status(name),
      predecessor: pointer(self?.predecessor, live.at(live.indexOf(id) - 1)),
      successors: self?.successors ?? [],
      fingers: fingerStarts(id, chordSize(world.config)).map((start, i) => ({
        start,
        ...pointer(self?.fingers[i], successorOf(start, live)),
      })),
    }
  })
}

export const knowsNeighbours = ({ predecessor, fingers }: NodeView): boolean =>
  !predecessor.isOutdated && fingers[0]?.isOutdated === false
export const hasRightFingers = ({ fingers }: NodeView): boolean => fingers.every(({ isOutdated }) => !isOutdated)

/** The node that has this id now. */
export function ownerOf({ nodes }: ChordView, id: number): number {
  const live = nodes.flatMap((node) => (node.status === 'down' ? [] : node.id))
  return successorOf(id, live)
}

/** Whether the latest answer is wrong by now, and the node that gave it knows better. */
export function isLookupOutdated(view: ChordView): boolean {
  if (view.lookup?.isDone !== true) return false
  const { query, successor } = view.lookup
  const giver = view.nodes.find(({ id }) => id === query.path.at(-1))
  return successor !== ownerOf(view, query.id) && successor !== giver?.successors[0]
}
