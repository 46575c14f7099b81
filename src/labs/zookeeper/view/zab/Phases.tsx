import { capitalize } from '../../../../kit/index.ts'
import { type Box, inset, memoByValue, Plate, row } from '../../../../ui/index.ts'
import type { Phase, ServerView } from '../../view-model/view-types.ts'

const PHASES: readonly Phase[] = ['election', 'discovery', 'synchronization', 'broadcast']

/** The phase of the newest leader. Without one, there is an election. */
export const phaseOf = (servers: readonly ServerView[]): Phase =>
  servers.filter(({ role }) => role === 'leader').toSorted((a, b) => b.epoch - a.epoch)[0]?.phase ?? 'election'

/** The four phases of Zab. A narrow strip names only the current one. */
export const Phases = memoByValue(function Phases({ now, box }: { now: Phase; box: Box }) {
  const shown = box.width > 560 ? PHASES : [now]
  return row(box, shown.length, 220).map((cell, i) => {
    const phase = shown[i] ?? now
    const text = `${PHASES.indexOf(phase) + 1} ${capitalize(phase)}`
    const look = phase === now ? { fill: 'var(--ink)', color: 'var(--panel)' } : { fill: 'none', weight: 400 }
    return <Plate key={phase} box={inset(cell, 3, 0)} rx={14} text={text} {...look} />
  })
})
