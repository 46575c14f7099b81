import { type Box, Label, Stroke, textWidth } from '../../../../ui/index.ts'
import { Cup, isDrink } from './Cup.tsx'

/** The card that lines stand on. */
export const CARD = { fill: 'var(--panel)', stroke: 'var(--line-strong)', strokeWidth: 1.5 }

export interface Entry {
  name: string
  value: string
  /** Its version or its writer, in wordings from long to short. */
  stamp?: readonly string[]
  isDropped?: boolean
}

/** A value with its cup and its version, in a box that is centred on x = 0. A merged value has a cup for each drink. */
export function Line({ box, name, value, stamp, isDropped }: Entry & { box: Box }) {
  const drinks = [...new Set(value.split('+'))].slice(0, box.width > 200 ? 2 : 1)
  const each = Math.min(box.height, box.width * (drinks.length > 1 ? 0.13 : 0.24), 44)
  const cup = drinks.every(isDrink) && box.width > (value.includes('+') ? 200 : 84) ? each * drinks.length : 0
  const size = box.width > 200 ? 21 : box.width > 130 ? 17 : 14
  const room = box.width - 14 - cup
  const [version] = stamp ?? []
  // A cup says what the key is about.
  const whole = name === '' || (cup > 0 && version !== undefined) ? value : `${name}: ${value}`
  const text = textWidth(whole, size, 700) <= room ? whole : value
  const width = Math.min(room, textWidth(text, size, 700))
  const isBeside = version !== undefined && width + textWidth(version, 17, 640) < room - 18
  const isStacked = version !== undefined && !isBeside
  const x = isBeside ? box.x + 10 : -(Math.min(room, Math.max(width, textWidth(version ?? '', 15, 640))) + cup + 4) / 2
  const y = box.y + box.height / 2
  const left = { x: x + cup + 4, anchor: 'start', width: room } as const
  const line = isStacked ? y - 9 : y
  const versionPlace = isBeside
    ? ({ x: -box.x - 10, y, anchor: 'end', size: 17 } as const)
    : { ...left, y: y + 9, size: Math.min(size, 15) }
  return (
    <g className="ring-value" data-value={value}>
      {isDropped && <Stroke d={`M${x} ${line}h${width + cup + 8}`} width={2.5} color="var(--notice)" />}
      {cup > 0 && drinks.map((drink, i) => <Cup key={drink} {...{ drink, y }} x={x + each * (i + 0.5)} size={each} />)}
      <Label {...left} text={text} y={line} size={isStacked ? Math.min(size, 16) : size} weight={700} />
      {version !== undefined && <Label text={stamp ?? ''} {...versionPlace} weight={640} color="var(--blue)" />}
    </g>
  )
}
