import { type Finding, monitor, type Monitor, type ProcessId, runningServers, type World } from '../../../kit/index.ts'
import type { Message } from '../protocol/messages.ts'
import { hasNumber } from '../protocol/number-set.ts'
import type { Broadcast } from '../types.ts'
import { AGREEMENT, SNAPSHOT_ENDS, WIPED } from './names.ts'
import { bankOf, chatOf, forgets, stateOf } from './states.ts'

type Run = World<Broadcast>

/** Whether no running server will get anything new until a server returns or a cut heals. */
function isStandstill(world: Run): boolean {
  const ids = runningServers(world)
  const isDue = (from: ProcessId, to: ProcessId, { type, seq }: Message): boolean =>
    type !== 'Ack' &&
    ids.includes(to) &&
    !world.isCut(from, to) &&
    !hasNumber(stateOf(world, to)?.links[from]?.received, seq)
  const repeats = (from: ProcessId): boolean =>
    !world.config.mistakes.neverResend &&
    ids.some((to) => stateOf(world, from)?.links[to]?.unacknowledged.some((packet) => isDue(from, to, packet)))
  return (
    !ids.some((id) => world.unsynced(id) > 0 || repeats(id)) &&
    !world.flights().some(({ from, to, message }) => isDue(from, to, message))
  )
}

interface Property extends Pick<Monitor<Broadcast>, 'name' | 'says' | 'source'> {
  /** What is still missing. It counts only at a standstill. */
  missing(world: Run): Finding | null
  /** Why the protocol is not to blame for that, or null. */
  excuse(world: Run, wasRelayOff: boolean): string | null
}

interface Memory {
  isWiped: boolean
  wasRelayOff: boolean
  /** What is missing at the present standstill. */
  stuck: { text: string; excuse: string | null } | null
  reported: string | null
}

function standstillMonitor({ missing, excuse, ...about }: Property) {
  return monitor<Broadcast, Memory, boolean>({
    ...about,
    on: ['delivered', 'lost', 'synced', 'started', 'crashed', 'wiped', 'paused', 'stalled', 'resumed', 'cut', 'mended'],
    begin: () => ({ isWiped: false, wasRelayOff: false, stuck: null, reported: null }),
    shows: ({ stuck }) => stuck !== null,
    unpromised: ({ isWiped, stuck }) =>
      isWiped ? WIPED : stuck?.excuse ? `${stuck.text}, because ${stuck.excuse}` : null,
    watch(memory, event, world) {
      memory.isWiped ||= forgets(event, world)
      memory.wasRelayOff ||= event.type === 'delivered' && event.message.type === 'Post' && !world.config.relay
      const found = missing(world)
      memory.stuck =
        found && isStandstill(world) ? { text: found.text, excuse: excuse(world, memory.wasRelayOff) } : null
      if (memory.isWiped || memory.stuck?.excuse !== null || memory.reported === memory.stuck.text) return null
      memory.reported = memory.stuck.text
      return found
    },
  })
}

/** A cut, or one of these servers that does not run. */
function obstacle(world: Run, ids: readonly ProcessId[]): string | null {
  const stopped = ids.find((id) => world.status(id) !== 'up')
  if (stopped !== undefined) return `${stopped} is ${world.status(stopped)}`
  return world.cuts().length > 0 ? 'a link is cut' : null
}

/** The number of a sender's message that `holder` has delivered, and `other` has not even received. */
function unshared(world: Run, sender: ProcessId, holder: ProcessId, other: ProcessId): number | undefined {
  const chat = chatOf(world, holder)
  const theirs = chatOf(world, other)?.received[sender]
  const own = chat?.received[sender]
  return [(theirs?.upTo ?? 0) + 1, ...(own?.above ?? [])].find(
    (number) =>
      hasNumber(own, number) &&
      !hasNumber(theirs, number) &&
      !chat?.waiting.some((post) => post.sender === sender && post.number === number),
  )
}

/** With all servers up, Everyone Delivers judges instead. */
export const allOrNone = standstillMonitor({
  name: AGREEMENT,
  says: 'With relaying, a message that one running server delivers reaches all running servers, even if its sender stays down.',
  source: 'Hadzilacos and Toueg 1994, agreement',
  missing(world) {
    if (world.ids('server').every((id) => world.status(id) !== 'down')) return null
    const ids = runningServers(world)
    for (const sender of world.ids('server'))
      for (const holder of ids) {
        const other = ids.find((id) => unshared(world, sender, holder, id) !== undefined)
        if (other !== undefined)
          return {
            text: `${holder} has delivered a message of ${sender} that does not reach ${other}`,
            nodes: [holder, other],
          }
      }
    return null
  },
  excuse: (world, wasRelayOff) => obstacle(world, []) ?? (wasRelayOff ? 'relaying was off' : null),
})

export const snapshotEnds = standstillMonitor({
  name: SNAPSHOT_ENDS,
  says: 'Every snapshot gets all its markers, unless a server stays stopped or a link stays cut.',
  source: 'Chandy and Lamport 1985, termination',
  missing(world) {
    for (const id of world.ids('server')) {
      const from = bankOf(world, id)?.recordings[0]?.open[0]
      if (from !== undefined)
        return { text: `the snapshot is stalled: ${id} gets no marker from ${from}`, nodes: [id, from] }
    }
    return null
  },
  excuse: (world) => obstacle(world, world.ids('server')),
})
