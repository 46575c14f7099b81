import type { ReactNode } from 'react'
import type { ProcessId, Status } from '../../../../kit/index.ts'
import {
  type Box,
  Bubble,
  clamp,
  inset,
  Label,
  middleOf,
  Person,
  Server,
  type Speech,
  StatusBadge,
} from '../../../../ui/index.ts'
import { footOf } from './rack-layout.ts'

/** A client's mood, and the words in its bubble. */
export type Saying = Pick<Speech, 'mood' | 'color'> & { text?: readonly string[] }

export interface PartyProps extends Saying {
  id: ProcessId
  name: string
  label: string
  status: Status
  box: Box
  unit: number
}

/** Whether a client stands below its board. Otherwise it is small, and beside it. */
export const isTall = (box: Box, unit: number): boolean => box.height > Math.max(220, 300 * unit)

/** The place of a client's board. A large room leaves a gap for a bubble. */
export function boardIn(box: Box, unit: number): Box {
  if (isTall(box, unit)) return { ...box, height: box.height - (unit < 0.7 ? 186 * unit : 172 * unit + 76) }
  const figure = box.width < 110 ? 0 : Math.min(46, box.height * 0.6)
  return { ...box, x: box.x + figure, width: box.width - figure }
}

/** Producers stand on the left, and consumers on the right. */
export const castAs = (id: ProcessId) =>
  id.startsWith('w') ? ({ who: 'Finn', facing: 'right' } as const) : ({ who: id, facing: 'left' } as const)

/** A producer or a consumer. `children` is its board. */
export function Party(props: PartyProps & { children: ReactNode }) {
  const { id, name, label, status, box, unit, children } = props
  const middle = middleOf(box)
  const ground = box.y + box.height
  const isLarge = isTall(box, unit)
  const beside = boardIn(box, unit).x - box.x
  const [x, size] = isLarge ? [footOf(box, id), 170 * unit] : [box.x + beside / 2 - 2, beside * 1.5]
  const { mood, text: [says] = [], color }: Saying = status === 'up' ? props : { mood: 'worried' }
  const isUp = status === 'up'
  const font = Math.max(16, 22 * unit)
  const nameY = ground + (isUp ? 40 * unit + 7 : 32 * unit + 6) - font * 0.35
  const trouble = { text: status === 'down' ? 'crashed' : status, size: 18 * unit, color: 'var(--fault)' }
  const bubble = { to: { x, y: ground - size - 4 }, size: clamp(17 * unit, 14, 17), tail: 9, within: inset(box, -2) }
  const hue = status === 'down' ? null : undefined
  return (
    <Server id={id} label={label}>
      <g transform={`translate(${-middle.x} ${-middle.y})`}>
        {children}
        <Person {...{ x, size, hue, mood }} y={ground} {...castAs(id)} />
        <StatusBadge x={x + size * 0.24} y={ground - size * 0.96} r={Math.max(9, size / 13)} />
        {isLarge && <Label text={name} x={x} y={nameY} size={font} weight={700} />}
        {isLarge && !isUp && <Label {...trouble} x={x} y={nameY + Math.max(16, 21 * unit)} weight={700} />}
        {isLarge && unit >= 0.7 && says !== undefined && <Bubble {...bubble} text={says} color={color} />}
      </g>
    </Server>
  )
}
