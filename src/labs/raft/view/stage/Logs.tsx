import { range } from 'd3'
import { memo, useId, useMemo } from 'react'
import type { WorldView } from '../../../../lab/narration/world-view.ts'
import { Move } from '../../../../ui/motion/Move.tsx'
import { clamp } from '../../../../ui/stage/geometry.ts'
import { Marks } from '../../../../ui/stage/Mark.tsx'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'
import { type Grid, LogCell } from './LogCell.tsx'
import type { Sizes } from './plan.ts'
import { noteOf, Tape, tapeOf } from './Tape.tsx'

export const HEART = 'M0 10C-19 -3 -7 -16 0 -6C7 -16 19 -3 0 10z'

function gridOf({ first, step, floor, shelf, below, font }: Sizes, rows: number): Grid {
  const foot = footOf(below, font)
  const rowStep = Math.min(49, (below - foot - 16) / rows)
  const paper = step - clamp((step - 55) * 0.32, 4, 52)
  const width = paper - clamp(paper * 0.12, 4, 20)
  const height = rowStep - clamp((rowStep - 18) * 0.22, 2, 9)
  return { left: first, top: floor + shelf + 8, step, rowStep, rows, paper, width, height, foot, font }
}

/** The room for the words under a log: two lines, or one on a low stage. */
const footOf = (below: number, font: number): number => font * (below > 260 ? 4.4 : below > 200 ? 3.5 : 1.6)

/** The end of every server's log, as a paper tape that hangs below it. Entries of one index are level. */
export function Logs(props: { view: RaftView; world: WorldView; sizes: Sizes; isFast: boolean }) {
  const { view, world, sizes, isFast } = props
  const { servers, lastIndex } = view
  const most = clamp(Math.floor((sizes.below - footOf(sizes.below, sizes.font) - 16) / 26), 2, 7)
  const rows = Math.min(most, Math.max(4, lastIndex))
  const grid = useMemo(() => gridOf(sizes, rows), [sizes, rows])
  const first = Math.max(1, lastIndex - rows + 1)
  const clip = useId()
  const ids = servers.flatMap(({ id, recent }) =>
    recent.flatMap(({ index }) => (index < first ? [] : `${id}:${index}`)),
  )
  return (
    <g className="raft-logs" transform={`translate(${grid.left} ${grid.top})`}>
      {sizes.side > 0 && <Key sizes={sizes} />}
      {servers.map((server, column) => (
        <Tape
          key={server.id}
          {...tapeOf(server)}
          note={isFast ? null : noteOf(server, servers, world, first)}
          {...{ column, first, grid }}
        />
      ))}
      <clipPath id={clip}>
        <rect x={-grid.left} y={-6} width={sizes.width} height={rows * grid.rowStep + 8} />
      </clipPath>
      <g clipPath={`url(#${clip})`}>
        <Move x={0} y={(1 - first) * grid.rowStep}>
          {grid.left - grid.paper / 2 > 30 && (
            <Indexes
              first={first}
              last={servers[0]?.role === 'leader' ? servers[0].lastIndex : lastIndex}
              grid={grid}
            />
          )}
          <Marks label="Log entries" ids={ids}>
            {servers.map((server, column) => cellsOf(server, column, first, grid, servers))}
          </Marks>
        </Move>
      </g>
    </g>
  )
}

function cellsOf(
  { id, recent, status }: ServerView,
  column: number,
  first: number,
  grid: Grid,
  all: readonly ServerView[],
) {
  const down = status === 'down'
  return recent.map(({ index, term, text, committed: isKnown }) => {
    if (index < first) return null
    // A crashed server has no commit index, so its entries are judged by the running servers.
    const committed =
      isKnown ||
      (down &&
        all.some((other) => other.recent.some((one) => one.committed && one.index === index && one.term === term)))
    return <LogCell key={`${id}:${index}`} server={id} {...{ index, column, grid, term, text, committed, down }} />
  })
}

const Indexes = memo(function Indexes({ first, last, grid }: { first: number; last: number; grid: Grid }) {
  return range(first, last + 1).map((index) => (
    <text
      key={index}
      className="note end"
      x={-grid.paper / 2 - 10}
      y={(index - 0.5) * grid.rowStep + 5}
      style={{ fontSize: grid.font }}
    >
      {index}
    </text>
  ))
})

/** Names the logs in the left margin, and explains the marks in the right one. */
const Key = memo(function Key({ sizes: { width, margin, side, first, font } }: { sizes: Sizes }) {
  const row = font * 1.9
  const style = { fontSize: font > 14 ? 16 : font }
  return (
    <g className="raft-key" transform={`translate(${-first} ${font * 1.9})`} aria-hidden="true">
      <text className="name" x={margin + 12} style={{ fontSize: font + 3 }}>
        Logs
      </text>
      {['each server’s', 'list of events'].map((line, i) => (
        <text key={line} className="note" x={margin + 12} y={font * 1.35 * (i + 1)} style={style}>
          {line}
        </text>
      ))}
      <g transform={`translate(${width - margin - side + font} 0)`}>
        <rect y={-14} width={24} height={17} rx={5} />
        <rect y={row - 14} width={24} height={17} rx={5} data-open />
        <path d={HEART} transform={`translate(12 ${2 * row - 6}) scale(.85)`} />
        {['committed', 'not yet', 'heartbeat'].map((word, i) => (
          <text key={word} className="note" x={34} y={i * row} style={style}>
            {word}
          </text>
        ))}
      </g>
    </g>
  )
})
