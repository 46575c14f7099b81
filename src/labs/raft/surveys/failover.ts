import {
  byLatency,
  byLoss,
  byServers,
  type Event,
  type Micros,
  type ProcessId,
  rangeText,
  seconds,
  serversOf,
  type Setup,
  type Survey,
  type SurveyRun,
  toMs,
} from '../../../kit/index.ts'
import type { Raft } from '../types.ts'
import { currentLeader } from '../view-model/observe.ts'
import { AS_IN_THE_PAPER, CURVES, LONGEST, worstCase } from './figure-16.ts'

const patienceOf = ({ config }: Setup<Raft>) => Math.max(seconds(3), 3 * config.electionTimeoutMax)
const isWin = (event: Event<Raft>) => event.type === 'noted' && event.note.type === 'becameLeader'

const OF_REQUESTS = new Set(['readMode', 'clockDriftBound', 'notLeader', 'clientRetry', 'clientTimeout'])

const FIRST_ELECTIONS = 30
/** Multiples of this number spread evenly between two whole numbers. */
const GOLDEN_RATIO = 1.618_033_988_75

/** n1 gets a head start, so that even equal timeouts have a leader to lose. */
function firstLeader({ setup, world, prepare, until, wait }: SurveyRun<Raft>): ProcessId | null {
  for (let tries = 0; tries < FIRST_ELECTIONS && currentLeader(world) === null; tries++) {
    prepare({ type: 'fire', process: 'n1', timer: 'election' })
    if (!until(['noted'], 2 * world.config.electionTimeoutMax, isWin)) continue
    // The crash falls anywhere between two heartbeats, as in the paper's §9.3.
    wait(world.config.heartbeatInterval * (3 + ((setup.seed * GOLDEN_RATIO) % 1)))
  }
  return currentLeader(world)
}

function crash(run: SurveyRun<Raft>, leader: ProcessId, patience: Micros) {
  run.act({ type: 'crash', process: leader })
  const crashedAt = run.world.now
  const candidates = new Map<number, number>()
  let wonTerm: number | undefined
  const isElected = run.until(['noted'], patience, (event) => {
    const note = event.type === 'noted' ? event.note : null
    if (note?.type === 'becameCandidate') candidates.set(note.term, (candidates.get(note.term) ?? 0) + 1)
    if (note?.type === 'becameLeader') wonTerm = note.term
    return wonTerm !== undefined
  })
  return {
    value: isElected ? toMs(run.world.now - crashedAt) : null,
    costs: [Math.max(candidates.size, Number(isElected))],
    hasCause: [...candidates].some(([term, count]) => count > 1 && term !== wonTerm),
  }
}

const timeoutsText = ({ config: { electionTimeoutMin: min, electionTimeoutMax: max } }: Setup<Raft>) =>
  `${min === max ? 'exactly ' : ''}${rangeText(min, max)}`
const timeoutsUpTo = (max: number) => ({ electionTimeoutMin: '150ms', electionTimeoutMax: `${max}ms` })
const ignores = (key: string) => (OF_REQUESTS.has(key) ? 'no client sends a request' : null)

export const failover: Survey<Raft> = {
  id: 'failover',
  title: 'How long is there no leader?',
  keywords: [
    'failover time',
    'election takes too long',
    'downtime after a leader failure',
    'tune the election timeout',
    'faster re-election',
  ],
  does: 'the leader crashes, and the others elect a new one',
  axis: 'ms from the crash to a new leader',
  unit: 'ms',
  missing: 'no leader',
  unstarted: 'no first leader',
  limit: (setup) => toMs(patienceOf(setup)),
  costs: [{ id: 'elections', label: 'elections', unit: '' }],
  cause: 'split vote',
  look: { dot: 'var(--blue)' },
  topic: 'consensus',
  lessons: ['elections'],
  needs: ({ processes }) => ({ ...(serversOf(processes).length < 3 && { servers: '3' }) }),
  comparisons: [
    {
      id: 'timeouts',
      label: 'Election timeouts',
      rows: [150, 200, 300, 1000].map(timeoutsUpTo),
      name: timeoutsText,
    },
    byLatency('1ms..2ms', '5ms..10ms', '20ms..30ms', '50ms..75ms'),
    {
      ...byLatency('0.5ms..1ms', '2ms..4ms', '5ms..10ms', '20ms..30ms'),
      id: 'narrow-timeouts',
      label: 'Delay, at 150–155 ms',
      needs: () => ({ electionTimeoutMin: '150ms', electionTimeoutMax: '155ms' }),
    },
    byLoss('0%', '10%', '20%', '40%'),
    byServers(3, 5, 7, 9),
    {
      id: 'figure-16',
      label: 'The paper’s Figure 16',
      rows: CURVES.filter(({ min }) => min === 150).map(({ max }) => timeoutsUpTo(max)),
      name: timeoutsText,
      instead: {
        ...AS_IN_THE_PAPER,
        ignores: (key) => (key === 'heartbeatInterval' ? 'the paper sets it to half the least timeout' : ignores(key)),
        play: (run) => crash(run, worstCase(run), LONGEST),
      },
    },
  ],
  settings: ['heartbeatInterval', 'preVote'],
  ignores,
  why: [
    'The first follower to time out asks for votes. It wins if its request reaches a majority before their own timers end. Otherwise several candidates split the vote, and all wait for another timeout.',
    'So timeouts must differ by more than a message’s delay, and Raft draws them at random. A wider range makes split votes rarer, but the first timer ends later.',
    'In the Raft paper, 150–155 ms gives a median of 287 ms, on a local network. Choose the comparison “The paper’s Figure 16” to see its figures beside ours, or “Delay, at 150–155 ms” to see that range fail as messages get slower.',
  ],
  play(run) {
    const leader = firstLeader(run)
    if (leader === null) return { value: null, costs: [null], failures: { unstarted: 1 } }
    return crash(run, leader, patienceOf(run.setup))
  },
  shown({ last, lines }) {
    if (last?.command.type !== 'crash') return null
    const wins = lines.filter(({ isTurn, tone }) => isTurn && tone === 'good')
    const before = wins.findLast(({ at }) => at <= last.at)
    const after = wins.find(({ at }) => at > last.at)
    return after && before?.about[0] === last.command.process ? toMs(after.at - last.at) : null
  },
}
