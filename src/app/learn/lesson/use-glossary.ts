import { useCallback } from 'react'
import type { AnyLab } from '../../../features/definition/definition.ts'
import type { Glossary } from '../../../features/definition/glossary.ts'
import { useLate } from '../../../ui/later.ts'
import { useStore } from '../../core/store.ts'

const NOTHING: Glossary = []

/** The glossary of a lab, by default the current one; empty while it loads. */
export function useGlossary(of?: AnyLab): Glossary {
  const lab = useStore((s) => of ?? s.lab?.engine)
  const load = useCallback(async () => await lab?.glossary?.(), [lab])
  return useLate(load, lab?.glossary !== undefined) ?? NOTHING
}
