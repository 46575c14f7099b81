import { type SubmitEvent, useState } from 'react'
import { Tool } from '../../../../ui/index.ts'
import type { DatabaseProps } from './props.ts'

/** Any statement, for any session. */
export function Ask({ database, dispatch, onRun }: DatabaseProps & { onRun(): void }) {
  const [session, setSession] = useState(database.sessions[0]?.id ?? '')
  const [text, setText] = useState('')
  const run = (event: SubmitEvent) => {
    event.preventDefault()
    if (text.trim() === '') return
    dispatch({ type: 'invoke', client: session, operation: { type: 'text', text } })
    onRun()
  }
  return (
    <form className="row tx-ask" aria-label="Ask the database" onSubmit={run}>
      <strong>Or run one statement now</strong>
      <select
        className="select"
        aria-label="Session"
        value={session}
        onChange={({ target }) => setSession(target.value)}
      >
        {database.sessions.map(({ id }) => (
          <option key={id}>{id}</option>
        ))}
      </select>
      <input
        className="input"
        aria-label="Statement"
        title="SQL, or begin, read x, find value > 5, write x = 5, add x 10, update value = value + 1 where id = x, insert z = 30, remove value = 20, commit, rollback"
        placeholder={`SELECT * FROM ${database.tables[0]?.name ?? 't'}`}
        spellCheck={false}
        autoCapitalize="off"
        maxLength={2000}
        value={text}
        onChange={({ target }) => setText(target.value)}
      />
      <Tool submits>Run</Tool>
    </form>
  )
}
