import { AnimatePresence, m } from 'framer-motion'
import type { ReactNode } from 'react'
import type { MoveProps } from './Move.tsx'

const FALL = 48

/** Wraps a list of keyed `Appear` marks. Marks that exist at the first render do not animate. */
export function Presence({ children }: { children: ReactNode }) {
  return <AnimatePresence initial={false}>{children}</AnimatePresence>
}

/** Like `Move`, and it grows when it is added. When removed it fades, or with `falls` it drops out, as for a loss. */
export function Appear({ x, y, falls = false, children }: MoveProps & { falls?: boolean }) {
  return (
    <m.g
      initial={{ x, y, opacity: 0, scale: 0.7 }}
      animate={{ x, y, opacity: 1, scale: 1 }}
      exit={falls ? { y: y + FALL, opacity: 0, rotate: 8 } : { opacity: 0, scale: 0.7 }}
    >
      {children}
    </m.g>
  )
}
