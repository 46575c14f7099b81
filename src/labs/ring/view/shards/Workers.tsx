import { plural } from '../../../../kit/index.ts'
import { type Box, Label, middleOf, StagePart, Stroke, useShows, Tag } from '../../../../ui/index.ts'
import { busiestOf, evenShare, failuresText } from '../../view-model/shards/load.ts'
import type { EndedRequest, RingLabView, ServerView } from '../../view-model/view-types.ts'
import { shardColor } from '../colours.ts'
import { conditionOf } from '../describe.ts'
import { READ } from '../stage/messages.ts'
import { Robot } from '../stage/Robot.tsx'
import { ROBOT_ROOM, type ShardsLayout } from './layout.ts'
import { type Grid, Pile } from './Pile.tsx'
import { Records } from './Records.tsx'

/** The most requests that a server should serve, where a lesson draws a limit. */
const LIMIT = 30
const TALLEST_BLOCK = 44

interface WorkersProps {
  layout: ShardsLayout
  view: RingLabView
  recent: readonly EndedRequest[]
  /** The names on each server's shelf, which include customers without a stored value. */
  owned: readonly (readonly string[])[]
  /** Whether every shard is in reach. Otherwise the rest get more than their share without being hot. */
  isWhole: boolean
}

/** Each server with its pile of the latest requests. */
export function Workers({ layout, view, recent, owned, isWhole }: WorkersProps) {
  const { cells, robot, isBeside, stacksCounts } = layout
  const hasLimit = useShows('limit', false)
  const hasRecords = useShows('records', false)
  const loads = view.servers.map(({ id }) => recent.filter(({ servers }) => servers.includes(id)))
  const even = evenShare(recent, cells.size)
  const busiest = busiestOf({ ...view, recent })
  const line = hasLimit ? LIMIT : cells.size > 1 && even >= 5 ? even : null
  const capacity = hasLimit ? Math.max(LIMIT * 1.5, ...loads.map(({ length }) => length)) : Math.max(24, recent.length)
  return (
    <>
      {view.servers.map((server, i) => {
        const [cell, requests = []] = [cells.get(server.id), loads[i]]
        if (cell === undefined) return null
        const pile = pileIn(cell, layout)
        const total = requests.length
        const writes = requests.filter(({ isWrite }) => isWrite).length
        const failed = hasLimit ? 0 : recent.filter(({ missed }) => missed === server.id).length
        const grid = gridIn(pile, capacity)
        const isOver = !hasRecords && (hasLimit ? total > LIMIT : isWhole && busiest.isHot && busiest.server === server)
        const note = noteOf(view, server) ?? (isOver ? (hasLimit ? 'overloaded' : 'hot') : null)
        const across = { x: cell.x + 4, width: cell.width - 8 }
        const color = server.status === 'down' ? 'var(--dim)' : shardColor(i)
        const count = owned[i]?.length ?? 0
        const holds = count > server.keys ? [`is responsible for ${plural(count, 'key')}`] : []
        return (
          <g key={server.id} data-load={total} data-of={server.id}>
            <Robot {...{ view, server, holds }} size={robot} color={shardColor(i)} face={isOver ? 'worried' : 'calm'}>
              {note !== null && isBeside && (
                <Tag text={note} y={-robot * 0.75 - 16} color={view.search ? READ : 'var(--notice)'} />
              )}
            </Robot>
            {hasRecords && <Records view={view} id={server.id} box={isBeside ? pile : { ...pile, ...across }} />}
            <StagePart name="piles" usually={!hasRecords}>
              <Pile {...grid} {...{ writes, failed, color }} served={total} />
              <Level
                {...{ grid, failed, line, isOver }}
                total={total + failed}
                note={isBeside ? null : note}
                width={isBeside ? pile.width : cell.width}
              />
              {cell.width > 80 && total > 0 && (
                <Counts {...{ writes, cell, pile }} reads={total - writes} isStacked={stacksCounts} />
              )}
            </StagePart>
          </g>
        )
      })}
      <StagePart name="piles" usually={!hasRecords}>
        <Legend {...{ layout, view, recent, line, hasLimit }} />
      </StagePart>
    </>
  )
}

function pileIn(cell: Box, { robot, isBeside }: ShardsLayout): Box {
  const left = isBeside ? ROBOT_ROOM : cell.width * 0.12
  return {
    x: cell.x + left,
    y: cell.y + 20,
    width: cell.width - left - (isBeside ? 16 : left),
    height: cell.height - (isBeside ? 6 : robot * 1.3) - 20,
  }
}

function gridIn({ x, y, width, height }: Box, capacity: number): Grid {
  const across = (capacity < LIMIT ? 4 : 5) * (width > 400 ? 2 : 1)
  const pitch = Math.min(TALLEST_BLOCK, height / Math.ceil(capacity / across))
  return { across, box: { x, y: y + height - pitch, width: width / across, height: pitch } }
}

/** A pile's total, and the dashed line across it. The line leaves a gap for the total. */
function Level(props: {
  grid: Grid
  total: number
  failed: number
  line: number | null
  width: number
  note: string | null
  isOver: boolean
}) {
  const { grid, total, failed, line, width, note, isOver } = props
  const { box, across } = grid
  const yOf = (rows: number) => box.y + (1 - rows) * box.height
  const half = (box.width * across) / 2
  const y = yOf(Math.ceil(total / across)) - 13
  const level = yOf((line ?? 0) / across)
  const gap = Math.abs(y - level) < 12 ? Math.min(half, failed > 0 ? 100 : 66) : 0
  const counts =
    failed > 0 ? [`${total - failed} served, ${failed} failed`, `${failed} failed`] : [plural(total, 'request')]
  return (
    <g transform={`translate(${box.x + half} 0)`}>
      {line !== null && (
        <Stroke d={`M${-half - 8} ${level}H${-gap}M${half + 8} ${level}H${gap}`} dash="6 6" color="var(--ink)" />
      )}
      {width > 30 && (total > 0 || note !== null) && (
        <Label
          text={[...(note ? [`${total}: ${note}`] : counts), `${total}`]}
          y={y}
          width={width - 6}
          size={width > 130 ? 20 : 15}
          weight={700}
          color={isOver ? 'var(--notice)' : undefined}
        />
      )}
    </g>
  )
}

function Legend(props: Pick<WorkersProps, 'layout' | 'view' | 'recent'> & { line: number | null; hasLimit: boolean }) {
  const { layout, view, recent, line, hasLimit } = props
  // On a phone, the client stands in this corner.
  const left = layout.stand.y < layout.legendY ? 84 : 14
  const width = (layout.area?.width ?? 0) - left - 14
  const failures = recent.filter(({ servers }) => servers.length === 0)
  const failed = failures.length
  const which = view.layout === 'replicas' ? failuresText(failures) : failed
  const count = plural(recent.length, 'request')
  const name = hasLimit ? 'limit' : 'even share'
  const fate = failed > 0 ? `: ${which} failed` : ''
  const style = { y: layout.legendY, width: width / 2, size: width > 400 ? 17 : 13, weight: 640 }
  return (
    <>
      {!hasLimit && recent.length > 0 && (
        <Label
          {...style}
          text={[
            view.layout === 'replicas'
              ? `The last ${count}${fate}. A write counts at each copy.`
              : `The last ${count} of all clients${fate}`,
            `The last ${count}${fate}`,
            `Last ${recent.length}${fate}`,
            `${failed} failed`,
          ]}
          x={left}
          anchor="start"
          color={failed > 0 ? 'var(--warn)' : undefined}
        />
      )}
      {line !== null && (
        <g data-stage-part={hasLimit ? 'limit' : undefined}>
          <Label {...style} text={`- - - ${name}: ${Math.round(line)}`} x={left + width} anchor="end" />
        </g>
      )}
    </>
  )
}

function noteOf(view: RingLabView, server: ServerView): string | null {
  const found = view.search?.answers[server.id]
  if (server.status !== 'up') return server.status === 'down' ? 'crashed' : conditionOf(view, server)
  return found === undefined ? null : `found ${found.length}`
}

function Counts(props: { writes: number; reads: number; cell: Box; pile: Box; isStacked: boolean }) {
  const { writes, reads, cell, pile, isStacked } = props
  const { x } = middleOf(cell.width > 285 ? pile : cell)
  const y = cell.y + cell.height + 11
  const solid = `■ ${plural(writes, 'write')}`
  const outlined = `□ ${plural(reads, 'read')}`
  const style = { x, width: cell.width - 6, weight: 560 }
  if (!isStacked) return <Label {...style} y={y} text={[`${solid}\u2003${outlined}`, `${writes} w, ${reads} r`]} />
  return [solid, outlined].map((text, i) => <Label key={text} {...style} text={text} y={y + 18 * i} size={14} />)
}
