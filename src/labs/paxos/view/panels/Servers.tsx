import { who } from '../../../../kit/index.ts'
import { DataTable, type LabProps, Section } from '../../../../ui/index.ts'
import type { PaxosView, ServerView } from '../../view-model/view-types.ts'
import { PHASES } from '../../narration/labels.ts'
import { conditionOf } from '../describe.ts'

/** Each server's promise and knowledge, or with keys its operations. */
export function Servers(props: LabProps<PaxosView>) {
  return props.view.mode === 'keys' ? <Rounds view={props.view} /> : <Knowledge {...props} />
}

/** The operations that each coordinator is working on. */
function Rounds({ view }: { view: PaxosView }) {
  const rounds = view.servers.flatMap(({ id, rounds: own }) => own.map((round) => ({ id, ...round })))
  return (
    <Section title="What the coordinators do">
      {rounds.length === 0 && <p className="dim">Nothing now. A client’s request begins a ballot for its key.</p>}
      <ul className="paxos-rounds plain-list stack">
        {rounds.map(({ id, client, text, ballot, phase, isForeign }) => (
          <li key={`${id} ${client} ${text}`}>
            <b>{id}</b> for {who(client)}: {text}
            <small>
              ballot {ballot}, {isForeign ? 'finishes somebody else’s write first' : PHASES[phase]}
            </small>
          </li>
        ))}
      </ul>
    </Section>
  )
}

function Knowledge({ view, selected, onSelect }: LabProps<PaxosView>) {
  const isLog = view.mode === 'log'
  return (
    <Section title="What each server knows">
      <DataTable
        className="paxos-servers"
        rows={view.servers}
        rowKey={({ id }) => id}
        rowMarks={({ id }) => ({ 'data-selected': id === selected || undefined })}
        columns={[
          {
            title: 'Server',
            cell: ({ id }) => (
              <button type="button" className="link-button" onClick={() => onSelect(id)}>
                {id}
              </button>
            ),
          },
          { title: 'promised', cell: ({ promised }) => promised ?? '–' },
          isLog
            ? { title: 'executed', cell: ({ executed }) => executed }
            : { title: 'last vote', cell: ({ vote }) => vote ?? '–' },
          { title: 'now', cell: (server) => conditionOf(server, view) || 'waits' },
        ]}
      />
      {isLog && <Store servers={view.servers} />}
    </Section>
  )
}

/** Each server's store. They differ only while a server is behind. */
function Store({ servers }: { servers: readonly ServerView[] }) {
  const keys = [...new Set(servers.flatMap(({ data }) => data.map(({ key }) => key)))].toSorted()
  if (keys.length === 0) return null
  return (
    <>
      <h3 className="section-title">Stores</h3>
      <DataTable
        className="paxos-servers"
        rows={keys}
        rowKey={(key) => key}
        columns={[
          { title: 'Key', cell: (key) => key },
          ...servers.map(({ id, data }) => ({
            title: id,
            cell: (key: string) => data.find((one) => one.key === key)?.value ?? '–',
          })),
        ]}
      />
    </>
  )
}
