import { useShallow } from 'zustand/react/shallow'
import { useLate } from '../../../ui/later.ts'
import { useStore } from '../../core/store.ts'
import type { WelcomeStep } from './welcome-steps.ts'

const load = async () => (await import('./welcome-steps.ts')).stepOf

/** The step that the visitor has reached. Undefined until they have done something, and outside the welcome. */
export function useWelcomeStep(): WelcomeStep | undefined {
  const hasBegun = useStore(({ welcome, run }) => welcome && Boolean(run?.commands.length))
  const stepOf = useLate(load, hasBegun)
  return useStore(useShallow((state) => stepOf?.(state)))
}
