import { memo } from 'react'
import { who } from '../../../../kit/index.ts'
import {
  type Box,
  Label,
  LogCell,
  Marks,
  memoByValue,
  onDemand,
  type Point,
  Stroke,
  useInputs,
  useRemarks,
  useShows,
} from '../../../../ui/index.ts'
import { entryText } from '../../narration/labels.ts'
import type { EntryView, RaftView, ServerView } from '../../view-model/view-types.ts'
import { entryMark, hasCommand, looksCommitted } from '../describe.ts'
import { Erased } from '../Erased.tsx'
import { type Note, noteOf } from '../stage/notes.ts'
import { Data } from './Data.tsx'
import { Footnote } from './Footnote.tsx'
import { type Grid, gridOf } from './grid.ts'
import type { Bands, SandboxLayout } from './layout.ts'
import { Refusal } from './Refusal.tsx'
import { cellWords, type LogRow, rowsOf } from './rows.ts'
import { TermLine } from './TermLine.tsx'
import type { PartProps } from '../part-props.ts'

const Copies = onDemand(async () => (await import('./Copies.tsx')).Copies)

const entriesIn = ({ from, index }: LogRow, { recent, atFork }: ServerView): EntryView[] => {
  const own = recent.filter((one) => one.index >= from && one.index <= index)
  return own.length === 0 && atFork?.index === index ? [atFork] : own
}

/** Below each server, the end of its log and the data that it has applied. Entries of one index are level. */
export const Columns = memo(function Columns(props: PartProps<SandboxLayout> & { isFast: boolean }) {
  const { view, world, layout, isFast } = props
  const { sizes, bands, spots, parts } = layout
  const showsNotes = useShows('notes')
  const showsCopies = useShows('copies', false)
  const grid = gridOf(layout, view.lastIndex, showsNotes || showsCopies)
  const hasLines = useShows('term-lines', !parts.isStaged)
  const isOpen = useInputs((inputs) => inputs['record'] === 'data') && parts.applied
  const rows = isOpen ? [] : rowsOf(isFast ? { ...view, fork: null } : view, grid, hasLines)
  const hidden = rows.reduce((rest, { from, index }) => rest - (index - from + 1), view.lastIndex)
  const ids = view.servers.flatMap((one) =>
    rows.flatMap((row) => entriesIn(row, one).slice(-1)).map(({ index }) => `${one.id}:${index}`),
  )
  const hasTerms = useShows('entry-terms', !parts.isStaged || view.servers.some(({ term }) => term > 1))
  const left = sizes.first - grid.paper / 2
  const top = sizes.floor + sizes.shelf
  const [pier] = sizes.piers
  const [first, second] = rows
  const torn = first && second && second.from - first.index > 1 ? second : undefined
  const explains = showsNotes && !showsCopies && !isFast && !isOpen
  const all = (explains ? view.servers : []).flatMap((server) => {
    const note = noteOf(server, view, world, (torn ?? first)?.from ?? 1)
    return note && (parts.isStaged || !note.isPast) ? { isCallout: true, beside: server.id, ...note } : []
  })
  const chosen = useRemarks(all)
  const namesVotes = useShows('votes', false)
  // A lesson may compare the notes of several servers.
  const notes = parts.isStaged
    ? all.filter(({ rank, votes }) => !(namesVotes && votes && rank === 'detail'))
    : [...chosen, ...all.filter(({ isAside }) => isAside && pier)]
  return (
    <g className="raft-logs">
      {pier && <Key {...{ pier, bands, hasTerms, hidden, isOpen }} />}
      {left > 16 && <Indexes x={left - (left > 30 ? 9 : 3)} y={bands.logs.y} rows={rows} />}
      <Marks label="Log entries" ids={ids}>
        {view.servers.map((server) => (
          <g
            key={server.id}
            className="raft-column"
            data-about={server.id}
            style={{ translate: `${spots.get(server.id)?.x}px` }}
          >
            <Sheet {...{ top, bands, grid }} tear={torn?.y} hasEarlier={(first?.from ?? 1) > 1} />
            <Log {...{ view, layout, server, rows, grid, hasTerms, notes }} />
            {explains && <Refusal {...{ view, server, rows, grid }} top={bands.logs.y} />}
          </g>
        ))}
      </Marks>
      {parts.applied && <Data {...{ view, layout, isOpen, isFast }} width={grid.paper} />}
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

function Log({ layout, rows, notes, ...log }: LogProps & { layout: SandboxLayout; rows: LogRow[]; notes: Note[] }) {
  const note = notes.find(({ beside }) => beside === log.server.id)
  const y = note ? topOf(note, log.server, rows) : 0
  const erased = note?.rank === 'loss' ? log.server.erased[0] : undefined
  const { paper, font } = log.grid
  const box = { x: -paper / 2, y, width: paper, height: 2.8 * font }
  return (
    <g transform={`translate(0 ${layout.bands.logs.y})`}>
      {rows.map((row) => (
        <g key={row.index} transform={`translate(0 ${row.y + row.height / 2})`}>
          <Cell isStaged={layout.parts.isStaged} row={row} {...log} />
        </g>
      ))}
      {note && (
        <Erased server={log.server.id} index={erased?.index} box={box}>
          <Footnote note={withEntry(note)} y={y} grid={log.grid} />
        </Erased>
      )}
    </g>
  )
}

const withEntry = (note: Note): Note =>
  note.entry === undefined
    ? note
    : { ...note, head: [...note.head.slice(0, -1).map((count) => `${note.entry}: ${count}`), ...note.head] }

/** A leader's tally hangs on its entry. Other notes stand below all rows. */
function topOf(note: Note, { role, lastIndex }: ServerView, rows: readonly LogRow[]): number {
  const { y = 0, height = 0 } = rows.findLast(({ from }) => from <= lastIndex || role !== 'leader' || !note.votes) ?? {}
  return y + height
}

/** The paper of one log. Dots stand where rows are left out. */
const Sheet = memoByValue(function Sheet(props: {
  top: number
  bands: Bands
  grid: Grid
  tear: number | undefined
  hasEarlier: boolean
}) {
  const { top, bands, grid, tear, hasEarlier } = props
  const { paper } = grid
  const teeth = Math.round(paper / 13)
  const torn = `l${paper / teeth / 2} 4l${paper / teeth / 2} -4`.repeat(teeth)
  const d = `M${-paper / 2} ${top}V${bands.data.y - 8}${torn}V${top}`
  return (
    <>
      <path className="raft-shade" d={d} transform="translate(3 2)" />
      <path className="raft-paper" d={d} />
      {hasEarlier && <Stroke d={`M-8 ${bands.logs.y - 4}h17`} width={3.5} dash="0 8" />}
      {tear !== undefined && <Stroke d={`M${-grid.step / 2} ${bands.logs.y + tear}h${grid.step}`} dash="1 6" />}
    </>
  )
})

function Cell(props: LogProps & { row: LogRow; isStaged: boolean }) {
  const { row, server, view, grid, hasTerms } = props
  const hasLines = useShows('term-lines', !props.isStaged)
  const entries = entriesIn(row, server)
  const entry = entries.at(-1)
  const { index } = entry ?? row
  const { id, snapshot } = server
  const width = grid.cell.width
  const height = Math.min(row.height, grid.cell.height)
  if (entry === undefined) {
    const label = `${who(id)}, entry ${index}: in its snapshot`
    if (index > (snapshot?.compactedTo ?? 0)) return null
    return <LogCell id={label} text={['snapshot', 'snap']} hue={0} committed {...{ label, width, height }} />
  }
  const { term, kind, hue } = entry
  const committed = looksCommitted(entry, server, view)
  const text = entryText(entry.text)
  const isTagged = hasTerms && grid.cell.width >= 76 && hasCommand(kind)
  const isClash = view.hasClash && index === view.fork
  if (hasLines && kind === 'noop' && !isClash)
    return (
      <TermLine server={id} since={entries[0]?.term ?? term} {...{ index, term, hue, committed, width, hasTerms }} />
    )
  const terms = [...(kind === 'noop' ? [`term ${term} begins`] : []), `term ${term}`, `t${term}`]
  return (
    <>
      <LogCell
        {...entryMark(id, { index, term, text, committed })}
        text={hasCommand(kind) ? cellWords(text, kind === 'read', width) : terms}
        hasTick={props.isStaged}
        isHeading={props.isStaged && kind === 'noop'}
        tag={isTagged ? `t${term}` : undefined}
        {...{ hue, committed, width, height }}
      />
      {isClash && (
        <rect className="raft-clash" x={-width / 2} y={-height / 2} rx={8} {...{ width, height }}>
          <title>{`The logs differ at index ${index}`}</title>
        </rect>
      )}
    </>
  )
}

const Indexes = memoByValue(({ rows, x, y }: Point & { rows: LogRow[] }) => (
  <g aria-hidden="true" transform={`translate(0 ${y})`}>
    {rows.map(({ index, y: top, height }) => (
      <Label
        key={index}
        text={`${index}`}
        className="note"
        anchor="end"
        width={x}
        x={x}
        y={top + height / 2}
        size={14}
      />
    ))}
  </g>
))

interface KeyProps extends Record<'hasTerms' | 'isOpen', boolean> {
  pier: Box
  bands: Bands
  /** The number of earlier entries that have no row. */
  hidden: number
}

const TITLE = { size: 17, weight: 700 }

/** Names the logs and the data on the left pier, with the two looks of an entry. */
const Key = memoByValue(function Key({ pier, bands, hidden, hasTerms, isOpen }: KeyProps) {
  const { logs, data } = bands
  const hasRoom = pier.width >= 124
  if (isOpen) return <Label text="All data" x={pier.width / 2} y={logs.y + 14} {...TITLE} />
  const top = logs.height >= 104 ? logs.y : pier.y + 2
  const pitch = Math.min(33, (data.y - top - 26) / 2)
  const title = hidden > 0 ? [`Log (${hidden} earlier)`, 'Log'] : 'Log'
  const sample = { hue: 0, width: Math.min(112, pier.width - 6), height: pitch - 4 }
  return (
    <g transform={`translate(${pier.width / 2} 0)`} aria-hidden="true">
      <Label text={title} width={pier.width - 16} y={top + 14} {...TITLE} />
      {pitch >= 20 &&
        ['committed', 'not sure yet'].map((text, i) => (
          <g key={text} transform={`translate(0 ${top + 28 + pitch * (i + 0.5)})`}>
            <LogCell id={text} text={text} label={text} committed={i === 0} {...sample} />
          </g>
        ))}
      {hasRoom && hasTerms && logs.height >= 140 && (
        <Label text="t1 means term 1" className="note" y={logs.y + 112} size={14} />
      )}
      {data.height > 0 && <Label text="Data" y={data.y + data.height / 2 - (hasRoom ? 9 : 0)} {...TITLE} />}
      {data.height > 0 && hasRoom && (
        <Label text="what is applied" className="note" y={data.y + data.height / 2 + 11} size={14} />
      )}
    </g>
  )
})
