import { groupsOf } from '../../../base/collections.ts'
import { MOST_STEPS } from '../../../features/cause/diagram.ts'
import type { Step } from './task.ts'

/* Which steps get the numbers, and which are told within another step. */

export type RankedStep = Step & { rank: number }

/** How much further than its rank a step lies, when the numbers are given out. */
export const DISTANCE: Record<Step['kind'], number> = { subject: -200, mistake: -100, fault: 0, cause: 0, detail: 2 }
/** A lost message can be seen without a number, once its fault has one. */
const SEEN = 2.4
const TURNING_POINT = -2
const ROOT = -50
/** The characters of a step that has room for one more sentence. */
const LONGEST_HOST = 90

const isBetween = ({ event: { seq } }: Step, a: Step, b: Step): boolean =>
  seq > Math.min(a.event.seq, b.event.seq) && seq < Math.max(a.event.seq, b.event.seq)

/** It tells nothing but a command, and that is no request. */
const isBareFault = ({ kind, tell, event }: Step): boolean =>
  kind === 'fault' && !tell && event.type === 'commanded' && !['act', 'invoke'].includes(event.command.type)

/** Faults share a step if no cause lies between them. It stays on the lane of the earlier one. */
export function withJoinedFaults(steps: readonly RankedStep[]): RankedStep[] {
  const causes = steps.filter(({ kind }) => kind !== 'fault' && kind !== 'detail')
  const joined: RankedStep[] = []
  for (const step of steps) {
    const isJoinable = (one: Step) => isBareFault(one) && !causes.some((cause) => isBetween(cause, one, step))
    const place = isBareFault(step) ? joined.findIndex(isJoinable) : -1
    const other = joined[place]
    if (other === undefined) joined.push(step)
    else {
      const commands = [...(other.commands ?? []), ...(step.commands ?? [])].toSorted((a, b) => a - b)
      joined[place] = { ...(other.event.seq < step.event.seq ? other : step), rank: other.rank, commands }
    }
  }
  return joined
}

/** The subject, a mistake and the nearest fault get numbers, and then the nearest of the rest. */
export function numbered(steps: readonly RankedStep[]): RankedStep[] {
  const root = steps.find(({ kind }) => kind === 'fault')
  const distance = (step: RankedStep) => {
    const isSeen = root !== undefined && step.missed !== undefined && !step.tell
    const shift = step.isTurningPoint ? TURNING_POINT : isSeen ? SEEN : 0
    return step === root ? ROOT : step.rank + DISTANCE[step.kind] + shift
  }
  const nearest = steps.toSorted((a, b) => distance(a) - distance(b))
  // Several servers that do the same need one sentence.
  return groupsOf(nearest, (step) => (step.kind !== 'subject' && step.label) || step)
    .map(([first]) => first)
    .slice(0, MOST_STEPS)
}

/** The nearest lost message without a number, and the numbered step before or after it that has most room for it. */
export function guestOf(steps: readonly RankedStep[], told: readonly RankedStep[]) {
  const guest = steps.find((step) => step.missed && !told.includes(step) && step.rank < SEEN)
  if (guest === undefined || told.some(({ missed }) => missed)) return null
  const inTime = told.toSorted((a, b) => a.event.seq - b.event.seq)
  const before = inTime.findLast(({ event }) => event.seq <= guest.event.seq)
  const after = inTime.find(({ event }) => event.seq > guest.event.seq)
  const lengthOf = (step?: Step) =>
    step === undefined ? Infinity : (step.tell?.length ?? 0) + (step.commands?.length ? 70 : 0)
  const host = lengthOf(before) < lengthOf(after) ? before : after
  return lengthOf(host) <= LONGEST_HOST ? { guest, host } : null
}
