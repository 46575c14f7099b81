import { useState } from 'react'
import { type LabProps, Section } from '../../../ui/index.ts'
import type { ServerView, WorkbenchView } from '../view-model/view-types.ts'

/** The state of the selected server, or of all servers. */
export function StatePanel({ view, selected }: LabProps<WorkbenchView>) {
  const one = view.servers.filter(({ id }) => id === selected)
  return (one.length > 0 ? one : view.servers).map((server) => <ServerState key={server.id} {...server} />)
}

function ServerState({ id, status, fields }: ServerView) {
  const changed = useChanged(fields)
  return (
    <Section title={status === 'up' ? id : `${id}, ${status}`}>
      <dl className="program-table">
        {fields.map(({ name, text, size }) => (
          <div key={name}>
            <dt>
              {size === null ? name : `${name} (${size})`} {changed.includes(name) && <mark>changed</mark>}
            </dt>
            <dd>
              <code>{text}</code>
            </dd>
          </div>
        ))}
      </dl>
    </Section>
  )
}

/** The names of the fields that differ from the server's previous state on screen. */
function useChanged(fields: ServerView['fields']): readonly string[] {
  const [last, setLast] = useState({ fields, changed: [] as string[] })
  const changed = fields
    .filter(
      ({ name, text, size }) => !last.fields.some((old) => old.name === name && old.text === text && old.size === size),
    )
    .map(({ name }) => name)
  if (changed.length > 0) setLast({ fields, changed })
  return last.changed
}
