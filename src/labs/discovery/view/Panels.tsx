import { who } from '../../../kit/index.ts'
import { DataTable, type LabProps } from '../../../ui/index.ts'
import { RESULT_TEXT } from '../protocol/callers/caller.ts'
import { TITLES } from '../protocol/config.ts'
import type { Result } from '../protocol/messages.ts'
import type { DiscoveryView } from '../view-model/view-types.ts'
import { timeText } from '../view-model/words.ts'
import { useRace } from './race/use-race.ts'

type Props = LabProps<DiscoveryView>

export function ComparePanel(props: Props) {
  const { lanes, problem = 'Running the five topics…' } = useRace(props)
  if (lanes.length === 0) return <p role="status">{problem}</p>
  return (
    <DataTable
      caption="One of three instances dies, in one run for each topic"
      rows={lanes}
      rowMarks={(row) => ({ 'data-selected': row.lookup === props.view.lookup || undefined })}
      columns={[
        { cell: (row) => TITLES[row.lookup] },
        {
          title: 'Still called for',
          align: 'end',
          cell: ({ dropped }) => (dropped === null ? 'ever' : timeText(dropped)),
        },
        {
          title: 'Failed requests',
          align: 'end',
          cell: ({ dropped, failed }) => (dropped === null ? 'no end' : failed),
        },
      ]}
    />
  )
}

export function CatalogPanel({ view }: Props) {
  return (
    <>
      <DataTable
        caption={view.lookup === 'hardcoded' ? 'Addresses in the code' : `Instances of foo, at index ${view.index}`}
        rows={view.source}
        columns={[
          { title: 'Address', mono: true, cell: ({ address }) => address },
          { title: 'Listed as', cell: ({ status }) => status },
          { title: 'In fact', cell: ({ stale }) => (stale ? 'gone' : 'running') },
        ]}
      />
      {view.keys.length > 0 && (
        <DataTable
          caption="Configuration and leader"
          rows={view.keys}
          columns={[
            { title: 'Key', mono: true, cell: ({ key }) => key },
            { title: 'Value', cell: ({ value }) => value },
          ]}
        />
      )}
    </>
  )
}

export function CallersPanel({ view: { callers, balancers } }: Props) {
  const lastOf = (results: readonly Result[]) => results.map((one) => RESULT_TEXT[one]).at(-1) ?? 'none'
  const rows = [...callers, ...balancers].flatMap(({ id, list, age }) => list.map((entry) => ({ id, age, ...entry })))
  return (
    <DataTable
      caption="Each address list, beside the truth"
      dense
      rows={rows}
      columns={[
        { title: 'Held by', cell: ({ id }) => who(id) },
        { title: 'Address', mono: true, cell: ({ address }) => address },
        { title: 'Copied', cell: ({ age }) => (age === null ? 'at the start' : `${age} s ago`) },
        { title: 'Last request', cell: ({ results, ejected }) => (ejected ? 'ejected' : lastOf(results)) },
        { title: 'In fact', cell: ({ stale }) => (stale ? 'gone' : 'running') },
      ]}
    />
  )
}

export function AgentsPanel({ view: { instances } }: Props) {
  return (
    <DataTable
      caption="A full sync makes the catalogue’s row equal to the agent’s"
      dense
      rows={instances.flatMap(({ agent }) => agent ?? [])}
      rowMarks={({ own, listed }) => ({ 'data-selected': own !== listed || undefined })}
      columns={[
        { title: 'Agent', cell: ({ id }) => id },
        { title: 'Its row', cell: ({ own, status }) => (status === 'down' ? 'down' : (own ?? 'none')) },
        { title: 'The catalogue’s', cell: ({ listed }) => listed ?? 'none' },
        { title: 'Full sync in', align: 'end', cell: ({ syncIn }) => (syncIn === null ? '–' : `${syncIn} s`) },
      ]}
    />
  )
}

export function LoadPanel({ view: { instances, callers, balancers, servers } }: Props) {
  return (
    <>
      <DataTable
        caption="Load on the instances, since each started"
        rows={instances}
        columns={[
          { title: 'Instance', cell: ({ id }) => id },
          { title: 'Requests served', align: 'end', cell: ({ served }) => served },
        ]}
      />
      <DataTable
        caption="Load on the registry"
        rows={balancers.length > 0 ? balancers : callers}
        footer={`Log entries since the last snapshot: ${servers.map(({ id, entries }) => `${id} ${entries}`).join(', ')}`}
        columns={[
          { title: 'From', cell: ({ id }) => who(id) },
          { title: 'Lookups', align: 'end', cell: ({ lookups }) => lookups },
          { title: 'Rows received', align: 'end', cell: ({ rowsReceived }) => rowsReceived },
        ]}
      />
    </>
  )
}
