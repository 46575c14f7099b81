import { LazyMotion, MotionConfig } from 'framer-motion'
import type { ReactNode } from 'react'

const TRANSITION = { duration: 0.35, ease: [0.2, 0.7, 0.2, 1] } as const
const loadFeatures = async () => (await import('./features.ts')).domAnimation

/**
 * Provides framer-motion's `m` elements with their features and one timing. With reduced motion, changes are instant.
 * Only changes of state are animated this way: messages follow simulated time.
 */
export function MotionRoot({ children }: { children: ReactNode }) {
  const isReduced = matchMedia('(prefers-reduced-motion: reduce)').matches
  return (
    <LazyMotion features={loadFeatures}>
      <MotionConfig reducedMotion="user" transition={isReduced ? { duration: 0 } : TRANSITION}>
        {children}
      </MotionConfig>
    </LazyMotion>
  )
}
