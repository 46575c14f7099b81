import { fitLine, Label } from '../../../../../ui/index.ts'
import { columnX, fits, type Frame } from '../frame.ts'
import type { Round } from './rounds.ts'

interface GarlandProps {
  frame: Frame
  columns: readonly number[]
  name: string
  short: string
  /** The size of the tokens that it hangs between. */
  width: number
  height: number
  state: Round['state']
}

const LEAVES = 'M0 0q3 -10 15 -9q-3 9 -15 9q12 0 15 9q-12 1 -15 -9z'

/** Laurel ties together the votes or the promises of a quorum. */
export function Garland({ frame, columns, name, short, width, height, state }: GarlandProps) {
  const { step, font } = frame
  const isBad = state === 'danger'
  const isAsked = state === 'open' || state === 'over'
  const fontSize = isAsked ? font.small : font.normal
  const scale = Math.min(1, height / 90)
  const room = step - width - 8
  const isStacked = isAsked && height >= 80 && fits(short, room, fontSize)
  const text = isStacked ? name.replaceAll(' ', '\n') : fitLine([name, short, ''], room, fontSize)
  const words = {
    text,
    from: 'last',
    lines: 3,
    size: fontSize,
    weight: 640,
    color: isBad ? 'var(--bad)' : undefined,
  } as const
  return columns.slice(1).map((column, i) => {
    const from = columnX(frame, columns[i] ?? 0) + width * 0.3
    const length = columnX(frame, column) - width * 0.3 - from
    const count = Math.max(2, Math.round(length / (13 * scale)))
    const sag = height * 0.26
    const top = -height * 0.52
    const middle = columnX(frame, column - 0.5)
    const leaves = Array.from({ length: count }, (_, k) => {
      const t = k / count
      const angle = (Math.atan2(4 * sag * (1 - 2 * t), length) * 180) / Math.PI
      return `translate(${from + t * length} ${top + 4 * sag * t * (1 - t)}) rotate(${angle}) scale(${scale})`
    })
    return (
      <g key={column} className="paxos-late" fill={isBad ? 'var(--bad)' : 'var(--laurel)'}>
        {leaves.map((transform, k) => (
          <path key={transform} d={LEAVES} transform={transform} opacity={k % 2 ? 1 : 0.65} />
        ))}
        {i === 0 && <Label {...words} x={middle} y={top - 0.345 * fontSize} />}
      </g>
    )
  })
}
