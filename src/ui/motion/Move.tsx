import { m } from 'framer-motion'
import type { ReactNode } from 'react'

export interface MoveProps {
  x: number
  y: number
  className?: string
  children: ReactNode
}

/** An SVG group that glides to its new position. */
export function Move({ x, y, className, children }: MoveProps) {
  return (
    <m.g className={className} initial={false} animate={{ x, y }}>
      {children}
    </m.g>
  )
}
