import { memo } from 'react'
import { hueColor, type Mood, Person, type Point } from '../../../../ui/index.ts'
import { Mask } from './Mask.tsx'
import { CAPE, PAPER } from './paint.ts'

const STEEL = '#d5dce8'
const STEEL_SHADE = '#a3aec4'
const GOLD = '#f2c14e'
const WOOD = '#8a5f36'

interface WarriorProps extends Partial<Point> {
  rank: 'general' | 'soldier' | 'messenger'
  /** The height without the helmet. The figure stands on the point. */
  size: number
  hue: number | null
  facing?: 'left' | 'right' | 'front'
  mood?: Mood
  hair?: number
  /** One who attacks raises a sword or lowers a spear. One who retreats raises a white flag. */
  does?: 'attack' | 'retreat' | null
  isMasked?: boolean
}

/** Their hair fits under a helmet. */
const SHORT_HAIRED = ['Finn', 'Dev', 'Ben']

/** A person in the dress of a rank. */
export const Warrior = memo(function Warrior(props: WarriorProps) {
  const { x = 0, y = 0, rank, size, hue, facing = 'right', does = null, hair = 0, isMasked = false } = props
  const isGeneral = rank === 'general'
  const mood = props.mood ?? (isGeneral && does !== null ? 'happy' : 'calm')
  const scale = size / 140
  const transform = `translate(${x} ${y}) scale(${facing === 'left' ? -scale : scale} ${scale})`
  const who = SHORT_HAIRED[hair % SHORT_HAIRED.length] ?? ''
  return (
    <g transform={transform} style={{ color: hueColor(hue) }}>
      {isGeneral && <path fill={CAPE} d="M-18 -84Q-40 -56 -44 -12Q0 -2 36 -14Q34 -56 18 -84z" aria-hidden="true" />}
      <Person {...{ hue, mood, who }} facing={facing === 'front' ? 'front' : 'right'}>
        <g stroke="none">
          <path d="M-20 -51h40v7h-40z" fill="#4a3524" />
          <rect x={-4.5} y={-52} width={9} height={9} rx={2} fill={GOLD} />
          {rank === 'messenger' ? <Cap /> : <Helmet hasPlume={isGeneral} />}
          {isGeneral && <path d="M-27 -77a9 8 0 0 1 16 -8zM27 -77a9 8 0 0 0 -16 -8z" fill={GOLD} />}
          {isMasked && <Mask x={facing === 'front' ? 0 : 2} y={-107} size={0.95} />}
          {rank === 'soldier' && <Arms isLowered={does === 'attack'} />}
          {rank === 'messenger' && mood === 'happy' && <Envelope />}
          {isGeneral && does !== null && (
            <g transform={mood === 'happy' ? 'translate(37 -82) rotate(10)' : 'translate(26 -42) rotate(48)'}>
              {does === 'attack' ? <Sword /> : <Flag />}
            </g>
          )}
        </g>
      </Person>
    </g>
  )
})

const Helmet = ({ hasPlume }: { hasPlume: boolean }) => (
  <>
    {hasPlume && <path d="M4 -142C12 -170 -26 -174 -38 -140q9 -8 14 -7q-3 4 -3 9q12 -12 23 -3z" fill="currentColor" />}
    <path d="M-29 -119a29 28 0 0 1 58 0z" fill={STEEL} />
    <path d="M-29 -119a29 28 0 0 1 29 -28q-16 8 -15 28z" fill={STEEL_SHADE} />
    <rect x={-31} y={-124} width={62} height={7} rx={3.5} fill={hasPlume ? GOLD : STEEL_SHADE} />
  </>
)

function Cap() {
  return (
    <>
      <path d="M-8 -134q-12 -22 -30 -22q4 18 24 26z" fill={PAPER} />
      <path d="M-29 -119q2 -24 26 -25q18 0 26 16l14 7q-32 -4 -66 2z" fill="currentColor" />
    </>
  )
}

function Arms({ isLowered }: { isLowered: boolean }) {
  return (
    <>
      <g transform={`translate(33 -44) rotate(${isLowered ? 20 : 0})`}>
        <rect x={-2} y={-104} width={4} height={146} rx={2} fill={WOOD} />
        <path d="M0 -128l7 20 -7 7 -7 -7z" fill={STEEL_SHADE} />
      </g>
      <circle cx={12} cy={-54} r={24} fill={STEEL} />
      <circle cx={12} cy={-54} r={19} fill="currentColor" />
      <circle cx={12} cy={-54} r={6} fill={GOLD} />
    </>
  )
}

function Envelope() {
  return (
    <g transform="translate(48 -96) rotate(12)">
      <rect x={-19} y={-13} width={38} height={26} rx={3} fill={PAPER} />
      <path d="M-18 -13h36L0 3z" fill="#eadcc0" />
      <circle cy={2} r={4.5} fill="currentColor" />
    </g>
  )
}

function Sword() {
  return (
    <>
      <path d="M-5 -8V-56L0 -66 5 -56V-8z" fill="#f4f7fb" />
      <path d="M0 -66 5 -56V-8H0z" fill={STEEL_SHADE} />
      <rect x={-11} y={-10} width={22} height={5} rx={2.5} fill={GOLD} />
    </>
  )
}

function Flag() {
  return (
    <>
      <rect x={-1.5} y={-70} width={3} height={66} rx={1.5} fill={WOOD} />
      <path d="M1.5 -68q7 -4 14 0t14 0v24q-7 4 -14 0t-14 0z" fill="#fff" />
    </>
  )
}
