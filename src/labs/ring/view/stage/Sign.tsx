import { m } from 'framer-motion'
import type { Part } from '../focus.ts'

/** A tick, a cross, or an empty circle for an answer that is still awaited. */
export function Sign({ sign, size }: { sign: Part['sign']; size: number }) {
  return (
    <g className="ring-sign" data-sign={sign} transform={`scale(${size / 14})`}>
      <m.circle initial={false} animate={{ r: sign === 'waiting' ? 12 : 14 }} pathLength={32} />
      {sign !== 'waiting' && <path d={sign === 'done' ? 'M-5.5 0l4 4.5 7-8.5' : 'M-4.5-4.5l9 9m0-9l-9 9'} />}
    </g>
  )
}
