import { type Algorithm, listing } from '../../../kit/index.ts'
import type { Zoo } from '../types.ts'
import { fencedLock } from './fenced-lock.ts'

export const algorithms: readonly Algorithm<Zoo>[] = [
  {
    id: 'zab',
    title: 'Zab',
    keywords: ['ZooKeeper', 'ZooKeeper atomic broadcast', 'zxid'],
    scenario: 'intro-zab',
    lessons: ['zab', 'stale-reads'],
    assumes: {
      faults:
        'Servers may crash and restart, but never lie. Epochs and logs survive on disk. Progress needs a majority.',
      network: 'A connection delivers in order, as TCP does, or it breaks.',
      clocks: 'Safety needs none. Timeouts detect a lost leader.',
    },
    guarantees:
      'All servers apply the same writes in the same order, and a committed write outlives its leader. Writes are linearizable. A read may be stale, but a session never goes back in time.',
    checks: ['One Leader per Epoch', 'Committed Stays', 'One History', 'Linearizable Writes', 'Sessions Look Forward'],
    why: 'A server promises each epoch once, so only one leader gets a quorum for it. Having promised, it takes nothing more from older leaders. A committed write is on a quorum, which meets the new leader’s. The leader has the newest history in its quorum, so it has that write. It copies its history to a quorum before it proposes anything new.',
    source: 'Junqueira, Reed and Serafini, Zab (2011); Hunt and others, ZooKeeper (2010), §2.3',
    breaks: [
      {
        text: 'A follower saves the epoch before the history',
        scenario: 'epoch-before-data',
        mistake: 'epochBeforeData',
      },
      { text: 'The election ignores the histories', mistake: 'electById' },
      { text: 'A server takes a client that has seen more', mistake: 'takeAnyClient' },
    ],
  },
  {
    id: 'sessions',
    title: 'Sessions and watches',
    keywords: ['ephemeral znodes', 'ZooKeeper sessions'],
    scenario: 'intro-znodes',
    lessons: ['coordination'],
    rules: ['silence.session'],
    blocks: listing`
      # Client and servers
      client: send a heartbeat whenever the connection is idle
      on closing a session: delete its ephemeral znodes
      on a change: send an event to each watcher, and remove its watch
    `,
    assumes: {
      faults: 'Clients may crash or pause. A majority of the servers is up.',
      network: 'A client may be cut off, and may move to another server.',
      clocks: 'Only the leader’s timer lets a session expire.',
    },
    guarantees:
      'An ephemeral znode never outlives its session. A client gets a watch’s event before it can read the change. A watch fires once, so it may miss further changes.',
    checks: ['Ephemerals Follow Their Session', 'No Early Expiry', 'Event Before Data'],
    why: 'Closing a session is a write like any other, and deletes its ephemeral znodes in the same step. So all servers agree on its place in the history. A server sends the event when it applies the change, on the same ordered connection as its later answers.',
    source: 'Hunt and others, ZooKeeper (2010), §2.1 and §2.3',
    breaks: [
      { text: 'Events are sent late', scenario: 'late-events', mistake: 'notifyLate' },
      { text: 'The leader times sessions by its wall clock', scenario: 'clock-jump', mistake: 'wallClockSessions' },
    ],
  },
  fencedLock,
]
