import { memo } from 'react'
import type { WorldView } from '../../../../kit/index.ts'
import { type Box, Label, LogCell, Marks, memoByValue, onDemand, useInputs, useShows } from '../../../../ui/index.ts'
import { entryText } from '../../narration/labels.ts'
import type { EntryView, RaftView, ServerView } from '../../view-model/view-types.ts'
import { hasCommand, looksCommitted, valuesText } from '../describe.ts'
import { type Note, noteOf } from '../stage/notes.ts'
import { Footnote } from './Footnote.tsx'
import { type Grid, gridOf } from './grid.ts'
import type { Bands, SandboxLayout } from './layout.ts'
import { cellWords, type DataWords, dataWords, rowsOf } from './rows.ts'

interface Props {
  view: RaftView
  world: WorldView
  layout: SandboxLayout
  isFast: boolean
}

const Copies = onDemand(async () => (await import('./Copies.tsx')).Copies)

const entriesAt = (rows: readonly number[], { recent, atFork }: ServerView) =>
  rows.map((index) => (atFork?.index === index ? atFork : recent.find((one) => one.index === index)))

/** Below each server, the end of its log and the data that it has applied. Entries of one index are level. */
export const Columns = memo(function Columns(props: Props) {
  const { view, world, layout, isFast } = props
  const { sizes, bands, spots, parts } = layout
  const [showsNotes, showsCopies] = [useShows('notes'), useShows('copies', false)]
  const grid = gridOf(layout, view.lastIndex, showsNotes || showsCopies)
  const rows = rowsOf(isFast ? { ...view, fork: null } : view, grid.most)
  const key = useInputs((inputs) => inputs['key'] ?? 'x')
  const dataOf = dataWords(view.servers, key, !isFast)
  const ids = view.servers.flatMap((one) =>
    entriesAt(rows, one).flatMap((entry) => (entry ? `${one.id}:${entry.index}` : [])),
  )
  const hasTerms = useShows('entry-terms', !parts.isStaged || view.servers.some(({ term }) => term > 1))
  const left = sizes.first - grid.paper / 2
  const [pier] = sizes.piers
  return (
    <g className="raft-logs">
      {pier && <Key hidden={Math.max(0, view.lastIndex - grid.most)} {...{ pier, bands, hasTerms }} />}
      {left > 16 && (
        <Indexes
          x={left - (left > 30 ? 9 : 3)}
          y={bands.logs.y}
          rowStep={grid.rowStep}
          rows={rows.filter((index) => index <= view.lastIndex)}
        />
      )}
      <Marks label="Log entries" ids={ids}>
        {view.servers.map((server) => (
          <g key={server.id} className="raft-column" style={{ translate: `${spots.get(server.id)?.x}px` }}>
            <Log {...props} {...{ server, rows, grid, hasTerms }} hasNote={showsNotes && !showsCopies && !isFast} />
            {parts.applied && (
              <Data
                id={server.id}
                said={server.status === 'down' ? null : valuesText(server.store) || 'none'}
                {...dataOf(server)}
                band={bands.data}
                width={grid.paper}
              />
            )}
          </g>
        ))}
      </Marks>
      {showsCopies && <Copies {...{ view, world, layout, rows, grid }} />}
    </g>
  )
})

interface LogProps {
  view: RaftView
  server: ServerView
  grid: Grid
  hasTerms: boolean
}

function Log(props: Props & LogProps & { rows: readonly number[]; hasNote: boolean }) {
  const { view, world, server, rows, grid, hasTerms } = props
  const { sizes, bands, parts } = props.layout
  const isBroken = (rows[1] ?? 0) - (rows[0] ?? 0) > 1
  const note = props.hasNote ? noteOf(server, view, world, (isBroken ? rows[1] : rows[0]) ?? 1) : null
  return (
    <>
      <Sheet top={sizes.floor + sizes.shelf} {...{ bands, grid, isBroken }} hasEarlier={rows[0] !== 1} />
      <g transform={`translate(0 ${bands.logs.y})`}>
        {entriesAt(rows, server).map((entry, row) => (
          <g key={rows[row]} transform={`translate(0 ${(row + 0.5) * grid.rowStep})`}>
            <Cell index={rows[row] ?? 0} isStaged={parts.isStaged} {...{ entry, server, view, grid, hasTerms }} />
          </g>
        ))}
        {note !== null && (parts.isStaged || !note.isPast) && (
          <Footnote note={withEntry(note)} y={rowsAbove(note, server, rows) * grid.rowStep} grid={grid} />
        )}
      </g>
    </>
  )
}

const withEntry = (note: Note): Note =>
  note.entry === undefined
    ? note
    : { ...note, head: [...note.head.slice(0, -1).map((count) => `${note.entry}: ${count}`), ...note.head] }

/** A leader's tally hangs on its entry. Other notes stand below all rows. */
const rowsAbove = (note: Note, { role, lastIndex }: ServerView, rows: readonly number[]): number =>
  role === 'leader' && note.votes !== undefined ? rows.filter((index) => index <= lastIndex).length : rows.length

/** The paper of one log. Dots stand where rows are left out. */
const Sheet = memoByValue(function Sheet(props: {
  top: number
  bands: Bands
  grid: Grid
  isBroken: boolean
  hasEarlier: boolean
}) {
  const { top, bands, grid, isBroken, hasEarlier } = props
  const { paper, rowStep } = grid
  const teeth = Math.round(paper / 13)
  const torn = `l${paper / teeth / 2} 4l${paper / teeth / 2} -4`.repeat(teeth)
  const d = `M${-paper / 2} ${top}V${bands.data.y - 8}${torn}V${top}`
  return (
    <>
      <path className="raft-shade" d={d} transform="translate(3 2)" />
      <path className="raft-paper" d={d} />
      {hasEarlier && <path className="raft-earlier" d={`M-8 ${bands.logs.y - 4}h17`} />}
      {isBroken && <path className="raft-tear" d={`M${-grid.step / 2} ${bands.logs.y + rowStep}h${grid.step}`} />}
    </>
  )
})

function Cell(props: LogProps & { index: number; entry: EntryView | undefined; isStaged: boolean }) {
  const { index, entry, server, view, grid } = props
  const { id, snapshot } = server
  if (entry === undefined) {
    const label = `${id}, entry ${index}: in its snapshot`
    const isCompacted = index <= (snapshot?.compactedTo ?? 0)
    return (
      isCompacted && <LogCell id={label} text={['snapshot', 'snap']} label={label} hue={0} committed {...grid.cell} />
    )
  }
  const { term, kind, hue } = entry
  const committed = looksCommitted(entry, server, view)
  const text = entryText(entry.text)
  const isTagged = props.hasTerms && grid.cell.width >= 76 && hasCommand(kind)
  const isClash = committed && view.servers.some(({ recent }) => recent.some((one) => isOther(one, entry)))
  const { width, height } = grid.cell
  const terms = [`term ${term}`, `t${term}`]
  return (
    <>
      <LogCell
        id={`${id}:${index}`}
        text={
          hasCommand(kind)
            ? cellWords(text, kind === 'read', width)
            : kind === 'noop'
              ? [`term ${term} begins`, ...terms]
              : terms
        }
        hasTick={props.isStaged}
        isHeading={props.isStaged && kind === 'noop'}
        tag={isTagged ? `t${term}` : undefined}
        label={`${id}, entry ${index}: ${text}, term ${term}, ${committed ? '' : 'not '}committed`}
        why={{ type: 'item', process: id, name: String(index) }}
        data={{ 'data-entry': `${id}:${index}`, 'data-term': term }}
        {...{ hue, committed, width, height }}
      />
      {isClash && (
        <rect className="raft-clash" x={-width / 2} y={-height / 2} rx={8} {...{ width, height }}>
          <title>{`Index ${index} is committed with different entries`}</title>
        </rect>
      )}
    </>
  )
}

const isOther = (one: EntryView, { index, term, text }: EntryView): boolean =>
  one.committed && one.index === index && (one.term !== term || one.text !== text)

interface DataProps extends DataWords {
  id: string
  /** All its keys and values. Null while the server is down. */
  said: string | null
  band: Bands['data']
  width: number
}

const Data = memoByValue(function Data({ id, said, lines, lag, band, width }: DataProps) {
  const label = `${said ?? 'lost with its memory'}${lag === null ? '' : `, ${lag}`}`
  const middle = band.y + band.height / 2
  return (
    <g
      className="raft-data"
      role="img"
      aria-label={`${id}’s data: ${label}`}
      data-stage-part="applied"
      data-data={id}
      data-lag={lag ?? undefined}
    >
      <title>{label}</title>
      <rect x={-width / 2} {...band} width={width} rx={11} />
      {lines.length === 0 && (
        <Label
          className="note"
          text={said === null ? ['memory lost', 'lost'] : ['no data yet', 'empty', '–']}
          y={middle}
          width={width - 6}
          size={14}
        />
      )}
      {lines.map((text, i) => (
        <Label
          key={text[0]}
          text={text}
          size={i > 0 ? 14 : lines.length > 1 ? 16 : 18}
          className={i > 0 && lag === null ? 'note' : undefined}
          color={i > 0 && lag !== null ? 'var(--warn)' : undefined}
          y={middle + (i - (lines.length - 1) / 2) * 19}
          width={width - 6}
          weight={i > 0 && lag === null ? 400 : 680}
        />
      ))}
    </g>
  )
})

const Indexes = memoByValue(function Indexes(props: { rows: number[]; x: number; y: number; rowStep: number }) {
  const { rows, x, y, rowStep } = props
  return (
    <g aria-hidden="true">
      {rows.map((index, row) => (
        <Label
          key={index}
          text={`${index}`}
          className="note"
          anchor="end"
          width={x}
          x={x}
          y={y + (row + 0.5) * rowStep}
          size={14}
        />
      ))}
    </g>
  )
})

/** Names the logs and the data on the left pier, with the two looks of an entry. */
const Key = memoByValue(function Key(props: { pier: Box; bands: Bands; hidden: number; hasTerms: boolean }) {
  const { pier, bands, hidden, hasTerms } = props
  const { logs, data } = bands
  const hasRoom = pier.width >= 124
  return (
    <g transform={`translate(${pier.width / 2} 0)`} aria-hidden="true">
      <Label
        text={hidden > 0 ? [`Log (${hidden} earlier)`, 'Log'] : 'Log'}
        width={pier.width - 16}
        y={logs.y + 14}
        size={17}
        weight={700}
      />
      {hasRoom &&
        logs.height >= 104 &&
        ['committed', 'not sure yet'].map((text, i) => (
          <g key={text} transform={`translate(0 ${logs.y + 48 + 33 * i})`}>
            <LogCell id={text} text={text} label={text} hue={0} committed={i === 0} width={112} height={28} />
          </g>
        ))}
      {hasRoom && hasTerms && logs.height >= 140 && (
        <Label text="t1 means term 1" className="note" y={logs.y + 112} size={14} />
      )}
      {data.height > 0 && <Label text="Data" y={data.y + data.height / 2 - (hasRoom ? 9 : 0)} size={17} weight={700} />}
      {data.height > 0 && hasRoom && (
        <Label text="what is applied" className="note" y={data.y + data.height / 2 + 11} size={14} />
      )}
    </g>
  )
})
