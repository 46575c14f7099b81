import { plural, who } from '../../../../kit/index.ts'
import { type Column, DataTable, NUMBERS, Section } from '../../../../ui/index.ts'
import type { ServerView } from '../../view-model/view-types.ts'

/** One field of a server's state, in memory and on disk. */
interface Row {
  name: string
  memory: string
  /** Null for volatile state. */
  disk: string | null
  /** How volatile state is recovered after a crash. */
  back?: string
}

export function MemoryAndDisk({ server }: { server: ServerView }) {
  const { status, disk } = server
  return (
    <Section title="What it knows, and what a crash would leave">
      <DataTable columns={columnsOf(status !== 'down')} rows={rowsOf(server)} />
      <p className="raft-note">
        {disk.unsynced === 0
          ? 'Everything that it wrote is on its disk.'
          : `${plural(disk.unsynced, 'write is', 'writes are')} not on its disk yet: a crash now would lose ${disk.unsynced === 1 ? 'it' : 'them'}.`}
      </p>
    </Section>
  )
}

const columnsOf = (up: boolean): readonly Column<Row>[] => [
  { cell: ({ name }) => name, mono: true },
  { title: 'memory', cell: ({ memory }) => (up ? memory : <span className="dim">gone</span>) },
  {
    title: 'disk',
    cell: ({ disk, back }) => disk ?? <small className="dim">{back}</small>,
    marks: ({ memory, disk }) => ({ 'data-differs': (up && disk !== null && memory !== disk) || undefined }),
  },
]

function rowsOf(server: ServerView): readonly Row[] {
  const { term, votedFor, lastIndex, disk, snapshot, commitIndex, lastApplied, store, sessions } = server
  return [
    { name: 'currentTerm', memory: String(term), disk: String(disk.term) },
    { name: 'votedFor', memory: who(votedFor ?? 'nobody'), disk: who(disk.votedFor ?? 'nobody') },
    { name: 'log', memory: upTo(lastIndex), disk: upTo(disk.lastIndex) },
    { name: 'snapshot', memory: upTo(snapshot?.index ?? 0), disk: upTo(disk.snapshotIndex) },
    { name: 'commitIndex', memory: String(commitIndex), disk: null, back: 'learnt again' },
    { name: 'lastApplied', memory: String(lastApplied), disk: null, back: 'applied again' },
    { name: 'store', memory: plural(store.length, 'key'), disk: null, back: 'from the log' },
    { name: 'sessions', memory: plural(sessions.length, 'client'), disk: null, back: 'from the log' },
  ]
}

const upTo = (index: number): string => (index === 0 ? 'none' : `to entry ${NUMBERS.format(index)}`)
