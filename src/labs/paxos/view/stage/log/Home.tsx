import { capitalize } from '../../../../../kit/index.ts'
import { Mark, Marks, Stroke } from '../../../../../ui/index.ts'
import type { Frame } from '../frame.ts'

const BULB = 'M-8 12c0 -8 -9 -10 -9 -21a17 17 0 0 1 34 0c0 11 -9 13 -9 21z'
const RAYS = 'M-24 -9h-5M24 -9h5M-18 -26l-3 -3M18 -26l3 -3'
const LIGHT = '#ffcf3f'

const bulb = (isLit: boolean) => (
  <>
    <path d={BULB} fill={isLit ? LIGHT : '#8e98ab'} />
    <path d="M8 12c0 -8 9 -10 9 -21a17 17 0 0 0 -12 -16q10 14 -2 37z" opacity={0.12} />
    <path d="M-8 14h16v6l-4 5h-8l-4 -5z" fill="#5c667a" />
    {isLit && <Stroke d={RAYS} color={LIGHT} width={3.5} />}
  </>
)

const door = (isOpen: boolean, inside = '#27324a') => (
  <>
    <path d="M-17 26v-35a17 17 0 0 1 34 0v35z" fill={isOpen ? inside : 'var(--dome)'} />
    {isOpen && <path d="M-17 26v-35q0 -13 13 -12v47z" fill="var(--dome)" />}
    <circle cx={isOpen ? -8 : 10} cy={5} r={2} fill={LIGHT} />
  </>
)

/** The commands of the smart home. Each is about 56 units high. */
const PICTURES = new Map([
  ['lamp = on', bulb(true)],
  ['lamp = off', bulb(false)],
  ['door = open', door(true)],
  ['door = shut', door(false)],
])

export const hasPictogram = (command: string): boolean => PICTURES.has(command)

export const Pictogram = ({ command, x, size }: { command: string; x: number; size: number }) => (
  <g transform={`translate(${x} 0) scale(${size / 56})`}>{PICTURES.get(command)}</g>
)

interface HomeProps {
  frame: Frame
  isLeft: boolean
  isLit: boolean
  isOpen: boolean
  onWrite(key: string, value: string): void
}

/** The house that the commands control, as the most advanced server has executed them. Its lamp and door are switches. A phone has room only for the lamp. */
export function Home({ frame, isLeft, isLit, isOpen, onWrite }: HomeProps) {
  const { width, footY, house } = frame
  if (house === null)
    return (
      <g transform={`translate(${width - 2} ${frame.groundY + 12}) scale(.62)`}>
        <Lamp isLit={isLit} onWrite={onWrite} />
      </g>
    )
  const { x, scale } = house
  const next = isOpen ? 'shut' : 'open'
  return (
    <Marks
      ids={['lamp', 'door']}
      label={`The home: lamp ${isLit ? 'on' : 'off'}, door ${isOpen ? 'open' : 'shut'}`}
      transform={`translate(${isLeft ? width - x : x} ${footY}) scale(${scale})`}
    >
      <ellipse rx={100} ry={7} fill="var(--scene-shade)" />
      <path d="M-62 -138a50 50 0 0 1 100 0z" fill="var(--dome)" />
      <path d="M-12 -188a50 50 0 0 1 50 50h-26q0 -34 -24 -50z" opacity={0.14} />
      <path d="M-68 -122v-17h112v17zM-88 0v-114q0 -10 10 -10h156q10 0 10 10v114z" fill="var(--plaster)" />
      <path d="M72 0v-124h6q10 0 10 10v114zM-68 -124v-5h98v-10h14v15zM-88 0v-7h160v7z" fill="var(--plaster-shade)" />
      <Lamp isLit={isLit} onWrite={onWrite} />
      <Mark id="door" label={`${capitalize(next)} the door`} onPress={() => onWrite('door', next)}>
        <g transform="translate(38 -39) scale(1.4 1.5)">{door(isOpen, isLit ? '#ffe38f' : undefined)}</g>
      </Mark>
    </Marks>
  )
}

function Lamp({ isLit, onWrite }: Pick<HomeProps, 'isLit' | 'onWrite'>) {
  const [next, fill] = isLit ? ['off', '#fff5cc'] : ['on', '#27324a']
  return (
    <Mark id="lamp" label={`Switch the lamp ${next}`} onPress={() => onWrite('lamp', next)}>
      <rect x={-74} y={-102} width={74} height={72} rx={8} fill="var(--dome)" />
      <rect className="paxos-tinted" x={-68} y={-96} width={62} height={60} rx={4} style={{ fill }} />
      <g transform="translate(-41 -64) scale(.86)">{bulb(isLit)}</g>
      <Stroke d="M-14 -96v40" color={LIGHT} width={1.5} />
      <circle cx={-14} cy={-52} r={4} fill={LIGHT} />
    </Mark>
  )
}
