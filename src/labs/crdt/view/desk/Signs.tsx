import { type Box, Label, memoByValue, middleOf, textWidth } from '../../../../ui/index.ts'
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
  const widths = text.map((one) => textWidth(one, size) + 56)
  const fitting = Math.max(
    0,
    widths.findIndex((one, i) => one <= box.width || i === text.length - 1),
  )
  const width = Math.min(box.width, widths[fitting] ?? 0)
  const { x, y } = middleOf(box)
  return (
    <g transform={`translate(${x - width / 2} ${y})`} style={{ color }} data-note={icon}>
      <rect className="crdt-note" y={-box.height / 2} width={width} height={box.height} rx={8} />
      <path className="crdt-line" transform="translate(21 0)" d={ICONS[icon]} />
      <Label text={text[fitting] ?? ''} x={40} anchor="start" size={size} width={width - 46} weight={640} />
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
  const at = box.isLarge ? `${x} ${y - r - 14}` : `${x - wide / 2 - 6} ${y}`
  return (
    <g data-verdict={sign} className="before-walls">
      {!box.isLarge && (
        <rect x={x - wide / 2 - 22} y={y - 15} width={wide + 52} height={30} rx={15} fill="var(--panel)" />
      )}
      <g transform={`translate(${at}) scale(${r / 28})`} aria-hidden="true">
        <circle r={28} style={{ fill: color }} />
        <path d={d} stroke="var(--on-strong)" strokeWidth={sign === 'pending' ? 8 : 5.5} strokeLinecap="round" />
      </g>
      {box.isLarge ? (
        <Label
          text={text}
          x={x}
          y={y + 6}
          from="first"
          size={box.width > 130 ? 21 : 17}
          least={box.width > 130 ? 21 : 17}
          width={box.width}
          lines={4}
          weight={700}
          color={color}
        />
      ) : (
        <Label text={text} x={x + 16} y={y} size={size} weight={700} color={color} />
      )}
    </g>
  )
})
