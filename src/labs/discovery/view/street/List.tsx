import { range } from 'd3'
import {
  Appear,
  Card,
  Cross,
  hueColor,
  hueSoft,
  Label,
  memoByValue,
  Presence,
  type Size,
  Stroke,
} from '../../../../ui/index.ts'
import { numberOf, processAt } from '../../protocol/rules.ts'
import { hueOf } from '../../view-model/hue.ts'
import { COUNTDOWN, type Sheet } from './places.ts'

export interface Line {
  address: string
  /** `stale`: still used, although nothing serves there. `out`: known to be of no use. */
  state: 'used' | 'stale' | 'out'
  /** A countdown that takes the place of the address, longest wording first. */
  wait?: readonly string[] | undefined
}

interface ListProps {
  sheet: Sheet
  title: readonly string[]
  lines: readonly Line[]
  material?: 'stone' | 'paper' | undefined
  /** The time until the list is copied again. */
  countdown?: { text: readonly string[]; share: number } | null
  /** Takes the place of the lines. */
  outage?: string | null
}

const addressWordings = (address: string): string[] => [address, address.replace(/^10\.0/, '…')]

export const colorOf = (address: string): string => hueColor(hueOf(address))

/** A list of addresses, with a fixed line for each instance. */
export const List = memoByValue(function List({ sheet, title, lines, material, countdown, outage }: ListProps) {
  const { x, y, width, height, head, pitch, slots } = sheet
  const pad = width > 120 ? 10 : 4
  const inner = width - 2 * pad
  const slotY = (slot: number) => head + pitch * (slot + 0.5)
  const rules = range(slots).map((slot) => `M${pad + 8} ${slotY(slot)}h${inner - 16}`)
  const slotOf = ({ address }: Line) => Math.min(slots, numberOf(processAt(address))) - 1
  return (
    <g transform={`translate(${x} ${y})`} className="sd-list">
      <Backing {...{ width, height, material }} />
      <Label text={title} x={width / 2} y={head / 2 + 1} width={width - 8} size={16} weight={680} />
      {outage ? (
        <Label text={outage} x={width / 2} y={(head + height) / 2 - 4} width={inner} lines={2} {...DOWN} />
      ) : (
        <>
          <path d={rules.join('')} stroke="var(--line-strong)" strokeWidth={2} strokeDasharray="3 5" />
          <Presence>
            {lines.map((line) => (
              <Appear key={line.address} x={width / 2} y={slotY(slotOf(line))} falls>
                <Chip {...line} width={inner} height={pitch - 3} />
              </Appear>
            ))}
          </Presence>
        </>
      )}
      {countdown && !outage && (
        <g transform={`translate(${pad} ${height - COUNTDOWN - 5})`}>
          <Label text={countdown.text} x={inner / 2} y={9} width={width - 4} size={14} weight={560} />
          <rect y={19} width={inner} height={5} rx={2.5} fill="var(--line)" />
          <rect y={19} width={inner * countdown.share} height={5} rx={2.5} fill="var(--teal)" />
        </g>
      )}
    </g>
  )
})

const DOWN = { color: 'var(--fault)', weight: 680, size: 17 }

function Backing({ width, height, material }: Pick<Sheet, 'width' | 'height'> & Pick<ListProps, 'material'>) {
  if (material === undefined) return <Card x={0} y={0} width={width} height={height} rx={12} />
  if (material === 'paper')
    return <path className="sd-paper" d={`M0 0h${width - 14}l14 14V${height}H0zM${width - 14} 0v14h14`} />
  return (
    <>
      <path className="sd-stone" d={`M0 ${height + 16}V22q0-30 ${width / 2}-30t${width / 2} 30V${height + 16}z`} />
      <path className="sd-crack" d={`M${width - 16} ${height + 15}l-5-7 4-5M0 30l7 4-2 7`} />
    </>
  )
}

export function Chip({ address, state, wait, width, height }: Line & Size) {
  const hasSign = state === 'stale' && width > 96
  const box = { x: -width / 2, y: -height / 2, width, height, rx: Math.min(8, height / 3) }
  const words = {
    x: hasSign ? -8 : 0,
    width: width - (hasSign ? 22 : 4),
    size: Math.min(18, Math.floor(height * 0.66)),
  }
  const ink = state === 'out' ? 'var(--dim)' : `color-mix(in srgb, ${colorOf(address)} 70%, var(--ink))`
  return (
    <g className="sd-chip" data-state={state} data-stale={state === 'stale' || undefined}>
      <rect {...box} fill={hueSoft(hueOf(address))} stroke={colorOf(address)} strokeDasharray={wait && '5 4'} />
      <Label text={wait ?? addressWordings(address)} {...words} weight={620} color={wait ? undefined : ink} />
      {hasSign && <Cross x={width / 2 - 13} y={0} r={4} width={2.5} />}
      {state === 'out' && !wait && <Stroke d={`M${6 - width / 2} 0h${width - 12}`} color="var(--ink)" width={1.5} />}
    </g>
  )
}
