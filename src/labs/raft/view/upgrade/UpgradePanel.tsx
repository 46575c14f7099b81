import { useState } from 'react'
import { who } from '../../../../kit/index.ts'
import { changeProblem, FORMAT_NAMES, FORMATS } from '../../../../kit/wire.ts'
import { type LabProps, Segments, TextField, Tool } from '../../../../ui/index.ts'
import type { RaftConfig } from '../../protocol/config.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { CHANGES } from '../../wire/changes.ts'
import { schema } from '../../wire/schema.ts'
import { MAX_CHANGE } from '../../wire/scripting.ts'
import { upgradeActions } from '../../view-model/upgrade-actions.ts'
import { UpgradeTable } from './UpgradeTable.tsx'
import './upgrade.css'

const FORMAT_OPTIONS = FORMATS.map((value) => ({ value, label: FORMAT_NAMES[value] }))
const READERS = [
  { value: 'tolerant', label: 'Tolerant reader' },
  { value: 'strict', label: 'Strict reader' },
] as const

/** Changes the message schema, and upgrades the servers one by one. */
export function UpgradePanel({ view, world, dispatch, study }: LabProps<RaftView>) {
  const { schemaChange, wireFormat, wireReader } = world.config as RaftConfig
  const set = (config: Partial<RaftConfig>) => dispatch({ type: 'configure', config })
  return (
    <div className="raft-upgrade">
      <h3>1. Change the schema</h3>
      <ChangeForm key={schemaChange} current={schemaChange} onApply={(change) => set({ schemaChange: change })} />
      {view.versions.length > 0 && (
        <>
          <h3>2. Choose the format</h3>
          <Segments
            label="Format"
            options={FORMAT_OPTIONS}
            value={wireFormat}
            onChange={(to) => set({ wireFormat: to })}
          />
          {wireFormat !== 'protobuf' && (
            <Segments label="Reader" options={READERS} value={wireReader} onChange={(to) => set({ wireReader: to })} />
          )}
          <h3>3. Upgrade one server at a time</h3>
          <ul>
            {view.versions.map(({ id, number }) => (
              <li key={id}>
                <span>
                  <strong>{who(id)}</strong> version {number}
                </span>
                {upgradeActions(view, id).map(({ label, disabled, command }) => (
                  <Tool
                    key={label}
                    className="button small"
                    uses="restart"
                    label={`${label} ${who(id)}`}
                    disabled={disabled}
                    onClick={() => dispatch(command)}
                  >
                    {label}
                  </Tool>
                ))}
              </li>
            ))}
          </ul>
        </>
      )}
      <UpgradeTable study={study} current={schemaChange} />
    </div>
  )
}

function ChangeForm({ current, onApply }: { current: string; onApply(change: string): void }) {
  const [draft, setDraft] = useState(current)
  const [problem, setProblem] = useState<string | null>(null)
  const edit = (text: string) => {
    setDraft(text)
    setProblem(null)
  }
  const apply = () => {
    const change = draft.trim().replaceAll(/\s+/g, ' ')
    const found =
      change.length > MAX_CHANGE ? `A change has at most ${MAX_CHANGE} characters.` : changeProblem(schema, change)
    setProblem(found)
    if (found === null) onApply(change)
  }
  return (
    <>
      <select
        className="select"
        aria-label="Ready-made change"
        value={CHANGES.some(({ change }) => change === draft) ? draft : ''}
        onChange={(event) => edit(event.target.value)}
      >
        <option value="">Choose a change, or write one below</option>
        {CHANGES.map(({ label, change }) => (
          <option key={label} value={change}>
            {label}
          </option>
        ))}
      </select>
      <TextField label="Schema change" hideLabel mono rows={3} value={draft} problem={problem} onChange={edit} />
      <p className="dim">
        Write <code>add</code>, <code>remove</code>, <code>rename … to NAME</code>, <code>renumber … to 9</code>,{' '}
        <code>retype … to string</code> or <code>copy … to NAME 9</code>, with a field such as{' '}
        <code>AppendEntries.term</code>. A comma joins edits; <code>then</code> begins a further version.
      </p>
      <Tool
        className="button primary"
        uses="setting"
        disabled={draft === current ? 'this is the current change' : null}
        onClick={apply}
      >
        Use this change
      </Tool>
    </>
  )
}
