import { createContext, useContext } from 'react'
import type { MarkedFaults } from '../../../features/situation/marked-faults.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import type { Point } from '../geometry.ts'
import { useWideNameTop } from './NamePlate.tsx'
import { Stroke } from './Stroke.tsx'

/** Null in a story or lesson, which chooses itself what to point out. */
export const MarkedFaultsContext = createContext<MarkedFaults | null>(null)

export const useMarkedFaults = (): MarkedFaults | null => useContext(MarkedFaultsContext)

const ICONS = {
  wipe: 'M-6 -4a6 2.5 0 1 0 12 0a6 2.5 0 1 0 -12 0V4a6 2.5 0 0 0 12 0V-4M-8 8L8 -8',
  slow: 'M-8 5.5H3.5Q7 5.5 7 1V-2l-1.5 -3M7 -2l1.5 -2.5M-2 5.5A5.2 5.2 0 1 1 3 .5A3.2 3.2 0 0 1 -3.2 1Q-3.2 -1 -1 -1',
  clock: 'M0 -7.5a7.5 7.5 0 1 0 .01 0M0 -4V0l3 2',
  wait: 'M-5-7H5L-5 7H5Z',
}

/** Badges for an emptied disk, a slow server and a wrong clock. `size` is the height of the figure around the origin. */
export function FaultBadges({ id, size }: { id: ProcessId; size: number }) {
  const own = useMarkedFaults()?.faults.filter(({ about }) => about.includes(id)) ?? []
  return own.length > 0 && <Badges {...{ id, size, own }} />
}

function Badges({ id, size, own }: { id: ProcessId; size: number; own: MarkedFaults['faults'] }) {
  const r = Math.max(9, size * 0.2)
  const kinds = (['wipe', 'slow', 'clock'] as const).filter((kind) => own.some((one) => one.kind === kind))
  const top = Math.min(size * -0.06, useWideNameTop(id, size) - r - r * 1.8 * (kinds.length - 1))
  return kinds.map((kind, i) => {
    const words = own.flatMap((one) => (one.kind === kind ? one.clause : [])).join(', and ')
    return <FaultBadge key={kind} {...{ kind, words, r }} x={-size * 0.32 - r} y={top + r * 1.8 * i} />
  })
}

export function FaultBadge({ kind, words, x, y, r }: Point & { kind: keyof typeof ICONS; words: string; r: number }) {
  const place = `translate(${x} ${y}) scale(${r / 12})`
  return (
    <g data-fault={kind} role="img" aria-label={words} transform={place}>
      <title>{words}</title>
      <circle r={12} fill="#ffc94d" stroke="#1d2536" strokeWidth={0.75} />
      <Stroke d={ICONS[kind]} color="#1d2536" width={1.6} />
    </g>
  )
}
