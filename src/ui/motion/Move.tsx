import { m } from 'framer-motion'
import type { ReactNode } from 'react'
import type { Point } from '../stage/geometry.ts'

export interface MoveProps extends Point {
  children: ReactNode
}

/** An SVG group that glides to its new position. */
export function Move({ x, y, children }: MoveProps) {
  return (
    <m.g initial={false} animate={{ x, y }}>
      {children}
    </m.g>
  )
}

/** A small mark that drops into its place when it is shown, and lifts away when it is not. */
export function Drop({ x, y, shown, children }: MoveProps & { shown: boolean }) {
  return (
    <m.g initial={false} animate={{ x, y: shown ? y : y - 16, opacity: Number(shown) }}>
      {children}
    </m.g>
  )
}
