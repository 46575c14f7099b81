import { type Box, Label, type LabProps, Mark, middleOf, type Point, textWidth } from '../../../../ui/index.ts'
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
  const { width, height } = box
  return (
    <Mark id={label} label={label} at={middleOf(box)} className="crdt-button" onPress={onPress}>
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={height / 2}
        style={{ fill: isFilled ? colorOf(actor) : softOf(actor) }}
      />
      <Label
        text={text}
        size={text.length === 1 ? 22 : 18}
        width={width - 6}
        weight={700}
        color={isFilled ? 'var(--on-strong)' : 'var(--ink)'}
      />
    </Mark>
  )
}

export const chipWidth = (id: Id, size: number): number => textWidth(idText(id), size, 700) + size * 1.1

export const tombstone = ({ x, y, width, height }: Box): string =>
  `M${x - 3},${y + height}h3V${y + height * 0.4}a${width / 2},${height * 0.4} 0 0 1 ${width},0V${y + height}h3z`

/** An id, as a tag in its author's colour or as a tombstone; hollow if its counter is 0. `x` is its left edge. */
export function IdChip({ id, x, y, size, isRemoved }: Point & { id: Id; size: number; isRemoved?: boolean }) {
  const width = chipWidth(id, size)
  const half = size * 0.75
  const color = lineOf(id.actor) ? colorOf(id.actor) : 'var(--dim)'
  const isEmpty = id.counter === 0
  return (
    <g transform={`translate(${x} ${y})`} data-tag={isRemoved ? 'removed' : 'live'}>
      {isRemoved ? (
        <path
          className="crdt-tombstone"
          d={tombstone({ x: 2, y: -size * 1.1, width: width - 4, height: size * 1.85 })}
        />
      ) : (
        <path
          d={`M1,0L${size * 0.5},${1 - half}H${width - 1}V${half - 1}H${size * 0.5}z`}
          strokeWidth={2}
          strokeLinejoin="round"
          strokeDasharray={isEmpty ? '4 3' : undefined}
          style={{ fill: isEmpty ? 'none' : color, stroke: color }}
        />
      )}
      <Label
        text={idText(id)}
        x={width / 2 + (isRemoved ? 0 : size * 0.15)}
        size={size}
        weight={700}
        color={isRemoved || isEmpty ? 'var(--dim)' : 'var(--on-strong)'}
      />
    </g>
  )
}
