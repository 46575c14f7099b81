import { lessonById } from './lessons.ts'
import { LessonLink } from './Card.tsx'
import { nameScore } from './match.ts'

interface Subject {
  name: string
  /** Other names that the search finds it by. */
  also: readonly string[]
  /** The id of the closest lesson. */
  closest?: string
}

/** Usual subjects of a distributed-systems course that have no lesson here. */
const SUBJECTS: readonly Subject[] = [
  {
    name: 'Chandy-Lamport snapshots',
    also: ['Chandy-Lamport', 'global snapshot', 'distributed snapshot', 'consistent cut'],
    closest: 'clocks/what-came-first',
  },
  { name: 'mutual exclusion', also: ['mutex', 'Ricart-Agrawala', 'Maekawa'], closest: 'zookeeper/locks' },
  {
    name: 'bully and ring elections',
    also: ['bully election', 'bully algorithm', 'ring election', 'Chang-Roberts'],
    closest: 'raft/elections',
  },
  {
    name: 'ordered broadcast',
    also: ['causal broadcast', 'total order broadcast', 'atomic broadcast', 'FIFO broadcast', 'multicast'],
    closest: 'raft/replication',
  },
  { name: 'three-phase commit', also: ['3PC'], closest: 'transactions/shop-two-phase' },
  { name: 'CRDTs', also: ['conflict-free replicated data type'], closest: 'ring/quorums' },
  {
    name: 'Chord',
    also: ['DHT', 'distributed hash table', 'Kademlia', 'finger table'],
    closest: 'ring/consistent-hashing',
  },
  { name: 'sequential consistency', also: [], closest: 'raft/reads' },
  { name: 'Cristian’s and the Berkeley algorithm', also: ['Cristian', 'Berkeley'], closest: 'clocks/what-came-first' },
  { name: 'remote procedure calls', also: ['RPC', 'gRPC'] },
]

/** The subject without a lesson that the words name: exactly, or also in part if `loosely`. */
export const findLeftOut = (words: readonly string[], loosely: boolean): Subject | undefined =>
  SUBJECTS.find(({ name, also }) => nameScore([name, ...also], words) >= (loosely ? 1 : 2))

/** Answers a search for a subject that has no lesson. */
export function LeftOutNote({ subject }: { subject: Subject }) {
  const closest = lessonById(subject.closest ?? '')
  return (
    <p className="course-note">
      The course leaves out {subject.name}. {closest && <LessonLink lesson={closest} prefix="Closest is lesson" />}
    </p>
  )
}

export function LeftOut() {
  return (
    <section className="course-left-out" aria-label="What the course leaves out">
      <h2>What the course leaves out</h2>
      <p>
        There is no lesson on{' '}
        {SUBJECTS.map(({ name }) => name)
          .join(', ')
          .replace(/, (?=[^,]*$)/, ' or ')}
        .
      </p>
    </section>
  )
}
