import { byPattern, type Meaning, noServerRuns, type Predicate, shownBy, type World } from '../../../kit/index.ts'
import { type ClientState, lockOf, type Outcome } from '../protocol/client/state.ts'
import { find, type Znode } from '../protocol/data/tree.ts'
import { isServing, type ServerState } from '../protocol/server/state.ts'
import type { Zoo } from '../types.ts'
import {
  clientState,
  holdersOf,
  leaderOf,
  leadersOf,
  newestServer,
  serverState,
  treesAgree,
} from '../view-model/states.ts'
import { oneWriter } from '../checks/client-monitors.ts'

/** The first slot names the process, and `value` is the other slot. */
const ofServer = (says: string, test: (self: ServerState, value: string) => boolean): Meaning<Zoo> => ({
  says,
  holds(world, [id = '', value = '']) {
    const self = serverState(world, id)
    return self !== null && test(self, value)
  },
})

const ofClient = (says: string, test: (self: ClientState, value: string) => boolean): Meaning<Zoo> => ({
  says,
  holds(world, [id = '', value = '']) {
    const self = clientState(world, id)
    return self !== null && test(self, value)
  },
})

const ofOutcome = (says: string, test: (outcome: Outcome, value: string) => boolean): Meaning<Zoo> => ({
  says,
  noted: true,
  holds(_world, [id = '', value = ''], seen) {
    const { outcome } = seen.outcome(id)
    return outcome !== null && test(outcome, value)
  },
})

function znodeOn(world: World<Zoo>, id: string | null, path: string): Znode | undefined {
  const self = serverState(world, id ?? '')
  return self === null ? undefined : find(self.db.root, path)
}

const running = (world: World<Zoo>) => world.ids('server').filter((id) => world.status(id) !== 'down')
const clients = (world: World<Zoo>) => world.ids('client').flatMap((id) => clientState(world, id) ?? [])

const ABOUT_TREES: readonly Predicate<Zoo>[] = byPattern({
  'PATH exists on SERVER': {
    says: 'The znode is in this server’s tree.',
    holds: (world, [path, id]) => znodeOn(world, id, path) !== undefined,
  },
  'PATH exists everywhere': {
    says: 'Every server that is not down has the znode.',
    holds: (world, [path]) =>
      running(world).length > 0 && running(world).every((id) => znodeOn(world, id, path) !== undefined),
  },
  'PATH is VALUE on SERVER': {
    says: 'The znode has this data in this server’s tree.',
    holds: (world, [path, value, id]) => znodeOn(world, id, path)?.data === value,
  },
  'PATH has NUMBER children': {
    says: 'The znode has exactly this many children in the newest tree.',
    holds: (world, [path, count]) => znodeOn(world, newestServer(world), path)?.children.length === Number(count),
  },
  'all trees agree': {
    says: 'Every server that can join the leader serves, and all have applied the same transactions.',
    vacuous: noServerRuns,
    holds: treesAgree,
  },
})

const ABOUT_SERVERS: readonly Predicate<Zoo>[] = byPattern({
  'there is a leader': { says: 'A leader serves.', holds: (world) => leaderOf(world) !== null },
  'NUMBER servers lead': {
    says: 'Exactly this many servers serve as leader.',
    holds: (world, [count]) => leadersOf(world).length === Number(count),
  },
  'SERVER is leader': ofServer('It serves as leader.', (self) => isServing(self) && self.role.type === 'leader'),
  'SERVER leads epoch NUMBER': ofServer(
    'It serves as leader of this epoch.',
    (self, epoch) => self.role.type === 'leader' && isServing(self) && self.role.epoch === Number(epoch),
  ),
  'SERVER serves': ofServer('It accepts clients, as leader, follower or observer.', isServing),
  'SERVER votes for SERVER': ofServer(
    'It takes part in an election, and this is its current vote.',
    ({ role, vote }, id) => role.type === 'looking' && vote.leader === id,
  ),
  'SERVER is in phase WORD': {
    ...ofServer(
      'It leads or follows, in the phase discovery, synchronization or broadcast.',
      ({ role }, phase) => role.type !== 'looking' && role.phase === phase,
    ),
    words: ['discovery', 'synchronization', 'broadcast'],
  },
  'SERVER is looking': ofServer('It takes part in an election.', ({ role }) => role.type === 'looking'),
  'SERVER was synced by WORD': {
    ...ofServer(
      'Its current leader brought it up to date by DIFF, TRUNC or SNAP.',
      ({ role }, how) => role.type === 'learner' && role.syncedBy === how,
    ),
    words: ['DIFF', 'TRUNC', 'SNAP'],
  },
  'SERVER has epoch NUMBER on disk': {
    says: 'This is the currentEpoch that would survive a crash.',
    holds(world, [id, epoch]) {
      const disk = world.durable(id)
      return disk?.kind === 'server' && disk.currentEpoch === Number(epoch)
    },
  },
})

const ABOUT_CLIENTS: readonly Predicate<Zoo>[] = byPattern({
  'all clients are connected': {
    says: 'Every client that is not down has a session and a server.',
    vacuous: (world) => (clients(world).length === 0 ? 'no client is running' : null),
    holds: (world) => clients(world).every(({ phase }) => phase === 'connected'),
  },
  'CLIENT is connected': ofClient('It has a session and a server.', ({ phase }) => phase === 'connected'),
  'CLIENT is connected to SERVER': ofClient(
    'Its session is at this server.',
    ({ phase, server }, id) => phase === 'connected' && server === id,
  ),
  'CLIENT is expired': ofClient('It has learned that a session of its own expired.', ({ expiries }) => expiries > 0),
  'CLIENT has a session': {
    says: 'The newest tree has a session of this client, whatever the client believes.',
    holds: (world, [id]) =>
      serverState(world, newestServer(world) ?? '')?.db.sessions.some(({ client }) => client === id) === true,
  },
  'CLIENT got NUMBER events': ofClient(
    'Exactly this many watch events have reached it.',
    ({ events }, count) => events === Number(count),
  ),
  'NUMBER clients wait for PATH': {
    says: 'Exactly this many clients sleep in this queue.',
    holds: (world, [count, path]) =>
      world.ids('client').filter((id) => {
        const self = clientState(world, id)
        const lock = self && lockOf(self)
        return lock?.step === 'waiting' && lock.path === path
      }).length === Number(count),
  },
  'CLIENT holds PATH': ofClient(
    'It believes that it holds this lock, or has won this election.',
    (self, path) => lockOf(self)?.step === 'holding' && lockOf(self)?.path === path,
  ),
  'CLIENT waits for PATH': ofClient(
    'It sleeps in this queue until a watch fires.',
    (self, path) => lockOf(self)?.step === 'waiting' && lockOf(self)?.path === path,
  ),
  'NUMBER clients hold PATH': {
    says: 'Exactly this many clients believe that they hold this lock.',
    holds: (world, [count, path]) => holdersOf(world, path).length === Number(count),
  },
  'CLIENT knows NUMBER services': ofClient(
    'Its latest listing for `discover` has exactly this many names.',
    ({ recipes }, count) =>
      recipes.some((recipe) => recipe.type === 'discover' && recipe.names.length === Number(count)),
  ),
  'CLIENT uses configuration VALUE': ofClient(
    'All parts that `readConfig` last accepted have this value.',
    ({ recipes }, value) =>
      recipes.some(
        (recipe) => recipe.type === 'readConfig' && new Set(recipe.inUse).size === 1 && recipe.inUse[0] === value,
      ),
  ),
  'CLIENT used a mixed configuration': ofClient(
    '`readConfig` has accepted parts with different values.',
    ({ recipes }) => recipes.some((recipe) => recipe.type === 'readConfig' && recipe.mixed),
  ),
  'the store refused CLIENT': {
    says: 'One of the shared store’s latest writes came from this client and had an old fencing token.',
    holds(world, [id]) {
      const store = world.has('store') ? world.state('store') : null
      return store?.kind === 'store' && store.writes.some(({ by, verdict }) => by === id && verdict === 'refused')
    },
  },
  'the store has the work of CLIENT': {
    says: 'The latest write that the shared store accepted came from this client.',
    holds: (_world, [id], seen) => shownBy(seen, oneWriter) === id,
  },
  'OPERATION succeeded': ofOutcome('The client was told ok.', ({ type }) => type === 'ok'),
  'OPERATION failed with WORD': ofOutcome(
    'The client got this error, such as NoNode, NoAuth or ConnectionLoss.',
    (outcome, error) => outcome.type === 'failed' && outcome.error === error,
  ),
})

export const predicates = [...ABOUT_TREES, ...ABOUT_SERVERS, ...ABOUT_CLIENTS]
