import { byPattern, type Predicate, type World } from '../../../kit/index.ts'
import type { Raft } from '../types.ts'
import { currentLeader, serverState } from '../view-model/observe.ts'

/** Conditions on the repair of a log. */
export const logPredicates: readonly Predicate<Raft>[] = byPattern({
  'SERVER has the log VALUE': {
    says: 'These are the terms of its entries after any snapshot, in double quotes: `"1 1 2"`.',
    anyName: true,
    holds: (world, [id, terms]) =>
      (serverState(world, id) ?? world.durable(id))?.log
        .slice()
        .map(({ term }) => term)
        .join() ===
      terms
        .trim()
        .split(/[\s,]+/)
        .join(),
  },
  'NUMBER servers hold NUMBER entries': {
    says: 'Exactly this many running servers have a log of at least this length.',
    holds: (world, [count, length]) =>
      world.ids('server').filter((id) => (serverState(world, id)?.log.length ?? -1) >= Number(length)).length ===
      Number(count),
  },
  'SERVER refuses prevLogIndex NUMBER': {
    says: 'Its refusal of such an AppendEntries is in flight.',
    holds: (world, [id, index]) =>
      world
        .flights()
        .some(
          ({ from, message }) =>
            from === id && message.type === 'AppendEntriesReply' && message.conflict?.rejected === Number(index),
        ),
  },
  'the nextIndex of SERVER is NUMBER': {
    says: 'The leader keeps exactly this number for that follower.',
    holds: (world, [id, index]) => progressOf(world, id)?.next === Number(index),
  },
  'the matchIndex of SERVER is NUMBER': {
    says: 'The leader keeps exactly this number for that follower.',
    holds: (world, [id, index]) => progressOf(world, id)?.match === Number(index),
  },
})

function progressOf(world: World<Raft>, follower: string) {
  const leader = currentLeader(world)
  return leader === null ? undefined : serverState(world, leader)?.progress.get(follower)
}
