import { range } from 'd3'
import { memo, useMemo } from 'react'
import type { WorldView } from '../../../../kit/index.ts'
import {
  type Box,
  clamp,
  Label,
  LogCell,
  type LogEntry,
  Logs as Entries,
  onDemand,
  useShows,
} from '../../../../ui/index.ts'
import { plainText } from '../../narration/labels.ts'
import type { EntryView, RaftView, ServerView } from '../../view-model/view-types.ts'
import { hasCommand, looksCommitted, valuesText } from '../describe.ts'
import { isRoomy, type Sizes } from './layout.ts'
import { noteOf } from './notes.ts'
import { endOf, Footnote, type Grid, Paper } from './Tape.tsx'

const Copies = onDemand(async () => (await import('./Copies.tsx')).Copies)

function gridOf(sizes: Sizes, rows: number): Grid {
  const { step, below, font } = sizes
  const foot = footOf(sizes)
  const rowStep = Math.min(49, (below - foot - 16) / rows)
  const paper = step - clamp((step - 55) * 0.32, 4, 52)
  const cell = { width: paper - clamp(paper * 0.12, 4, 20), height: rowStep - clamp((rowStep - 18) * 0.22, 2, 9) }
  return { step, rowStep, paper, cell, foot, font }
}

/** The room for the words under a log: votes and two lines, or less on a low stage. */
const footOf = (sizes: Sizes): number => sizes.font * (isRoomy(sizes) ? 6.1 : sizes.below > 200 ? 3.5 : 1.6)

interface LogsProps {
  view: RaftView
  world: WorldView
  sizes: Sizes
  isFast: boolean
}

/** The end of every server's log, as a paper tape that hangs below it. Entries of one index are level. */
export const Logs = memo(function Logs(props: LogsProps) {
  const { view, world, sizes, isFast } = props
  const { servers, lastIndex } = view
  const most = clamp(Math.floor((sizes.below - footOf(sizes) - 16) / 26), 2, 7)
  const isPastFirstTerm = servers.some(({ term }) => term > 1)
  const [showsTerms, showsCopies] = [useShows('entry-terms', isPastFirstTerm), useShows('copies', false)]
  const rows = Math.min(most, Math.max(showsCopies ? 3 : 4, lastIndex))
  const grid = useMemo(() => gridOf(sizes, rows), [sizes, rows])
  const first = Math.max(
    1,
    lastIndex - rows + 1,
    Math.min(...servers.map(({ snapshot }) => snapshot?.compactedTo ?? 0)),
  )
  const showsNotes = useShows('notes', !isFast)
  const logs = servers.map((server) => ({
    id: server.id,
    entries: entriesOf(server, view, first, showsTerms),
    snapshot: snapshotOf(server),
  }))
  const box = { x: -grid.step / 2, y: 0, width: grid.step * servers.length, height: grid.rowStep * rows }
  return (
    <g className="raft-logs" transform={`translate(${sizes.first} ${sizes.floor + sizes.shelf + 8})`}>
      {sizes.piers[0] && <Key pier={sizes.piers[0]} first={sizes.first} font={sizes.font} />}
      {sizes.first - grid.paper / 2 > 30 && <Indexes first={first} last={lastIndex} grid={grid} />}
      {servers.map((server, column) => (
        <g key={server.id} transform={`translate(${column * grid.step} 0)`}>
          <Paper width={grid.paper} end={endOf(server.lastIndex, first, grid)} />
          {showsNotes && (
            <Footnote
              note={noteOf(server, view, world, first)}
              end={endOf(server.lastIndex, first, grid)}
              grid={grid}
            />
          )}
        </g>
      ))}
      <Entries {...{ logs, box, first }} length={rows} direction="down" cell={grid.cell} hasTicks={!isFast} />
      {!isFast && <Clash {...{ servers, first, grid }} />}
      {showsCopies && <Copies {...{ view, world, first, grid }} />}
    </g>
  )
}, looksSame)

/** In fast playback there are no notes, so only the logs themselves matter. */
function looksSame(a: LogsProps, b: LogsProps): boolean {
  const [before, now] = [a.view.servers, b.view.servers]
  const isSame = ({ recent, status, snapshot }: ServerView, i: number) =>
    recent === before[i]?.recent && status === before[i].status && snapshot === before[i].snapshot
  return a.isFast && b.isFast && a.sizes === b.sizes && now.every(isSame)
}

function entriesOf(server: ServerView, view: RaftView, first: number, showsTerms: boolean): LogEntry[] {
  const { id, recent } = server
  return recent
    .filter(({ index }) => index >= first)
    .map((entry) => {
      const { index, term, text } = entry
      const committed = looksCommitted(entry, server, view)
      return {
        id: `${id}:${index}`,
        place: index,
        text: wordingsOf(entry),
        tag: showsTerms && hasCommand(entry.kind) ? `t${term}` : undefined,
        label: `${id}, entry ${index}: ${plainText(text)}, term ${term}, ${committed ? '' : 'not '}committed`,
        hue: entry.hue,
        committed,
        isHeading: entry.kind === 'noop',
        why: { type: 'item', process: id, name: String(index) },
        data: { 'data-entry': `${id}:${index}`, 'data-term': term },
      }
    })
}

function wordingsOf({ term, kind, text }: EntryView): string[] {
  if (kind === 'given') return [`term ${term}`, `t${term}`]
  if (kind === 'noop') return [`term ${term} begins`, `term ${term}`, `t${term}`]
  const plain = plainText(text)
  return [plain, plain.replaceAll(' ', '')]
}

/** A red frame round the first row in which two servers have committed different entries. */
function Clash({ servers, first, grid }: { servers: readonly ServerView[]; first: number; grid: Grid }) {
  const committed = servers.flatMap(({ recent }) => recent.filter((one) => one.committed && one.index >= first))
  const clash = committed.find(({ index, term, text }) =>
    committed.some((other) => other.index === index && (other.term !== term || other.text !== text)),
  )
  if (clash === undefined) return null
  const { step, rowStep, paper } = grid
  return (
    <rect
      className="raft-clash"
      x={-paper / 2 - 3}
      y={(clash.index - first) * rowStep}
      width={step * (servers.length - 1) + paper + 6}
      height={rowStep}
      rx={8}
    >
      <title>{`Index ${clash.index} is committed with different entries`}</title>
    </rect>
  )
}

function snapshotOf({ id, snapshot }: ServerView) {
  const to = snapshot?.compactedTo ?? 0
  const [data, end] = [valuesText(snapshot?.values ?? []) || 'no data', `${snapshot?.index}, term ${snapshot?.term}`]
  return {
    to,
    text: [`${data}\nto entry ${end}`, `${data}\nto ${end}`, `${data}\n1–${to}`, `snapshot 1–${to}`, `1–${to}`],
    label: `${id}’s snapshot: ${data}, to entry ${end}`,
  }
}

const Indexes = memo(function Indexes({ first, last, grid }: { first: number; last: number; grid: Grid }) {
  const { paper, rowStep, font } = grid
  return range(last + 1 - first).map((row) => (
    <Label
      key={row}
      text={`${first + row}`}
      className="note"
      anchor="end"
      x={-paper / 2 - 10}
      y={(row + 0.5) * rowStep}
      size={font}
    />
  ))
})

/** Names the logs in the left margin, and the two looks of an entry. */
const Key = memo(function Key({ pier, first, font }: { pier: Box; first: number; font: number }) {
  return (
    <g transform={`translate(${pier.width / 2 - first} ${font * 1.8})`} aria-hidden="true">
      <Label text="Logs" size={font + 3} weight={700} />
      <Label
        text={'each server’s\nlist of events'}
        className="note"
        lines={2}
        y={font * 2.1}
        size={Math.min(16, font)}
      />
      {pier.height > 200 &&
        pier.width >= 132 &&
        ['committed', 'not sure yet'].map((text, i) => (
          <g key={text} transform={`translate(0 ${font * 4.6 + 14 + 35 * i})`}>
            <LogCell id={text} text={text} label={text} hue={0} committed={i === 0} width={108} height={28} />
          </g>
        ))}
    </g>
  )
})
