import type { SearchStage } from '../../../kit/index.ts'
import type { ExerciseName } from '../protocol/exercise-names.ts'
import type { Workbench } from '../types.ts'
import { atOnce, elect, type ProgramAct, request, restart, timeOut, unconfirmed, without } from './acts.ts'
import { OPERATIONS, SMALL } from './small.ts'

type Stage = SearchStage<Workbench>

/** The default search of an exercise. */
export const stagesOf = (exercise: ExerciseName): readonly Stage[] =>
  STAGES[exercise] ?? [everyOrder('Every order', SMALL[exercise].servers, SMALL[exercise].bounds)]

const everyOrder = (name: string, servers: number, bounds: Stage['bounds']): Stage => ({ name, servers, bounds })
const scripted = (name: string, servers: number, bounds: Stage['bounds'], script: readonly ProgramAct[]): Stage => ({
  name,
  servers,
  bounds,
  script,
})
const after = (opening: readonly ProgramAct[], stage: Stage): Stage => ({ ...stage, opening })
const times = (count: number, act: ProgramAct): ProgramAct[] => Array.from({ length: count }, () => act)

const ANY = 'any server'
const LEADER = 'any leader'
const RESTART_ALL = [restart('n0'), restart('n1'), restart('n2')]
/** Beyond ten, numbers and their texts sort differently. */
const MANY = 12

const generate = request('generate', OPERATIONS['unique-ids'], 'any')

const add = request('add', (item) => [{ type: 'add', item }])('n0')
const anyAdd = request('any client’s add', (item) => [{ type: 'add', item }], 'any')('n0')
const anyRequest = request('any client’s add or list', OPERATIONS['exactly-once'], 'any')('n0')
const list = request('list', () => [{ type: 'list' }], 'any')('n0')

const EXACTLY_ONCE = [
  scripted('A repeat', 1, { duplicates: 1 }, [anyAdd, anyAdd, list]),
  scripted('Many requests and a late repeat', 1, { duplicates: 1 }, [...times(MANY, add), list]),
  scripted('Repeats and two crashes', 1, { duplicates: 1, crashes: 2, timeouts: 2 }, [anyAdd, anyAdd, list]),
  everyOrder('Every order of two requests', 1, { requests: 2, crashes: 1, timeouts: 1 }),
  everyOrder('Every order of three requests', 1, { requests: 3, duplicates: 1 }),
  scripted('Several clients', 1, { duplicates: 2, crashes: 1 }, [anyAdd, anyRequest, anyAdd, list]),
]

const ELECTIONS = [
  scripted('Two candidates', 3, { delays: 1 }, [without(timeOut('n0'), 'n1'), timeOut('n1')]),
  scripted('Two halves', 4, { duplicates: 2 }, [
    without(timeOut('n0'), 'n2', 'n3'),
    without(timeOut('n2'), 'n0', 'n1'),
  ]),
  scripted('A minority campaigns twice', 5, { duplicates: 1 }, [
    without(timeOut('n0'), 'n2', 'n3', 'n4'),
    without(timeOut('n0'), 'n1', 'n3', 'n4'),
    restart('n3'),
    without(timeOut('n3'), 'n3'),
    without(elect('n3'), 'n0', 'n2'),
  ]),
  scripted('A vote arrives late', 3, { delays: 1, late: 1 }, [
    timeOut('n0'),
    without(timeOut('n0'), 'n0'),
    without(elect('n1'), 'n0'),
  ]),
  scripted('A candidate’s request arrives late', 3, { late: 2, crashes: 1 }, [
    without(timeOut('n1'), 'n1'),
    without(elect('n0'), 'n1'),
    without(timeOut('n0'), 'n1'),
  ]),
  scripted('Two candidates and a crash', 3, { delays: 2, crashes: 1 }, [timeOut('n0'), timeOut(ANY)]),
]

const askLeader = unconfirmed(request('leader', OPERATIONS.leader)(ANY))

const LEADERS = [
  scripted('A client asks', 3, { crashes: 1 }, [askLeader, elect('n0'), timeOut('n0'), askLeader]),
  ...ELECTIONS,
  everyOrder('Every order of two timeouts', 3, { timeouts: 2 }),
  after(
    [elect('n0'), timeOut('n0')],
    scripted('A leader is replaced', 3, { delays: 2, timeouts: 1 }, [timeOut('n1'), timeOut(ANY)]),
  ),
  scripted('Three timeouts and a late message', 3, { delays: 2, late: 1 }, [timeOut('n0'), ...times(2, timeOut(ANY))]),
  scripted('Three timeouts and a crash', 3, { delays: 2, crashes: 1 }, [timeOut('n0'), ...times(2, timeOut(ANY))]),
]

const write = request('write', (value) => [{ type: 'write', key: 'k1', value }])
const read = request('read', () => [{ type: 'read', key: 'k1' }])
const writeOther = request('write k2', (value) => [{ type: 'write', key: 'k2', value }], 'any')
const readEither = request('read k1 or k2', () => ['k1', 'k2'].map((key) => ({ type: 'read', key })))
const readOrWrite = request('write or read', OPERATIONS.register)
const READ_EACH = [without(read('n0'), 'n1'), without(read('n1'), 'n0'), without(read('n0'), 'n1')]

const REGISTER = [
  scripted('A write and a read', 3, { delays: 1 }, [write('n0'), read(ANY)]),
  scripted('Two halves', 4, {}, [without(write('n0'), 'n2', 'n3'), without(read('n2'), 'n0', 'n1')]),
  {
    ...scripted('The clock of n0 is ahead', 3, {}, [write('n0'), write(ANY), read(ANY)]),
    commands: [{ type: 'clock', process: 'n0', offset: 5_000_000 }] as const,
  },
  scripted('Three writes and a read', 3, {}, [write('n0'), write('n0'), write(ANY), read(ANY)]),
  scripted('Many writes', 3, {}, [...times(MANY, write('n0')), read('n1'), write(ANY), read(ANY)]),
  scripted('Two keys, and all restart', 3, {}, [
    write('n0'),
    writeOther(ANY),
    readEither('n1'),
    ...RESTART_ALL,
    readEither('n2'),
    write('n0'),
    read('n1'),
  ]),
  scripted('A write and a crash', 3, { delays: 1, crashes: 1 }, [without(write('n0'), 'n2'), read(ANY)]),
  scripted('A server misses writes', 3, { delays: 1 }, [
    without(write('n1'), 'n0'),
    without(write('n1'), 'n0'),
    write(ANY),
    read(ANY),
  ]),
  scripted('Replies arrive twice', 5, { duplicates: 2 }, [
    without(write('n0'), 'n3', 'n4'),
    without(unconfirmed(read('n3')), 'n0', 'n1', 'n2'),
  ]),
  scripted('A write and two reads', 3, { delays: 2 }, [unconfirmed(write('n0')), read(ANY), without(read('n2'), 'n0')]),
  after(
    [write('n0')],
    scripted('A slow request meets a write', 3, { delays: 1, late: 1 }, [
      unconfirmed(readOrWrite('n0')),
      without(write('n1'), 'n2'),
      without(read('n2'), 'n1'),
    ]),
  ),
  scripted('A writer restarts', 3, { delays: 2 }, [unconfirmed(write('n0')), restart('n0'), write('n0'), ...READ_EACH]),
  scripted('An old message arrives', 3, { duplicates: 1, crashes: 1 }, [
    write('n0'),
    without(write('n1'), 'n0'),
    without(read('n0'), 'n1'),
  ]),
  scripted('Two old messages arrive', 3, { duplicates: 2 }, [
    write('n0'),
    without(write('n0'), 'n2'),
    without(read('n2'), 'n0'),
  ]),
  scripted('Two writes at once', 3, { delays: 2 }, [write('n0'), atOnce(write(ANY)), ...READ_EACH]),
  everyOrder('Every order of two requests', 2, { requests: 2 }),
]

const send = request('send', (msg) => [{ type: 'send', key: 'k1', msg }])
const sendEither = request(
  'any client’s send to k1 or k2',
  (msg) => ['k1', 'k2'].map((key) => ({ type: 'send', key, msg })),
  'any',
)
const poll = request('poll', () => [{ type: 'poll', offsets: { k1: 0 } }])
const pollBoth = request('poll both keys from 0 or 1', () =>
  [0, 1].map((from) => ({ type: 'poll', offsets: { k1: from, k2: 0 } })),
)

const LOG = [
  scripted('Two sends and a poll', 3, {}, [send(ANY), send(ANY), pollBoth(ANY)]),
  scripted('Many messages', 3, {}, [...times(MANY, send('n1')), pollBoth(ANY)]),
  scripted('A duplicate among several clients', 3, { duplicates: 1, timeouts: 1 }, [
    send(ANY),
    sendEither('n1'),
    poll('n1'),
  ]),
  scripted('Delays and timeouts', 3, { delays: 2, timeouts: 1 }, [send(ANY), send(ANY), send('n1'), poll(ANY)]),
  scripted('Two keys', 3, {}, [send(ANY), sendEither(ANY), sendEither('n1'), pollBoth(ANY)]),
  everyOrder('Every order of two requests', 2, { requests: 2 }),
  scripted('Two sends at once', 3, { delays: 1, late: 1 }, [send(ANY), atOnce(send(ANY)), poll(ANY)]),
  scripted('A delay and a crash', 3, { delays: 1, late: 1, crashes: 1 }, [send(ANY), send(ANY), poll('n1')]),
  scripted('A duplicate and a crash', 3, { duplicates: 1, crashes: 1 }, [send(ANY), send(ANY), poll(ANY)]),
]

const anyOperation = request('write, read or cas', OPERATIONS.raft)
const ELECTED = [elect('n0')]
const WRITTEN = [...ELECTED, write('n0')]
const alone = (server: `n${number}`): ProgramAct => without(unconfirmed(write(server)), server)
/** n0 has entries that nobody else has, and n1 has committed another one. */
const DIVERGED = [...WRITTEN, ...times(3, alone('n0')), without(elect('n1'), 'n0'), without(write('n1'), 'n0')]
/** n1 acknowledges entries that n2 then replaces. When n0 leads again, those acknowledgements must not count. */
const SECOND_TERM = [
  ...times(4, without(write('n0'), 'n2', 'n3', 'n4')),
  without(elect('n2'), 'n1'),
  without(write('n2'), 'n1'),
  without(elect('n0'), 'n1'),
  without(write('n0'), 'n1', 'n3', 'n4'),
  without(elect('n3'), 'n0', 'n2'),
  without(read('n3'), 'n0', 'n2'),
]

const scriptedAfter =
  (opening: readonly ProgramAct[]): typeof scripted =>
  (...stage) =>
    after(opening, scripted(...stage))
const afterElection = scriptedAfter(ELECTED)
const afterWrite = scriptedAfter(WRITTEN)
const afterDivergence = scriptedAfter(DIVERGED)

const RAFT = [
  after(WRITTEN, everyOrder('Every order of one request', 3, { requests: 1 })),
  afterWrite('All restart', 3, {}, [...RESTART_ALL, elect(ANY), read(LEADER), write(LEADER)]),
  afterElection('An old message arrives', 3, { duplicates: 1 }, [
    without(write('n0'), 'n2'),
    without(write('n0'), 'n2'),
    alone('n0'),
    without(elect('n1'), 'n0'),
    without(read('n1'), 'n0'),
  ]),
  afterElection('A minority has the entry', 5, { duplicates: 1 }, [
    without(write('n0'), 'n2', 'n3', 'n4'),
    without(elect('n2'), 'n0', 'n1'),
    without(read('n2'), 'n0', 'n1'),
  ]),
  after(
    [...DIVERGED, without(elect('n2'), 'n0')],
    scripted('A leader misses two terms', 3, { delays: 1 }, [write('n2'), timeOut('n2'), elect(ANY), read(LEADER)]),
  ),
  after(
    [...ELECTED, alone('n0')],
    scripted('An entry of an old term (Figure 8)', 3, { delays: 2 }, [
      without(elect('n1'), 'n0'),
      alone('n1'),
      restart('n0'),
      without(elect('n0'), 'n1'),
      ...times(2, without(timeOut('n0'), 'n1')),
      restart('n1'),
      without(elect('n1'), 'n0'),
      without(write('n1'), 'n0'),
    ]),
  ),
  afterElection('Requests of every kind', 3, {}, [
    ...times(3, anyOperation(LEADER)),
    writeOther(LEADER),
    readEither(ANY),
  ]),
  afterWrite('A deposed leader is asked', 3, { delays: 1 }, [
    without(elect('n1'), 'n0'),
    without(write('n1'), 'n0'),
    anyOperation(ANY),
    read(LEADER),
  ]),
  afterElection('Two writes at once', 3, { delays: 1, late: 1 }, [
    write('n0'),
    without(atOnce(write('n0')), 'n2'),
    without(elect('n1'), 'n0'),
    read('n1'),
  ]),
  afterDivergence('A deposed leader campaigns', 3, { crashes: 1 }, [
    without(timeOut('n0'), 'n1'),
    restart('n0'),
    without(elect('n0'), 'n1'),
    ...times(4, without(timeOut('n0'), 'n1')),
    read(LEADER),
  ]),
  ...ELECTIONS,
  afterElection('A write, a crash and a new leader', 3, { delays: 1, crashes: 1 }, [
    without(write('n0'), 'n2'),
    elect(ANY),
    read(LEADER),
  ]),
  afterElection('A write and a new leader', 3, { delays: 2 }, [write('n0'), elect(ANY), read(LEADER)]),
  afterElection('A leader’s second term', 5, { duplicates: 1 }, SECOND_TERM),
  afterDivergence('A deposed leader returns', 3, { delays: 1, crashes: 1 }, [timeOut(ANY), elect(ANY), read(LEADER)]),
  afterElection('Three leaders', 3, { delays: 2 }, [write('n0'), elect('n1'), write('n1'), elect(ANY), read(LEADER)]),
]

const STAGES: Partial<Record<ExerciseName, readonly Stage[]>> = {
  'unique-ids': [
    everyOrder('Every order of two requests', 2, SMALL['unique-ids'].bounds),
    scripted('Two crashes', 2, { crashes: 2 }, times(3, generate(ANY))),
  ],
  'exactly-once': EXACTLY_ONCE,
  leader: LEADERS,
  register: REGISTER,
  log: LOG,
  raft: RAFT,
}
