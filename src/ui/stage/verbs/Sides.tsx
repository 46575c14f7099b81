import { hueColor } from '../../hue.ts'
import type { Box, Point } from '../geometry.ts'
import { memoByValue } from '../memo-by-value.ts'
import { fitText, type Wordings } from '../text/fit.ts'
import { Plate } from '../figures/Plate.tsx'
import { Label, useLeastSize } from '../text/Label.tsx'
import { textWidth } from '../text/measure.ts'

/** The letter and the colour of the side with this index in `sidesOf`, for sides that do not stand together. */
export const sideSign = (side: number): string => String.fromCodePoint(65 + (side % 26))
export const sideTint = (side: number): string => hueColor([7, 6, 5, 4, 2, 3, 1, 0][side % 8] ?? 0)

/** A side's letter on its colour. */
export function SideSign({ side, x, y, of }: Point & { side: number; of?: string }) {
  return (
    <g
      transform={`translate(${x} ${y})`}
      data-side={sideSign(side)}
      role="img"
      aria-label={`${of ? `${of} is on side` : 'Side'} ${sideSign(side)}`}
      pointerEvents="none"
    >
      <rect x={-11} y={-11} width={22} height={22} rx={7} style={{ fill: sideTint(side), stroke: 'var(--panel)' }} />
      <Label text={sideSign(side)} size={14} weight={700} color="var(--on-strong)" />
    </g>
  )
}

interface SideBannerProps {
  /** One line needs a height of about 30. From 44 on, a narrow banner puts `says` below the title. */
  box: Box
  tone: 'good' | 'allowed' | 'bad' | 'fault' | 'notice' | 'plain'
  /** `3 of 5` */
  title: string
  /** `a majority: writes commit`, or several wordings, the longest first. Left out if there is no room. */
  says: Wordings
  /** The index of the side, to show its sign. */
  sign?: number | undefined
}

const TONES = {
  good: 'var(--ok)',
  allowed: 'var(--warn)',
  bad: 'var(--bad)',
  fault: 'var(--fault)',
  notice: 'var(--notice)',
  plain: 'var(--dim)',
}

/** Says what one side of a cut can do. */
export const SideBanner = memoByValue(function SideBanner({ box, tone, title, says, sign }: SideBannerProps) {
  const color = TONES[tone]
  const least = useLeastSize()
  const lead = sign === undefined ? 0 : 26
  const room = box.width - 20 - lead
  const head = textWidth(title, 15, 700) + 10
  const isStacked = box.height >= 44 && head + textWidth([says].flat()[0] ?? '', 15, 500) > room
  const width = isStacked ? room : room - head
  const { lines, size } = fitText(says, { width, size: isStacked ? least : 15, least, font: 500 })
  const text = lines.join(' ').endsWith('…') || lines.join('').length === 1 ? '' : lines.join(' ')
  const x = box.x + (box.width + lead) / 2
  const y = box.y + box.height / 2
  const tail = text === '' || isStacked ? 0 : textWidth(text, size, 500) + 10
  const rise = text !== '' && isStacked ? 9 : 0
  return (
    <g className="side-banner" data-tone={tone} pointerEvents="none">
      <Plate box={box} rx={Math.min(16, box.height / 2)} stroke={color} strokeWidth={1.5} />
      {sign !== undefined && <SideSign side={sign} x={box.x + 19} y={y} />}
      <Label text={title} x={x - tail / 2} y={y - rise} width={room} weight={700} color={color} />
      <Label text={text} x={isStacked ? x : x + head / 2} y={y + rise} size={size} weight={500} color={color} />
    </g>
  )
})
