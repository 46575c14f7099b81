import {
  act,
  idOf,
  joinSiteVerb,
  type ProcessId,
  serverAt,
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
    name: 'addServer',
    says: 'The leader takes a server in as a voter; it is a learner until it has caught up, if so configured.',
    example: { addServer: 'n4' },
    options: ['via'],
    namesProcesses: true,
    read: (value, options, world) => simple('addVoter', value, options, world),
  },
  {
    name: 'addLearner',
    says: 'The leader takes a server in as a learner; of a voter it makes one.',
    example: { addLearner: 'n4' },
    options: ['via'],
    namesProcesses: true,
    read: (value, options, world) => simple('addLearner', value, options, world),
  },
  {
    name: 'promote',
    says: 'The leader makes a learner a voter, even one that lags, unless `strictReconfigCheck` is on.',
    example: { promote: 'n4' },
    options: ['via'],
    namesProcesses: true,
    read: (value, options, world) => simple('addVoter', value, options, world),
  },
  {
    name: 'removeServer',
    says: 'The leader takes a server out of the configuration.',
    example: { removeServer: 'n2' },
    options: ['via'],
    namesProcesses: true,
    read: (value, options, world) => simple('remove', value, options, world),
  },
  {
    name: 'changeServers',
    says: 'The leader enters a joint configuration: `+n4` adds a voter, `~n4` a learner, `-n1` removes; it leaves by itself.',
    example: { changeServers: '+n4 +n5 -n1' },
    options: ['via'],
    namesProcesses: true,
    read: (value, options, world) => joint(value, true, options, world),
  },
  {
    name: 'enterJoint',
    says: 'The same, but the joint configuration stays until `leaveJoint`.',
    example: { enterJoint: '+n4 -n1' },
    options: ['via'],
    namesProcesses: true,
    read: (value, options, world) => joint(value, false, options, world),
  },
  {
    name: 'leaveJoint',
    says: 'A server, the leader, leaves the joint configuration.',
    example: { leaveJoint: 'leader' },
    options: [],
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
    options: [],
    read: (value, _options, world) => withServer(value, world, (id) => act(id, { type: 'askToJoin', as: 'voter' })),
  },
  {
    name: 'forceNewCluster',
    says: 'A running server becomes the only voter. It keeps only the entries that it knows to be committed.',
    example: { forceNewCluster: 'n4' },
    options: [],
    read: (value, _options, world) => withServer(value, world, (id) => act(id, { type: 'forceNewCluster' })),
  },
]

function simple(
  type: ConfigChange['type'],
  value: string,
  options: Record<string, string>,
  world: World<Raft>,
): VerbResult<Raft> {
  return withServer(value, world, (id) => ask({ op: 'simple', changes: [{ type, id }] }, options, world))
}

const SIGNS: Record<string, ConfigChange['type']> = { '+': 'addVoter', '~': 'addLearner', '-': 'remove' }

function joint(
  value: string,
  autoLeave: boolean,
  options: Record<string, string>,
  world: World<Raft>,
): VerbResult<Raft> {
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

function ask(request: ConfigRequest, options: { via?: string }, world: World<Raft>): VerbResult<Raft> {
  // Without a leader, ask the first server, which refuses with a reason.
  const name = options.via ?? aliases.leader(world) ?? (world.ids('server')[0] as ProcessId)
  const process = serverAt(world, name)
  if (!world.ids('server').includes(process)) return { error: `via: expected a server, found “${name}”` }
  return act(process, { type: 'changeConfig', ...request })
}
