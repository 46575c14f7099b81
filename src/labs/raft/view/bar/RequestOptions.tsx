import { useEffect, useId, useRef } from 'react'
import type { ProcessId } from '../../../../kernel/types.ts'
import { ServerSelect } from '../../../../ui/controls/ServerSelect.tsx'
import { Option } from '../../../../ui/controls/SplitButton.tsx'
import { Tool } from '../../../../ui/Tool.tsx'
import type { ReadMode } from '../../protocol/messages.ts'
import type { Command } from '../../protocol/store.ts'
import type { Problem } from '../actions.ts'
import { setDraft, useDraft } from '../draft.ts'

export interface Cluster {
  leader: ProcessId | null
  /** The servers' ids, with spaces between them. */
  ids: string
  readMode: ReadMode
  /** The key's value in the leader's store. */
  held: string | null
}

interface RequestOptionsProps extends Cluster {
  problem: Problem | null
  onEdit(): void
  onAsk(command: Command): void
}

const MODES: Readonly<Record<ReadMode, string>> = {
  log: 'through the log',
  readIndex: 'by ReadIndex',
  lease: 'by the leader’s lease',
  followerRead: 'at a follower',
  dirty: 'dirty: no check',
}

/** The key, the value, the server to ask, the read mode (thesis §6.4) and the rarer requests. Enter writes. */
export function RequestOptions({ leader, ids, readMode, held, problem, onEdit, onAsk }: RequestOptionsProps) {
  const { key, value, mode, via } = useDraft()
  const form = useRef<HTMLFormElement>(null)
  const note = useId()
  // Focus the invalid field, or the first one.
  useEffect(() => {
    if (problem !== null || !form.current?.contains(document.activeElement))
      form.current?.querySelector<HTMLElement>(`[name="${problem?.field ?? 'key'}"]`)?.focus()
  }, [problem])
  const field = (name: Problem['field']) => ({
    name,
    className: 'input',
    autoComplete: 'off',
    ...(problem?.field === name && { 'aria-invalid': true, 'aria-describedby': note }),
  })
  return (
    <form
      ref={form}
      noValidate
      onChange={onEdit}
      onSubmit={(event) => {
        event.preventDefault()
        onAsk({ type: 'put', key, value })
      }}
    >
      <Option label="Key">
        <input {...field('key')} value={key} onChange={({ target }) => setDraft({ key: target.value })} />
      </Option>
      <Option label="Value">
        <input
          {...field('value')}
          value={value}
          onChange={({ target }) => setDraft({ value: target.value, typed: true })}
        />
      </Option>
      <Option label="Ask">
        <ServerSelect
          label="Ask which server"
          first={{ value: '', label: `leader (${leader ?? 'none'})` }}
          servers={ids.split(' ')}
          value={via ?? ''}
          onChange={(id) => setDraft({ via: id || null })}
        />
      </Option>
      <ReadModes chosen={mode} usual={readMode} />
      {problem !== null && (
        <p id={note} role="alert">
          {problem.says}
        </p>
      )}
      <Requests held={held} onAsk={onAsk} />
    </form>
  )
}

function ReadModes({ chosen, usual }: { chosen: ReadMode | null; usual: ReadMode }) {
  return (
    <Option label="Reads">
      <select
        className="select"
        value={chosen ?? ''}
        onChange={({ target }) => setDraft({ mode: (target.value || null) as ReadMode | null })}
      >
        <option value="">default ({MODES[usual]})</option>
        {Object.entries(MODES).map(([mode, says]) => (
          <option key={mode} value={mode}>
            {says}
          </option>
        ))}
      </select>
    </Option>
  )
}

function Requests({ held, onAsk }: Pick<RequestOptionsProps, 'held' | 'onAsk'>) {
  const { key, value } = useDraft()
  return (
    <div className="split-row">
      <Tool submits uses="ask" className="button primary">
        Write
      </Tool>
      <Tool uses="ask" onClick={() => onAsk({ type: 'delete', key })}>
        Delete
      </Tool>
      <Tool
        uses="ask"
        title={`from ${held ?? 'none'} to ${value}`}
        onClick={() => onAsk({ type: 'cas', key, expected: held, value })}
      >
        Compare and swap
      </Tool>
    </div>
  )
}
