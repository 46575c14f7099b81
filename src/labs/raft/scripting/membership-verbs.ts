import {
  act,
  idOf,
  joinSiteVerb,
  type ProcessId,
  serverAt,
  serverVerb,
  type Verb,
  type VerbResult,
  withServer,
  type World,
} from '../../../kit/index.ts'
import { nameIn } from '../narration/names.ts'
import type { ConfigChange, ConfigRequest } from '../protocol/membership/conf-change.ts'
import type { Raft } from '../types.ts'
import { aliases } from './aliases.ts'

/** Scenario verbs for membership changes. `via` defaults to the leader of the latest term. */
export const membershipVerbs: readonly Verb<Raft>[] = [
  {
    ...simple('addVoter'),
    name: 'addServer',
    says: 'The leader takes a server in as a voter; it is a learner until it has caught up, if so configured.',
    example: { addServer: 'n4' },
  },
  {
    ...simple('addLearner'),
    name: 'addLearner',
    says: 'The leader takes a server in as a learner; of a voter it makes one.',
    example: { addLearner: 'n4' },
  },
  {
    ...simple('addVoter'),
    name: 'promote',
    says: 'The leader makes a learner a voter, even one that lags, unless `strictReconfigCheck` is on.',
    example: { promote: 'n4' },
  },
  {
    ...simple('remove'),
    name: 'removeServer',
    says: 'The leader takes a server out of the configuration.',
    example: { removeServer: 'n2' },
  },
  {
    ...joint({ autoLeave: true }),
    name: 'changeServers',
    says: 'The leader enters a joint configuration: `+n4` adds a voter, `~n4` a learner, `-n1` removes; it leaves by itself.',
    example: { changeServers: '+n4 +n5 -n1' },
  },
  {
    ...joint({ autoLeave: false }),
    name: 'enterJoint',
    says: 'The same, but the joint configuration stays until `leaveJoint`.',
    example: { enterJoint: '+n4 -n1' },
  },
  {
    name: 'leaveJoint',
    says: 'A server, the leader, leaves the joint configuration.',
    example: { leaveJoint: 'leader' },
    read: (via, _options, world) => ask({ op: 'leaveJoint' }, { via }, world),
  },
  joinSiteVerb(
    'A server of this name starts beside the others; it is in nobody’s configuration yet.',
    Object.keys(aliases),
    nameIn,
  ),
  {
    name: 'askToJoin',
    says: 'A server asks to join as a voter, the leader if it knows one, else any voter.',
    example: { askToJoin: 'n6' },
    read: (value, _options, world) => withServer(value, world, (id) => act(id, { type: 'askToJoin', as: 'voter' })),
  },
  serverVerb(
    'forceNewCluster',
    'n4',
    'A running server becomes the only voter. It keeps only the entries that it knows to be committed.',
  ),
]

type Reading = Pick<Verb<Raft>, 'options' | 'namesProcesses' | 'read'>

function simple(type: ConfigChange['type']): Reading {
  const read: Reading['read'] = (value, options, world) =>
    withServer(value, world, (id) => ask({ op: 'simple', changes: [{ type, id }] }, options, world))
  return { options: ['via'], namesProcesses: true, read }
}

const SIGNS: Record<string, ConfigChange['type']> = { '+': 'addVoter', '~': 'addLearner', '-': 'remove' }

function joint({ autoLeave }: { autoLeave: boolean }): Reading {
  const read: Reading['read'] = (value, options, world) => {
    const changes: ConfigChange[] = []
    for (const word of value.trim().split(/\s+(?=[+~-])/)) {
      const type = SIGNS[word.slice(0, 1)]
      const id = idOf(world, word.slice(1))
      if (type === undefined || !world.ids('server').includes(id))
        return { error: `expected servers such as “+n4 ~n5 -n1”, found “${word}”` }
      changes.push({ type, id })
    }
    return ask({ op: 'enterJoint', changes, autoLeave }, options, world)
  }
  return { options: ['via'], namesProcesses: true, read }
}

function ask(request: ConfigRequest, options: { via?: string }, world: World<Raft>): VerbResult<Raft> {
  // Without a leader, ask the first server, which refuses with a reason.
  const name = options.via ?? aliases.leader(world) ?? (world.ids('server')[0] as ProcessId)
  const process = serverAt(world, name)
  if (!world.ids('server').includes(process)) return { error: `via: expected a server, found “${name}”` }
  return act(process, { type: 'changeConfig', ...request })
}
