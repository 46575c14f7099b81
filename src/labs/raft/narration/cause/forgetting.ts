import { type Event, type Inquiry, names, type ProcessId, type Trace, verb, type World } from '../../../../kit/index.ts'
import type { Raft } from '../../types.ts'

/** A server has lost something that Raft needs it to keep. */
export interface Forgetting {
  event: Event<Raft> & { process: ProcessId }
  how: 'wiped' | 'emptyDisk' | 'unsynced' | 'lying' | 'damaged'
}

/** Each look at a server's disk takes two replays. */
const MOST_STOPS = 24

/** The crash, wipe or restart between two events in which a server lost what `keeps` looks for. */
export function forgettingOf(
  trace: Trace<Raft>,
  id: ProcessId,
  between: { after?: Event<Raft> | undefined; before?: Event<Raft> },
  keeps: (world: World<Raft>) => boolean,
): Forgetting | undefined {
  const event = trace
    .events(['crashed', 'wiped', 'started'], { process: id, ...between })
    .slice(-MOST_STOPS)
    .findLast((one) => keeps(trace.worldBefore(one)) && !keeps(trace.worldAfter(one)))
  if (event === undefined) return undefined
  if (event.type !== 'crashed') return { event, how: event.type === 'wiped' ? 'wiped' : 'emptyDisk' }
  const world = trace.worldAfter(event)
  const isLying = (world.ownDisk(id) ?? world.disk).lying
  return { event, how: isLying ? 'lying' : event.unsynced > 0 ? 'unsynced' : 'damaged' }
}

const LABELS = {
  wiped: 'disk wiped',
  emptyDisk: 'restarts empty',
  unsynced: 'not on disk yet',
  lying: 'its disk lied',
  damaged: 'disk damaged',
}

/** One step for all of them. `what` is lost, such as `x = 1`. */
export function drawForgetting({ sketch }: Inquiry<Raft>, all: readonly Forgetting[], what: string): void {
  const last = all.toSorted((a, b) => a.event.seq - b.event.seq).at(-1)
  if (last === undefined) return
  const labelOf = ({ how }: Forgetting) => `${LABELS[how]}: forgets ${what}`
  for (const one of all) sketch.mark(one.event, labelOf(one))
  const ids = all.flatMap(({ how, event }) => (how === last.how ? event.process : [])).toSorted()
  const tell = {
    wiped: `The ${ids.length > 1 ? 'disks' : 'disk'} of ${names(ids)} ${ids.length > 1 ? 'are' : 'is'} wiped, and ${what} with ${ids.length > 1 ? 'them' : 'it'}. Raft assumes that disks keep their data.`,
    emptyDisk: `${verb(ids, 'restarts', 'restart')} with an empty disk, without ${what}, but still ${ids.length > 1 ? 'count' : 'counts'} as the same member.`,
    unsynced: `${verb(ids, 'crashes', 'crash')} before ${what} is on disk.`,
    lying: `${verb(ids, 'crashes', 'crash')}. The disk had confirmed ${what}, but had not stored it.`,
    damaged: `${verb(ids, 'crashes', 'crash')}, and the damaged disk lacks ${what}.`,
  }[last.how]
  sketch.mark(last.event, labelOf(last), { tell, mistake: last.how === 'emptyDisk' && 'emptyDisk' })
}
