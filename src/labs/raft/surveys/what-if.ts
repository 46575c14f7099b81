import { otherLoss, plural, serversOf, type Setup, type Variation, type WhatIfModel } from '../../../kit/index.ts'
import type { RaftConfig } from '../protocol/config.ts'
import type { Raft } from '../types.ts'
import { serverState } from '../view-model/observe.ts'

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
}
