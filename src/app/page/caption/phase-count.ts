import type { Phase } from '../../../features/situation/phase.ts'

/** Stands for the other phases, where only the present one has room. The headline says whether the action succeeded. */
export function phaseCount(phases: readonly Pick<Phase, 'id'>[], present: number): string {
  // The user's last action comes and goes among the phases, so counting it would make them seem to go back.
  const counted = phases.flatMap(({ id }, i) => (id === 'action' && i !== present ? [] : i))
  return `phase ${counted.indexOf(present) + 1} of ${counted.length}`
}
