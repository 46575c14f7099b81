import { memo, type ReactNode } from 'react'
import { hueColor, hueSoft } from '../../hue.ts'

export type Mood = 'calm' | 'happy' | 'worried'

interface PersonProps {
  /** The middle of the ground that the figure stands on. */
  x?: number
  y?: number
  /** The height. The figure is half as wide, and its face is at four fifths of the height. */
  size?: number
  hue: number | null
  mood?: Mood
  /** Any whole number. Six styles take turns; the odd ones are long. */
  hair?: number
  facing?: 'left' | 'right' | 'front'
  /** Clothes or a hat, drawn in the figure's colour, in units in which it is 140 high. */
  children?: ReactNode
}

const PARTED = 'M-26,-109a26,26 0 0 1 50,-11q-8,0 -14,-6q-8,7 -25,7q-2,9 -11,10z'
const CURTAINS = 'M-26,-110a26,26 0 0 1 52,0q-18,-4 -26,-18q-8,14 -26,18z'
const CROPPED = 'M-25,-117a26,26 0 0 1 50,0q-6,-3 -8,-8h-34q-2,5 -8,8z'
const CURLS =
  'M-25,-113a8,8 0 0 1 1,-14a9,9 0 0 1 15,-8a11,11 0 0 1 18,0a9,9 0 0 1 15,8a8,8 0 0 1 1,14q-5,-12 -25,-12t-25,12z'

/** What lies over the forehead, and what lies behind the head. */
const HAIR: readonly (readonly [string, string?])[] = [
  [PARTED],
  [CURTAINS, 'M-30,-108a30,29 0 0 1 60,0v16q0,8 -8,8h-44q-8,0 -8,-8z'],
  [CROPPED],
  [CURTAINS, 'M0,-146a9,8 0 1 0 .1,0z'],
  [CURLS],
  [PARTED, 'M-20,-126q-20,-4 -19,16q0,14 -5,20q18,0 19,-20z'],
]

const MOUTHS: Record<Mood, string> = {
  calm: 'M-4,-96q4,2 8,0',
  happy: 'M-8,-98q8,9 16,0',
  worried: 'M-5,-93q5,-5 10,0M-13,-114l7,-3M13,-114l-7,-3',
}

/** A person with a face, in the colour of a hue. */
export const Person = memo(function Person(props: PersonProps) {
  const { x = 0, y = 0, size = 140, hue, mood = 'calm', hair = 0, facing = 'front', children } = props
  const scale = size / 140
  const [fringe, back] = HAIR[Math.abs(hair) % HAIR.length] ?? [PARTED]
  const color = hueColor(hue)
  return (
    <g
      transform={`translate(${x} ${y}) scale(${facing === 'left' ? -scale : scale} ${scale})`}
      strokeWidth={Math.min(4.5, Math.max(2.2, 3 / Math.sqrt(scale)))}
      strokeLinecap="round"
      strokeLinejoin="round"
      style={{ stroke: color, fill: 'var(--panel)' }}
      aria-hidden="true"
    >
      {back !== undefined && <path d={back} style={{ fill: color }} />}
      <path
        d="M-32,-8v-42a32,34 0 0 1 64,0v42q0,7 -7,7h-50q-7,0 -7,-7zM-19,-44v42m38,-42v42"
        style={{ fill: hueSoft(hue) }}
      />
      <circle cy={-110} r={26} />
      <path d={fringe} style={{ fill: color }} />
      <g transform={facing === 'front' ? undefined : 'translate(4 0)'} fill="none">
        <path d="M-8,-108h0m16,0h0" strokeWidth={5.5} />
        <path d={MOUTHS[mood]} strokeWidth={2.4} />
      </g>
      {children}
    </g>
  )
})
