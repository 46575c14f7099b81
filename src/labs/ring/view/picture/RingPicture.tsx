import { type SyntheticEvent, useRef, useState } from 'react'
import type { Flying, ProcessId, WorldView } from '../../../../kit/index.ts'
import {
  Cloud,
  distance,
  Label,
  type LabProps,
  Outdoors,
  type Placed,
  type Room,
  Scene,
  StagePart,
  useInputs,
  useLayout,
  usePointed,
  useShows,
} from '../../../../ui/index.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { settingsText } from '../describe.ts'
import { choose } from '../selection.ts'
import { errandLookOf } from '../stage/messages.ts'
import { useTokenDrag } from '../stage/use-token-drag.ts'
import { RecordCard } from '../table/RecordCard.tsx'
import { SpokenBalance } from '../table/SpokenBalance.tsx'
import { SpokenTable } from '../table/SpokenTable.tsx'
import { Band } from './Band.tsx'
import { Handover } from './Handover.tsx'
import { Keys, OtherKeys, Walk } from './Keys.tsx'
import { type Cast, layoutOf, type RingLayout, withWholeTable } from './layout.ts'
import { Middle } from './Middle.tsx'
import { People, Wires } from './People.tsx'
import { Replicas } from './Replicas.tsx'
import { Settings, useToolRows } from './Settings.tsx'
import { type Drawn, hasMiddle, type Subject, useSubject } from './subject.ts'
import './picture.css'

const least = (narrow: boolean) => (narrow ? { width: 350, height: 300 } : { width: 680, height: 280 })

/** The ring with its servers and keys, and beside it the table of who stores what. */
export function RingPicture(props: LabProps<RingLabView>) {
  const root = useRef<HTMLDivElement>(null)
  const subject = useSubject(props, useTokenDrag(root, props))
  const { isPlain } = subject
  // A server with one arc stands at it, so only virtual nodes need pointing out.
  const server = usePointed() ?? undefined
  const pointed = isPlain || subject.isOneKey ? undefined : server
  const point = ({ target }: SyntheticEvent) =>
    root.current?.toggleAttribute('data-pointed', (target as Element).closest('.ring-disc, .scissors') !== null)
  const cast = useCast(subject, props.guide === undefined)
  const [wantsTable, setWantsTable] = useState(false)
  const layout = useLayout(layOut, cast, wantsTable && cast.hasTable)
  const under = (laid: RingLayout, room: Room) => (
    <Ground layout={laid} world={props.world} {...{ room, subject, pointed }} />
  )
  const over = (laid: RingLayout) => (
    <Over layout={laid} {...{ subject, cast }} onFold={() => setWantsTable(!wantsTable)} />
  )
  return (
    <div
      ref={root}
      className="ring-surface ring-picture"
      onPointerOver={point}
      onFocus={point}
      data-one-key={subject.isOneKey || undefined}
      data-cut={subject.sides.length > 1 || undefined}
    >
      <Scene
        {...props}
        {...{ layout, under, over, least }}
        message={errandLookOf}
        label="The ring"
        island="none"
        mostPills={subject.isBusy ? 0 : 12}
      >
        {(laid) => (
          <>
            {!laid.isUnfolded && <Parts {...props} {...{ subject, pointed }} layout={laid} />}
            <StagePart name="board">
              <RecordCard layout={laid} subject={subject} hasTabs={props.guide !== 'beats'} />
            </StagePart>
          </>
        )}
      </Scene>
    </div>
  )
}

function Over({ layout, subject, cast, onFold }: Drawn & { cast: Cast; onFold(): void }) {
  const { view, balances } = subject
  return (
    <>
      {cast.hasTable && (balances ? <SpokenBalance balances={balances} /> : <SpokenTable subject={subject} />)}
      {cast.hasTable && layout.kind === 'narrow' && (
        <button type="button" className="button ring-corner" data-picture="none" onClick={onFold}>
          {layout.isUnfolded ? 'Ring' : balances ? '1,000 keys' : 'Table'}
        </button>
      )}
      {cast.toolRows > 0 && <Settings frame={layout} view={view} rows={cast.toolRows} isFree={cast.isFree} />}
    </>
  )
}

/** `pointed` is the server whose virtual nodes stand out. */
type PartProps = Drawn & { pointed: ProcessId | undefined }

function Ground({ layout, subject, room, world, pointed }: PartProps & { room: Room; world: WorldView }) {
  const { view, circle, chosen, isPlain } = subject
  const aloft = layout.people.slice(0, 2).filter(({ y }) => y < layout.centre.y)
  return (
    <>
      <Outdoors {...room} horizon={layout.horizon} hills={70} ground="sand" />
      {layout.kind === 'roomy' && isPlain && aloft.length === 0 && <Cloud x={76} y={70} size={0.6} />}
      {aloft.map(({ x, y }) => (
        <Cloud key={x} x={x} y={y + (layout.kind === 'roomy' ? 90 : 76)} size={1.1} />
      ))}
      {!layout.isUnfolded && (
        <>
          {layout.hasClients && <Wires {...{ view, world }} of={chosen} />}
          <g onClick={() => subject.isOneKey && choose(chosen?.key, subject.action)}>
            <Band {...{ layout, view, circle, isPlain }} lit={pointed} />
          </g>
        </>
      )}
    </>
  )
}

function layOut(room: Room, cast: Cast, hasWholeTable: boolean, processes: readonly Placed[]): RingLayout {
  const layout = layoutOf(cast, room, processes)
  return hasWholeTable ? withWholeTable(layout) : layout
}

function useCast({ seats, sides, cutLinks, isPlain, view, isStory }: Subject, isFree: boolean): Cast {
  const isAboutCopies = useInputs((inputs) => inputs['picture'] === 'copies')
  return {
    seats,
    sides,
    cutLinks,
    isPlain,
    hasFewCopies: view.n < 3,
    isCloseUp: isAboutCopies && isPlain && !isStory && seats.length <= 3,
    isInside: useShows('inside', false),
    hasClients: useShows('clients'),
    hasTable: useShows('board'),
    toolRows: useToolRows(isAboutCopies && !isFree),
    isFree,
    areToolsFirst: isFree && isAboutCopies,
  }
}

function Parts({ layout, subject, pointed, ...props }: PartProps & LabProps<RingLabView>) {
  const { view, chosen, flights, isBusy, isOneKey, isStory } = subject
  const drawn = { layout, subject }
  const isServer = (id: ProcessId) => view.servers.some((one) => one.id === id)
  const passesMiddle = ({ from, to }: Flying) =>
    distance(layout.route?.(from, to)?.(0.5) ?? layout.centre, layout.centre) < layout.clearing
  const corner = { x: layout.corners.length > 0 ? 72 : 10, y: 14, width: layout.plaza.width * 0.3 }
  const isCrossed =
    !isBusy &&
    (props.playing || !isStory) &&
    flights.some((one) => isServer(one.from) && isServer(one.to) && errandLookOf(one)?.text && passesMiddle(one))
  return (
    <>
      <StagePart name="walk">
        <Walk {...drawn} />
      </StagePart>
      <StagePart name="keys">
        <Handover {...drawn} />
        {isOneKey && <OtherKeys {...drawn} />}
        <Keys {...drawn} />
      </StagePart>
      <StagePart name="middle" usually={!useShows('inside', false)}>
        <g className="ring-middle" data-yields={isCrossed || undefined}>
          {hasMiddle(subject) && <Middle {...drawn} pointed={pointed} />}
        </g>
      </StagePart>
      <Replicas {...drawn} world={props.world} />
      <StagePart name="clients">
        <People {...props} layout={layout} of={chosen} />
      </StagePart>
      <StagePart name="settings" usually={isStory && view.n > 1}>
        <Label className="ring-settings" text={settingsText(view)} {...corner} anchor="start" weight={700} />
      </StagePart>
    </>
  )
}
