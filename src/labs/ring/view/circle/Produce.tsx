import { memo } from 'react'

/** Paths from back to front, each with its colour. A number after the colour makes it a line of that width. */
type Drawing = readonly (readonly [d: string, color: string, width?: number])[]

const LEAF = '#5cae55'
const DARK_LEAF = '#3d8c47'
const STEM = '#7a5230'
const SHINE = ['M-13 0q1-6 6-8', '#ffffff90', 3] as const
const BALL = 'M0-16a20 19 0 1 0 .1 0'
const BALL_SHADE = 'M10-13.5a20 19 0 1 1-25 29q30 4 25-29'
const SPRIG: Drawing = [
  ['M0-12q0-7-3-10', STEM, 2.6],
  ['M1-16q2-11 15-8q-3 11-15 8', LEAF],
]

const ball = (color: string, shade: string, ...rest: Drawing): Drawing => [
  [BALL, color],
  [BALL_SHADE, shade],
  SHINE,
  ...rest,
]
const citrus = (color: string, shade: string): Drawing => [
  ['M-25 9q-2-3 1-7c0-16 26-27 42-14q6-1 7 2t-1 7c0 20-26 32-42 16q-6 0-7-4', color],
  ['M24-3c0 20-26 32-42 16c20 7 36-2 42-16', shade],
  ['M-15 0q4-7 12-8', '#ffffff90', 3],
]

const DRAWINGS: Readonly<Record<string, Drawing>> = {
  apple: [
    ['M0-11c-12-9-23 0-21 13s11 24 21 19c10 5 19-6 21-19s-9-22-21-13', '#9ccb3f'],
    ['M12-14c16 6 10 40-12 35q-7 3-12-2q30 0 24-33', '#7cb032'],
    SHINE,
    ['M0-9q0-9-3-13', STEM, 2.6],
    ['M1-16q2-11 15-8q-3 11-15 8', DARK_LEAF],
  ],
  aubergine: [
    ['M6-17c-6 12-28 12-28 27s26 16 36 0q7-10 5-20z', '#74409c'],
    ['M19-10c3 22-24 40-38 28q28 2 38-28', '#582d7d'],
    ['M-15 8q2-5 9-7', '#ffffff70', 3],
    ['M2-13q6-11 15-7t5 15l-6-4-4 4-2-7z', LEAF],
    ['M15-18l4-6', DARK_LEAF, 4],
  ],
  banana: [
    ['M13-17c18 20-2 48-37 34l-1-5c22 2 34-10 33-28z', '#fbd54a'],
    ['M13-17c18 20-2 48-37 34c28 4 43-12 37-34', '#e9b02a'],
    ['M10-17l-1-5M-24 14h-1', STEM, 5],
  ],
  broccoli: [
    ['M-7 22q2-10-6-22h26q-8 12-6 22z', '#a9d178'],
    [
      'M-14 6a10 10 0 0 1-3-20a11 11 0 0 1 17-6a11 11 0 0 1 17 6a10 10 0 0 1-3 20q-4 0-7-3q-7 5-14 0q-3 3-7 3',
      DARK_LEAF,
    ],
    ['M-12-10h0M-3-14h0M8-13h0M3-5h0M-16-2h0M15-4h0', LEAF, 6],
  ],
  carrot: [
    ['M9-9l3-15M9-9l13-13M9-9l15-2', LEAF, 5],
    ['M-22 18q8-18 20-29c8-6 20 6 14 13q-12 12-30 20q-5 1-4-4', '#f58a2a'],
    ['M-5-6l4 4M3 8l-4-4M-14 7l3 3', '#d2661a', 2.2],
  ],
  chilli: [
    ['M6-13c-2 14-8 25-29 28q-2 3 2 4c26 6 42-10 41-29z', '#e23b30'],
    ['M20-10c1 19-15 35-41 29q34 0 41-29', '#b92524'],
    ['M8-3q-2 7-7 11', '#ffffff80', 2.5],
    ['M7-13l12 3M13-12q1-9 8-10', DARK_LEAF, 4.5],
  ],
  corn: [
    ['M0-25c13 0 13 26 10 42h-20c-3-16-3-42 10-42', '#fbd54a'],
    ['M-4-21v36M4-21v36M-8-15h16M-10-8h20M-10-1h20', '#e2a926', 1.3],
    ['M2 23q20-2 18-32q-16 8-18 32', DARK_LEAF],
    ['M6 23q-26 2-26-32q20 8 26 32', LEAF],
  ],
  lemon: citrus('#fde04e', '#efbe2c'),
  lime: citrus('#6fc24c', '#4da23e'),
  mango: [
    ['M4-17c22 0 24 28 2 36c-12 5-30 4-28-5c10-8 4-31 26-31', '#fdb933'],
    ['M4-17c16 0 21 14 15 25q-16 0-24-22q4-3 9-3', '#f0653a'],
    ['M5-17q-8-12-21-5q9 9 21 5', DARK_LEAF],
  ],
  orange: ball('#fb9a26', '#e87b18', ['M5 6h0M10 1h0M1 11h0', '#e87b18', 2], ['M0-14q3-12 17-8q-4 11-17 8', DARK_LEAF]),
  peach: ball('#ffb584', '#f58a6c', ['M1-14q8 12 2 24', '#f58a6c', 2], ...SPRIG),
  pear: [
    ['M0-17c9 0 7 10 13 17c9 12 1 22-13 22s-22-10-13-22c6-7 4-17 13-17', '#c4d24a'],
    ['M13 0c14 20-12 26-23 20q22 0 23-20', '#a3b83a'],
    ['M0-15q0-6 4-9', STEM, 2.6],
  ],
  pepper: [
    ['M0-11c-22-12-24 12-16 29q4 6 10 2q6 5 12 0q6 4 10-2c8-17 6-41-16-29', '#f8c630'],
    ['M-6 19q-5-16 0-26M6 19q5-16 0-26', '#e09c1c', 2.2],
    ['M-6-12h12M0-12q0-9 6-10', DARK_LEAF, 4.5],
  ],
  plum: ball('#8a4fa8', '#6b3a8c', ...SPRIG),
  tomato: ball(
    '#ee4b38',
    '#cc3229',
    ['M0-19l12 0-6 5 5 6-10-3-6 6-1-7-9-2 9-4z', DARK_LEAF],
    ['M0-16l2-7', DARK_LEAF, 3],
  ),
}

const PARCEL: Drawing = [
  ['M-16-9h32v27q0 3-3 3h-26q-3 0-3-3z', '#d9a868'],
  ['M-16-9l4-7h24l4 7z', '#ecc58e'],
  ['M-4-16h8v18l-4-3-4 3z', '#fff3d9'],
]

const singular = (name: string): string => name.replace(/(?<=[io])es$|s$/, '')

export const isProduce = (name: string): boolean => Object.hasOwn(DRAWINGS, singular(name))

/** What a key names, centred on the origin and `size` wide. Any other key is a parcel. */
export const Produce = memo(function Produce({ name, size }: { name: string; size: number }) {
  return (
    <g transform={`scale(${size / 48})`} strokeLinecap="round">
      {((isProduce(name) && DRAWINGS[singular(name)]) || PARCEL).map(([d, color, width]) => (
        <path key={d} d={d} fill={width ? 'none' : color} stroke={width ? color : 'none'} strokeWidth={width} />
      ))}
    </g>
  )
})
