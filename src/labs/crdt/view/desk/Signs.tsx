import {
  type Box,
  Label,
  memoByValue,
  middleOf,
  Plate,
  StagePart,
  Stroke,
  Tag,
  textWidth,
} from '../../../../ui/index.ts'
import type { DeskLayout } from './layout.ts'

interface NoteProps {
  box: Box
  /** From the longest wording to the shortest. */
  text: readonly string[]
  color: string
  icon: keyof typeof ICONS
}

const ICONS = {
  letter: 'M-9,-6h18v13h-18zM-9,-6l9,7l9,-7',
  hourglass: 'M-6,-8h12l-12,16h12z',
}

/** A slip of paper under a laptop. */
export const Note = memoByValue(function Note({ box, text, color, icon }: NoteProps) {
  const size = Math.min(19, box.height - 10)
  const widthOf = (words: string) => textWidth(words, size) + 56
  const fitting = text.find((words) => widthOf(words) <= box.width) ?? text.at(-1) ?? ''
  const width = Math.min(box.width, widthOf(fitting))
  const { x, y } = middleOf(box)
  return (
    <g transform={`translate(${x - width / 2 + 21} ${y})`} data-note={icon}>
      <Plate x={width / 2 - 21} width={width} height={box.height} stroke={color} dashed />
      <Stroke d={ICONS[icon]} color={color} width={2.2} />
      <Label text={fitting} x={19} anchor="start" size={size} width={width - 46} weight={640} />
    </g>
  )
})

const SIGNS = {
  same: { color: 'var(--ok)', d: 'M-12,-6h24M-12,6h24' },
  pending: { color: 'var(--dim)', d: 'M-13,0h0.1M0,0h0.1M13,0h0.1' },
  diverged: { color: 'var(--bad)', d: 'M-12,-6h24M-12,6h24M7,-15L-7,15' },
  wrong: { color: 'var(--bad)', d: 'M-10,-10l20,20m0,-20l-20,20' },
  allowed: { color: 'var(--warn)', d: 'M0,-14v16M0,13v0.1' },
}

export interface Judgement {
  sign: keyof typeof SIGNS
  text: string
}

/** Says whether the laptops agree, and whether they are right. */
export const Verdict = memoByValue(function Verdict({ box, sign, text }: Judgement & { box: DeskLayout['verdict'] }) {
  const { color, d } = SIGNS[sign]
  const { x, y } = middleOf(box)
  const r = box.isLarge ? Math.min(38, box.height / 6) : 13
  const size = box.width > 600 ? 20 : 17
  const wide = textWidth(text, size, 700)
  const large = box.width > 130 ? 21 : 17
  const below = { x, y: y + 6, from: 'first', size: large, least: large, width: box.width, lines: 4 } as const
  const at = box.isLarge ? `${x} ${y - r - 14}` : `${x - wide / 2 - 6} ${y}`
  return (
    <g data-verdict={sign} className="before-walls">
      {!box.isLarge && <Plate x={x + 4} y={y} width={wide + 52} height={30} rx={15} />}
      <g transform={`translate(${at}) scale(${r / 28})`} aria-hidden="true">
        <circle r={28} style={{ fill: color }} />
        <path d={d} stroke="var(--on-strong)" strokeWidth={sign === 'pending' ? 8 : 5.5} strokeLinecap="round" />
      </g>
      <Label {...(box.isLarge ? below : { x: x + 16, y, size })} text={text} weight={700} color={color} />
    </g>
  )
})

const LAWS = {
  commutative: 'max(a, b) = max(b, a)',
  idempotent: 'max(a, a) = a',
  associative: 'max(max(a, b), c) = max(a, max(b, c))',
}

/** The law of a counter's merge that a beat shows, in the verdict's place. */
export function Laws({ box }: { box: Box }) {
  return Object.entries(LAWS).map(([name, law]) => (
    <StagePart key={name} name={name} usually={false}>
      <Tag text={[`${name}: ${law}`, law]} box={box} size={Math.min(24, box.height - 10)} color="var(--accent)" />
    </StagePart>
  ))
}
