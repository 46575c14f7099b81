import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Client, DatabaseError } from 'pg'
import { DEADLOCK_TIMEOUT_MS } from './server.ts'
import { type Case, type Outcome, tableLine, type Transcript, turnLines } from './transcript.ts'

const SESSIONS = ['T1', 'T2', 'T3', 'T4']
const BOOLEAN = 16
const GIVE_UP_MS = 30_000

/** A wait counts once the waiter has had its deadlock check, so that the statement that closes a cycle is the victim. */
const WAITS = `SELECT pid, pg_blocking_pids(pid) AS blockers FROM pg_locks
  WHERE NOT granted AND clock_timestamp() - waitstart > interval '${2 * DEADLOCK_TIMEOUT_MS} ms'`

interface Session {
  readonly name: string
  readonly client: Client
  readonly pid: number
  /** The statement that has no answer yet. */
  pending: { readonly step: number; readonly done: Promise<void> } | null
}

/** Runs cases on PostgreSQL, one statement at a time. */
export class Player {
  readonly #admin: Client
  readonly #sessions: readonly Session[]
  #answers: { step: number; outcome: Outcome }[] = []

  private constructor(admin: Client, sessions: readonly Session[]) {
    this.#admin = admin
    this.#sessions = sessions
  }

  static async open(connect: () => Promise<Client>): Promise<Player> {
    const admin = await connect()
    const sessions = SESSIONS.map(async (name): Promise<Session> => {
      const client = await connect()
      const { rows } = await client.query<{ pid: number }>('SELECT pg_backend_pid() AS pid')
      return { name, client, pid: rows[0]?.pid ?? 0, pending: null }
    })
    return new Player(admin, await Promise.all(sessions))
  }

  async version(): Promise<string> {
    const { rows } = await this.#admin.query<{ server_version: string }>('SHOW server_version')
    return rows[0]?.server_version.split(' ')[0] ?? ''
  }

  /** Every session must end its transactions. A session that waits sends its further statements later. */
  async play({ setup, steps }: Case): Promise<Transcript> {
    await this.#admin.query(setup.join(';'))
    const lines: string[] = []
    const unsent = [...steps.entries()]
    while (unsent.length > 0) {
      const next = unsent.findIndex(([, { session }]) => this.#session(session).pending === null)
      const [step, { session, sql }] =
        (next === -1 ? undefined : unsent.splice(next, 1)[0]) ?? fail('all sessions wait')
      this.#send(this.#session(session), step, sql)
      const waiting = await this.#untilQuiet()
      lines.push(...turnLines(step, this.#answers, waiting))
      this.#answers = []
    }
    const tables = setup.flatMap((sql) => /^CREATE TABLE (\w+)/.exec(sql)?.[1] ?? [])
    for (const name of tables) lines.push(tableLine(name, (await ask(this.#admin, `SELECT * FROM ${name}`)).rows ?? []))
    await this.#admin.query(`DROP TABLE ${tables.join()}`)
    for (const { session, sql } of steps)
      if (sql.startsWith('SET SESSION')) await this.#session(session).client.query('RESET ALL')
    return lines
  }

  #session(name: string): Session {
    return this.#sessions.find((one) => one.name === name) ?? fail(`no session ${name}`)
  }

  #send(session: Session, step: number, sql: string): void {
    const done = ask(session.client, sql).then((outcome) => {
      session.pending = null
      return void this.#answers.push({ step, outcome })
    })
    session.pending = { step, done }
  }

  /** Returns the waiting statements once every statement has its answer, or is blocked without a deadlock. */
  async #untilQuiet(): Promise<{ step: number; on: string[] }[]> {
    const busy = (): Session[] => this.#sessions.filter(({ pending }) => pending !== null)
    for (const start = Date.now(); Date.now() - start < GIVE_UP_MS;) {
      await Promise.race([
        Promise.all(busy().map(async ({ pending }) => await pending?.done)),
        sleep(2 * DEADLOCK_TIMEOUT_MS),
      ])
      const before = busy()
      if (before.length === 0) return []
      const { rows } = await this.#admin.query<{ pid: number; blockers: number[] }>(WAITS)
      const blockers = new Map(rows.map((row) => [row.pid, [...new Set(row.blockers)]]))
      const isBlocked = ({ pid, pending }: Session): boolean =>
        pending !== null && (blockers.get(pid)?.length ?? 0) > 0 && !waitsForItself(blockers, pid)
      if (!before.every(isBlocked)) continue
      return before.map(({ pid, pending }) => ({
        step: pending?.step ?? -1,
        on: this.#sessions.filter((one) => blockers.get(pid)?.includes(one.pid)).map(({ name }) => name),
      }))
    }
    return fail('a statement neither ends nor waits')
  }
}

function waitsForItself(blockers: ReadonlyMap<number, readonly number[]>, pid: number): boolean {
  const reached = new Set(blockers.get(pid))
  for (const other of reached) for (const next of blockers.get(other) ?? []) reached.add(next)
  return reached.has(pid)
}

const AS_TEXT = { getTypeParser: (type: number) => (text: string) => (type === BOOLEAN ? String(text === 't') : text) }

async function ask(client: Client, text: string): Promise<Outcome> {
  const seen: { tag?: string; warning?: string } = {}
  const onTag = (message: { text: string }): void => void (seen.tag = message.text)
  const onNotice = ({ message = '' }: { message?: string | undefined }): void => void (seen.warning = message)
  client.on('notice', onNotice).connection.on('commandComplete', onTag)
  // An error is reported before its transaction has freed its locks, so wait until the server is ready again.
  const ready = once(client.connection, 'readyForQuery')
  try {
    const { fields, rows } = await client.query<(string | null)[]>({ text, rowMode: 'array', types: AS_TEXT })
    return { ...seen, ...(fields.length > 0 && { columns: fields.map(({ name }) => name), rows }) }
  } catch (error) {
    if (!(error instanceof DatabaseError)) throw error
    return { error: { sqlstate: error.code ?? '', message: error.message } }
  } finally {
    await ready
    client.off('notice', onNotice).connection.off('commandComplete', onTag)
  }
}

function fail(message: string): never {
  throw new Error(message)
}
