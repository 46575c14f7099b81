import { useState } from 'react'
import { plural } from '../../../../kit/index.ts'
import { type Box, clamp, Label, Mark, nameLines, type Point } from '../../../../ui/index.ts'
import { keysInView, storingServers } from '../../view-model/table/excerpt.ts'
import type { Subject } from '../picture/subject.ts'
import { KINDS, NO_QUORUM, noQuorumText } from './cell-words.ts'
import { type Columns, columnsOf, LINE, rowsOf } from './grid.ts'
import { cellText, Head, KeyRow } from './Rows.tsx'
import { type Row, tableColumns, tableRow } from './table-model.ts'

const SMALL = { size: 14, anchor: 'end', color: 'var(--dim)' } as const

/** Who stores what. Screen readers get `SpokenTable`. */
export function StoreTable({ box, subject }: { box: Box; subject: Subject }) {
  const { view, keys, chosen, quorums, isOneKey, action } = subject
  const [first, scrollTo] = useScroll(subject)
  const { grid, columns, rows, note, isTall, top, pitch, bottom, count, ...lines } = excerptOf(box, subject, first)
  const open = lines.hasQuorums ? rows.findIndex(({ name }) => name === chosen?.key) : -1
  const scroll = (by: number) => scrollTo(clamp((first ?? 0) + by, 0, keys.length - count))
  const isCut = count < keys.length
  const total = Math.max(keys.length, view.keyCount)
  return (
    <g className="ring-table" onWheel={({ deltaY }) => isCut && scroll(deltaY / 40)}>
      <g aria-hidden="true">
        {keys.length > 0 && (isTall || !isCut) && (
          <>
            <Label text="key" x={box.x} y={top - 11} {...SMALL} anchor="start" />
            <Label text="hash" x={grid.start - 4} y={top - 11} {...SMALL} />
          </>
        )}
        <Head {...{ grid, columns, bottom, isTall }} names={lines.names} y={box.y} />
        {rows.map((row, i) => (
          <KeyRow
            key={row.name}
            {...{ grid, columns, row, action }}
            y={top + i * pitch + (open >= 0 && i > open ? quorums.length * LINE : 0)}
            height={pitch}
            quorums={i === open ? quorums : []}
            isMuted={isOneKey && row.name !== chosen?.key}
            isChosen={row.name === chosen?.key}
          />
        ))}
        {lines.hasNote && <Label text={note} x={grid.right} y={bottom + 10} width={box.width} {...SMALL} />}
      </g>
      {isCut && <Pager at={{ x: box.x - 2, y: box.y + 12 }} {...{ count, total, scroll }} />}
    </g>
  )
}

/** Where the table ends, with its note. */
export function bottomOfTable(box: Box, subject: Subject): number {
  const { bottom, hasNote } = excerptOf(box, subject, null)
  return bottom + (hasNote ? LINE : 0)
}

/** The columns and rows that fit. A note takes its room from the rows. */
function excerptOf(box: Box, subject: Subject, first: number | null) {
  const { view, keys, chosen, quorums } = subject
  const servers = storingServers(view).length
  const grid = columnsOf(box, servers)
  const columns = tableColumns(subject, grid.count)
  const names = columns.map(({ id }) =>
    nameLines(id, grid.pitch - 5, 14, box.height < 110 ? 1 : box.height < 170 ? 2 : 3),
  )
  const headLines = Math.max(1, ...names.map(({ length }) => length))
  const fit = (hasNote: boolean) => {
    const lines = rowsOf(box, { keys: keys.length, quorums: quorums.length, hasNote, headLines })
    const from = clamp(Math.round(first ?? 0), 0, keys.length - lines.count)
    const shown = first === null ? keysInView(keys, lines.count, chosen, view) : keys.slice(from, from + lines.count)
    const rows = shown.map((key) => tableRow(subject, key, columns))
    return { ...lines, grid, columns, names, rows, note: noteOn(rows, grid, servers, view) }
  }
  const plain = fit(grid.areMarks)
  return plain.note === '' || grid.areMarks ? plain : fit(true)
}

/** The first row that the user has scrolled to, until the subject changes. Under a workload, rows keep their places. */
function useScroll({ litKeys, keys, chosen, isBusy }: Subject) {
  const about = [...litKeys].join()
  const [scrolled, setScrolled] = useState<{ about: string; first: number } | null>(null)
  const place = keys.findIndex(({ key }) => key === chosen?.key)
  const resting = isBusy ? Math.max(0, place) : null
  const scrollTo = (first: number) => setScrolled({ about, first })
  return [scrolled?.about === about ? scrolled.first : resting, scrollTo] as const
}

/** The columns that are left out, and the meaning of the marks in view. */
function noteOn(rows: readonly Row[], grid: Columns, servers: number, view: Subject['view']): string {
  const marked = rows
    .flatMap(({ cells }) => cells)
    .filter((cell) => cell.kind !== 'empty' && cellText(cell, grid).split(' ').includes(KINDS[cell.kind][0]))
  const legend = new Set(marked.map(({ kind }) => KINDS[kind].join(' ')))
  if (rows.some(({ lacksQuorum }) => lacksQuorum)) legend.add(`${NO_QUORUM} ${noQuorumText(view)}`)
  if (grid.right - grid.left > 420 && marked.some(({ stamp }) => stamp)) legend.add('the later timestamp t wins')
  return [...(servers > grid.count ? [plural(servers - grid.count, 'more server')] : []), ...legend].join(' · ')
}

const CHEVRON = { fill: 'none', stroke: 'var(--ink)', strokeWidth: 2, strokeLinecap: 'round' } as const

function Pager({ at, count, total, scroll }: { at: Point; count: number; total: number; scroll(rows: number): void }) {
  return (
    <>
      <Label text={`${total - count} more`} x={at.x + 59} y={at.y} width={68} size={14} color="var(--dim)" />
      {[-1, 1].map((way) => (
        <Mark
          key={way}
          id={`rows ${way}`}
          label={`Scroll the keys ${way < 0 ? 'up' : 'down'}`}
          data={{ 'data-picture': 'none' }}
          at={{ x: at.x + 59 + way * 47, y: at.y }}
          onPress={() => scroll(way * count)}
        >
          <circle r={12} fill="var(--panel)" stroke="var(--line-strong)" />
          <path {...CHEVRON} d={`M-4 ${-2 * way}l4 ${4 * way} 4 ${-4 * way}`} />
        </Mark>
      ))}
    </>
  )
}
