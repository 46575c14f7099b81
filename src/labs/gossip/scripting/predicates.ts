import { byPattern, type Predicate, type ProcessId, SECOND, unquoted, type World } from '../../../kit/index.ts'
import { beliefOf, holdsBeliefs, isLive, phaseOf } from '../view-model/beliefs.ts'
import { valueIn } from '../protocol/stamps.ts'
import { lastRead } from '../view-model/read.ts'
import { type Standing, STANDINGS } from '../protocol/roster.ts'
import { since3, since4, since6 } from '../legacy/versions.ts'
import type { ServerState } from '../protocol/state.ts'
import type { Gossip } from '../types.ts'
import { watchedBy } from '../protocol/heartbeats.ts'
import { isRepeated } from '../view-model/spread.ts'

const BELIEFS: readonly (Standing | 'unknown')[] = [...STANDINGS, 'unknown']

/** The sentences that scenarios can use. A belief is alive, suspect, dead, left or unknown. */
export const predicates: readonly Predicate<Gossip>[] = byPattern({
  'everyone believes SERVER is WORD': {
    says: 'All live servers but itself.',
    vacuous: (world, [about]) => nobodyLive(world, about),
    noted: true,
    words: BELIEFS,
    holds: (world, [about, word]) => believers(world, about, word).length === others(world, about).length,
  },
  'somebody believes SERVER is WORD': {
    says: 'At least one live server other than itself.',
    vacuous: (world, [about]) => nobodyLive(world, about),
    noted: true,
    words: BELIEFS,
    holds: (world, [about, word]) => world.ids('server').some((id) => believes(world, id, about, word)),
  },
  'SERVER believes SERVER is WORD': {
    says: 'What the first holds the second for: alive, suspect, dead, left or unknown.',
    noted: true,
    words: BELIEFS,
    holds: (world, [holder, about, word]) => isLive(world, holder) && beliefOf(world, holder, about) === word,
  },
  'SERVER holds SERVER as WORD in incarnation NUMBER': {
    says: 'The first one’s row for the second has exactly this state and incarnation.',
    words: STANDINGS,
    holds(world, [holder, about, word, incarnation]) {
      const row = world.state(holder)?.members.get(about)
      return row?.standing === word && row?.incarnation === Number(incarnation)
    },
  },
  'SERVER holds SERVER with counter NUMBER since second NUMBER': {
    says: 'With the detector `gossip`: the first one’s row for the second has this counter, which rose in this second of its clock.',
    holds(world, [holder, about, count, second]) {
      const row = world.state(holder)?.counters[about]
      return row?.count === Number(count) && row.state !== 'removed' && Math.floor(row.at / SECOND) === Number(second)
    },
  },
  'SERVER last compared news from SERVER': {
    says: 'Among up to 12 servers: the latest news that differed from the first one’s table came from the second.',
    holds: (world, [id, from]) => world.state(id)?.compared.at(-1)?.from === from,
  },
  'NUMBER servers believe SERVER is WORD': {
    says: 'At least this many live servers.',
    noted: true,
    words: BELIEFS,
    holds: (world, [count, about, word]) => believers(world, about, word).length >= Number(count),
  },
  'all live servers agree': {
    says: 'Every live server believes just those alive that are, in their present incarnations.',
    vacuous: (world) => nobodyLive(world),
    holds: agree,
  },
  'there are NUMBER clusters': {
    says: 'The live servers fall into exactly this many groups in which they believe each other alive.',
    noted: true,
    holds: (world, [count]) => clusters(world) === Number(count),
  },
  'rumour WORD has reached everyone': {
    says: 'Every live server knows it.',
    vacuous: (world) => nobodyLive(world),
    noted: true,
    holds: (world, [rumour]) => live(world).every((id) => knows(world, id, rumour)),
  },
  'rumour WORD has reached NUMBER servers': {
    says: 'At least this many live servers know it.',
    noted: true,
    holds: (world, [rumour, count]) => live(world).filter((id) => knows(world, id, rumour)).length >= Number(count),
  },
  'SERVER knows WORD': {
    says: 'It has heard this rumour since it started.',
    holds: (world, [id, rumour]) => knows(world, id, rumour),
  },
  'nobody repeats WORD': {
    says: 'No live server still passes this rumour on.',
    vacuous: (world) => nobodyLive(world),
    holds: (world, [word]) => !live(world).some((id) => repeats(world, id, word)),
  },
  'servers ask NUMBER helpers': {
    says: 'The setting `indirectChecks` is at least this.',
    noted: true,
    holds: ({ config }, [count]) => config.indirectChecks >= Number(count),
  },
  'SERVER last reached SERVER through a helper': {
    says: 'In the first one’s latest probe of the second that needed helpers, one of them brought an ack.',
    holds: (world, [id, about]) =>
      world.state(id)?.missed.some(({ target, via }) => target === about && via !== null && via !== about) ?? false,
  },
  'the last read was stale': {
    says: 'The server that was read last had not heard the newest rumour then.',
    vacuous: (world) => (lastRead(world) ? null : 'nobody has read'),
    noted: true,
    holds: (world) => (lastRead(world)?.missing ?? null) !== null,
  },
  'SERVER is in incarnation NUMBER': {
    says: 'It has reached at least this incarnation.',
    noted: true,
    holds: (world, [id, count]) => (memoryOf(world, id)?.incarnation ?? 0) >= Number(count),
  },
  'SERVER doubts itself': {
    says: 'Its health score is above 0.',
    holds: (world, [id]) => (world.state(id)?.score ?? 0) > 0,
  },
  'SERVER is joining': {
    says: 'It has started and no seed has answered yet.',
    noted: true,
    holds: (world, [id]) => world.state(id)?.phase === 'joining',
  },
  'SERVER has left': {
    says: 'It has announced its leave and shut down.',
    holds: (world, [id]) =>
      phaseOf(world, id) === 'left' && (!since4.exitsAfterLeaving(world) || world.status(id) === 'down'),
  },
  'nobody suspects anybody': {
    says: 'No live server has a suspicion.',
    vacuous: (world) => nobodyLive(world),
    noted: true,
    holds: (world) => live(world).every((id) => world.state(id)?.suspicions.size === 0),
  },
  'NUMBER suspicions were raised': {
    says: 'At least this many, over all servers since each started.',
    noted: true,
    holds: (world, [count]) => total(world, 'suspicions') >= Number(count),
  },
  'NUMBER deaths were declared': {
    says: 'At least so often a server’s own patience with a suspect was over.',
    noted: true,
    holds: (world, [count]) => total(world, 'deaths') >= Number(count),
  },
  'SERVER suspects NUMBER others': {
    says: 'At this moment, at least this many, stalled or not.',
    noted: true,
    holds: (world, [id, count]) => (memoryOf(world, id)?.suspicions.size ?? 0) >= Number(count),
  },
  'SERVER asks others about SERVER': {
    says: 'The first has had no answer from the second in time, and waits for answers through others.',
    holds: (world, [id, about]) => {
      const probe = world.state(id)?.probe
      return probe?.stage === 'indirect' && probe.target === about
    },
  },
  'SERVER has declared NUMBER deaths': {
    says: 'Its own patience with a suspect was over at least so often since it started, stalled or not.',
    noted: true,
    holds: (world, [id, count]) => (memoryOf(world, id)?.tally.deaths ?? 0) >= Number(count),
  },
  'NUMBER accusations were refuted': {
    says: 'At least this many, over all servers since each started.',
    noted: true,
    holds: (world, [count]) => total(world, 'refutations') >= Number(count),
  },
  'some live server is believed dead': {
    says: 'A running, paused or stalled server believes that a live one is dead.',
    vacuous: (world) => nobodyLive(world),
    noted: true,
    holds: (world) => holders(world).some((id) => holdsDead(world, id)),
  },
})

/** A server's memory is gone from the note that it has left, one step before its process ends. */
const memoryOf = (world: World<Gossip>, id: ProcessId): ServerState | null =>
  since4.exitsAfterLeaving(world) && phaseOf(world, id) === 'left' ? null : world.state(id)

/** The servers whose beliefs are counted and shown. */
const holders = (world: World<Gossip>): ProcessId[] =>
  since3.countsPausedBelievers(world) ? world.ids('server').filter((id) => holdsBeliefs(world.state(id))) : live(world)

const holdsDead = (world: World<Gossip>, id: ProcessId): boolean =>
  [...(world.state(id)?.lost ?? [])].some((other) => isLive(world, other) && beliefOf(world, id, other) === 'dead')

const live = (world: World<Gossip>): ProcessId[] => world.ids('server').filter((id) => isLive(world, id))

const others = (world: World<Gossip>, about: string): ProcessId[] => live(world).filter((id) => id !== about)

const believers = (world: World<Gossip>, about: string, word: string): ProcessId[] =>
  world.ids('server').filter((id) => believes(world, id, about, word))

/** Whether another live server holds this belief. The belief is tested first, because it rules out most servers. */
const believes = (world: World<Gossip>, id: ProcessId, about: string, word: string): boolean =>
  beliefOf(world, id, about) === word && id !== about && isLive(world, id)

function total(world: World<Gossip>, what: 'suspicions' | 'deaths' | 'refutations'): number {
  return world.ids('server').reduce((sum, id) => sum + (memoryOf(world, id)?.tally[what] ?? 0), 0)
}

/** Beliefs about paused or stalled servers are ignored. With heartbeats, a server judges only those that it watches. */
export function agree(world: World<Gossip>): boolean {
  return live(world).every((holder) => firstMisjudged(world, holder) === undefined)
}

/** The first server about which this live server is wrong. */
export function firstMisjudged(world: World<Gossip>, holder: ProcessId): ProcessId | undefined {
  const ids = world.ids('server')
  const state = world.state(holder) as ServerState
  const known = world.config.detector === 'swim' ? ids : watchedBy(holder, ids, world.config)
  return known.find((about) => !isRight(world, state, about))
}

function isRight(world: World<Gossip>, { members }: ServerState, about: ProcessId): boolean {
  const held = members.get(about)
  const status = world.status(about)
  if (status === 'paused' || status === 'stalled') return true
  if (!isLive(world, about)) return held === undefined || held.standing === 'dead' || held.standing === 'left'
  return held?.standing === 'alive' && held.incarnation === world.state(about)?.incarnation
}

function clusters(world: World<Gossip>): number {
  const left = new Set(live(world))
  let count = 0
  for (const first of left) {
    if (!left.has(first)) continue
    count++
    const group = [first]
    left.delete(first)
    for (const id of group) {
      for (const other of left) {
        if (!believeEachOther(world, id, other)) continue
        left.delete(other)
        group.push(other)
      }
    }
  }
  return count
}

function believeEachOther(world: World<Gossip>, a: ProcessId, b: ProcessId): boolean {
  const holds = (x: ProcessId, y: ProcessId): boolean => ['alive', 'suspect'].includes(beliefOf(world, x, y))
  return holds(a, b) && holds(b, a)
}

/** A written value counts under any timestamp. */
export function knows(world: World<Gossip>, id: ProcessId, word: string): boolean {
  const rumours = world.state(id)?.rumours
  return (
    rumours !== undefined &&
    (rumours.has(word) || [...rumours.keys()].some((one) => unquoted(valueIn(one)) === unquoted(word)))
  )
}

function repeats(world: World<Gossip>, id: ProcessId, word: string): boolean {
  const state = world.state(id) as ServerState
  const written = since6.repeatsWrittenNews(world)
    ? [...state.rumours.keys()].filter((one) => unquoted(valueIn(one)) === unquoted(word))
    : []
  return [word, ...written].some((rumour) => isRepeated([state], rumour))
}

function nobodyLive(world: World<Gossip>, except?: ProcessId): string | null {
  if (world.ids('server').some((id) => id !== except && isLive(world, id))) return null
  return except === undefined ? 'no server is running' : 'no other server is running'
}
