import { LazyMotion, MotionConfig } from 'framer-motion'
import type { ReactNode } from 'react'
import { tracked } from '../unsettled.ts'

const TRANSITION = { duration: 0.35, ease: [0.2, 0.7, 0.2, 1] } as const
const loadFeatures = async () => (await tracked(import('./features.ts'))).domAnimation

/**
 * Provides framer-motion's `m` elements with their features and one timing. With reduced motion or in a still picture,
 * changes are instant. Only changes of state are animated this way: messages follow simulated time.
 */
export function MotionRoot({ isStill = false, children }: { isStill?: boolean; children: ReactNode }) {
  const isReduced = isStill || matchMedia('(prefers-reduced-motion: reduce)').matches
  return (
    <LazyMotion features={loadFeatures}>
      <MotionConfig reducedMotion="user" transition={isReduced ? { duration: 0 } : TRANSITION}>
        {children}
      </MotionConfig>
    </LazyMotion>
  )
}
