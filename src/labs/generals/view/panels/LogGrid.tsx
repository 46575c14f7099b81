import { type Column, DataTable, type LabProps, Section } from '../../../../ui/index.ts'
import type { CellView, GeneralsView, LogView } from '../../view-model/view-types.ts'

const SIGNS: Readonly<Record<CellView['state'], string>> = {
  empty: '',
  proposed: '○',
  prepared: '◐',
  committed: '◕',
  executed: '●',
  gone: '·',
}

/** Each replica's log, with the phase of every request. */
export function LogGrid({ log, view, onSelect }: LabProps<GeneralsView> & { log: LogView }) {
  const { replicas, quorum, numbers } = log
  const used = numbers.filter(({ cells }) => cells.some(({ state }) => state !== 'empty'))
  const column = ({ id, leads }: LogView['replicas'][number], i: number): Column<LogView['numbers'][number]> => ({
    title: (
      <>
        <button type="button" className="link-button" onClick={() => onSelect(id)}>
          {id}
        </button>
        {leads && <small> leads</small>}
      </>
    ),
    cell: ({ cells }) => <Cell cell={cells[i] as CellView} cells={cells} />,
    marks({ cells }) {
      const cell = cells[i] as CellView
      const title = `${cell.state}, ${cell.prepares} prepares, ${cell.commits} commits`
      return { title, 'data-state': cell.state, 'data-differs': differs(cell, cells) || undefined }
    },
  })
  return (
    <Section title="Which request has which number">
      {used.length === 0 ? (
        <p>Nobody has asked for anything yet. Let a client write.</p>
      ) : (
        <DataTable
          dense
          className="generals-table generals-log"
          rows={used}
          rowKey={({ number }) => number}
          columns={[{ title: 'Number', cell: ({ number }) => number }, ...replicas.map(column)]}
        />
      )}
      <p className="generals-says">
        ○ proposed ◐ prepared: {quorum} have accepted it ◕ committed: {quorum} know that ● executed
      </p>
      {view.promise !== null && <p className="generals-says">{view.promise.says}</p>}
    </Section>
  )
}

function Cell({ cell, cells }: { cell: CellView; cells: readonly CellView[] }) {
  const { state, digest, prepares, commits } = cell
  const [, request = digest] = /^\S+ (.*)$/.exec(digest) ?? []
  return (
    <>
      {state !== 'empty' && (
        <span role="img" aria-label={state}>
          {SIGNS[state]}
        </span>
      )}{' '}
      {request}
      {state === 'proposed' && <small> prepares: {prepares}</small>}
      {state === 'prepared' && <small> commits: {commits}</small>}
      {differs(cell, cells) && <small> differs</small>}
    </>
  )
}

/** Whether another replica has another request at this number. */
const differs = ({ digest }: CellView, cells: readonly CellView[]): boolean =>
  digest !== '' && cells.some((one) => one.digest !== '' && one.digest !== digest)
