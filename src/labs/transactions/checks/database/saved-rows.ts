import { store, type World, type Write } from '../../../../kit/index.ts'
import { recover } from '../../protocol/database/database.ts'
import { sessionOf } from '../../protocol/database/messages.ts'
import { answersOf, hasSucceeded } from '../../protocol/database/session.ts'
import { valueText } from '../../protocol/database/sql/values.ts'
import { committedTuples } from '../../protocol/database/store/heap.ts'
import type { Stamp, TransactionId, Tuple } from '../../protocol/database/store/types.ts'
import type { Database } from '../../types.ts'

/** The commit that wrote a row: its transaction, its number in the database, and its event. */
interface Commit {
  readonly by: TransactionId
  readonly number: number
  readonly seq: number
}

/** Without a schema, a row is its name and one number. */
const valueOf = (row: Tuple | undefined, { config }: World<Database>): string | null =>
  row === undefined
    ? null
    : config.schema === ''
      ? valueText(row.values.at(-1) ?? null)
      : `(${row.values.map(valueText).join(', ')})`

/** A committed change to a row is lost if the database goes back to before its commit. */
export const savedRows = store<Database, Commit>({
  learns({ event, world }) {
    if (event.type !== 'noted' || event.note.type !== 'did') return null
    const by = event.note.deeds.find(({ type }) => type === 'committed')?.by
    if (by === undefined) return null
    const database = world.state(event.process)
    const session = world.state(sessionOf(by))
    if (database?.kind !== 'database' || session?.kind !== 'session' || session.current === null) return null
    const writes = new Map<string, Write<Commit>>()
    for (const row of database.store.tuples) {
      const isEnded: boolean = row.xmax?.by === by
      const stamp: Stamp | null = isEnded ? row.xmax : row.xmin
      if (stamp?.by !== by) continue
      const data = { by, number: stamp.commit ?? 0, seq: event.seq }
      const value = isEnded ? null : valueOf(row, world)
      const named = value?.startsWith('(') ? { name: `the row ${value}` } : {}
      writes.set(row.key, { key: row.key, value, ...named, data })
    }
    return { operation: session.current.operation, write: [...writes.values()] }
  },
  /** A request may hold several transactions, and its session may have missed the answer to the last. */
  confirms({ world }, answer) {
    const session = answer?.made.length ? world.state(answer.record.client) : null
    if (!answer || session?.kind !== 'session') return null
    return answer.made.filter(({ data }) =>
      answersOf(session.lines, data.by)
        .slice(-1)
        .every((one) => one && hasSucceeded(one)),
    )
  },
  replaces: (later, earlier) => earlier.data.seq < later.data.seq,
  endangers: ({ event }) =>
    (event.type === 'crashed' || event.type === 'wiped') && event.process === 'db' ? 'all' : null,
  inspect({ world }) {
    const state = world.state('db')
    const data = state?.kind === 'database' ? state.store : recover(world.durable('db'), world).store
    const rows = committedTuples(data)
    return ({ key, value, name = `${key} = ${value}`, data: { number } }) => {
      const row = rows.find((one) => one.key === key)
      if (valueOf(row, world) === value) return 'held'
      if ((row?.xmin.commit ?? data.commits) > number) return 'unchanged'
      return {
        promised: false,
        title: value === null ? `Back again: ${key}` : `Lost: ${name}`,
        note: 'It was committed',
      }
    }
  },
})
