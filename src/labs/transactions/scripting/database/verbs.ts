import { act, type Verb } from '../../../../kit/index.ts'
import { readStatements } from '../../protocol/database/statements/read.ts'
import type { Database } from '../../types.ts'

/** `{ "T1": "read x" }`: a session runs statements. */
const sessions: readonly Verb<Database>[] = ['T1', 'T2', 'T3', 'T4'].map((session) => ({
  name: session,
  says: `Session ${session} runs statements, one after the other: SQL, or begin, read, find, write, add, update, insert, remove, commit, rollback.`,
  example: { [session]: 'begin; read x; write x = 130; commit' },
  read(text, _options, world) {
    if (!world.ids('client').includes(session))
      return { error: `there is no session ${session}; expected one of ${world.ids('client').join(', ')}` }
    const read = readStatements(text)
    if (!read.ok) return read
    const [first, ...rest] = read.value
    return {
      command: {
        type: 'invoke',
        client: session,
        operation: first !== undefined && rest.length === 0 ? first : { type: 'run', statements: read.value },
      },
    }
  },
}))

const victim: Verb<Database> = {
  name: 'victim',
  says: 'The database ends a deadlock by aborting the transaction of this session, if it is in one. See `keepDeadlocks`.',
  example: { victim: 'T1' },
  read: (session, _options, world) =>
    world.ids('client').includes(session)
      ? act<Database>('db', { type: 'victim', session })
      : { error: `expected a session (${world.ids('client').join(', ')}), found “${session}”` },
}

export const verbs = [...sessions, victim]
