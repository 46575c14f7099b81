import type { Phase } from '../../../contract/situation/phase.ts'

/** Stands for the other phases, where only the present one has room. A failure matters more than their number. */
export function phaseCount(phases: readonly Pick<Phase, 'state'>[], present: number): string {
  const failed = phases.filter(({ state }) => state === 'failed').length
  if (failed === 0 || phases[present]?.state === 'failed') return `phase ${present + 1} of ${phases.length}`
  // One line would take more room from the present phase.
  return `${failed} ${failed === 1 ? 'phase' : 'phases'}\nfailed`
}
