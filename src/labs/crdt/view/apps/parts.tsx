import {
  type Box,
  inset,
  Label,
  type LabProps,
  Mark,
  Plate,
  type Point,
  textWidth,
  type Wordings,
} from '../../../../ui/index.ts'
import { idText } from '../../narration/words.ts'
import type { Id } from '../../protocol/ids.ts'
import type { Action } from '../../types.ts'
import type { CrdtView, DeviceView } from '../../view-model/view-types.ts'
import { colorOf, lineOf, softOf } from '../authors.ts'

/** What a laptop shows below its title bar. */
export interface AppProps {
  view: CrdtView
  device: DeviceView
  box: Box
  showsIds: boolean
  showsVector: boolean
  isNarrated: boolean
  dispatch: LabProps<CrdtView>['dispatch']
}

export const actOn = ({ device, dispatch }: Pick<AppProps, 'device' | 'dispatch'>, action: Action): void =>
  dispatch({ type: 'act', process: device.id, action })

interface ButtonProps {
  box: Box
  text: string
  label: string
  actor: string
  isFilled?: boolean
  onPress(): void
}

export function Button({ box, text, label, actor, isFilled, onPress }: ButtonProps) {
  const paint = isFilled ? { fill: colorOf(actor), color: 'var(--on-strong)' } : { fill: softOf(actor) }
  return (
    <Mark id={label} label={label} className="crdt-button" onPress={onPress}>
      <Plate {...{ box, text }} {...paint} rx={box.height / 2} size={text.length === 1 ? 22 : 18} weight={700} />
    </Mark>
  )
}

export const HINT = { anchor: 'start', size: 18, color: 'var(--dim)' } as const
export const FIELD = { rx: 10, stroke: 'var(--line-strong)', strokeWidth: 1 }
export const WRONG = { rx: 10, fill: 'var(--bad-soft)', stroke: 'var(--bad)', strokeWidth: 3 }

export const EmptyField = ({ box, text, size = 18 }: { box: Box; text: Wordings; size?: number }) => (
  <>
    <Plate {...FIELD} box={box} />
    <Label {...HINT} {...{ text, size }} box={inset(box, 10, 0)} />
  </>
)

export const chipWidth = (id: Id, size: number): number => textWidth(idText(id), size, 700) + size * 1.1

export function Tombstone({ x, y, width, height }: Box) {
  const d = `M${x - 3},${y + height}h3V${y + height * 0.4}a${width / 2},${height * 0.4} 0 0 1 ${width},0V${y + height}h3z`
  return <path d={d} fill="var(--grey-soft)" stroke="var(--dim)" strokeWidth={1.5} />
}

/** An id, as a tag in its author's colour or as a tombstone; hollow if its counter is 0. `x` is its left edge. */
export function IdChip({ id, x, y, size, isRemoved }: Point & { id: Id; size: number; isRemoved?: boolean }) {
  const width = chipWidth(id, size)
  const half = size * 0.75
  const color = lineOf(id.actor) ? colorOf(id.actor) : 'var(--dim)'
  const isEmpty = id.counter === 0
  const tag = `M1,0L${size * 0.5},${1 - half}H${width - 1}V${half - 1}H${size * 0.5}z`
  const paint = isEmpty ? { fill: 'none', strokeDasharray: '4 3' } : { fill: color }
  const ink = isRemoved || isEmpty ? 'var(--dim)' : 'var(--on-strong)'
  return (
    <g transform={`translate(${x} ${y})`} data-tag={isRemoved ? 'removed' : 'live'}>
      {isRemoved ? (
        <Tombstone x={2} y={-size * 1.1} width={width - 4} height={size * 1.85} />
      ) : (
        <path d={tag} {...paint} stroke={color} strokeWidth={2} strokeLinejoin="round" />
      )}
      <Label text={idText(id)} x={width / 2 + (isRemoved ? 0 : size * 0.15)} size={size} weight={700} color={ink} />
    </g>
  )
}
