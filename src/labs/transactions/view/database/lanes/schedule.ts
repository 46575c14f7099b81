import type { DatabaseView, RowView } from '../../../view-model/view-types.ts'
import { type Step, stepsOf } from '../entries.ts'

/** A session's first `begin` takes no room, nor does the `rollback` that only confirms an abort. */
function isBracket({ type, state, session }: Step, i: number, all: readonly Step[]): boolean {
  const before = all.slice(0, i).findLast((one) => one.session === session)
  return (
    state !== 'next' && (before === undefined ? type === 'begin' : type === 'rollback' && before.state === 'failed')
  )
}
const isDeadlock = ({ code }: Step): boolean => code === 'deadlock'

/** The steps on the line of time. A statement that had to wait has two: where it asked, and where it went on. */
export function scheduleOf(database: DatabaseView): Step[] {
  const all = stepsOf(database)
  const asks = all.flatMap((step): Step[] =>
    step.askedAt !== undefined && (step.askedAt !== step.at || isDeadlock(step))
      ? [{ ...step, state: 'waits', at: step.askedAt, says: 'had to wait' }]
      : [],
  )
  return [...asks, ...all.map((step) => withOperand(step, all))]
    .toSorted((a, b) => a.at - b.at)
    .filter((step, i, steps) => !isBracket(step, i, steps))
}

/** A planned write shows the value that it will add to, once that has been read. */
function withOperand(step: Step, all: readonly Step[]): Step {
  const read = all.findLast(
    ({ session, type, state, row }) =>
      row === step.row && session === step.session && state === 'done' && type === 'read',
  )
  return read === undefined ? step : { ...step, operand: read.value }
}

/** A lock on a row, from one step of the schedule to another. */
export interface Hold {
  row: string
  session: string
  writes: boolean
  from: number
  /** Null while it is held. */
  to: number | null
}

/** The locks that these steps took. Below repeatable read, a read lock ends with its statement. */
export function holdsOf({ level }: DatabaseView, steps: readonly Step[]): Hold[] {
  return steps.flatMap((step, from): Hold[] => {
    const writes = step.type === 'write'
    const { row, session } = step
    if (row === undefined || step.state !== 'done' || (!writes && level === 'read uncommitted')) return []
    if (!writes && level === 'read committed') return [{ row, session, writes, from, to: from }]
    const to = steps.findIndex(
      ({ session: id, state, verb }, i) =>
        i > from &&
        id === session &&
        (state === 'failed' || (state === 'done' && (verb === 'commit' || verb === 'rollback'))),
    )
    return [{ row, session, writes, from, to: to < 0 ? null : to }]
  })
}

/** Steps during which the same locks are on a row. Readers may share it. */
export interface Span {
  holds: readonly [Hold, ...Hold[]]
  from: number
  to: number
}

/** The locks on one row up to the step `now`. A session's write lock replaces its read lock. */
export function spansOf(all: readonly Hold[], row: string, now: number): Span[] {
  const spans: Span[] = []
  for (let slot = 0; slot <= now; slot++) {
    const held = all.filter((hold) => hold.row === row && hold.from <= slot && slot <= (hold.to ?? now))
    const writer = held.find(({ writes }) => writes)
    const [first, ...others] = writer
      ? [writer]
      : held.filter((hold) => hold === held.find(({ session }) => session === hold.session))
    if (first === undefined) continue
    const last = spans.at(-1)
    if (last?.holds[0] === first && last.holds.length === others.length + 1) last.to = slot
    else spans.push({ holds: [first, ...others], from: slot, to: slot })
  }
  return spans
}

/** A writer that waits for readers has only reserved the row. If it has read the row, it is one of them. */
export function heldLocks({ locks, versions }: RowView): RowView['locks'] {
  const isReserved = locks.some(({ writes }) => !writes) && versions.every(({ committed }) => committed)
  if (!isReserved) return locks
  const readers = locks.filter(({ by, writes }) => !writes || versions.at(-1)?.readBy?.includes(by))
  return [...new Set(readers.map(({ by }) => by))].map((by) => ({ by, writes: false }))
}
