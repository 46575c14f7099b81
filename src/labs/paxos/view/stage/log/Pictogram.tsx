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
