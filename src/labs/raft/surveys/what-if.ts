import {
  amountOf,
  otherLoss,
  timeOf,
  type Observation,
  plural,
  type Replayed,
  serversOf,
  type Setup,
  type Variation,
  type WhatIfModel,
  who,
} from '../../../kit/index.ts'
import { isQuorum } from '../checks/monitors/memory.ts'
import { takesWrites } from '../checks/takes-writes.ts'
import type { RaftConfig } from '../protocol/config.ts'
import type { Raft } from '../types.ts'
import { currentLeader, serverState } from '../view-model/observe.ts'

const READS: Record<RaftConfig['readMode'], string> = {
  dirty: 'dirty reads',
  readIndex: 'safe reads (ReadIndex)',
  lease: 'lease reads',
  followerRead: 'follower reads',
  log: 'reads through the log',
}

/** A lease needs check-quorum. */
const otherReads = ({ readMode: now }: RaftConfig): Variation<Raft>[] =>
  (Object.keys(READS) as (typeof now)[])
    .filter((readMode) => readMode !== now)
    .map((readMode) => ({
      label: READS[readMode],
      was: READS[now],
      config: { readMode, ...(readMode === 'lease' && { checkQuorum: true }) },
    }))

const otherLeaders = ({ sites = [] }: Setup<Raft>): Variation<Raft>[] =>
  sites
    .filter(({ leads }) => !leads && sites.length > 1)
    .map((site) => ({
      label: `the first leader in ${site.name}`,
      setup: {
        sites: sites.map(({ name, roundTrips }) => ({
          name,
          roundTrips,
          ...(name === site.name && { leads: true as const }),
        })),
      },
    }))

export const whatIf: WhatIfModel<Raft> = {
  variations(setup, actions) {
    const { config, network } = setup
    const { preVote, checkQuorum, electionTimeoutMin: min, electionTimeoutMax: max } = config
    const { length } = serversOf(setup.processes)
    const sizes = length % 2 === 0 ? [length + 1, length - 1] : [length - 1, length + 2, length - 2]
    const hasRead = actions.some(
      (one) => one.type === 'workload' || (one.type === 'invoke' && one.operation.command.type === 'get'),
    )
    return [
      ...(hasRead ? otherReads(config) : []),
      { label: 'pre-vote', isRemoved: preVote, config: { preVote: !preVote } },
      ...sizes.map((servers) => ({ label: plural(servers, 'server'), was: plural(length, 'server'), servers })),
      ...otherLeaders(setup),
      { label: 'check-quorum', isRemoved: checkQuorum, config: { checkQuorum: !checkQuorum } },
      {
        label: 'election timeouts twice as long',
        config: { electionTimeoutMin: 2 * min, electionTimeoutMax: 2 * max },
      },
      otherLoss(network),
      network.latency.type === 'uniform' &&
        !setup.sites && {
          label: 'twice the delay',
          network: { latency: { type: 'uniform', min: 2 * network.latency.min, max: 2 * network.latency.max } },
        },
    ]
  },
  // A timer that is running keeps its old timeout.
  slowSettings: ['electionTimeoutMin', 'electionTimeoutMax'],
  adapt(command, { readMode }) {
    if (command.type !== 'invoke' || readMode === undefined) return command
    const { read: _, ...operation } = command.operation
    return { ...command, operation }
  },
  settlesIn: ({ electionTimeoutMax }) => 5 * electionTimeoutMax,
  // Followers learn of a commit or a leader with the next heartbeats.
  restsIn: ({ heartbeatInterval }) => 3 * heartbeatInterval,
  inputs: { beside: 'twin' },
  roleOf: (world, id) => (serverState(world, id)?.role === 'leader' ? 'the leader' : 'a follower'),
  tag: ({ type }) => (type === 'becameLeader' ? type : null),
  figures: (run) => [majority(run), leader(run), failover(run), oldLeader(run), term(run)],
}

function majority({ world }: Replayed<Raft>): Observation {
  const id = 'majority'
  const leading = currentLeader(world)
  if (leading !== null && takesWrites(world)) {
    const subject = { type: 'process', process: leading } as const
    return { id, state: 'led', weight: 10, says: `${who(leading)} leads a majority, and can commit`, subject }
  }
  const process = leading ?? world.ids('server').find((one) => world.status(one) === 'up')
  const isPassing = canElect(world)
  return {
    id,
    state: 'none',
    harm: 1,
    // An election that happens to be under way says less than a client's wait.
    weight: isPassing ? 19 : 50,
    says: isPassing ? 'the run ends without a working leader' : 'no majority is left, so no more writes commit',
    at: world.now,
    subject: process === undefined ? undefined : { type: 'process', process },
  }
}

function canElect(world: Replayed<Raft>['world']): boolean {
  const up = world.ids('server').filter((id) => world.status(id) === 'up')
  return up.some((id) => {
    const self = serverState(world, id)
    return self && isQuorum(self, (to) => up.includes(to) && !world.isCut(id, to) && !world.isCut(to, id))
  })
}

function leader({ world, notes: all }: Replayed<Raft>): Observation | false {
  // The first election unseats nobody.
  const notes = all.filter(({ note }) => note.type === 'becameLeader' && note.term > 1)
  const last = notes.at(-1)
  const process = currentLeader(world)
  if (process === null || !takesWrites(world)) return false
  const common = { id: 'leader', weight: 40, lasts: true }
  if (last === undefined)
    return { ...common, state: 'kept', says: `${who(process)} stays leader`, subject: { type: 'process', process } }
  return {
    ...common,
    says: `${who(process)} ${notes.length === 1 ? 'wins a new election' : `leads after ${notes.length} new elections`}`,
    state: 'elected',
    harm: 1,
    generally: 'a new election is held',
    at: last.at,
    subject: { type: 'event', seq: last.seq },
  }
}

function failover({ actions, notes }: Replayed<Raft>): Observation | undefined {
  const [won] = notes
  const fault =
    won &&
    actions.findLast(
      ({ at, command }) => at < won.at && ['crash', 'pause', 'cut', 'mend', 'restart'].includes(command.type),
    )
  if (won === undefined || fault === undefined) return undefined
  const time = timeOf('a leader is elected after', 'Time until a new leader', won.at - fault.at)
  return {
    id: `failover at ${fault.at / 1000} ms`,
    ...time,
    weight: 22,
    at: won.at,
    isRace: true,
    subject: { type: 'event', seq: won.seq },
  }
}

/** A running server that acts as leader, but cannot commit. */
function oldLeader({ world }: Replayed<Raft>): Observation {
  const able = takesWrites(world) ? currentLeader(world) : null
  const process = world
    .ids('server')
    .find((id) => id !== able && world.status(id) === 'up' && serverState(world, id)?.role === 'leader')
  if (process === undefined)
    return { id: 'old leader', state: 'none', weight: 0, says: 'no server goes on leading without a majority' }
  const says = `${who(process)} goes on leading without a majority`
  return {
    id: 'old leader',
    state: 'leads',
    harm: 1,
    weight: 35,
    says,
    at: world.now,
    subject: { type: 'process', process },
  }
}

function term({ world }: Replayed<Raft>): Observation {
  const value = Math.max(0, ...world.ids('server').map((id) => serverState(world, id)?.currentTerm ?? 0))
  const amount = { title: 'Highest term', value, unit: '', margin: Math.max(3, 0.6 * value) }
  return { id: 'term', ...amountOf('the highest term is', amount), weight: 18, at: world.now }
}
