import { byPattern, type Predicate, runningServers } from '../../../kit/index.ts'
import { formulaOf } from '../checks/formulas.ts'
import { standstill } from '../checks/lock-monitors.ts'
import { COUNTED, isQuiet, totalOf } from '../checks/tally.ts'
import { tallyIn, watchedIn } from '../checks/watched.ts'
import type { Election } from '../types.ts'
import { electionOf, leaderOf, leadersIn, lockOf, serversThatAre, storeOf } from '../view-model/states.ts'

type Predicates = readonly Predicate<Election>[]

export const commonPredicates: Predicates = byPattern({
  'the round has NUMBER messages': {
    says: 'The counter shows exactly this total. It starts again when a server starts in a quiet cluster.',
    holds: (world, [count], seen) => totalOf(tallyIn(seen), world) === Number(count),
  },
  'the round has NUMBER WORD messages': {
    says: 'The counter shows exactly this many of one type.',
    words: [...new Set(Object.values(COUNTED).flat())].map((type) => type.toLowerCase()),
    holds: (_world, [count, word], seen) =>
      (Object.entries(tallyIn(seen).counts).find(([type]) => type.toLowerCase() === word)?.[1] ?? 0) === Number(count),
  },
  'the round is over': {
    says: 'A server has started, no counted message is under way, and no server waits for a timeout or the lock.',
    holds: (world, _args, seen) => tallyIn(seen).starters.length > 0 && isQuiet(world, tallyIn(seen)),
  },
  'the count equals its formula': {
    says: 'There is a formula for this round, and the counter has reached it.',
    holds(world, _args, seen) {
      const tally = tallyIn(seen)
      return formulaOf(world.config.algorithm, world.ids('server').length, tally)?.total.value === totalOf(tally, world)
    },
  },
  'SERVER started the round': {
    says: 'It started an election without being asked, or asked for the lock.',
    holds: (_world, [id], seen) => tallyIn(seen).starters.includes(id),
  },
  'NUMBER servers started at once': {
    says: 'Exactly this many servers started the round, all at one instant.',
    holds: (_world, [count], seen) => tallyIn(seen).isAtOnce && tallyIn(seen).starters.length === Number(count),
  },
})

export const electionPredicates: Predicates = byPattern({
  'there is a leader': {
    says: 'At least one running server believes that it leads.',
    holds: (world) => leadersIn(world).length > 0,
  },
  'SERVER is leader': {
    says: 'It believes that it leads.',
    holds: (world, [id]) => leaderOf(world, id) === id,
  },
  'everyone follows SERVER': {
    says: 'All running servers believe that this one leads.',
    holds: (world, [leader]) =>
      runningServers(world).length > 0 && runningServers(world).every((id) => leaderOf(world, id) === leader),
  },
  'SERVER follows SERVER': {
    says: 'The first believes that the second leads.',
    holds: (world, [id, leader]) => leaderOf(world, id) === leader,
  },
  'there are NUMBER leaders': {
    says: 'Exactly this many running servers believe that they lead.',
    holds: (world, [count]) => leadersIn(world).length === Number(count),
  },
  'SERVER is in an election': {
    says: 'It is a participant in the ring, or its bully election is under way.',
    holds: (world, [id]) => electionOf(world, id) !== null,
  },
})

export const storePredicates: Predicates = byPattern({
  'key KEY is VALUE on SERVER': {
    says: 'The server’s copy has this value.',
    holds: (world, [key, value, id]) => storeOf(world, id).some((one) => one.key === key && one.value === value),
  },
  'a saved write is lost': {
    isAboutLoss: true,
    says: 'A client was told “ok”, and no server has its write any more.',
    holds: (_world, _args, seen) => (seen.ledger?.().lostCount ?? 0) > 0,
  },
})

export const lockPredicates: Predicates = byPattern({
  'SERVER is inside': {
    says: 'It is in the critical section, or crashed there.',
    holds: (world, [id]) => lockOf(world, id).phase === 'inside',
  },
  'SERVER is waiting': {
    says: 'It has asked for the lock, and has not entered yet.',
    holds: (world, [id]) => lockOf(world, id).phase === 'waiting',
  },
  'SERVER defers SERVER': {
    says: 'The first holds back its reply to the second.',
    holds: (world, [id, other]) => lockOf(world, id).deferred.some(({ to }) => to === other),
  },
  'NUMBER servers are inside': {
    says: 'Exactly this many are in the critical section, not counting crashed ones.',
    holds: (world, [count]) => serversThatAre(world, 'inside').length === Number(count),
  },
  'the file counts NUMBER': {
    says: 'Each server reads the count in the shared file when it enters, and writes one more when it leaves.',
    holds: (_world, [count], seen) => watchedIn(seen).file?.count === Number(count),
  },
  'SERVER has the timestamp NUMBER': {
    says: 'In Ricart–Agrawala, that of its latest request.',
    holds: (world, [id, stamp]) => lockOf(world, id).stamp === Number(stamp),
  },
  'the lock is stuck': {
    says: 'A server waits, but no running server is inside and no message is under way.',
    holds: (world, _args, seen) => standstill(world, tallyIn(seen)) === 'lost',
  },
})
