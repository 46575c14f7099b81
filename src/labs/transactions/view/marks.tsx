import { type Point, Stroke } from '../../../ui/index.ts'

/** The theme's colour of this name. */
export const paint = (tone: string): string => `var(--${tone})`

const SIGNS = {
  tick: 'M-7,0l5,5 9,-10',
  cross: 'M-6,-6l12,12m0,-12l-12,12',
  undo: 'M-8,-4h10a6,6 0 0 1 0,12h-6M-4,-9l-5,5 5,5',
  dots: 'M-7,0h.1M0,0h.1M7,0h.1',
  chevron: 'M-3,-6l6,6 -6,6',
  hourglass: 'M-10,-13h20M-10,13h20M-7,-13c0,15 14,11 14,26M7,-13c0,15 -14,11 -14,26',
}
export type SignName = keyof typeof SIGNS

/** A small drawing at a point, in one of the theme's colours. */
export interface MarkAt extends Partial<Point> {
  tone: string
  scale?: number
}

export function Sign({ name, tone, x = 0, y = 0, scale = 1, turn = 0 }: MarkAt & { name: SignName; turn?: number }) {
  return (
    <g transform={`translate(${x} ${y}) rotate(${turn}) scale(${scale})`}>
      <Stroke d={SIGNS[name]} color={paint(tone)} width={3} />
    </g>
  )
}

/** A brass padlock, 48 wide and 68 high, with a plate in its holder's colour. */
export function Padlock({ tone, x = 0, y = 0, scale = 1 }: MarkAt) {
  return (
    <g transform={`translate(${x} ${y}) scale(${scale})`}>
      <Stroke d="M-14,-14v-12a14,14 0 0 1 28,0v12" color="#b8860f" width={7} />
      <rect x={-24} y={-16} width={48} height={40} rx={9} fill="#f6c944" />
      <path d="M14,-16h1q9,0 9,9v22q0,9 -9,9h-30q-8,0 -9,-7h30q8,0 8,-8z" fill="#dca526" />
      <circle cy={3} r={13} fill={paint(tone)} />
      <Stroke d="M0,-3a1.5,1.5 0 1 0 .1,0M0,0v9" color={paint('on-strong')} width={4} />
    </g>
  )
}

/** The sign on a statement that a press runs. */
export function Play({ tone, x = 0, y = 0, scale = 1 }: MarkAt) {
  const place = `translate(${x} ${y}) scale(${scale})`
  return <path className="tx-play" d="M-5,-7l12,7 -12,7z" transform={place} fill={paint(tone)} />
}

export const CHALK = paint('tx-chalk')

/** Shortens a text to this many characters. */
export const fit = (text: string, length: number): string =>
  text.length <= length ? text : `${text.slice(0, Math.max(1, Math.floor(length) - 1))}…`

/** Breaks a text into lines of at most this many characters, at spaces where it can. */
export function wrap(text: string, length: number): string[] {
  const most = Math.max(4, Math.floor(length))
  return (text.match(new RegExp(String.raw`\S.{0,${most - 1}}(?=\s|$)|\S{${most}}`, 'g')) ?? []).map((line) =>
    line.trim(),
  )
}
