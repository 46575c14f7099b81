import { useEffect, useState } from 'react'
import { DataTable } from '../../../ui/controls/DataTable.tsx'
import type { LabProps } from '../../../ui/lab-view.ts'
import { TITLES } from '../protocol/config.ts'
import type { Comparison } from '../studies/compare.ts'
import type { DiscoveryView } from '../view-model/view-types.ts'

type Props = LabProps<DiscoveryView>

/** Runs the five topics in a separate engine. */
export function ComparePanel({ study, view: { dnsTtl, lookup } }: Props) {
  const [result, setResult] = useState<readonly Comparison[] | string>('Running the five topics…')
  useEffect(
    () =>
      study(
        'compare',
        { dnsTtl },
        { progress: () => undefined, done: (rows) => setResult(rows as Comparison[]), failed: setResult },
      ),
    [study, dnsTtl],
  )
  if (typeof result === 'string') return <p role="status">{result}</p>
  return (
    <DataTable
      caption="One of three instances dies. The next two minutes, in one run each:"
      rows={result}
      rowKey={(row) => row.lookup}
      rowMarks={(row) => ({ 'data-selected': row.lookup === lookup || undefined })}
      columns={[
        { cell: (row) => TITLES[row.lookup] },
        {
          title: 'Still called for',
          align: 'end',
          cell: ({ forgotten }) => (forgotten === null ? 'over 2 min' : `${forgotten.toFixed(1)} s`),
        },
        { title: 'Failed requests', align: 'end', cell: ({ failed }) => failed },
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
        rowKey={({ address }) => address}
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
          rowKey={({ key }) => key}
          columns={[
            { title: 'Key', mono: true, cell: ({ key }) => key },
            { title: 'Value', cell: ({ value }) => value },
          ]}
        />
      )}
    </>
  )
}
