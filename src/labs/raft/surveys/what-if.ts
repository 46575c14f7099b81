import {
  otherLoss,
  plural,
  type ProcessId,
  serversOf,
  type Setup,
  type Variation,
  type WhatIfModel,
  who,
} from '../../../kit/index.ts'
import type { RaftConfig } from '../protocol/config.ts'
import type { Action, Raft } from '../types.ts'
import { serverState } from '../view-model/observe.ts'

const READS: Record<RaftConfig['readMode'], string> = {
  dirty: 'dirty reads',
  readIndex: 'safe reads (ReadIndex)',
  lease: 'lease reads',
  followerRead: 'follower reads',
  log: 'reads through the log',
}

/** The two modes that differ most from the run's. A lease needs check-quorum, so its twin has that too. */
function otherReads({ readMode: now, checkQuorum }: RaftConfig): Variation<Raft>[] {
  const modes = (['dirty', 'lease', 'readIndex'] as const).filter((mode) => mode !== now).slice(0, 2)
  return modes.map((readMode) => {
    const addsCheck = readMode === 'lease' && !checkQuorum
    return {
      label: `${READS[readMode]}${addsCheck ? ' and check-quorum' : ''}`,
      was: READS[now],
      config: { readMode, ...(addsCheck && { checkQuorum: true }) },
    }
  })
}

function decision(action: Action, process: ProcessId): string | null {
  if (action.type === 'forceNewCluster') return `forcing a new cluster on ${who(process)}`
  if (action.type === 'stop') return `shutting ${who(process)} down`
  if (action.type === 'transfer') return `the handover to ${who(action.to)}`
  if (action.type !== 'changeConfig') return null
  const [change, another] = action.changes ?? []
  if (change === undefined || another !== undefined) return 'the change of members'
  const name = who(change.id)
  return { addVoter: `making ${name} a voter`, addLearner: `making ${name} a learner`, remove: `removing ${name}` }[
    change.type
  ]
}

function otherLeaders({ sites = [] }: Setup<Raft>): Variation<Raft>[] {
  const ledFrom = (leading: string) =>
    sites.map(({ name, roundTrips }) => ({ name, roundTrips, ...(name === leading && { leads: true as const }) }))
  return sites
    .filter(({ leads }) => !leads && sites.length > 1)
    .map(({ name }) => ({ label: `the leader starting out in ${name}`, setup: { sites: ledFrom(name) } }))
}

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
          label: 'twice the network delay',
          network: { latency: { type: 'uniform', min: 2 * network.latency.min, max: 2 * network.latency.max } },
        },
    ]
  },
  decision,
  fault: ({ type }, process) => (type === 'damageDisk' ? `the damage to the disk of ${who(process)}` : null),
  remark: (_played, { config }) =>
    config.readMode === 'lease' && !config.checkQuorum
      ? 'Leases need check-quorum. It is off, so the leader still asks a majority before each read.'
      : null,
  // A timer that is running keeps its old timeout.
  slowSettings: ['electionTimeoutMin', 'electionTimeoutMax'],
  settlesIn: ({ electionTimeoutMax }) => 5 * electionTimeoutMax,
  // Followers learn of a commit or a leader with the next heartbeats.
  restsIn: ({ heartbeatInterval }) => 3 * heartbeatInterval,
  inputs: { beside: 'twin' },
  roleOf: (world, id) => (serverState(world, id)?.role === 'leader' ? 'the leader' : 'a follower'),
}
