import { type Point, Stroke } from '../../../../ui/index.ts'

/** The colour of each drink's cup, and of the drink. */
const CUPS: Readonly<Record<string, readonly [string, string]>> = {
  latte: ['#f3d9a4', '#c99a5b'],
  mocha: ['#7a4a2b', '#3f2414'],
  tea: ['#6dbb6a', '#c77b28'],
  cocoa: ['#d9534a', '#5a3220'],
  espresso: ['#4a5568', '#2a170d'],
  chai: ['#f09a3e', '#b9824e'],
  matcha: ['#b6d957', '#5d9636'],
  juice: ['#b48be0', '#f7a62b'],
}

export const isDrink = (value: string): boolean => Object.hasOwn(CUPS, value)

export function Cup({ drink, x, y, size }: Point & { drink: string; size: number }) {
  const [cup, liquid] = CUPS[drink] ?? []
  return (
    <g transform={`translate(${x} ${y}) scale(${size / 40})`} strokeLinecap="round" aria-hidden="true">
      <path d="M9 -4h3a6 6 0 0 1 0 12h-5" fill="none" stroke={cup} strokeWidth={3.5} />
      <path d="M-16 -7h26v11a13 12 0 0 1 -26 0z" fill={cup} stroke="#00000040" />
      <ellipse cx={-3} cy={-7} rx={13} ry={3.5} fill={liquid} stroke={cup} strokeWidth={2} />
      <Stroke d="M-17 17h28M-7 -13q-2 -3 0 -6M1 -13q-2 -3 0 -6" color="var(--line-strong)" />
    </g>
  )
}
