import type { Flying } from '../../../../kit/index.ts'
import {
  Label,
  type LabProps,
  type Look,
  Outdoors,
  type Room,
  Scene,
  setInputs,
  StagePart,
  Table,
  useInputs,
  useIsFreePlay,
  useLayout,
  useShows,
} from '../../../../ui/index.ts'
import { askerOf } from '../../view-model/chord/controls.ts'
import { isLookupOutdated, knowsNeighbours } from '../../view-model/chord/observe.ts'
import type { ChordView, NodeView } from '../../view-model/chord/view-types.ts'
import { leastBesidePanel as least } from '../circle/layout.ts'
import { Aims, Arcs, Dial, Fingers, Hops, Keys, Nodes, Orphans, PathNames, Predecessors, Successors } from './marks.tsx'
import { type Rule, RuleCard } from './RuleCard.tsx'
import { type ChordLayout, layoutOf } from './layout.ts'
import {
  type ChordTable,
  fingerTable,
  LOOKUP,
  LOOKUP_RULE,
  lookupTable,
  neighbourTable,
  outdatedTable,
  ownerTable,
  STABILISE_RULE,
  successorTable,
} from './tables.ts'

/** Chord's ring with its pointers and the latest lookup, beside one node's finger table. */
export function ChordStage(props: LabProps<ChordView>) {
  const view = useShown(props.view)
  const { size, lookup, isAutomatic, hasFingers } = view
  const layout = useLayout(layoutOf, size)
  const message = (flight: Flying) => lookOf(flight, isAutomatic)
  const asker = askerOf(props.view, useInputs(), props.selected)
  const { node, tables } = useTables(view, props.selected, asker?.name)
  const hasArrows = useShows('fingers') && hasFingers
  const keys = [...new Set([...(lookup ? [lookup.query.id] : []), ...(useShows('keys') ? view.keys : [])])]
  // A message on its way would give the choice away.
  const world = useShows('choice') ? props.world : { ...props.world, flights: [] }
  const isClear = lookup === null && !hasArrows && props.view.nodes.every(knowsNeighbours)
  const ids = `ids 0 to ${size - 1}`
  const lookUp = (id: number) => {
    const action = { type: 'lookup', id }
    setInputs({ id: undefined })
    if (asker !== undefined) props.dispatch({ type: 'act', process: asker.name, action })
  }
  const under = (laid: ChordLayout, room: Room) => (
    <>
      <Outdoors {...room} horizon={room.height * 0.8} hills={70} ground="sand" />
      <Dial layout={laid} view={view} />
      <Pointers layout={laid} {...{ view, node }} />
      <Hops layout={laid} view={view} />
    </>
  )
  return (
    <div className="ring-stage" data-picture="chord">
      <Scene {...props} {...{ layout, under, least, message, world }} label="The Chord ring" mostPills={3}>
        {(laid) => (
          <>
            {isClear && <Label {...laid.centre} text={ids} size={laid.radius > 120 ? 20 : 15} color="var(--dim)" />}
            <Keys layout={laid} ids={keys} sought={lookup?.query.id} onPress={lookUp} />
            <Nodes layout={laid} view={view} shown={hasArrows ? node : undefined} />
            <PathNames layout={laid} view={view} />
            <Boards boxes={laid.boards} tables={tables} />
          </>
        )}
      </Scene>
    </div>
  )
}

const Boards = ({ boxes, tables }: { boxes: ChordLayout['boards']; tables: readonly (ChordTable | Rule)[] }) =>
  boxes.map((box, i) => {
    const one = tables[i]
    if (one === undefined) return null
    if (!('rows' in one)) return <RuleCard key={box.x} box={box} rule={one} />
    const { rows, fewerRows = rows } = one
    const fits = rows.length <= (box.height < 140 ? 7 : (box.height - 80) / 24)
    return <Table key={box.x} {...one} box={box} rows={fits ? rows : fewerRows} size={20} turns />
  })

/** @param node The node whose fingers are drawn. */
function Pointers({ node, ...drawn }: { layout: ChordLayout; view: ChordView; node: NodeView | undefined }) {
  const { layout, view } = drawn
  const outdated = useShows('outdated-fingers', false) ? view.nodes : []
  return (
    <>
      {useShows('owners', false) && <Arcs {...drawn} />}
      <Orphans {...drawn} />
      {useShows('neighbours', false) && <Predecessors {...drawn} />}
      <StagePart name="successors">
        <Successors {...drawn} />
      </StagePart>
      <StagePart name="fingers">{node && view.hasFingers && <Fingers {...{ layout, node }} />}</StagePart>
      {outdated.map((one) => (
        <Fingers key={one.id} layout={layout} node={{ ...one, fingers: one.fingers.filter((f) => f.isOutdated) }} />
      ))}
      <StagePart name="aims" usually={false}>
        {node && <Aims {...{ layout, node }} />}
      </StagePart>
    </>
  )
}

/** The view without what a lesson keeps back, and in free play without an outdated answer. */
function useShown(view: ChordView): ChordView {
  const isOld = useIsFreePlay() && isLookupOutdated(view)
  const lookup = useShows('lookup') && !isOld ? view.lookup : null
  if (useShows('outdated')) return { ...view, lookup }
  const nodes = view.nodes.map((node) => ({
    ...node,
    predecessor: { ...node.predecessor, isOutdated: false },
    fingers: node.fingers.map((finger) => ({ ...finger, isOutdated: false })),
  }))
  return { ...view, lookup, nodes }
}

/** The finger table is that of the selected node, or of the node that a lookup has reached, or of the next to ask. */
function useTables(view: ChordView, selected: string | null, asker: string | undefined) {
  const { lookup, nodes } = view
  const hasTable = useShows('table')
  const hasTargets = useShows('targets')
  const hasChoice = useShows('choice')
  const hasNeighbours = useShows('neighbours', !nodes.every(knowsNeighbours))
  const isUnderWay = lookup?.isDone === false
  const node = nodes.find(({ name }) => name === (selected ?? (isUnderWay ? `n${lookup.query.path.at(-1)}` : asker)))
  const way = lookup && hasChoice ? [...lookup.query.path, lookup.next] : []
  const taken = way.find((_, i) => way[i - 1] === node?.id) ?? undefined
  const fingers = node && hasTable && view.hasFingers && fingerTable(node, taken, hasTargets)
  const neighbours = hasNeighbours && neighbourTable(view)
  const steps = lookup && hasChoice && lookupTable(lookup, view.size)
  // In free play the hops keep their place, above all when the lookup has gone wrong.
  const atRest = useIsFreePlay() && neighbours ? [neighbours, steps, fingers] : [neighbours, fingers, steps]
  const ranked = isUnderWay || selected !== null ? [fingers, steps, neighbours] : atRest
  const asked = [
    useShows('outdated-fingers', false) && outdatedTable(view),
    useShows('successor-lists', false) && successorTable(view),
    useShows('owners', false) && ownerTable(view),
  ]
  const rules = [useShows('lookup-rule', false) && LOOKUP_RULE, useShows('stabilise-rule', false) && STABILISE_RULE]
  const [first, ...rest] = [...ranked, ...asked].filter(Boolean)
  return { node, tables: [first, ...rules, ...rest].flatMap((table): (ChordTable | Rule)[] => (table ? [table] : [])) }
}

const STABILISING = new Set(['GetPredecessor', 'Predecessor', 'Notify'])

/** Lookups are pink. Stabilisation is labelled when it is done by hand, and other upkeep is faint. */
function lookOf({ type, label, payload }: Flying, isAutomatic: boolean): Look | null {
  if (payload) return { text: payload, color: LOOKUP, hollow: type === 'FoundSuccessor' }
  const isReply = type === 'Predecessor'
  if (STABILISING.has(type) && !isAutomatic)
    return { text: isReply ? `${label} is before me` : label, color: 'var(--teal)', hollow: isReply }
  return type === 'Ack' || type === 'Ping' ? null : { color: 'var(--line-strong)' }
}
