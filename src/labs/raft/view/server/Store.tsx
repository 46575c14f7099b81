import { who } from '../../../../kit/index.ts'
import { type Column, DataTable, Facts, Section } from '../../../../ui/index.ts'
import type { ServerView, SessionView } from '../../view-model/view-types.ts'

/** Shows the state machine: its keys and its client sessions (thesis §6.3). */
export function Store({ server: { status, store, sessions } }: { server: ServerView }) {
  const empty =
    status === 'down' ? 'It was only in memory; the log will fill it again.' : 'Empty: no write has been applied yet.'
  return (
    <>
      <Section title="Key-value store">
        {store.length === 0 ? <p className="raft-note">{empty}</p> : <Facts facts={store} />}
      </Section>
      {sessions.length > 0 && (
        <Section title="Sessions">
          <DataTable
            columns={SESSION_COLUMNS}
            rows={sessions}
            rowMarks={({ client }) => ({ 'data-session': client })}
          />
          <p className="raft-note">A request that comes again is not carried out again: it has the answer kept here.</p>
        </Section>
      )}
    </>
  )
}

const SESSION_COLUMNS: readonly Column<SessionView>[] = [
  { cell: ({ client }) => who(client) },
  { title: 'last request', cell: ({ serial }) => `no. ${serial}` },
  { title: 'entry', cell: ({ index }) => index },
  { title: 'answer', cell: ({ result }) => result },
]
