import { castName, castOf } from '../../../../kit/index.ts'
import {
  fitText,
  hueColor,
  hueInk,
  inset,
  Label,
  Plate,
  type Point,
  Portrait,
  textWidth,
  useIsFreePlay,
} from '../../../../ui/index.ts'
import type { ChatLine, Tone } from '../../view-model/view-types.ts'

export const TONES: Record<Tone, string> = { bad: 'var(--bad)', allowed: 'var(--warn)' }
export const softTone = (tone: Tone): string =>
  `color-mix(in srgb, ${tone === 'bad' ? 'var(--bad)' : '#f0b429'} 22%, var(--panel))`

const WEIGHT = 600
const FLAGS = { early: ['before its cause', 'too early'], swapped: ['in another order', 'swapped'], twice: ['twice'] }

type Said = Pick<ChatLine, 'sender' | 'text' | 'place'> & Partial<Pick<ChatLine, 'flag' | 'value'>>

/** The measures of one line of a chat. A narrow one names its author instead of showing a face. */
export function measureLine({ sender, text, place, flag }: Said, width: number, font: number) {
  const face = width >= 170 ? 1.7 * font : 0
  const left = face > 0 ? face + 8 : 0
  const pad = face > 0 ? 0.6 * font : 6
  const words = `${place > 0 ? `#${place} ` : ''}${face > 0 ? '' : `${castName(sender)}: `}${text}`
  const fit = { width: width - left - 2 * pad, size: font, least: Math.min(font, 16), lines: 3, font: WEIGHT }
  const { lines, size } = fitText(words, fit)
  const wide = Math.max(...lines.map((line) => textWidth(line, size, WEIGHT))) + 2 * pad
  const tall = size * 1.25 * lines.length + 0.55 * font
  const isFlagBelow = Boolean(flag) && width - left - wide < 90
  return { face, left, pad, lines, size, wide, tall, isFlagBelow, height: tall + (isFlagBelow ? 22 : 0), width }
}

export type Measures = ReturnType<typeof measureLine>

/** A line of a chat, with its top left corner at the origin. One that is not delivered is grey. */
export function Line({ said, measures, isPending }: { said: Said; measures: Measures; isPending: boolean }) {
  const { sender, flag, value = null } = said
  const { face, left, pad, lines, size, wide, tall, width, height, isFlagBelow } = measures
  const { hue } = castOf(sender)
  const keepsValue = useIsFreePlay() && value !== null
  const rest = width - left - wide - 14
  const paint = isPending ? { fill: 'var(--panel)', stroke: 'var(--dim)' } : { fill: hueColor(hue) }
  const words = { x: left + pad, y: tall / 2, anchor: 'start', lines: 3, size, weight: WEIGHT } as const
  const place = isFlagBelow ? { y: tall + 12, width: width - 10 } : { y: tall / 2, width: rest }
  const aside = { ...place, x: width - 6, anchor: 'end' } as const
  const frame = inset({ x: 0, y: 0, width, height }, -4, -3)
  return (
    <g data-line={said.text} data-pending={isPending || undefined} data-flag={flag?.kind}>
      {flag && <Plate box={frame} rx={10} fill={softTone(flag.tone)} stroke={TONES[flag.tone]} />}
      {face > 0 && <Portrait who={sender} x={face / 2} y={tall / 2} r={face / 2} />}
      <path d={bubble(left, wide, tall)} strokeWidth={1.6} strokeDasharray="5 4" style={paint} />
      <Label {...words} text={lines.join('\n')} color={isPending ? 'var(--dim)' : hueInk(hue)} />
      {flag && (
        <Label
          {...aside}
          text={[...(keepsValue ? [`${FLAGS[flag.kind][0]} → ${value}`] : []), ...FLAGS[flag.kind]]}
          size={16}
          weight={700}
          color={`color-mix(in srgb, ${TONES[flag.tone]} 80%, var(--ink))`}
        />
      )}
      {!flag && value !== null && rest >= 40 && (
        <Label
          {...aside}
          text={[...(keepsValue ? [`value ${value}`] : []), `→ ${value}`, `${value}`, '']}
          size={Math.min(size, 18)}
          least={Math.min(size, 16)}
          color="var(--dim)"
        />
      )}
    </g>
  )
}

/** Round, but for the corner that points at its author. */
function bubble(x: number, width: number, height: number): string {
  const r = Math.min(14, height / 2, width / 2)
  const corner = (dx: number, dy: number) => `a${r},${r} 0 0 1 ${dx * r},${dy * r}`
  return `M${x},${height}V${r}${corner(1, -1)}H${x + width - r}${corner(1, 1)}V${height - r}${corner(-1, 1)}z`
}

interface VectorProps extends Point {
  counts: readonly number[]
  cell: number
  /** The entry that keeps a message waiting, or −1. */
  marked: number
}

export const vectorWidth = (counts: readonly number[], cell: number): number =>
  counts.length * (cellWidth(counts, cell) + 3) - 3

const cellWidth = (counts: readonly number[], cell: number): number =>
  Math.max(cell, 6 + 0.42 * cell * `${Math.max(...counts)}`.length)

/** One cell for each sender, in that sender's colour. It ends at `x`. */
export function Vector({ counts, cell, marked, x, y }: VectorProps) {
  const wide = cellWidth(counts, cell)
  return (
    <g transform={`translate(${x - vectorWidth(counts, cell)} ${y})`}>
      {[...counts.entries()].map(([i, count]) => {
        const { hue } = castOf(`n${i + 1}`)
        const box = { x: i * (wide + 3), y: -cell / 2, width: wide, height: cell, rx: 6 }
        return (
          <g key={i}>
            <rect {...box} strokeWidth={i === marked ? 3 : 0} style={{ fill: hueColor(hue), stroke: 'var(--ink)' }} />
            <Label text={`${count}`} x={box.x + wide / 2} size={0.66 * cell} weight={700} color={hueInk(hue)} />
          </g>
        )
      })}
    </g>
  )
}
