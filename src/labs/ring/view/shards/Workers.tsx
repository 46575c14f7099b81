import { plural } from '../../../../kit/index.ts'
import { type Box, Label, memoByValue, middleOf, StagePart, steps, useShows, Tag } from '../../../../ui/index.ts'
import type { RingLabView, ServerView } from '../../view-model/view-types.ts'
import { shardColor } from '../colours.ts'
import { conditionOf } from '../describe.ts'
import { READ, WRITE } from '../stage/messages.ts'
import { Robot } from '../stage/Robot.tsx'
import type { Load } from './ranges.ts'
import type { ShardsLayout } from './layout.ts'
import { Records } from './Records.tsx'

/** The most requests that a server should serve, where a lesson draws a limit. */
const LIMIT = 30
/** A full pile has this many blocks, in rows of `ACROSS`. */
const BLOCKS = 60
const ACROSS = 6

interface WorkersProps {
  layout: ShardsLayout
  view: RingLabView
  loads: readonly Load[]
  /** The shop's customers in each range, shown until there is work. */
  customers: readonly number[] | null
}

/** Each server with the pile of the requests that it has served. */
export function Workers({ layout, view, loads, customers }: WorkersProps) {
  const { cells, robot, isBeside, stacksCounts } = layout
  const [hasLimit, hasRecords] = [useShows('limit', false), useShows('records', false)]
  const totals = loads.map(({ reads, writes }) => reads + writes)
  const even = totals.reduce((a, b) => a + b, 0) / cells.size
  const unit = Math.max(1, Math.ceil(Math.max(...totals) / BLOCKS))
  const line = hasRecords ? null : hasLimit ? LIMIT : cells.size > 1 && even >= 5 ? even : null
  // Servers that share the work stay near the limit, so their blocks can be taller.
  const rows = Math.ceil(Math.max(LIMIT * 1.4, ...totals) / ACROSS)
  const zoom = hasLimit && cells.size > 1 ? Math.max(1, BLOCKS / ACROSS / rows) : 1
  const piles = Array.from(cells.values(), (cell) => pileIn(cell, layout, zoom))
  return (
    <>
      {view.servers.map((server, i) => {
        const [cell, pile, load] = [cells.get(server.id), piles[i], loads[i]]
        if (cell === undefined || pile === undefined || load === undefined) return null
        const total = load.reads + load.writes
        const isOver = line !== null && total > (hasLimit ? line : line * 1.5)
        const note = noteOf(view, server) ?? (isOver ? (hasLimit ? 'overloaded' : 'hot') : null)
        return (
          <g key={server.id} data-load={total} data-of={server.id}>
            <Robot {...{ view, server }} size={robot} color={shardColor(i)} face={isOver ? 'worried' : 'calm'}>
              {note !== null && isBeside && (
                <Tag text={note} y={-robot * 0.75 - 16} color={view.search ? READ : 'var(--warn)'} />
              )}
            </Robot>
            {even === 0 && view.customers.length > 0 && customers && (
              <Customers count={customers[i] ?? 0} cell={cell} color={shardColor(i)} />
            )}
            {hasRecords && <Records view={view} id={server.id} box={recordsIn(cell, pile, isBeside)} />}
            <StagePart name="piles" usually={!hasRecords}>
              <Pile box={pile} reads={load.reads / unit} writes={load.writes / unit} />
              {cell.width > 30 && total > 0 && (
                <Total {...{ total, unit, line, pile, note, isOver, isBeside }} width={cell.width} />
              )}
              {cell.width > 80 && total > 0 && <Counts {...{ load, cell, pile }} isStacked={stacksCounts} />}
            </StagePart>
          </g>
        )
      })}
      {line !== null && (
        <StagePart name="piles">
          <Level {...{ layout, piles, line, unit, hasLimit }} />
        </StagePart>
      )}
    </>
  )
}

const Customers = ({ count, cell, color }: { count: number; cell: Box; color: string }) => (
  <Label
    text={[plural(count, 'customer'), `${count}`]}
    {...{ x: cell.x + cell.width / 2, y: cell.y + cell.height + 16, width: cell.width, color }}
    size={20}
    least={14}
    weight={700}
  />
)

const recordsIn = (cell: Box, pile: Box, isBeside: boolean): Box =>
  isBeside ? { ...pile, width: cell.width * 0.52 } : { ...pile, x: cell.x + 4, width: cell.width - 8 }

interface TotalProps {
  total: number
  /** Requests per block. */
  unit: number
  line: number | null
  pile: Box
  width: number
  note: string | null
  isOver: boolean
  isBeside: boolean
}

/** A pile's number stands on it. Near the dashed line it would read as the line's value, so it moves into the pile. */
function Total({ total, unit, line, pile, width, note, isOver, isBeside }: TotalProps) {
  const [x, foot, size] = [pile.x + pile.width / 2, pile.y + pile.height, isBeside ? 22 : 15]
  const heightOf = (blocks: number) => (pile.height * blocks) / BLOCKS
  const top = heightOf(Math.ceil(total / unit / ACROSS) * ACROSS)
  const gap = line === null ? Infinity : heightOf(line / unit) - top
  if ((note === null || isBeside) && gap > -size / 2 && gap < size + 10)
    return (
      <Tag hollow text={`${total}`} x={x} y={foot - Math.max(top, size + 8) / 2} size={size - 1} color="var(--ink)" />
    )
  return (
    <Label
      text={note && !isBeside ? [`${total}: ${note}`, `${total}`] : `${total}`}
      {...{ width, x, size }}
      y={foot - top - 13}
      weight={700}
      color={isOver ? 'var(--warn)' : undefined}
      className="ring-total"
    />
  )
}

/** A dashed line across each pile, at the limit or at an even share. */
function Level(props: { layout: ShardsLayout; piles: readonly Box[]; line: number; unit: number; hasLimit: boolean }) {
  const { layout, piles, line, unit, hasLimit } = props
  const text = `- - - ${hasLimit ? `limit: ${LIMIT} requests` : 'an even share'}${unit > 1 ? `; a block is ${unit} requests` : ''}`
  // The line is named where it is, if that is above the robots and their labels.
  const isNamed = hasLimit && unit === 1 && layout.isBeside && (piles[0]?.height ?? 0) / 2 > layout.robot * 1.25 + 42
  return (
    <g data-stage-part={hasLimit ? 'limit' : undefined}>
      {piles.map(({ x, y, width, height }) => (
        <path
          key={x}
          className="ring-line"
          d={`M${x - 8} ${y + height * (1 - line / unit / BLOCKS)}h${width + 16}`}
          strokeWidth={2.5}
          strokeDasharray="6 6"
          style={{ stroke: 'var(--ink)' }}
        />
      ))}
      {isNamed ? (
        piles.map(({ x, y, height }) => (
          <Label
            key={x}
            text={`limit: ${LIMIT}`}
            x={x - 14}
            y={y + height * (1 - line / BLOCKS)}
            anchor="end"
            size={17}
            weight={640}
          />
        ))
      ) : (
        <Label text={text} x={(layout.area?.width ?? 0) - 14} y={layout.legendY} anchor="end" weight={640} />
      )}
    </g>
  )
}

function pileIn(cell: Box, { robot, isBeside }: ShardsLayout, zoom: number): Box {
  const room = cell.height - (isBeside ? 0 : robot * 1.3) - 14
  const width = Math.min(cell.width * (isBeside ? 0.44 : 0.7), 150)
  return {
    x: cell.x + (isBeside ? cell.width * 0.47 : (cell.width - width) / 2),
    y: cell.y + 14 + room * (1 - zoom),
    width,
    height: room * zoom,
  }
}

function noteOf(view: RingLabView, server: ServerView): string | null {
  const found = view.search?.answers[server.id]
  if (server.status !== 'up') return server.status === 'down' ? 'crashed' : conditionOf(view, server)
  return found === undefined ? null : `found ${found.length}`
}

/** Blocks from the bottom up, the writes first. Where blocks would be too small to see, two bars. */
const Pile = memoByValue(function Pile({ box, reads, writes }: Load & { box: Box }) {
  const [width, height] = [box.width / ACROSS, (box.height * ACROSS) / BLOCKS]
  const foot = box.y + box.height
  const part = (from: number, to: number) =>
    width < 6
      ? `M${box.x} ${foot - (from / ACROSS) * height}h${box.width}V${foot - (to / ACROSS) * height}H${box.x}z`
      : steps(Math.round(from), Math.round(to), 1)
          .map(
            (i) =>
              `M${box.x + (i % ACROSS) * width + 1} ${foot - Math.floor(i / ACROSS) * height - 1}h${width - 2}v${2 - height}h${2 - width}z`,
          )
          .join('')
  return (
    <>
      <path d={`M${box.x - 2} ${foot + 1}h${box.width + 4}`} strokeWidth={3} style={{ stroke: 'var(--scene-wood)' }} />
      <path d={part(0, writes)} style={{ fill: WRITE }} />
      <path d={part(writes, writes + reads)} opacity={0.6} style={{ fill: READ }} />
    </>
  )
})

function Counts({ load, cell, pile, isStacked }: { load: Load; cell: Box; pile: Box; isStacked: boolean }) {
  const [{ x }, y] = [middleOf(cell.width > 240 ? pile : cell), cell.y + cell.height + 16]
  const isShort = !isStacked && cell.width < 190
  const style = { size: cell.width > 210 ? 17 : 14, weight: 700 }
  return (
    <>
      <Label
        {...style}
        text={isShort ? `${load.writes} w` : plural(load.writes, 'write')}
        color={WRITE}
        y={y}
        {...(isStacked ? { x } : { x: x - 6, anchor: 'end' })}
      />
      <Label
        {...style}
        text={isShort ? `${load.reads} r` : plural(load.reads, 'read')}
        color={READ}
        {...(isStacked ? { x, y: y + 18 } : { x: x + 6, y, anchor: 'start' })}
      />
    </>
  )
}
