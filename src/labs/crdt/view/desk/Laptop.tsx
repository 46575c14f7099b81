import { castName } from '../../../../kit/index.ts'
import {
  inset,
  Label,
  Mark,
  memoByValue,
  middleOf,
  type Mood,
  Person,
  type Point,
  Server,
  StatusBadge,
  Stroke,
  textWidth,
} from '../../../../ui/index.ts'
import { shortText } from '../../narration/words.ts'
import type { DeviceView } from '../../view-model/view-types.ts'
import { type AppProps, Button } from '../apps/parts.tsx'
import { colorOf, softOf } from '../authors.ts'
import type { Seat } from './layout.ts'

interface LaptopProps extends Pick<DeviceView, 'status' | 'offline'> {
  seat: Seat
  mood: Mood
}

/** The case, the title bar and the owner. Its contents are drawn over it. */
export const Laptop = memoByValue(function Laptop({ seat, status, offline, mood }: LaptopProps) {
  const { id, screen, bar, standing, aerial } = seat
  const { x, y, width, height } = screen
  const rim = aerial === null ? 4 : 8
  const bottom = y + height
  const keyboard = `M${x - 18},${bottom + 6}h${width + 36}q0,12 -16,12H${x - 2}q-16,0 -16,-12z`
  const body = `M${x},${y + bar}h${width}V${bottom - 10}q0,10 -10,10H${x + 10}q-10,0 -10,-10z`
  return (
    <g aria-hidden="true">
      {aerial && <Aerial {...aerial} color={colorOf(id)} isOn={!offline && status !== 'down'} />}
      <rect {...inset(screen, -rim)} rx={10 + rim} fill="var(--case)" />
      {aerial && <path d={keyboard} fill="var(--keyboard)" />}
      <rect x={x} y={y} width={width} height={Math.min(height, bar + 20)} rx={10} style={{ fill: softOf(id) }} />
      {standing === null && (
        <Person who={id} x={x + 26} y={y + bar + 33} size={bar + 27} mood={mood === 'happy' ? 'calm' : mood} />
      )}
      <path d={body} fill={status === 'down' ? '#20252e' : 'var(--panel)'} />
      {standing && <Person who={id} {...standing} mood={mood} />}
    </g>
  )
})

/** The dark screen of a laptop that is down. */
export function Crashed({ device: { id, value }, box, dispatch }: AppProps) {
  const { x, y } = middleOf(box)
  const isTall = box.height >= 130
  const saved = ['On its disk', 'Disk'].map((where) => `${where}: ${shortText(value, 40)}`)
  return (
    <>
      {box.height >= 76 && (
        <Label text="Crashed" x={x} y={y - (isTall ? 44 : 22)} size={isTall ? 30 : 20} weight={700} color="#fff" />
      )}
      {isTall && value !== '' && (
        <Label text={saved} x={x} y={y - 8} size={18} width={box.width - 24} color="#c9cfda" />
      )}
      <Button
        box={{ x: x - 55, y: y + (isTall ? 20 : box.height >= 76 ? -2 : -17), width: 110, height: isTall ? 42 : 34 }}
        text="Restart"
        label={`Restart the laptop of ${castName(id)}`}
        actor={id}
        isFilled
        onPress={() => dispatch({ type: 'restart', process: id })}
      />
    </>
  )
}

function Aerial({ x, y, color: own, isOn }: Point & { color: string; isOn: boolean }) {
  const [color, waves] = isOn ? [own, 'M-10,-7a12,12 0 0 0 0,14M10,-7a12,12 0 0 1 0,14'] : ['var(--dim)', '']
  return (
    <g transform={`translate(${x} ${y})`}>
      <Stroke d={`M0,0v16${waves}`} color={color} width={2.2} />
      <circle r={5} fill={color} />
    </g>
  )
}

const DASHES: Record<string, string> = { n2: '7 4', n3: '3 3' }

/** The owner's name, which opens the laptop's menu. With `isKey` it has the line that marks the owner's text. */
export function NameTag(props: { seat: Seat; device: DeviceView; label: string; isKey: boolean }) {
  const { seat, device, label, isKey } = props
  const { id, screen, bar, standing } = seat
  const name = castName(id)
  const size = bar > 40 ? 24 : 19
  const width = textWidth(name, size, 700) + 8
  const spot = { x: screen.x + (standing ? 14 : 48) + width / 2, y: screen.y + bar / 2, width, height: bar - 12 }
  const under = `M${4 - width / 2},${size * 0.56}H${width / 2 - 4}`
  const over = `M${4 - width / 2},${-size * 0.62}H${width / 2 - 4}`
  const lines = id === 'n4' ? over : id === 'n5' ? over + under : under
  return (
    <Server id={id} label={label} spot={spot} data={{ 'data-offline': device.offline || undefined }}>
      <Label text={name} y={-1} size={size} weight={700} color={colorOf(id)} />
      {isKey && <path d={lines} stroke={colorOf(id)} strokeWidth={3} strokeDasharray={DASHES[id]} />}
      <StatusBadge x={width / 2 + 12} y={0} r={11} />
    </Server>
  )
}

export function OnlineSwitch({ seat, offline, onPress }: { seat: Seat; offline: boolean; onPress(): void }) {
  const { id, screen, bar } = seat
  const hasWord = screen.width >= 240
  const [text, color] = offline ? ['Offline', 'var(--ink)'] : ['Online', 'var(--ok)']
  return (
    <Mark
      id={`online ${id}`}
      label={`${castName(id)}’s laptop is online`}
      selected={!offline}
      className="crdt-switch"
      at={{ x: screen.x + screen.width - 32, y: screen.y + bar / 2 }}
      onPress={onPress}
    >
      <rect x={hasWord ? -96 : -26} y={-22} width={hasWord ? 124 : 54} height={44} fill="transparent" />
      {hasWord && <Label {...{ text, color }} x={-30} anchor="end" size={18} weight={640} />}
      <rect x={-22} y={-12} width={44} height={24} rx={12} fill={offline ? 'var(--dim)' : 'var(--ok)'} />
      <circle cx={offline ? -10 : 10} r={9} fill="var(--panel)" />
    </Mark>
  )
}
