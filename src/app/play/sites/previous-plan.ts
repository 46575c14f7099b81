import { create } from 'zustand'
import { useStore } from '../../core/store.ts'
import { type StageRun, withoutNames } from './stage-run.ts'
import { same } from '../../../check/plain.ts'

type Setup = StageRun['setup']

const useChange = create<{ before?: Setup; after?: Setup }>()(() => ({}))

export const keepPreviousPlan = (before: Setup, after: Setup): void => useChange.setState({ before, after })

/** The plan that the one on the stage has replaced. */
export function usePreviousPlan(): Setup | null {
  const { before = null, after } = useChange()
  const setup = useStore((s) => s.run?.setup)
  return after && setup && same(withoutNames(after), withoutNames(setup)) ? before : null
}
