import { useEffect, useState } from 'react'
import { plural } from '../../../kit/index.ts'
import { type Column, DataTable, type LabProps, Tool } from '../../../ui/index.ts'
import { isWordCount } from '../protocol/batch/functions.ts'
import type { FlowView, Tally } from '../view-model/view-types.ts'

const COLUMNS: readonly Column<Tally>[] = [
  { title: 'Word', cell: ({ word }) => word },
  { title: 'counted', cell: ({ count }) => count },
  { title: 'true count', cell: ({ truth }) => truth },
  { title: 'task', cell: ({ task }) => task },
]

const PAGE = 500

/** The popover and the panel can both be open. */
let readers = 0

/** Every word with its count at this moment. */
export function Result({ view, setWindow }: LabProps<FlowView>) {
  const { result, total } = view
  const [most, setMost] = useState(PAGE)
  // Frames carry all words only while somebody reads them.
  useEffect(() => {
    setWindow({ result: ++readers })
    return () => setWindow({ result: --readers })
  }, [setWindow])
  const rows = result ?? []
  return (
    <section className="df-result">
      <p>
        {isWordCount(view)
          ? `${total.count} of ${plural(total.truth, 'word')} counted, ${rows.length} different.`
          : `The job has ${plural(rows.length, 'key')}.`}{' '}
        Numbers and punctuation are not words.
      </p>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls */}
      <div role="region" aria-label="All counts" tabIndex={0}>
        <DataTable columns={COLUMNS} rows={rows.slice(0, most)} dense />
        {rows.length > most && <Tool onClick={() => setMost(most + PAGE)}>Show more words</Tool>}
      </div>
      <Tool disabled={result === null ? 'the result is loading' : null} onClick={() => save(rows)}>
        Save as CSV
      </Tool>
    </section>
  )
}

/** A word has no comma or quotation mark. The byte order mark tells spreadsheets that the file is UTF-8. */
function save(rows: readonly Tally[]): void {
  const lines = rows.map(({ word, count, truth }) => `${word},${count},${truth}\r\n`)
  const link = document.createElement('a')
  link.href = URL.createObjectURL(new Blob(['\uFEFFword,count,true count\r\n', ...lines], { type: 'text/csv' }))
  link.download = 'word-counts.csv'
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000)
}
