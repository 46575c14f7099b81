import type { ReactNode } from 'react'

export function MoreTools({ children }: { children: ReactNode }) {
  return children
}
