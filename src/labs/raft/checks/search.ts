import type { OpeningStep, SearchModel, SmallSetup } from '../../../kit/index.ts'
import type { RaftConfig } from '../protocol/config.ts'
import type { Operation } from '../protocol/operations.ts'
import type { ServerState } from '../protocol/state.ts'
import type { Raft } from '../types.ts'
import { leaderElected } from './monitors/leader-elected.ts'
import { undisturbedLeader } from './monitors/undisturbed-leader.ts'

type Step = OpeningStep<Raft>

const fire = (process: string, timer: Raft['timer'] = 'election'): Step => ({ type: 'fire', process, timer })
const elect = (process: string): Step[] => [fire(process), 'rest']
const deliver = (...ids: string[]) => ids.map((id): Step => ({ type: 'message', id, do: 'deliver' }))
const put = (value: string): Operation['command'] => ({ type: 'put', key: 'x', value })
const write = (client: string, via: string): Step => ({
  type: 'invoke',
  client,
  operation: { command: put(client), via },
})

/** The links between one server and the two others. */
const around = (id: string) =>
  ['n1', 'n2', 'n3'].flatMap((other) =>
    other === id
      ? []
      : [
          { from: id, to: other },
          { from: other, to: id },
        ],
  )
const cut = (id: string): Step => ({ type: 'cut', links: around(id) })
const mend = (id: string): Step => ({ type: 'mend', links: around(id) })

const INSTANT_DISK = { sync: { type: 'constant', value: 0 }, lying: false } as const
const TWO_CANDIDATES = ['n1', 'n3'].flatMap((process): Step[] => [fire(process), { type: 'sync', process }])

const ONE_ELECTION: SmallSetup<Raft> = { servers: 3, bounds: { timeouts: 1 } }

/** Each opening is a run without a violation. The search finds the steps from there. */
const FOR_MISTAKE: Readonly<Record<string, Partial<SmallSetup<Raft>>>> = {
  voteTwice: { bounds: { timeouts: 2 } },
  voteBeforeSync: { opening: TWO_CANDIDATES, bounds: { crashes: 1 } },
  adoptOlderTerm: { bounds: { timeouts: 2 } },
  halfQuorum: { servers: 4, opening: TWO_CANDIDATES, bounds: {} },
  emptyDisk: { opening: TWO_CANDIDATES, bounds: { crashes: 1 } },
  leaderOverwrites: { opening: elect('n1') },
  ignoreUpToDate: { disk: INSTANT_DISK, opening: elect('n1'), bounds: { timeouts: 1, requests: 1 } },
  skipConsistencyCheck: {
    disk: INSTANT_DISK,
    opening: [...elect('n1'), cut('n1'), write('c1', 'n1'), 'rest', ...elect('n2'), mend('n1')],
    bounds: { timeouts: 1, requests: 1 },
  },
  applyUncommitted: {
    disk: INSTANT_DISK,
    opening: [fire('n1'), { until: 'AppendEntries' }, write('c1', 'n1'), ...deliver('c1>n1#1')],
    bounds: { timeouts: 1 },
  },
  answerBeforeCommit: { disk: INSTANT_DISK, opening: elect('n1'), bounds: { timeouts: 1, requests: 1 } },
  noDeduplication: {
    disk: INSTANT_DISK,
    opening: [...elect('n1'), write('c1', 'n1'), { until: 'ClientReply' }],
    bounds: { timeouts: 1 },
  },
  dirtyReads: { disk: INSTANT_DISK, opening: elect('n1'), bounds: { requests: 2 } },
  readIndexTooEarly: {
    opening: [...elect('n1'), write('c1', 'n1'), 'rest', fire('n2'), { until: 'AppendEntries' }],
    bounds: { requests: 1 },
  },
  // Figure 8: n1 and n2 each hold a second entry that nobody else has.
  commitEarlierTerms: {
    disk: INSTANT_DISK,
    config: { maxEntriesPerMessage: 1 },
    opening: [
      ...elect('n1'),
      cut('n1'),
      write('c1', 'n1'),
      'rest',
      fire('n2'),
      ...deliver('n2>n3#1', 'n3>n2#1'),
      mend('n1'),
      cut('n2'),
      fire('n1', 'heartbeat'),
      'rest',
      mend('n2'),
      fire('n1'),
    ],
    bounds: { timeouts: 1 },
  },
}

const ONLY_PROGRESS =
  'This mistake only keeps a leader from being elected, and a search does not check progress. Use a hunt.'
const MEMBERSHIP = 'This mistake needs changes of membership, which a search does not make. Use a hunt.'

function refusal({ preVote, checkQuorum, waitForLeader, readMode, mistakes }: RaftConfig): string | null {
  const timed = [
    readMode === 'lease' && 'lease reads',
    preVote && 'pre-vote',
    checkQuorum && 'check-quorum',
    waitForLeader && 'requests that wait for a leader',
    mistakes.readLocalClock && 'the mistake readLocalClock',
  ].filter((name) => name !== false)
  if (timed.length === 0) return null
  return `A search stops the clocks, so it cannot explore what depends on them: ${timed.join(', ')}. Switch that off, or use a hunt.`
}

/**
 * The clock only enters `round`, which still rises when the clock stands still, and fields that the refused settings
 * read. Draws only set election timeouts.
 */
export const model: SearchModel<Raft> = {
  refusal,
  refusalAt(world) {
    const joining = world.ids('server').find((id) => (world.state(id) as ServerState | null)?.joining)
    return joining === undefined
      ? null
      : `${joining} is asking to join, which depends on its clock. Wait until it has joined.`
  },
  small: (_config, mistake) => ({ ...ONE_ELECTION, ...FOR_MISTAKE[mistake ?? ''] }),
  beyond: {
    identicalTimeouts: ONLY_PROGRESS,
    shortTimeouts: ONLY_PROGRESS,
    changeBeforeOwnTerm: MEMBERSHIP,
    installOldSnapshot:
      'This mistake needs two snapshots and a late message, which is too deep for a search. Use a hunt.',
    overlappingChanges: MEMBERSHIP,
  },
  goals: () => ['there is a stale leader', 'n1 thinks it leads and n2 thinks it leads'],
  timedPredicates: [
    'NUMBER of the last NUMBER operations took less than NUMBER ms',
    'an operation has just succeeded',
    'message NUMBER from SERVER to SERVER is in flight',
    'the servers have sent NUMBER to NUMBER messages',
  ],
  historyPredicates: ['NUMBER per cent of the writes succeeded'],
  requestText: () => 'a client writes or reads x at any server',
  requests: (world, n, _idle, clients) =>
    clients.flatMap((client) =>
      world.ids('server').flatMap((via) => [
        { type: 'invoke', client, operation: { command: put(`v${n}`), via } },
        { type: 'invoke', client, operation: { command: { type: 'get', key: 'x' }, via } },
      ]),
    ),
  witnesses: () => [
    {
      says: 'a leader is elected',
      needs: 'timeouts',
      on: ['noted'],
      happens: (event) => event.type === 'noted' && event.note.type === 'becameLeader',
    },
    {
      says: 'an entry is committed',
      on: ['noted'],
      happens: (event) => event.type === 'noted' && event.note.type === 'committed',
    },
    {
      says: 'a client is answered',
      needs: 'requests',
      on: ['completed'],
      happens: (event) => event.type === 'completed' && event.outcome.type === 'ok',
    },
  ],
  unchecked: (monitor) =>
    monitor === leaderElected.name
      ? 'it is about progress'
      : monitor === undisturbedLeader.name
        ? 'it depends on time'
        : null,
  notVaried: () => ['membership', 'keys', 'other kinds of request'],
  unexplored: () => null,
  key(state, synced) {
    if (state.kind === 'client') return state
    const { ownVote, writing, compaction, log } = state
    return {
      ...state,
      savedCommit: 0,
      ownVote: Math.max(0, ownVote - synced),
      writing: writing.map(({ write, lastIndex }) => [write - synced, lastIndex]),
      compaction: compaction && [compaction.write - synced, compaction.upTo],
      termBefore: log.termBefore,
    }
  },
  diskKey: (stable) => [{ ...stable, commit: 0 }, stable.log.termBefore],
}
