import {
  failingText,
  folded,
  mayLose,
  otherReads,
  type SiteCell,
  type SiteRow,
} from '../../../features/survey/site-table.ts'
import { cellText, delaysOf, MAY_LOSE, readsText, rowName, timesText } from '../../../features/survey/site-words.ts'
import type { StageRun } from './stage-run.ts'
import { watchDelay, watchRead, watchWrite } from './watch.ts'
import './site-panel.css'

export const SITE_QUESTION = 'What can I still afford to lose?'

interface Props {
  stage: StageRun
  /** Null until all runs have ended. */
  rows: readonly SiteRow[] | null
  system?: string | undefined
  mayWatch?: boolean
  /** The outage that is on the stage in place of the user's run. */
  watched?: string | undefined
}

export function SiteTable({ stage, rows, system, mayWatch = false, watched }: Props) {
  const { sites = [] } = stage.setup
  return (
    <table aria-label={SITE_QUESTION} aria-busy={rows === null} data-sites={sites.length}>
      <thead>
        <tr>
          {sites.map(({ name }) => (
            <th key={name} scope="col">
              <span>from</span> {name}
            </th>
          ))}
        </tr>
      </thead>
      {rows === null && (
        <tbody>
          <tr>
            <td colSpan={sites.length}>
              <span className="outages-cell">Trying each site, cable and server…</span>
            </td>
          </tr>
        </tbody>
      )}
      {folded(rows ?? []).map((row, i) => {
        const name = i === 0 && watched ? 'Your own run' : nameOf(row, stage)
        const isHarmless = i > 0 && row.effect === 'nothing'
        const note =
          i === 0
            ? `writes${system ? ` in ${system}` : ''}; ${row.runs[0]?.outage?.reads ? 'reads where they differ' : 'reads are not tried'}`
            : isHarmless && 'no worse at any running site'
        return (
          <tbody key={row.outages[0]?.name} aria-current={row.outages.some((one) => one.name === watched) || undefined}>
            <Heading {...{ stage, row, name, mayWatch, note }} />
            {!isHarmless && <Cells {...{ stage, row, name, mayWatch }} />}
          </tbody>
        )
      })}
    </table>
  )
}

function nameOf({ effect, outages }: SiteRow, stage: StageRun): string {
  const [first] = outages
  if (effect === 'nothing' && outages.length > 2) return 'Anything else fails'
  const isLastServer = outages.length === 1 && first?.kind === 'site' && first.commands.length === 1
  return isLastServer ? `${first.name} or its only running server fails` : rowName(outages, stage.outages)
}

interface RowProps {
  stage: StageRun
  row: SiteRow
  name: string
  mayWatch: boolean
}

/** It has a line of its own, so that four sites fit on a phone. */
function Heading({ stage, row, name, mayWatch, note }: RowProps & { note: string | false }) {
  const delays = delaysOf(row)
  const last = delays.at(-1)
  return (
    <tr>
      <th scope="rowgroup" colSpan={row.cells.length}>
        <strong title={rowName(row.outages)}>{name}</strong> {mayLose(row) && <em>{MAY_LOSE}</em>}
        {row.effect === 'dooms' && <em>must not happen: no new write is kept</em>}
        {note && <span>{note}</span>}
        {last && (
          <button
            type="button"
            className="outages-pause"
            disabled={!mayWatch}
            title={`The median and the worst of the runs.${mayWatch ? ' Watch the worst' : ''}`}
            onClick={() => watchDelay(stage, last.worst, last.ofWorst)}
          >
            {delays.map(({ text }) => (
              <span key={text}>{text} </span>
            ))}
          </button>
        )}
      </th>
    </tr>
  )
}

const markOf = ({ saved, failing }: SiteCell): string =>
  ({ all: '✓', some: `✕ ${failingText(failing)}`, none: '✕ stopped' })[saved]

function Cells({ stage, row, name, mayWatch }: RowProps) {
  if (row.cells.every((cell) => cell === null))
    return (
      <tr>
        <td colSpan={row.cells.length}>
          <span className="outages-cell" data-saved="none">
            <strong>✕ all are down</strong>
          </span>
        </td>
      </tr>
    )
  return (
    <tr>
      {stage.setup.sites?.map(({ name: from }, site) => {
        const cell = row.cells[site]
        if (!cell) return <td key={from}>down</td>
        const reads = otherReads(cell)
        return (
          <td key={from}>
            <button
              type="button"
              className="outages-cell"
              disabled={!mayWatch}
              data-saved={cell.isDoomed ? 'none' : cell.saved}
              aria-label={`${name}, from ${from}: ${cellText(cell)}`}
              title={cellText(cell)}
              onClick={() => watchWrite(stage, cell.example, site)}
            >
              <strong>{cell.isDoomed ? '✕ will be lost' : markOf(cell)}</strong>{' '}
              {cell.saved === 'all' && !cell.isDoomed && timesText(cell.times)}
            </button>
            {reads && (
              <button
                type="button"
                className="outages-cell"
                disabled={!mayWatch}
                data-saved={reads.answered}
                aria-label={`${name}, from ${from}: ${readsText(cell)}`}
                onClick={() => watchRead(stage, reads.example, site)}
              >
                <strong>
                  {reads.answered === 'all' ? '✓' : '✕'} {readsText(cell)}
                </strong>
              </button>
            )}
          </td>
        )
      })}
    </tr>
  )
}
