import {
  type Event,
  eventCode,
  eventSet,
  formatDuration,
  HANDLED,
  longestRoundTrip,
  medianSync,
  type Micros,
  monitor,
  runningServers,
  sample,
  SECOND,
  whoAll,
  type World,
} from '../../../../kit/index.ts'
import { lastIndex, lastTerm } from '../../protocol/log/entry.ts'
import { isUpToDate } from '../../protocol/log/log-matching.ts'
import { knows, mayCampaign } from '../../protocol/membership/configuration.ts'
import { clusterIdOf } from '../../protocol/recovery/cluster.ts'
import { votersOf } from '../../protocol/voters.ts'
import type { Raft } from '../../types.ts'
import { serverState } from '../../view-model/observe.ts'
import { actor, clusterAt, isQuorum, newestCluster } from './memory.ts'

/** The start of the current period with no leader and no new fault. Null until the monitor has seen an event. */
interface Memory {
  since: Micros | null
  /** The servers whose writes from before the last change of settings may still be at the old disk's speed. */
  draining?: readonly string[]
}

export const leaderElected = monitor<Raft, Memory>({
  name: 'A Leader Is Elected',
  says: 'While a majority is up and connected, and its disks sync within half an election timeout, somebody leads within twenty election timeouts and a second.',
  source:
    'Raft paper §5.2, §5.6 (broadcast time ≪ election timeout); a liveness property, so the limit is this laboratory’s',
  on: [...HANDLED, 'crashed', 'cut', 'mended', 'paused', 'resumed', 'stalled', 'changed', 'adjusted'],
  begin: () => ({ since: null }),
  copy: (memory) => ({ ...memory }),
  watch(memory, event, world) {
    if (followDisks(memory, event, world) || memory.since === null || disturbs(event) || leads(event, world)) {
      memory.since = event.at
      return null
    }
    const waited = event.at - memory.since
    if (waited <= 20 * world.config.electionTimeoutMax + SECOND) return null
    memory.since = event.at
    const newest = newestCluster(world)?.id ?? 0
    const isFit = (id: string) => syncsInTime(world, id) && !memory.draining?.includes(id)
    // A forced cluster's time begins when it is on disk.
    const isInNewest = (id: string) => clusterAt(world, id) === newest && clusterIdOf(world.durable(id)) === newest
    const up = runningServers(world).filter((id) => isFit(id) && isInNewest(id))
    if (!canElect(world, up) || !inTouch(world, up)) return null
    const isSlow =
      Math.max(2 * sample(world.network.latency, 0.5), longestRoundTrip(world)) > world.config.electionTimeoutMax
    const why = isSlow
      ? 'because Raft needs an election timeout above the round trip'
      : `though ${whoAll(up).join(', ')} ${up.length === 1 ? 'is' : 'are'} up and connected`
    return {
      text: `nobody has led for ${formatDuration(waited)}, ${why}`,
      nodes: up,
    }
  },
})

/** A disk that is made fast again first finishes its slow writes. Returns whether one has just done so. */
function followDisks(memory: Memory, { type }: Event<Raft>, world: World<Raft>): boolean {
  const isBusy = (id: string) => world.status(id) !== 'down' && world.unsynced(id) > 0
  if (type === 'changed' || type === 'adjusted') memory.draining = world.ids('server').filter(isBusy)
  if (memory.draining === undefined || memory.draining.every(isBusy)) return false
  memory.draining = memory.draining.filter(isBusy)
  return true
}

const disturbs = ({ type }: Event<Raft>): boolean => (CALM & (1 << eventCode(type))) === 0

/** Events of normal operation, as opposed to faults. */
const CALM = eventSet(HANDLED.filter((type) => type !== 'started'))

function leads(event: Event<Raft>, world: World<Raft>): boolean {
  return actor(event, world)?.state.role === 'leader'
}

/** A vote waits for two syncs: the candidate's and the voter's. */
const syncsInTime = (world: World<Raft>, id: string): boolean =>
  2 * medianSync(world, id) < world.config.electionTimeoutMax

/**
 * Whether some voter could win: the running servers whose logs are not ahead of its own form a quorum. If
 * configurations take effect on apply, there may be no such voter. Removed servers can have longer logs while the
 * candidates still count on their votes.
 */
export function canElect(world: World<Raft>, up: readonly string[], candidates = up): boolean {
  const running = new Map(up.map((id) => [id, serverState(world, id)]))
  return candidates.some((id) => {
    const state = serverState(world, id)
    if (state === null || !votersOf(state).includes(id) || !mayCampaign(state, id)) return false
    return isQuorum(state, (other) => {
      const voter = running.get(other)
      if (!voter || !knows(state, other, voter.identity)) return false
      return isUpToDate(voter.log, lastIndex(state.log), lastTerm(state.log))
    })
  })
}

/** Liveness is expected only without cuts or held messages, and with less than 30 % message loss. */
function inTouch(world: World<Raft>, servers: readonly string[]): boolean {
  if (world.network.hold) return false
  return servers.every((from) => servers.every((to) => !world.isCut(from, to) && world.lossOf(from, to) < 0.3))
}
