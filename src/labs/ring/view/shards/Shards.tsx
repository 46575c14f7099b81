import { type RefObject, useCallback, useRef } from 'react'
import {
  Indoors,
  type LabProps,
  type Placed,
  type Room,
  Scene,
  StagePart,
  useDrag,
  usePicture,
  useShows,
} from '../../../../ui/index.ts'
import { rankOf } from '../../protocol/placement.ts'
import { isBusy } from '../../view-model/focus.ts'
import { LETTERS } from '../../view-model/circle-view.ts'
import { unreachableShards } from '../../view-model/sides.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { useFollowed } from '../selection.ts'
import { lastSpeaker } from '../stage/Client.tsx'
import { lookOf } from '../stage/messages.ts'
import { ChosenSpeaker, Speaker } from '../stage/Speaker.tsx'
import { boundariesOf, loadsUnder, moved, namesByLetter, rangesFor, splitText } from './ranges.ts'
import { layoutOf, type ShardsLayout } from './layout.ts'
import { Shelf } from './Shelf.tsx'
import { Workers } from './Workers.tsx'

const least = (narrow: boolean) => (narrow ? { width: 340, height: 340 } : { width: 680, height: 300 })

/** A row of servers, each with the pile of its work, over a shelf of the keys in order. */
export function Shards(props: LabProps<RingLabView>) {
  const { view, world } = props
  const root = useRef<HTMLDivElement>(null)
  const followed = useFollowed()
  const isFree = usePicture() === undefined
  const isForecast = useShows('forecast', false)
  const [hasShelf, hasClients] = [useShows('shelf'), useShows('clients')]
  const isSingle = view.layout === 'single'
  const layout = useCallback(
    (room: Room, all: readonly Placed[]) => layoutOf(room, all, { hasShelf, hasClients, isSingle }),
    [hasShelf, hasClients, isSingle],
  )
  const { names, first, boundaries, ranges, loads, move } = useRanges(root, props, isForecast)
  const isQuiet = isBusy(world) || (view.customers.length > 0 && followed === null && !isByHand(view))
  const Client = props.guide === undefined ? ChosenSpeaker : Speaker
  const under = ({ cells }: ShardsLayout, { width, height }: Room) => {
    const [cell] = cells.values()
    return (
      <Indoors {...{ width, height }} floor={cell ? cell.y + cell.height - 6 : height} panels={0} wall="wall-cool" />
    )
  }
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
              <Shelf
                layout={laid}
                {...{ view, names, first, ranges, boundaries }}
                lost={unreachableShards(view, world)}
                onMove={(props.begin && isFree) || isForecast || view.keyCount === 0 ? move : null}
              />
            </StagePart>
            <Workers
              layout={laid}
              {...{ view, loads }}
              customers={
                ranges && view.servers.map((_, i) => view.customers.filter((name) => ranges[rankOf(name)] === i).length)
              }
            />
            <Client view={view} stand={laid.stand} isQuiet={isQuiet} />
          </>
        )}
      </Scene>
    </div>
  )
}

/** Whether the latest request is a search, or names its server, which a workload never does. */
function isByHand(view: RingLabView): boolean {
  const client = lastSpeaker(view)
  const what = (client?.asking ?? client?.receipt)?.what
  return what !== undefined && (what.type === 'find' || what.via !== undefined)
}

/** The ranges and their loads, as a drag in progress would leave them. The shelf is 1000 units wide. */
function useRanges(root: RefObject<HTMLElement | null>, props: LabProps<RingLabView>, isForecast: boolean) {
  const { view } = props
  const names = namesByLetter(view)
  const set = boundariesOf(view.ranges ?? [])
  // The digits come before A, and are left out while they are empty.
  const first = [...names.keys(), ...set.map((i) => i - 1)].some((i) => i < 10) ? 0 : 10
  const move = (index: number, to: number) => {
    const config = { splitAt: splitText(moved(set, index, to, first)) }
    // Stored keys would stay behind, so the run is repeated with the new ranges.
    if (view.keyCount === 0 || isForecast) props.dispatch({ type: 'configure', config })
    else props.begin?.({ config, replay: true })
  }
  const letterAt = (x: number) => first + Math.round((x / 1000) * (LETTERS.length - first))
  const drag = useDrag(root, {
    within: () => root.current?.querySelector('.ring-shelf'),
    pick: (target) => target.closest<SVGElement>('[data-boundary]')?.dataset['boundary'] ?? null,
    onDrop: ({ subject, to }) => move(Number(subject), letterAt(to.x)),
  })
  const boundaries = drag === null ? set : moved(set, Number(drag.subject), letterAt(drag.to.x), first)
  const ranges = drag === null ? view.ranges : rangesFor(boundaries, view.servers.length)
  const loads = (drag === null && !isForecast) || ranges === null ? view.servers : loadsUnder(view, ranges)
  return { names, first, boundaries, ranges, loads, move }
}
