import { type ComponentType, memo } from 'react'
import { castName, listOf } from '../../../kit/index.ts'
import {
  type LabProps,
  type LookOf,
  type Mood,
  Scene,
  StagePart,
  useInputs,
  usePicture,
  useShows,
} from '../../../ui/index.ts'
import type { DataType } from '../protocol/config.ts'
import { covers } from '../protocol/ids.ts'
import type { CrdtView } from '../view-model/view-types.ts'
import { CounterApp } from './apps/CounterApp.tsx'
import { MapApp, MapFields } from './apps/MapApp.tsx'
import { actOn, type AppProps } from './apps/parts.tsx'
import { SetApp, SetFields } from './apps/SetApp.tsx'
import { colorOf } from './authors.ts'
import { describeDevice, judgementOf } from './describe.ts'
import { Backdrop, Wires } from './desk/Backdrop.tsx'
import { Crashed, Laptop, NameTag, OnlineSwitch } from './desk/Laptop.tsx'
import { type DeskLayout, layOutDesk, type Seat } from './desk/layout.ts'
import { Laws, Note, Verdict } from './desk/Signs.tsx'
import { TextField } from './text/TextField.tsx'
import { Tiles } from './text/Tiles.tsx'
import './crdt.css'

/** Each data type has a drawing, and may have HTML fields over it. */
const APPS: Record<DataType, { Drawing: ComponentType<AppProps>; Fields?: ComponentType<AppProps> }> = {
  text: { Drawing: memo(Tiles), Fields: memo(TextField) },
  counter: { Drawing: memo(CounterApp) },
  set: { Drawing: memo(SetApp), Fields: memo(SetFields) },
  map: { Drawing: memo(MapApp), Fields: memo(MapFields) },
}

/** A laptop for each replica. */
export function CrdtStage(props: LabProps<CrdtView>) {
  const { view, world, dispatch } = props
  const showsIds = useShows('ids', useInputs((inputs) => inputs['ids']) === 'on')
  const showsVector = useShows('vector', showsIds)
  const isNarrated = usePicture() !== undefined
  const { Fields } = APPS[view.data]
  const judgement = judgementOf(view, useShows('doubt', false))
  const isMerged = judgement.sign === 'same' && view.devices.some(({ made }) => made > 0)
  const mood: Mood = isMerged ? 'happy' : ['same', 'pending'].includes(judgement.sign) ? 'calm' : 'worried'
  const appsOf = ({ seats }: DeskLayout) =>
    seats.flatMap((seat, i) => {
      const device = view.devices[i]
      return device ? { seat, app: { view, device, box: seat.body, showsIds, showsVector, isNarrated, dispatch } } : []
    })
  const isAway = (id: string) => view.devices.some((one) => one.id === id && (one.offline || one.status === 'down'))
  const isApart = (a: string, b: string) =>
    isAway(a) || isAway(b) || world.cuts.some(({ from, to }) => (from === a && to === b) || (from === b && to === a))
  return (
    <Scene
      {...props}
      label="The laptops"
      className="crdt"
      layout={layOutDesk}
      island="none"
      message={lookIn(view, isNarrated, showsIds)}
      least={(narrow) =>
        narrow ? { width: 320, height: view.devices.length > 2 ? 400 : 330 } : { width: 700, height: 270 }
      }
      under={(layout, room) => (
        <>
          <Backdrop layout={layout} room={room} />
          <Wires layout={layout} devices={view.devices} isApart={isApart} />
        </>
      )}
      over={(layout) =>
        Fields &&
        appsOf(layout).map(({ app }) => app.device.status !== 'down' && <Fields key={app.device.actor} {...app} />)
      }
    >
      {(layout) => (
        <>
          {appsOf(layout).map(({ seat, app }) => (
            <Device key={seat.id} seat={seat} app={app} mood={mood} isApart={isApart} />
          ))}
          <StagePart name="verdict">
            <Verdict box={layout.verdict} {...judgement} />
          </StagePart>
          <Laws box={layout.verdict} />
        </>
      )}
    </Scene>
  )
}

interface DeviceProps {
  seat: Seat
  app: AppProps
  mood: Mood
  isApart(a: string, b: string): boolean
}

function Device({ seat, app, mood, isApart }: DeviceProps) {
  const { view, device, showsIds } = app
  const { id, status, offline, unsent, waiting } = device
  const Drawing = status === 'down' ? Crashed : APPS[view.data].Drawing
  // An update that can travel is drawn on its wire instead.
  const unreached = unsent?.to.filter((to) => isApart(id, to)) ?? []
  const lacks = `For ${listOf(unreached.map(castName))}:`
  const what = unreached.length === 0 ? undefined : showsIds ? unsent?.placed : unsent?.text
  const letter = what && [`${lacks} ${what}`, what, unsent?.text ?? what, `${unsent?.count} new`]
  const held = waiting && [`${waiting} waits for its cause`, `${waiting} waits`, 'Waits']
  const toggle = () => actOn(app, { type: offline ? 'online' : 'offline' })
  return (
    <g data-device={id}>
      <Laptop seat={seat} status={status} offline={offline} mood={status === 'down' ? 'worried' : mood} />
      <NameTag seat={seat} device={device} label={describeDevice(device)} isKey={view.data === 'text'} />
      {status !== 'down' && <OnlineSwitch seat={seat} offline={offline} onPress={toggle} />}
      <Drawing {...app} />
      {held && <Note box={seat.note} icon="hourglass" color="var(--notice)" text={held} />}
      {letter && !held && <Note box={seat.note} icon="letter" color={colorOf(id)} text={letter} />}
    </g>
  )
}

/** A message with news for its receiver is a pill. Routine ones are dots, and an offline laptop receives nothing. */
const lookIn =
  ({ data, tickets, devices, agreement, isSyncRare }: CrdtView, isNarrated: boolean, showsIds: boolean): LookOf =>
  ({ from, to, type, payload }) => {
    const [sender, receiver] = [from, to].map((id) => devices.find((device) => device.id === id))
    if (sender === undefined || receiver === undefined || receiver.offline) return null
    const hasNews = type !== 'Sync' && !covers(receiver.seen, sender.seen)
    if ((hasNews || isSyncRare) && payload) {
      const text = data === 'map' && !showsIds ? payload.replace(/ \([^(]+\)$/, '') : payload
      return { text: data === 'counter' && tickets > 0 ? 'sales' : text, color: colorOf(from) }
    }
    const isIdle =
      sender.offline || [sender.status, receiver.status].includes('down') || (isNarrated && agreement !== 'pending')
    return isIdle ? null : { color: 'var(--dim)', hollow: true }
  }
