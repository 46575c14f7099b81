import { type ReactNode, use, useCallback, useMemo } from 'react'
import type { Flying, WorldView } from '../../../features/narration/world-view.ts'
import { useInputs } from '../../controls/row/inputs.ts'
import type { LabProps } from '../../lab-view.ts'
import type { Box } from '../geometry.ts'
import type { Room } from '../scene/layout.ts'
import type { Look } from '../scene/message-marks.ts'
import { Scene } from '../scene/Scene.tsx'
import { Card } from '../scene/shapes.tsx'
import { useFontLoaded } from '../text/measure.ts'
import { useIsFreePlay, VerbsContext } from '../verbs/armed.ts'
import type { Residents } from './islands.ts'
import { layOutSites, leastRoom, type RecordWish, type SiteLayout } from './layout.ts'
import { Sea } from './Sea.tsx'
import { CableLabels, CableScissors, Foot, SideLetters, SiteSigns } from './Signs.tsx'
import { areOnlyCablesCut, residentsOf, type SiteCommands } from './site-state.ts'
import { belowTabs, foldWidth, type Tab, Tools, useTabs } from './Tools.tsx'
import './sites.css'

interface SiteMapProps extends Omit<LabProps<unknown>, 'view'> {
  className: string
  commands: SiteCommands
  /** The parts that the beat wants. Free play offers the record anyway. */
  shows: { clients: boolean; distances: boolean; record: boolean }
  /** How many are left and how many requests need, in ever shorter wordings. */
  stuck: readonly string[] | null
  /** The lab's own tabs of the record. The input `record` holds the one that was chosen. */
  tabs: readonly Tab[]
  record(box: Box, room: Room): ReactNode
  /** The settings below the islands. Wide ones are left to the frame on a phone. */
  settings: { controls: ReactNode; width: number }
  message(flight: Flying, layout: SiteLayout): Look | null
  /** The servers and the clients. */
  children(layout: SiteLayout): ReactNode
}

/** Sites as islands, with a cable between each two, beside the lab's record. */
export function SiteMap(props: SiteMapProps) {
  const { world, shows, stuck, commands, settings, bare, guide, presenting } = props
  const isFree = useIsFreePlay() && !bare
  const hasRecord = isFree || (shows.record && !bare)
  const isUnfolded = useInputs((inputs) => inputs['unfolded'] !== undefined) && hasRecord
  const isOffered = isFree && guide !== 'beats' && !presenting
  const wish = isUnfolded ? 'unfolded' : isOffered ? 'offered' : shows.record && !bare ? 'needed' : 'none'
  const hasTabs = isUnfolded || isOffered
  const tabs = useTabs(props.tabs, isFree && (hasTabs || !shows.record))
  const isCalm = !props.playing && (guide === 'beats' || (guide === 'script' && !isFree))
  const isPlain = areOnlyCablesCut(world)
  const settingsIn = ({ width }: Room) => (isFree && 2 * settings.width < width ? settings : null)
  const takenIn = ({ card }: SiteLayout, room: Room) =>
    (settingsIn(room)?.width ?? 0) + (hasRecord && !card ? foldWidth(room) : 0)
  return (
    <Scene
      {...props}
      {...useLayout(residentsOf(world, shows.clients), wish, isPlain)}
      label="The sites and their cables"
      className={`site-map ${props.className}`}
      cuts="own"
      message={(flight, layout) => lookOf(flight, props, layout, isCalm)}
      under={(layout, room) => !layout.isCovered && <Sea {...{ world, layout, room }} />}
      over={(layout, room) => (
        <>
          {!layout.isCovered && <CableLabels {...{ world, layout }} hasTimes={shows.distances} />}
          {hasRecord && (
            <Tools {...{ layout, room, tabs, hasTabs }} mayFold={isUnfolded || !isOffered}>
              {settingsIn(room)?.controls}
            </Tools>
          )}
        </>
      )}
    >
      {(layout, room) => (
        <>
          {!layout.isCovered && (
            <>
              <WithoutPowerButtons>{props.children(layout)}</WithoutPowerButtons>
              <SiteSigns {...{ world, layout, commands }} />
              <CableScissors {...{ world, layout, commands }} />
              {!isPlain && <SideLetters {...{ world, layout }} />}
              <Foot {...{ world, layout, stuck }} hasTimes={shows.distances} taken={takenIn(layout, room)} />
            </>
          )}
          {layout.card && (
            <g data-stage-part="record">
              <Card {...layout.card} rx={14} />
              {tabs.Panel === null && props.record(hasTabs ? belowTabs(layout.card) : layout.card, room)}
            </g>
          )}
        </>
      )}
    </Scene>
  )
}

function useLayout(residents: readonly Residents[], wish: RecordWish, drawsAllCuts: boolean) {
  // The list is new in every frame, and the names' widths change when the font arrives.
  const json = JSON.stringify({ sites: residents, hasFont: useFontLoaded() })
  const { sites, least } = useMemo(() => {
    const known = (JSON.parse(json) as { sites: Residents[] }).sites
    const upright = leastRoom(known, true)
    const wide = leastRoom(known, false)
    return { sites: known, least: (narrow: boolean) => ({ ...(narrow ? upright : wide), isRigid: true }) }
  }, [json])
  const layout = useCallback(
    (room: Room): SiteLayout => ({
      ...layOutSites(room, sites, wish),
      namedFaults: drawsAllCuts ? ['partial-cut'] : [],
    }),
    [sites, wish, drawsAllCuts],
  )
  return { layout, least }
}

/** A message on a cut cable is lost near its own shore, clear of the label. */
function lookOf(flight: Flying, { world, message }: SiteMapProps, layout: SiteLayout, isCalm: boolean): Look | null {
  const look = message(flight, layout)
  // Routine traffic would cover the picture that a story or scenario stops on.
  if (isCalm && look?.text === undefined) return null
  const route = look && isBlocked(flight, world) && layout.route?.(flight.from, flight.to)
  return route ? { ...look, route: (share) => route(share * 0.6) } : look
}

const isBlocked = ({ from, to }: Flying, { cuts }: WorldView) => cuts.some((cut) => cut.from === from && cut.to === to)

/** The sites have the standing power buttons. A server's own shows on hover, on focus and with the tool *Crash*. */
function WithoutPowerButtons({ children }: { children: ReactNode }) {
  const verbs = use(VerbsContext)
  return <VerbsContext value={useMemo(() => verbs && { ...verbs, crash: false }, [verbs])}>{children}</VerbsContext>
}
