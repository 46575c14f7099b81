import {
  type Event,
  eventCode,
  eventSet,
  formatDuration,
  HANDLED,
  type Micros,
  monitor,
  type ProcessId,
  SECOND,
  type World,
} from '../../../../kit/index.ts'
import { acceptorsAmong } from '../../protocol/given-state.ts'
import { acceptQuorum, prepareQuorum } from '../../protocol/quorum.ts'
import type { Paxos } from '../../types.ts'
import { chosenValue } from '../../view-model/board.ts'
import { currentLeader, logState, valueState } from '../../view-model/servers.ts'

/** The time of the last progress or fault, and the number of slots executed by then. */
interface Memory {
  since: Micros
  at: number
}

const OUTSIDE = ['crashed', 'cut', 'mended', 'paused', 'stalled', 'resumed', 'changed', 'adjusted'] as const
const DISTURBS = eventSet(['started', ...OUTSIDE])
const disturbs = ({ type }: Event<Paxos>): boolean => (DISTURBS & (1 << eventCode(type))) !== 0

const begin = (): Memory => ({ since: 0, at: 0 })

/** No protocol guarantees a limit (Fischer, Lynch & Paterson 1985). With random backoff, almost every run meets this one. */
const CHOOSE_WITHIN = 5 * SECOND

export const valueIsChosen = monitor<Paxos, Memory>({
  name: 'A Value Is Chosen',
  says: `While servers propose and a quorum is up and connected, a value is chosen within ${formatDuration(CHOOSE_WITHIN)}.`,
  source:
    'Lamport 2001 §2.4; a hope, as no protocol can guarantee it (Fischer, Lynch & Paterson 1985), so the limit is this lab’s',
  on: [...HANDLED, ...OUTSIDE],
  begin,
  watch(seen, event, world) {
    if (disturbs(event) || !proposes(event, world)) {
      if (disturbs(event) || nobodyProposes(world)) seen.since = event.at
      return null
    }
    const waited = event.at - seen.since
    if (waited <= CHOOSE_WITHIN) return null
    seen.since = event.at
    const up = reachable(world)
    if (up === null || chosenValue(world) !== null) return null
    return {
      text: `nothing has been chosen for ${formatDuration(waited)}, though ${up.join(', ')} are up and connected`,
      nodes: up,
    }
  },
})

function proposes(event: Event<Paxos>, world: World<Paxos>): boolean {
  const self = 'process' in event ? valueState(world, event.process) : null
  return self !== null && self.attempt !== null
}

const nobodyProposes = (world: World<Paxos>): boolean =>
  world.ids('server').every((id) => {
    const self = valueState(world, id)
    return self === null || (self.attempt === null && !self.isBackingOff)
  })

/** The time within which a leader must execute a chosen slot. */
const EXECUTE_WITHIN = 2 * SECOND

export const logMovesOn = monitor<Paxos, Memory>({
  name: 'The Log Moves On',
  says: `While a leader and a quorum are up and connected, a slot that is chosen is executed within ${formatDuration(EXECUTE_WITHIN)}.`,
  source: 'Lamport 2001 §3: a new leader fills the gaps, so that commands behind them can be executed',
  on: [...HANDLED, ...OUTSIDE],
  begin,
  watch(seen, event, world) {
    const leader = currentLeader(world)
    const self = leader === null ? null : logState(world, leader)
    if (
      disturbs(event) ||
      self === null ||
      self.chosen.length === self.store.executed ||
      self.store.executed !== seen.at
    ) {
      seen.since = event.at
      seen.at = self?.store.executed ?? 0
      return null
    }
    const waited = event.at - seen.since
    if (waited <= EXECUTE_WITHIN || reachable(world) === null) return null
    seen.since = event.at
    return {
      text: `${leader} has executed nothing behind slot ${seen.at} for ${formatDuration(waited)}, though later slots are chosen`,
      nodes: [leader as ProcessId],
    }
  },
})

/** The running servers, or null unless they form a connected quorum. */
function reachable(world: World<Paxos>): readonly ProcessId[] | null {
  const servers = world.ids('server')
  const up = servers.filter((id) => world.status(id) === 'up')
  const needed = Math.max(acceptQuorum(world, servers.length), prepareQuorum(world, servers.length))
  const isApart = up.some((from) => up.some((to) => world.isCut(from, to) || world.lossOf(from, to) >= 0.3))
  const isHeld = world.network.hold === true || world.flights().some(({ held }) => held)
  return acceptorsAmong(servers, world.config).filter((id) => up.includes(id)).length < needed || isApart || isHeld
    ? null
    : up
}
