import { type RefObject, useRef } from 'react'
import { chosenClient, who } from '../../../../kit/index.ts'
import {
  type Box,
  Indoors,
  type LabProps,
  type Room,
  Scene,
  setInputs,
  StagePart,
  useDrag,
  useInputs,
  useIsFreePlay,
  useLayout,
  usePicture,
  useShows,
} from '../../../../ui/index.ts'
import { rankOf } from '../../protocol/placement.ts'
import { isBusy } from '../../view-model/focus.ts'
import { LETTERS } from '../../view-model/circle-view.ts'
import { newRanges } from '../../view-model/shards/load.ts'
import { unreachableShards } from '../../view-model/sides.ts'
import type { ClientView, RingLabView } from '../../view-model/view-types.ts'
import { Client as Bystander } from '../stage/Client.tsx'
import { useWords } from '../stage/client-words.ts'
import { lookOf } from '../stage/messages.ts'
import { ChosenSpeaker, Speaker } from '../stage/Speaker.tsx'
import { shardColor } from '../colours.ts'
import { Alphabet } from './Alphabet.tsx'
import {
  boundariesOf,
  moved,
  namesByServer,
  namesOf,
  rangesFor,
  rangeText,
  requestsUnder,
  splitText,
} from './ranges.ts'
import { layoutOf, type ShardsLayout } from './layout.ts'
import { Shelf } from './Shelf.tsx'
import { Workers } from './Workers.tsx'

const least = (narrow: boolean) => (narrow ? { width: 340, height: 340 } : { width: 680, height: 300 })

/** A row of servers, each with its latest requests beside it and its keys below it. */
export function Shards(props: LabProps<RingLabView>) {
  const { view, world } = props
  const root = useRef<HTMLDivElement>(null)
  const followed = useInputs((inputs) => inputs['followed'] ?? null)
  const isFree = usePicture() === undefined
  const isForecast = useShows('forecast', false)
  const hasShelf = useShows('shelf')
  const hasClients = useShows('clients')
  const isSingle = view.layout === 'single'
  const hasRanges = view.ranges !== null
  const speaker = useWords(view).speakerOf(view.clients)
  const isQuiet = isBusy(world) || (view.customers.length > 0 && followed === null && !isByHand(speaker))
  const chosen = useInputs((inputs) => chosenClient(inputs, view.clients))
  const client = (props.guide === undefined ? chosen : isQuiet ? view.clients[0] : speaker)?.id
  const hasOthers = useIsFreePlay()
  const isCut = world.cuts.length > 0
  const layout = useLayout(layoutOf, { hasShelf, hasClients, isSingle, hasRanges, hasOthers, isCut }, client)
  const { first, boundaries, ranges, recent, move } = useRanges(root, props, isForecast)
  const Client = props.guide === undefined ? ChosenSpeaker : Speaker
  const lost = unreachableShards(view, world)
  const owned = hasShelf ? namesByServer(view, ranges) : []
  return (
    <div ref={root} className="ring-surface">
      <Scene
        {...props}
        {...{ layout, under, least }}
        label="The servers and their shards"
        message={lookOf}
        island="none"
        mostPills={isBusy(world) ? 0 : 6}
      >
        {(laid) => (
          <>
            <StagePart name="shelf">
              {ranges && (
                <Alphabet
                  layout={laid}
                  {...{ view, first, ranges, boundaries }}
                  onMove={(props.begin && isFree) || isForecast || view.keyCount === 0 ? move : null}
                />
              )}
              <Shelves boxes={laid.shelves} {...{ view, first, ranges, owned, lost }} />
            </StagePart>
            <Workers layout={laid} {...{ view, recent, owned }} isWhole={lost.length === 0} />
            <Client view={view} stand={laid.stand} isQuiet={isQuiet} />
            <Others stands={laid.others} />
          </>
        )}
      </Scene>
    </div>
  )
}

const Others = ({ stands }: { stands: ShardsLayout['others'] }) =>
  [...stands].map(([id, stand]) => (
    <g key={id}>
      <rect x={stand.x - 29} y={stand.y - 1} width={58} height={25} rx={7} fill="var(--panel)" />
      <Bystander {...{ id, stand }} words={null} />
    </g>
  ))

function under({ cells }: ShardsLayout, { width, height }: Room) {
  const [cell] = cells.values()
  return <Indoors {...{ width, height }} floor={cell ? cell.y + cell.height - 6 : height} panels={0} wall="wall-cool" />
}

interface ShelvesProps {
  boxes: readonly Box[]
  view: RingLabView
  first: number
  ranges: readonly number[] | null
  owned: readonly string[][]
  lost: readonly string[]
}

function Shelves({ boxes, view, first, ranges, owned, lost }: ShelvesProps) {
  return view.servers.map(({ id, keys, status }, i) => {
    const [box, names = []] = [boxes[i], owned[i]]
    const rule = ranges ? rangeText(ranges, i, first) : view.layout === 'ring' ? 'By hash' : 'A–Z'
    const count = view.keys.length < view.keyCount ? keys : names.length
    const isUnavailable = lost.includes(id) || status === 'down'
    const cutFrom = status === 'up' ? who(view.clients[0]?.id ?? '') : null
    return box && <Shelf key={id} {...{ box, names, count, rule, isUnavailable, cutFrom }} color={shardColor(i)} />
  })
}

/** Whether the latest request is a search, or names its server, which a workload never does. */
function isByHand(client: ClientView | undefined): boolean {
  const what = (client?.asking ?? client?.receipt)?.what
  return what !== undefined && (what.type === 'find' || what.via !== undefined)
}

/** The ranges and their loads, as a drag in progress would leave them. The alphabet is 1000 units wide. */
function useRanges(root: RefObject<HTMLElement | null>, props: LabProps<RingLabView>, isForecast: boolean) {
  const { view } = props
  const set = boundariesOf(view.ranges ?? [])
  // The digits come before A, and are left out while they are empty.
  const first = [...namesOf(view).map(rankOf), ...set.map((i) => i - 1)].some((i) => i < 10) ? 0 : 10
  const move = (index: number, to: number) => {
    const { begin, inputs } = newRanges(splitText(moved(set, index, to, first)), props.at)
    if (view.keyCount === 0 || isForecast) return props.dispatch({ type: 'configure', config: begin.config })
    setInputs(inputs)
    props.begin?.(begin)
  }
  const letterAt = (x: number) => first + Math.round((x / 1000) * (LETTERS.length - first))
  const drag = useDrag(root, {
    within: () => root.current?.querySelector('.ring-alphabet'),
    pick: (target) => target.closest<SVGElement>('[data-boundary]')?.dataset['boundary'] ?? null,
    onDrop: ({ subject, to }) => move(Number(subject), letterAt(to.x)),
  })
  const boundaries = drag === null ? set : moved(set, Number(drag.subject), letterAt(drag.to.x), first)
  const ranges = drag === null ? view.ranges : rangesFor(boundaries, view.servers.length)
  const recent = (drag === null && !isForecast) || ranges === null ? view.recent : requestsUnder(view, ranges)
  return { first, boundaries, ranges, recent, move }
}
