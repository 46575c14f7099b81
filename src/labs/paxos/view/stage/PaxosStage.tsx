import { range } from 'd3'
import { useCallback, useState } from 'react'
import type { Flying, ProcessId } from '../../../../kit/index.ts'
import {
  gapsInRow,
  type LabProps,
  type Layout,
  type Look,
  onDemand,
  type Placed as Standing,
  type Room,
  Scene,
  useInputs,
  useLayout,
  usePicture,
  useShows,
} from '../../../../ui/index.ts'
import type { Mode, PaxosConfig } from '../../protocol/config.ts'
import type { PaxosView } from '../../view-model/view-types.ts'
import { Timers } from './Assembly.tsx'
import { columnX, type Frame, frameOf, type IslandProps } from './frame.ts'
import { requestLook, useClaimants } from './keys/Claimants.tsx'
import { type Claim, claimsOf, reportedVote } from '../../view-model/claims.ts'
import { KeysScene } from './keys/KeysScene.tsx'
import { LogScene } from './log/LogScene.tsx'
import { CHOSEN_HUE, OPEN_HUE } from './log/slots.ts'
import { Footer, FOOTER } from './Footer.tsx'
import { Losses } from './Losses.tsx'
import { askerOf, lookOf, routeOf } from './messages.ts'
import { Island } from './scenery/Island.tsx'
import { ValueScene } from './value/ValueScene.tsx'
import { type Places, placesAfter, type Wings, wingsOf } from './wings.ts'
import { pictureOf } from '../../view-model/pictures.ts'

interface PaxosLayout extends Layout {
  frame: Frame
}

const SCENES = { value: ValueScene, log: LogScene, keys: KeysScene }

const Acceptors = onDemand(async () => (await import('../acceptors/Acceptors.tsx')).Acceptors)
const Sequence = onDemand(async () => (await import('../acceptors/Sequence.tsx')).Sequence)
const History = onDemand(async () => (await import('./keys/History.tsx')).History)

export function PaxosStage(props: LabProps<PaxosView>) {
  const picked = useInputs((inputs) => pictureOf(inputs, props.world.config as PaxosConfig))
  const [picture = picked, showsHistory] = [usePicture(), useShows('history', false)]
  if (showsHistory) return <History {...props} />
  if (picture === 'sequence') return <Sequence {...props} />
  return props.view.mode === 'value' && picture === 'acceptors' ? <Acceptors {...props} /> : <OnIsland {...props} />
}

function useWings({ world, at }: LabProps<PaxosView>): Wings {
  const [before, remember] = useState<Places>({ wings: {}, since: 0 })
  const places = placesAfter(before, wingsOf(world), at)
  if (places !== before) remember(places)
  return places.wings
}

/** The servers stand in a row on an island. Below them is the topic's own picture. */
function OnIsland(props: LabProps<PaxosView>) {
  const { view, world, dispatch } = props
  const { mode } = view
  const isFree = props.guide !== 'beats'
  const showsMistakes = useShows('mistakes') && view.mistakes.length > 0
  const layout = useLayout(layoutOf, { mode, showsMistakes, hasScissors: isFree, wings: useWings(props) })
  // A pick lasts until the next ballot begins, or until a client asks for another key.
  const newest = view.ballots[0]?.ballot ?? claimsOf(view).find(({ outcome }) => outcome === null)?.key ?? null
  const [pick, setPick] = useState<{ id: string | null; newest: string | null }>({ id: null, newest })
  if (pick.newest !== newest) setPick({ id: mode === 'keys' ? (newest ?? pick.id) : null, newest })
  const onPick = useCallback((id: string) => setPick((before) => ({ ...before, id })), [])
  const claims = useClaimants(view)
  const showsHeld = useShows('held')
  const Figures = SCENES[mode]
  const isFast = props.playing && (props.speed ?? 0) >= 0.3
  return (
    <Scene
      {...props}
      label="The servers, their promises and their votes"
      className="paxos"
      layout={layout}
      least={least}
      island="none"
      message={(flight, { frame }) =>
        flight.held && !showsHeld ? null : messageOf({ view, world, frame }, flight, claims)
      }
      under={({ frame }) => <Island frame={frame} mode={mode} />}
    >
      {({ frame }, room) => (
        <>
          <Figures {...{ view, world, frame, dispatch, isFast, onPick }} picked={pick.id} />
          <Footer {...{ view, world, frame, showsMistakes }} bottom={room.height} />
          {isFree && <Timers {...{ view, world, frame }} />}
          <Losses {...{ view, world, frame }} now={props.cursor.now()} />
        </>
      )}
    </Scene>
  )
}

const least = (narrow: boolean) => (narrow ? { width: 340, height: 380 } : { width: 700, height: 350 })

type Wishes = { mode: Mode; wings: Wings } & Record<'showsMistakes' | 'hasScissors', boolean>

function layoutOf(
  room: Room,
  { mode, wings, showsMistakes, hasScissors }: Wishes,
  processes: readonly Standing[],
): PaxosLayout {
  const footer = FOOTER * (Number(showsMistakes) + Number(room.narrow && mode !== 'keys'))
  const ids = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const frame = frameOf({ ...room, height: room.height - footer }, ids.length, mode, wings)
  const { size, headY } = frame
  const spot = { y: headY + size / 2, width: size, height: size }
  const y = mode !== 'keys' ? frame.footY + 10 : frame.footY + (room.narrow ? -14 : 34)
  const gaps = gapsInRow(ids, (i) => ({ x: columnX(frame, i - 0.5), y }))
  return {
    frame,
    ...(hasScissors && frame.step - size > 28 && { gaps }),
    ...cutRoomOf(frame, mode, ids.length),
    spots: new Map(ids.map((id: ProcessId, column) => [id, { ...spot, x: columnX(frame, column) }])),
    route: (from, to) => routeOf(frame, mode, ids, { type: '', from, to }),
  }
}

/** Where a cut runs, and where its label must not be: among the messages. */
function cutRoomOf(frame: Frame, mode: Mode, count: number): Pick<Layout, 'area' | 'labels'> {
  const { width, headY, footY, groundY, wall } = frame
  const area = (y: number, bottom: number) => ({ x: 0, y, width, height: bottom - y })
  const band = (top: number, bottom: number) => ({ x: width / 2, y: (top + bottom) / 2, width, height: bottom - top })
  if (mode !== 'keys') return { area: area(0, groundY), labels: [band(footY, groundY)] }
  if (wall === null) return { area: area(0, footY) }
  // The label goes to the foot of a wall, or above a server in the middle.
  const gaps = range(count - 1).map((i) => ({ ...band(0, headY), x: columnX(frame, i + 0.5), width: 20 }))
  return { area: area(wall.top, wall.bottom), labels: [band(headY, groundY), ...gaps] }
}

const LOG_HUES: Readonly<Record<string, number>> = { Accept: OPEN_HUE, Accepted: OPEN_HUE, Chosen: CHOSEN_HUE }

const TRIP = ['from', 'to', 'sentAt', 'arrivesAt'] as const
const HEART = 'M0 7C-13 -2 -5 -11 0 -4C5 -11 13 -2 0 7z'

/** Heartbeats are small, and messages to a crashed server are grey. */
function messageOf({ view, world, frame }: IslandProps, flight: Flying, claims: readonly Claim[]): Look | null {
  const isFutile = view.servers.some(({ id, status }) => id === flight.to && status === 'down')
  // The server's own badge explains this loss.
  if ('why' in flight && (isFutile || flight.why === 'down')) return null
  const ids = view.servers.map(({ id }) => id)
  const route = routeOf(frame, view.mode, ids, flight)
  if (flight.type === 'Heartbeat') return { route, icon: HEART, color: 'var(--blossom)' }
  const look = { route, ...(isFutile ? lookOf(flight, frame, null) : fullLook(view, flight, frame, claims)) }
  // Of messages that travel together, only one has a pill. The others lie under it.
  const isTogether = (one: Flying) => TRIP.every((field) => one[field] === flight[field])
  const top = world.flights.findLast((one) => isTogether(one) && one.type !== 'Heartbeat')
  return top === undefined || top.id === flight.id ? look : { ...look, text: undefined }
}

function fullLook(view: PaxosView, flight: Flying, frame: Frame, claims: readonly Claim[]): Look {
  const { type } = flight
  if (view.mode === 'value') {
    const wanted = view.ballots.find(({ owner }) => owner === askerOf(flight))?.wanted
    return lookOf(flight, frame, flight.hue ?? wanted?.hue ?? null)
  }
  if (view.mode === 'log')
    return lookOf(flight, frame, type === 'Promise' && flight.payload ? OPEN_HUE : (LOG_HUES[type] ?? null))
  if (type === 'Request' || type === 'Answer') return requestLook(view, flight, frame, claims)
  const vote = type === 'KeyPromise' ? reportedVote(view, flight) : null
  if (vote !== null) return lookOf({ ...flight, payload: vote.text }, frame, vote.hue)
  return lookOf(flight, frame, view.servers.find(({ id }) => id === askerOf(flight))?.rounds[0]?.hue ?? null)
}
