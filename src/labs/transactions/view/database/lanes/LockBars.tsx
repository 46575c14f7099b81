import {
  Arrow,
  barOn,
  type Box,
  inset,
  Label,
  Plate,
  type Point,
  pointedPath,
  spreadLanes,
  useShows,
} from '../../../../../ui/index.ts'
import { rowText } from '../../../narration/database/words.ts'
import type { DatabaseView } from '../../../view-model/view-types.ts'
import { Padlock, paint } from '../../marks.tsx'
import type { Step } from '../entries.ts'
import type { Grid } from './lane-grid.ts'
import { colorOf, sideOf, toneOf } from '../room-layout.ts'
import { type Hold, holdsOf, type Span, spansOf } from './schedule.ts'

interface LockBarsProps {
  database: DatabaseView
  steps: readonly Step[]
  /** The first step on screen. */
  first: number
  grid: Grid
}

/** Between the two lanes, a track for each row with a bar for each lock. An arrow leads from a wait to the lock in its way. */
export function LockBars({ database, steps, first, grid }: LockBarsProps) {
  const { at, left, high, wide } = grid
  const rows = database.rows.slice(0, 2).map(({ id }) => id)
  const top = at(0, 'T1').y + high / 2 + 8
  const bottom = at(0, 'T2').y - high / 2 - 8
  const hasPhases = useShows('phases', false)
  const { pitch, across } = spreadLanes(rows.length + Number(hasPhases), top, bottom)
  const height = Math.min(28, pitch - 4)
  const yOf = (row: string) => across(rows.indexOf(row) + Number(hasPhases))
  const xOf = (slot: number) => at(Math.max(0, slot - first), 'T1').x
  const now = steps.findLastIndex(({ number }) => number !== null)
  const holds = holdsOf(database, steps)
  const name = { x: left, anchor: 'start', size: 16, width: xOf(0) - wide / 2 } as const
  const boxOf = (from: number, to: number, y: number) => barOn(xOf(from) - wide / 2, xOf(to) + wide / 2, y, height)
  return (
    <>
      {rows.map((row) => (
        <g key={row}>
          <Label {...name} text={`Lock on ${rowText(row)}`} y={yOf(row)} />
          <path d={`M${xOf(0) - wide / 2} ${yOf(row)}H${grid.end}`} stroke={paint('dim')} strokeDasharray="1 6" />
        </g>
      ))}
      {[...steps.entries()].map(([slot, { row, state, session }]) => {
        if (state !== 'waits' || row === undefined || !rows.includes(row) || slot < first) return null
        const resumed = steps.findIndex((one, i) => i > slot && one.session === session && one.number !== null)
        const x = xOf(slot)
        const { y } = at(0, session)
        const way = sideOf(session) === 0 ? 1 : -1
        const from = { x, y }
        const to = { x, y: yOf(row) - (way * height) / 2 }
        return <Wait key={slot} {...{ from, to, high }} until={resumed < 0 ? xOf(now) + wide / 2 : xOf(resumed)} />
      })}
      {rows.flatMap((row) =>
        spansOf(holds, row, now)
          .filter(({ to }) => to >= first)
          .map((span, _, spans) => {
            const last = spans.findLast((one) => one.holds[0] === span.holds.at(-1)) ?? span
            const room = boxOf(span.from, span.to, 0).width
            return <Bar key={`${row} ${span.from}`} {...{ span, room }} box={boxOf(span.from, last.to, yOf(row))} />
          }),
      )}
      {hasPhases && <Phases {...{ holds, now, left }} boxOf={(from, to) => boxOf(from, to, across(0))} />}
    </>
  )
}

/** A wait lasts until its statement goes on. Its arrow passes behind the locks on other rows. */
function Wait({ from, to, until, high }: { from: Point; to: Point; until: number; high: number }) {
  return (
    <>
      <path d={`M${from.x} ${from.y}H${until}`} stroke={paint('warn')} strokeWidth={high / 3} strokeDasharray="4 4" />
      <Arrow {...{ from, to }} color={paint('warn')} width={3} head={9} />
    </>
  )
}

/** A second reader's bar is an outline inside that of the first. A lock that is still held ends in a point. */
function Bar({ span: { holds }, box, room }: { span: Span; box: Box; room: number }) {
  const { session, row, writes, from, to } = holds.at(-1) ?? holds[0]
  const isShared = holds.length > 1
  const { x, y, width, height } = isShared ? inset(box, 2.5) : box
  const tone = toneOf(session)
  const kind = writes ? 'write' : 'read'
  const own =
    from === to ? ['short read lock', 'read lock', 'read'] : [`${session}’s ${kind} lock`, `${kind} lock`, kind]
  const text = isShared ? [`shared with ${session}`, 'shared'] : own
  const outline = pointedPath({ x, y, width, height }, to === null ? height * 0.7 : 0)
  const look = isShared ? { fill: 'none', strokeWidth: 1 } : { fill: paint(`${tone}-soft`), strokeWidth: 2 }
  return (
    <g role="img" aria-label={`${session}’s ${kind} lock on ${rowText(row)}, ${to === null ? 'held' : 'released'}`}>
      <path d={outline} {...look} stroke={paint(tone)} strokeLinejoin="round" />
      <Padlock tone={tone} x={x + 13} y={y + height * 0.6} scale={height / 76} />
      <Label text={text} x={x + 26} y={y + height / 2} anchor="start" width={Math.min(room - 28, 170)} weight={600} />
    </g>
  )
}

interface PhasesProps {
  holds: readonly Hold[]
  now: number
  left: number
  boxOf(from: number, to: number): Box
}

/** T1's growing phase lasts until it first releases a lock. */
function Phases({ holds, now, left, boxOf }: PhasesProps) {
  const own = holds.filter(({ session }) => session === 'T1')
  if (own[0] === undefined) return null
  const ends = own.map(({ to }) => to ?? now + 1)
  const phases = [
    { text: 'growing', from: own[0].from, to: Math.min(...ends) - 1 },
    { text: 'shrinking', from: Math.min(...ends), to: Math.min(now, Math.max(...ends)) },
  ].filter(({ from, to }) => from <= to)
  const { x, y, height } = boxOf(0, 0)
  return (
    <>
      <Label text="Phase of T1" x={left} y={y + height / 2} anchor="start" size={16} width={x} />
      {phases.map(({ text, from, to }) => (
        <Plate key={text} box={boxOf(from, to)} rx={5} fill={colorOf('T1')} text={text} color={paint('on-strong')} />
      ))}
    </>
  )
}
