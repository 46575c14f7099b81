import { memoByValue } from '../../../../../ui/stage/memo-by-value.ts'
import type { Frame } from '../frame.ts'

const BULB = 'M-7 12c0 -8 -9 -10 -9 -21a16 16 0 0 1 32 0c0 11 -9 13 -9 21z'
const SOCKET = 'M-7 18h14M-4 24h8'

/** The commands of the smart home, as a shape and its details. Each is about 56 units high. */
const PICTURES: Readonly<Record<string, { shape: string; lines: string; fill: string }>> = {
  'lamp = on': { shape: BULB, lines: `${SOCKET}M-23 -9h-6M23 -9h6M-17 -26l-4 -4M17 -26l4 -4`, fill: '#ffd95a' },
  'lamp = off': { shape: BULB, lines: SOCKET, fill: 'var(--track)' },
  'door = open': { shape: 'M-16 -26l22 7v50l-22 -7z', lines: 'M-16 -26h32v50h-10M0 4v3', fill: '#d9b382' },
}

export const hasPictogram = (command: string): boolean => Object.hasOwn(PICTURES, command)

export function Pictogram({ command, x, size }: { command: string; x: number; size: number }) {
  const { shape, lines, fill } = PICTURES[command] ?? {}
  return (
    <g className="paxos-pictogram" transform={`translate(${x} 0) scale(${size / 56})`}>
      <path d={shape} fill={fill} />
      <path d={lines} fill="none" />
    </g>
  )
}

/** The house that the commands control, as the most advanced server has executed them. */
export const Home = memoByValue(function Home({
  frame,
  isLit,
  isOpen,
}: {
  frame: Frame
  isLit: boolean
  isOpen: boolean
}) {
  const { width, side, margin, footY, size, font, isTight } = frame
  const scale = Math.min(1.15, (side - margin) / 180, size / 140)
  const state = `lamp ${isLit ? 'on' : 'off'}, door ${isOpen ? 'open' : 'shut'}`
  return (
    <g
      role="img"
      aria-label={`The home: ${state}`}
      transform={`translate(${width - margin - Math.max(66, 88 * scale)} ${footY})`}
    >
      <g className="paxos-pictogram" transform={`scale(${scale})`} style={{ strokeWidth: 2 }}>
        <ellipse className="paxos-shade" rx={88} ry={7} stroke="none" />
        <path d="M36 -118v-30h18v42" fill="var(--panel)" />
        <path d="M-70 0v-96h140v96z" fill="var(--panel)" />
        <path d="M-82 -96l82 -50 82 50z" fill="#dba583" />
        <rect x={-56} y={-80} width={56} height={56} rx={6} fill={isLit ? '#fff3c2' : '#8a93a3'} />
        <g transform="translate(0 -50)">
          <Pictogram command={isLit ? 'lamp = on' : 'lamp = off'} x={-28} size={44} />
        </g>
        <path d="M16 0v-72h40v72z" fill={isOpen ? '#333b4b' : '#d9b382'} />
        <path d={isOpen ? 'M16 0v-72l20 9v72zM30 -30v5' : 'M48 -36v5'} fill="#d9b382" />
      </g>
      <text className="title mid" y={font.normal + 10} style={{ fontSize: font.normal }}>
        The home
      </text>
      <text className="note mid" y={font.normal + font.small + 13} style={{ fontSize: font.small }}>
        {!isTight && state}
      </text>
    </g>
  )
})
