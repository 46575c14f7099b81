import { cellText, SITE_QUESTION, type SiteRow } from '../../../contract/survey/site-table.ts'
import type { StageRun } from './stage-run.ts'
import { watchPause, watchWrite } from './watch.ts'
import './site-panel.css'

const SIGNS = { all: '✓ ', some: '', none: '✕ ' }

interface Props {
  stage: StageRun
  rows: readonly SiteRow[]
  isBusy: boolean
  /** The site whose row is marked. */
  down?: number | undefined
}

export function SiteTable({ stage, rows, isBusy, down }: Props) {
  return (
    <table aria-label={SITE_QUESTION} aria-busy={isBusy} data-rows={rows.length}>
      <thead>
        <tr>
          {stage.run.setup.sites?.map(({ name }) => (
            <th key={name} scope="col">
              <span>write from</span> {name}
            </th>
          ))}
        </tr>
      </thead>
      {rows.map((row) => (
        <tbody key={row.name} aria-current={row.failed === down || undefined}>
          <Heading {...{ stage, row }} />
          <Cells {...{ stage, row }} />
        </tbody>
      ))}
    </table>
  )
}

/** It has a line of its own, so that four sites fit on a phone. */
function Heading({ stage, row }: { stage: StageRun; row: SiteRow }) {
  const { name, pause, slowest, cells } = row
  return (
    <tr>
      <th scope="rowgroup" colSpan={cells.length}>
        <div>
          <strong>{name}</strong>{' '}
          {slowest ? (
            <button
              type="button"
              className="outages-pause"
              title="Watch the longest pause"
              onClick={() => watchPause(stage, row, slowest)}
            >
              {pause}
            </button>
          ) : (
            <span>{pause}</span>
          )}
        </div>
      </th>
    </tr>
  )
}

function Cells({ stage, row }: { stage: StageRun; row: SiteRow }) {
  return (
    <tr>
      {stage.run.setup.sites?.map(({ name }, site) => {
        const cell = row.cells[site]
        if (!cell) return <td key={name}>{site === row.failed ? 'down' : <span className="outages-cell">…</span>}</td>
        return (
          <td key={name}>
            <button
              type="button"
              className="outages-cell"
              data-saved={cell.saved}
              aria-label={`${row.name}, from ${name}: ${cellText(cell)}`}
              title={cell.saved === 'all' ? 'Watch a typical run' : 'Watch a run in which the write fails'}
              onClick={() => watchWrite(stage, row, cell.example, site)}
            >
              <strong>{SIGNS[cell.saved] + cell.outcome}</strong> {cell.times}
            </button>
          </td>
        )
      })}
    </tr>
  )
}
